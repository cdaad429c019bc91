package tableprint

import (
	"io"
	"os"
	"strings"
	"unicode"

	"github.com/fatih/color"
	"golang.org/x/term"
)

// A Style is the weight of a line on a terminal.
type Style int

// The styles. None sets the colour of text, so that dark and light backgrounds both work.
const (
	Plain  Style = iota
	Bold         // what the reader should see first
	Dim          // what a reader needs only once
	Caveat       // the first CaveatMark of the line is red
)

// CaveatMark begins a caveat.
const CaveatMark = "!"

// A StyledLine has no line break.
type StyledLine struct {
	Text  string
	Style Style
}

// Lines gives some lines the style.
func (s Style) Lines(lines ...string) (styled []StyledLine) {
	for _, line := range lines {
		styled = append(styled, StyledLine{line, s})
	}
	return styled
}

// IsTerminal reports whether out is a device, and no pipe or file.
func IsTerminal(out io.Writer) bool {
	f, ok := out.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

// narrowestTerminal leaves room for words after the longest indent. A terminal of unknown size reports 0.
const narrowestTerminal = 60

// TextWidth returns the number of columns at which sentences wrap. It is TerminalWidth, unless Width or the terminal is narrower.
func (p *Printer) TextWidth() int {
	f, isFile := p.W.(*os.File)
	if !isFile || !IsTerminal(f) {
		return p.mostColumns()
	}

	columns, _, err := term.GetSize(int(f.Fd()))
	if err != nil || columns < narrowestTerminal {
		return p.mostColumns()
	}
	return min(columns, p.mostColumns())
}

func takesEscapeCodes(out io.Writer) bool {
	return IsTerminal(out) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
}

// Lines writes each line without control characters. Only a terminal gets the styles.
func (p *Printer) Lines(lines []StyledLine) {
	showsStyles := takesEscapeCodes(p.W)
	for _, line := range lines {
		text := withoutControls(line.Text, "")
		if showsStyles {
			text = line.Style.apply(text)
		}
		p.write(text + "\n")
	}
}

func (s Style) apply(line string) string {
	switch s {
	case Bold:
		return escaped(line, color.Bold)
	case Dim:
		return escaped(line, color.Faint)
	case Caveat:
		return strings.Replace(line, CaveatMark, escaped(CaveatMark, color.Bold, color.FgRed), 1)
	}
	return line
}

func escaped(text string, attributes ...color.Attribute) string {
	c := color.New(attributes...)
	c.EnableColor() // by itself, the library looks only at the standard output of the process
	return c.Sprint(text)
}

// withoutControls blanks the control characters, by which user text could redraw a terminal, except the kept ones.
func withoutControls(text, kept string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !strings.ContainsRune(kept, r) {
			return ' '
		}
		return r
	}, text)
}
