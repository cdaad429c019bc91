package plots

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// A Review is several results on one site.
type Review []Result

// DecisionsTitle is that of the page with which a review begins.
const DecisionsTitle = "The decisions of this review"

// Deck returns the decisions, the slides of each result, and one set of assumptions and caveats. subject says what they are about.
func (all Review) Deck(subject string) []*figure.Chart {
	pageOf := func(title string, lines []answer.Line) []*figure.Chart {
		paragraphs := lists.Map(lines, func(l answer.Line) figure.Note { return figure.Note{Label: l.Label, Text: l.Text} })
		return pageOfNotes(title, subject, figure.Table{}, paragraphs).Paginate(leastPoints)
	}

	pages := pageOf(DecisionsTitle, all.Decisions())
	for _, r := range all {
		slides, _, _ := r.slides()
		pages = append(pages, slides...)
	}
	return append(pages, pageOf("The evidence, assumptions and caveats", all.Grounds())...)
}

// Decisions has the headline of each result, under the name of its folder. Each ends with its cluster and its target, without
// which two of them may seem to contradict each other.
func (all Review) Decisions() (lines []answer.Line) {
	for _, r := range all {
		screen, label := r.Answer.ForSlides().Screen(answer.Page), r.Folder
		question := strings.TrimSpace(screen.Subject + " " + r.Answer.Brief.Target.String())
		for _, sentence := range slices.Concat(screen.Stuck, screen.Headline) {
			lines = append(lines, answer.Line{Label: label, Text: sentences(sentence)})
			label = ""
		}
		lines = append(lines, answer.Line{Text: question})
	}
	return lines
}

// Grounds has each line and caveat of the results once, by its label. One that some of them lack names the folders that have it.
func (all Review) Grounds() (lines []answer.Line) {
	var distinct []answer.Line
	folders := map[answer.Line][]string{}
	for _, r := range all {
		for _, line := range r.grounds() {
			distinct = lists.AppendNew(distinct, line)
			folders[line] = lists.AppendNew(folders[line], r.Folder)
		}
	}
	slices.SortStableFunc(distinct, func(a, b answer.Line) int { return int(a.Role - b.Role) })

	for _, same := range lists.GroupBy(distinct, func(l answer.Line) string { return l.Label }) {
		for i, line := range same {
			if own := folders[line]; len(own) < len(all) {
				line.Text += " (" + strings.Join(own, ", ") + ")"
			}
			if i > 0 {
				line.Label = ""
			}
			lines = append(lines, line)
		}
	}
	return lines
}

// grounds gives every line its label. The caveats follow the assumptions.
func (r Result) grounds() (lines []answer.Line) {
	parts, label := r.Answer.ForSlides().Slide(premises...), ""
	for _, line := range parts.Lines {
		label = cmp.Or(line.Label, label)
		lines = append(lines, answer.Line{Label: label, Text: sentences(line.Text), Role: line.Role})
	}
	for _, caveat := range withMarksOf(nil, parts.AllCaveats) {
		lines = append(lines, answer.Line{Label: "Caveats", Text: sentences(caveat), Role: answer.Assumption + 1})
	}
	return lines
}
