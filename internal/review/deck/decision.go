package deck

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file has the first slide of a review.

// mostWordsBeside is what a slide may say beside its title and its chart or table.
const mostWordsBeside = 40

func wordCount(texts ...string) int { return len(strings.Fields(strings.Join(texts, " "))) }

// decision has the headline's first sentence, three large figures, and the sentences without which those would mislead.
func (r Result) decision() *Section {
	parts := r.Answer.ForSlides().Slide(plots.PremiseCodes...)
	subject := demand.WithoutDetails(r.Answer.Brief.Subject)
	if parts.Headline == nil {
		return &Section{Title: subject, Table: &figure.Table{Tiles: r.tiles()}}
	}

	conditions := []string{parts.Mismatch}
	var chances, figures []string
	for _, sentence := range parts.Headline[1:] {
		switch {
		case sentence.IsChance:
			chances = append(chances, sentence.Text)
		case sentence.Qualifies:
			conditions = append(conditions, sentence.Text)
		default:
			figures = append(figures, sentence.Text)
		}
	}
	conditions = lists.Filter(conditions, func(sentence string) bool { return sentence != "" })

	s := &Section{Title: parts.Headline[0].Text, Words: withinWords(conditions), Table: &figure.Table{Tiles: r.tiles()}}
	if r.Answer.Result().Ruling.Kind == answer.CannotTell || len(s.Table.Tiles) < 2 { // the figures are then the reason
		s.Words = withinWords(slices.Concat(figures[:min(1, len(figures))], conditions))
	}
	s.Words = plots.JoinSentences(append(chances, s.Words)...)
	if wordCount(s.Words, subject) <= mostWordsBeside {
		s.Foot = subject
	}
	return s
}

// withinWords keeps the sentences that a slide has room for, and says where the others are.
func withinWords(all []string) string {
	const pointer = "The appendix has %s."
	if wordCount(all...) <= mostWordsBeside {
		return plots.JoinSentences(all...)
	}

	var kept []string
	for _, sentence := range all {
		if wordCount(append(slices.Clip(kept), sentence, pointer, "further conditions")...) <= mostWordsBeside {
			kept = append(kept, sentence)
		}
	}
	return plots.JoinSentences(plots.JoinSentences(kept...), fmt.Sprintf(pointer, text.Count(len(all)-len(kept), "further condition")))
}

// tiles set the row of the decision against the base of the answer. They speak of a change only if that base is today's.
func (r Result) tiles() []figure.Tile {
	result := r.Answer.Result()
	if r.Tiles != nil {
		return r.Tiles
	}
	base := lists.Find(result.Rows, func(row *answer.Row) bool { return row.IsBase })
	after := decidedRow(result)
	if base == nil {
		base, after = after, nil
	}
	if base == nil && len(result.Rows) == 1 { // of several, none would stand for the headline
		base = &result.Rows[0]
	}
	if base == nil {
		return nil
	}

	m := r.measure(result.Rows)
	tiles := []figure.Tile{{Label: m.title, Value: m.text(*base), Note: base.Name}}
	if after == nil || after.IsBase {
		return tiles
	}
	label := m.title + " after the change"
	if base.IsRival {
		label = m.title + " as advised"
	}
	tiles = append(tiles, figure.Tile{Label: label, Value: m.text(*after), Note: after.Name})

	idleBefore, idleAfter := base.Means.Known(metrics.MeanIdleKey), after.Means.Known(metrics.MeanIdleKey)
	switch toBuy := result.Ruling.NodesToBuy; {
	case after.AddedCost != nil:
		tiles = append(tiles, figure.Tile{Label: AddedCostLabel, Value: tableprint.Money(*after.AddedCost, r.Currency)})
	case toBuy != nil:
		tiles = append(tiles, figure.Tile{Label: "nodes to buy", Value: strconv.Itoa(*toBuy)})
	case idleBefore != nil && idleAfter != nil:
		note := "against " + text.Number(*idleBefore, 0)
		tiles = append(tiles, figure.Tile{Label: "GPU-hours idle while jobs wait", Value: text.Number(*idleAfter, 0), Note: note})
	}
	return tiles
}

// AddedCostLabel names the monthly cost of a purchase, on a tile and above a column.
const AddedCostLabel = "added cost a month"

// decidedRow returns the advised row, or that of a what-if, or nil.
func decidedRow(result answer.Result) *answer.Row {
	isOfWhatIf := func(row *answer.Row) bool { return result.Ruling.Kind == answer.Effect && !row.IsBase && !row.IsDetail }
	return cmp.Or(answer.AdvisedRow(result.Rows, result.Ruling), lists.Find(result.Rows, isOfWhatIf))
}

// A measure is the figure by which a review compares rows.
type measure struct {
	title string
	of    func(answer.Row) *figure.Range // nil for a row that lacks it

	isDeciding bool // it is the rows' Deciding figure
}

// measure returns the expected value of the first target if some row has one, and else the figure by which the headline compares.
func (r Result) measure(rows []answer.Row) measure {
	if target := r.target(); target != nil && slices.ContainsFunc(rows, func(row answer.Row) bool { return row.ExpectedWait != nil }) {
		return measure{title: metrics.Title(target.Metric), of: expectedWaitOf}
	}
	if len(rows) > 0 && rows[0].Deciding != nil {
		return measure{title: rows[0].Deciding.Title, of: decidingOf, isDeciding: true}
	}
	return measure{title: metrics.Title(metrics.WorkDelay), of: workDelayOf}
}

// target returns the first, or nil.
func (r Result) target() *size.Target {
	targets := r.targets()
	if len(targets) == 0 {
		return nil
	}
	return &targets[0]
}

func expectedWaitOf(row answer.Row) *figure.Range {
	if row.ExpectedWait == nil {
		return nil
	}
	return &figure.Range{Low: row.ExpectedWait.Low, High: row.ExpectedWait.High}
}

func workDelayOf(row answer.Row) *figure.Range {
	seconds := row.Means.Known(metrics.MeanWorkDelayKey)
	if seconds == nil {
		return nil
	}
	return &figure.Range{Low: *seconds, High: *seconds}
}

func decidingOf(row answer.Row) *figure.Range {
	if row.Deciding == nil {
		return nil
	}
	return &figure.Range{Low: row.Deciding.Value, High: row.Deciding.Value}
}

func (m measure) text(row answer.Row) string {
	r := m.of(row)
	if r == nil {
		return tableprint.None
	}
	if m.isDeciding {
		return row.Deciding.Text
	}
	if row.MeanDecides && row.ExpectedWait != nil {
		return tableprint.Rounded(row.ExpectedWait.Expected)
	}
	return text.Span([]float64{r.Low, r.High}, tableprint.Rounded)
}
