package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

func writeMarkdown(out *tableprint.Printer, a *Answer) {
	var headline []string
	if a.Brief != nil {
		s := a.Screen(Text)
		markdownOpening(out, a, s)
		headline = s.Headline
	}

	for i := range a.Parts {
		p := &a.Parts[i]
		notices, assumed, warnings := a.notesOf(i)
		stopping := notice.List(a.Findings).OfWeight(notice.StopsAnswer).NotIn(slices.Concat(headline, p.Headline)...)
		if i == 0 && stopping != nil {
			notices = slices.Concat([]string{doNotAct}, stopping.Ordinary().Strings(), notices)
		}
		if len(a.Parts) == 1 { // each of several parts needs its whole conclusion
			p = p.without(headline)
		}
		if i > 0 {
			out.Printf("\n")
		}
		if a.Layout != Compact {
			out.MarkdownTitle(p.Title)
		}
		out.MarkdownNotices(notices)
		tables := slices.DeleteFunc(slices.Clone(p.Tables), func(t Table) bool { return t.Fit == Overview })
		for k := range tables {
			if k > 0 {
				out.Printf("\n")
			}
			markdownTable(out, &tables[k])
		}
		out.MarkdownParagraphs(a.paragraphs(p))
		if a.Layout == Compact {
			out.MarkdownList("Finding", a.finding(p))
		}
		out.MarkdownList("Verdicts", verdictSentences(p.Verdicts))
		out.MarkdownList("Notes", p.Limits)
		out.MarkdownList("Assumed", assumed)
		out.MarkdownList("Warnings", warnings)
		if a.Layout != Compact {
			out.MarkdownList("Finding", a.finding(p))
		}
	}
}

func verdictSentences(verdicts []Verdict) (sentences []string) {
	for _, v := range verdicts {
		if v.Policy != "" {
			v.Text = v.Policy + ": " + v.Text
		}
		sentences = append(sentences, v.Text)
	}
	return sentences
}

func markdownTable(out *tableprint.Printer, t *Table) {
	switch t.Fit {
	case ByRun:
		markdownByRun(out, t)
	case Whole:
		out.Printf("%s:\n\n", tableprint.MarkdownText(t.Title))
		out.MarkdownTable(&t.Grid)
	default:
		out.MarkdownTitle(t.Title)
		out.MarkdownTable(&t.Grid)
	}
}

func markdownByRun(out *tableprint.Printer, t *Table) {
	out.MarkdownRow(t.Header)
	out.Printf("|:--|:-:|%s\n", strings.Repeat("--:|", len(t.Header)-t.Words))
	for _, row := range t.Rows {
		cells := tableprint.MarkdownCells(row)
		isHeading := strings.Join(row[t.Words:], "") == ""
		if isHeading {
			cells[0] = "**" + cells[0] + "**"
		} else if isPart := strings.HasPrefix(row[0], "    "); isPart {
			cells[0] = "&emsp;" + cells[0]
		}
		out.EscapedRow(cells)
	}
}

// without returns a copy of a part whose headline lacks some sentences.
func (p *Part) without(said []string) *Part {
	rest := *p
	trimmed := lists.Map(Omission{Words: said}.without(p.Headline), strings.TrimSpace)
	rest.Headline = lists.Filter(trimmed, func(sentences string) bool { return sentences != "" })
	return &rest
}

// markdownOpening writes the headline, the table and the legends as a block quote, so that a script still finds the released
// table first. The notes have their lists further down.
func markdownOpening(out *tableprint.Printer, a *Answer, s *Screen) {
	var quoted strings.Builder
	quote := &tableprint.Printer{W: &quoted}
	if a.Brief.Released == InPipeAndMarkdown {
		markdownReleasedScreen(out, a.Brief, s)
	} else {
		markdownAnswer(quote, s.Headline, s.Table, s.Legend)
	}
	quote.MarkdownParagraphs(a.tableLegends())

	for line := range strings.Lines(strings.TrimSpace(quoted.String())) {
		out.Printf("%s\n", strings.TrimSpace(leadMark+line))
	}
	if quoted.Len() > 0 {
		out.Printf("\n")
	}
}

func markdownAnswer(out *tableprint.Printer, headline []string, table tableprint.Grid, legend []string) {
	out.Printf("%s\n", tableprint.MarkdownText(strings.Join(headline, " ")))
	if len(table.Rows) > 0 {
		out.Printf("\n")
		out.MarkdownTable(&table)
	}
	if len(legend) > 0 {
		out.MarkdownParagraphs([]string{strings.Join(legend, " ")})
	}
}

// markdownReleasedScreen writes a screen whose table is the one that scripts find first.
func markdownReleasedScreen(out *tableprint.Printer, b *Brief, s *Screen) {
	markdownAnswer(out, slices.Concat(s.Stuck, s.Headline), b.withFreeHours(s.Table), s.Legend)

	lines := lists.Map(s.Lines, func(l Line) string { return strings.TrimPrefix(l.Label+": "+l.Text, ": ") })
	out.MarkdownParagraphs(slices.Concat(lines, s.Caveats))
	out.Printf("\n")
}
