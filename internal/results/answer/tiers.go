package answer

import (
	"cmp"
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file words the line Tiers, which says who waits at a site with priorities, and what preemption costs.

// mostTiers is the number of tiers that the line names.
const mostTiers = 8

// Tiers has the tiers in one row of a table. Its zero value is that of jobs with one priority.
type Tiers struct {
	Figures *metrics.TierFigures `json:"figures"`
	Row     string               `json:"row,omitempty"` // as in Models
}

// TiersIn describes the row that some words name. figures may be nil.
func TiersIn(row string, figures *metrics.TierFigures) Tiers {
	if figures == nil {
		return Tiers{}
	}
	return Tiers{figures, row}
}

// TiersOfBase describes the row that BaseLabel names.
func TiersOfBase(figures *metrics.TierFigures, isWhatIf bool) Tiers {
	if isWhatIf {
		return TiersIn("in the what-if", figures)
	}
	return TiersIn("in today's replay", figures)
}

// lines has the row's figures, and below them any that the log records. Each line is a list of clauses, of which one may be "".
// check may be nil.
func (t Tiers) lines(check *metrics.LogCheck) [][]string {
	if t.Figures == nil {
		return nil
	}

	waits := "the p95 wait is " + waitsOfTiers(t.Figures)
	if t.Row != "" {
		waits = t.Row + ", " + waits
	}
	simulated := []string{waits, cmp.Or(costOfPreemption(t.Figures), "no job is preempted")}
	if check == nil || check.Tiers == nil {
		return [][]string{simulated}
	}

	// A log without preempted attempts may only have left them out.
	recorded := []string{"in the log, the p95 wait is " + waitsOfTiers(check.Tiers), costOfPreemption(check.Tiers)}
	return [][]string{simulated, recorded}
}

func waitsOfTiers(figures *metrics.TierFigures) string {
	entries := lists.Map(figures.Waits, func(w metrics.TierWait) string {
		return tableprint.RoundedWait(w.P95) + " for " + text.OneLine(w.String())
	})
	if len(entries) > mostTiers {
		return strings.Join(entries[:mostTiers], ", ") + " (and " + text.Count(len(entries)-mostTiers, "lower tier") + ")"
	}
	return text.List(entries)
}

// costOfPreemption is "" without any.
func costOfPreemption(figures *metrics.TierFigures) string {
	if figures.Preemptions == 0 {
		return ""
	}
	count := text.CountOf(max(1, int(math.Round(figures.Preemptions))), "preemption discards", "preemptions discard")
	return "in all, " + count + " " + text.Number(figures.DiscardedGPUHours, 0) + " GPU-hours"
}
