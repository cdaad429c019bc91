package tableprint

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/mattn/go-runewidth"
)

// Wide text is wrapped, never truncated, because users search for and copy labels and axis values.
const (
	MinTextWidth = 10 // minimum width of a wrapped text column
	maxToken     = 32 // longest token that is never split: the length of a sweep cell's id
	maxLabel     = 40 // widest label that a hanging indent follows
)

// Separator joins the parts of a heading.
const Separator = " · "

// tokens splits text after the spaces and punctuation at which a line may end. A short word in parentheses, such as the mark
// "(what-if)", stays whole.
func tokens(text string) []string {
	var all []string
	for word := range strings.SplitAfterSeq(text, " ") {
		isMark := strings.HasPrefix(word, "(") && strings.Contains(word, ")") && trimmedWidth(word) <= MinTextWidth
		if isMark {
			all = append(all, word)
		} else {
			all = append(all, partsOf(word)...)
		}
	}
	return all
}

// partsOf splits a word after its punctuation.
func partsOf(word string) []string {
	var all []string
	from := 0
	for i, r := range word {
		if strings.ContainsRune("-/,=_·", r) {
			end := i + utf8.RuneLen(r)
			all, from = append(all, word[from:end]), end
		}
	}
	return append(all, word[from:])
}

// WrapCell wraps text to width. A token wider than that is split.
func WrapCell(text string, width int) string {
	var lines []string
	line := ""
	for _, token := range tokens(text) {
		if line != "" && trimmedWidth(line+token) > width {
			lines, line = append(lines, line), ""
		}
		for room := max(width, widestLetter); trimmedWidth(token) > room; {
			start := terminal.Truncate(token, room, "")
			lines, token = append(lines, start), token[len(start):]
		}
		line += token
	}
	if strings.TrimSpace(line) != "" || lines == nil {
		lines = append(lines, line)
	}
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
	}
	return strings.Join(lines, "\n")
}

// terminal measures text in columns, of which a Chinese letter takes two. It ignores the locale, as the tables do.
var terminal = &runewidth.Condition{StrictEmojiNeutral: true}

const widestLetter = 2

func trimmedWidth(text string) int { return terminal.StringWidth(strings.TrimRight(text, " ")) }

// CellWidth is the width of the widest line of a cell.
func CellWidth(cell string) int {
	width := 0
	for line := range strings.SplitSeq(cell, "\n") {
		width = max(width, terminal.StringWidth(line))
	}
	return width
}

// fitText wraps the leading text columns, widest first, until they and the widest numeric column
// fit in width or can shrink no further.
func fitText(table [][]string, textColumns, width int) [][]string {
	widths, least, others := columnWidths(table, textColumns)
	room := width - others - gap*(textColumns-1)
	limit := slices.Max(append(slices.Clone(widths), MinTextWidth))
	allowed := func(k int) int { return min(widths[k], max(limit, least[k])) }
	for ; limit > MinTextWidth; limit-- {
		sum := 0
		for k := range textColumns {
			sum += allowed(k)
		}
		if sum <= room {
			break
		}
	}
	out := make([][]string, len(table))
	for i, row := range table {
		out[i] = slices.Clone(row)
		for k := range min(textColumns, len(row)) {
			out[i][k] = WrapCell(row[k], max(1, allowed(k)))
		}
	}
	return out
}

// columnWidths returns each text column's width and longest token, and the widest other column.
func columnWidths(table [][]string, textColumns int) (widths, least []int, others int) {
	widths, least = make([]int, textColumns), make([]int, textColumns)
	for _, row := range table {
		for k, cell := range row {
			if k >= textColumns {
				others = max(others, gap+CellWidth(cell))
				continue
			}
			widths[k] = max(widths[k], CellWidth(cell))
			for _, token := range tokens(cell) {
				least[k] = max(least[k], min(maxToken, trimmedWidth(token)))
			}
		}
	}
	return widths, least, others
}
