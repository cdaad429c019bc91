package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

func writeMarkdown(out *tableprint.Printer, a *Answer) {
	switch {
	case a.Brief == nil:
	case a.Brief.OpensMarkdown:
		markdownScreen(out, a.Screen(Text))
	case len(a.Parts) > 1: // none of them has the conclusion of all
		markdownHeadline(out, a.Screen(Text))
	}

	for i := range a.Parts {
		p := &a.Parts[i]
		notices, assumed, warnings := a.notesOf(i)
		stopping := notice.List(a.Findings).OfWeight(notice.StopsAnswer).NotIn(p.Headline...)
		if i == 0 && stopping != nil {
			notices = slices.Concat([]string{doNotAct}, stopping.Ordinary().Strings(), notices)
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
		for _, t := range p.Tables {
			out.MarkdownParagraphs(t.Legend)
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

func markdownHeadline(out *tableprint.Printer, s *Screen) {
	out.Printf("%s\n\n", tableprint.MarkdownText(strings.Join(slices.Concat(s.Stuck, s.Headline), " ")))
}

func markdownScreen(out *tableprint.Printer, s *Screen) {
	markdownHeadline(out, s)
	out.MarkdownTable(&s.Table)

	lines := lists.Map(s.Lines, func(l Line) string { return strings.TrimPrefix(l.Label+": "+l.Text, ": ") })
	out.MarkdownParagraphs(slices.Concat([]string{strings.Join(s.Legend, " ")}, lines, s.Caveats))
	out.Printf("\n")
}
