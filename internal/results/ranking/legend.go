package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
)

// This file explains the columns and the marks of a table.

// The definitions of the columns.
const (
	DelayDefinition  = "Delay: how much later a job ends than on an empty cluster."
	DelayLegend      = DelayDefinition + " The work delay weights each job by its GPU-hours."
	shortDelayLegend = "Delay: time lost against an empty cluster, by job or by GPU-hour of work."
	IdleDefinition   = "Idle: unused while jobs wait."
	heldDefinition   = "Held: idle in incomplete gangs."
	IdleLegend       = IdleDefinition + " " + heldDefinition
)

// The codes of the entries that may be of other schedulers alone.
const (
	onLooserRules notice.Code = "on-looser-rules"
	onMeans       notice.Code = "on-means"
)

// Legend explains a table of some rows, which has some columns.
func Legend(rows []*Candidate, columns []Measure) []answer.Sentence {
	has := func(id answer.ColumnID) bool {
		return slices.ContainsFunc(columns, func(m Measure) bool { return m.ID == id })
	}

	legend := slices.Concat(answer.Coded(onLooserRules, QuotaLegend(rows)...), dashLegend(rows))
	if has(answer.WorkDelayColumn) {
		legend = append(legend, answer.Sentence{Text: DelayLegend, Short: shortDelayLegend, Of: answer.WorkDelayColumn})
	}
	legend = append(legend, answer.Sentence{Text: IdleDefinition, Of: answer.IdleColumn})
	if has(answer.HeldColumn) {
		legend = append(legend, answer.Sentence{Text: heldDefinition, Of: answer.HeldColumn})
	}
	return slices.Concat(legend, answer.Plain(GPUJobsLegend(rows)...))
}

// WithoutMarks drops the entry on the mark of looser rules, for a table whose labels have words for those.
func WithoutMarks(legend []answer.Sentence) []answer.Sentence {
	return lists.Filter(legend, func(s answer.Sentence) bool { return s.Code != onLooserRules })
}

// MeansEntry returns the MeansLegend of some rows, or nil. It is a detail if it only counts their replays.
func MeansEntry(rows []*Candidate) []answer.Sentence {
	if len(rows) == 0 || MeansLegend(rows) == "" {
		return nil
	}
	return []answer.Sentence{{Text: MeansLegend(rows), Code: onMeans, IsDetail: hasPlainMeans(rows)}}
}

func hasPlainMeans(rows []*Candidate) bool {
	first := rows[0].Runs[0]
	hasAllFigures := first.RanOnce() || replaysHaveFigures(first) && first.Replays[1].Waits != nil
	return len(rows[0].Runs) == 1 && marksLegend(rows) == "" && hasAllFigures
}

// dashLegend explains the columns of SideEffects that have dashes.
func dashLegend(all []*Candidate) (legend []answer.Sentence) {
	for _, f := range Figures() {
		if exclusion, isRuledOut := f.exclusionAmong(all); isRuledOut {
			words := exclusionSentences[exclusion]
			if short, hasShort := shortExclusions[exclusion]; hasShort {
				words = short
			}
			fact := tableprint.None + " " + words.clause + "."
			legend = append(legend, answer.Sentence{Text: fact, Hint: "; " + words.remedy, Code: answer.RuledOut, Of: f.ID})
		}
	}
	return legend
}

// whyNotTopology serves the reader of a table in which topology has better figures than the advised row, which is about as good.
func whyNotTopology(b *answer.Brief) []answer.Sentence {
	advised := slices.IndexFunc(b.Table.Rows, func(row answer.Row) bool { return row.Advised })
	if advised < 0 || answer.Only(b.Sentences, answer.Alternative) == nil {
		return nil
	}
	isOfTopology := func(row answer.Row) bool { return row.Policy == "gang-topology" }
	if !slices.ContainsFunc(b.Table.Rows[:advised], isOfTopology) || isOfTopology(b.Table.Rows[advised]) {
		return nil
	}
	return answer.Details("Topology is hard to undo, so a row that is about as good without it is advised.")
}
