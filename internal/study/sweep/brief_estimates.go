package sweep

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// This file has what the table of a sweep says of the runs by which package size has judged its rows.

func (s *Setup) meetsText() string {
	switch {
	case s.Estimate == nil:
		return tableprint.None
	case s.Fault != "":
		return "no"
	}
	return s.Estimate.MeetsText()
}

// isJudgedApart reports whether the estimate of a setup has other jobs, more seeds or more replays than its cells.
func (s *Setup) isJudgedApart() bool {
	e := s.Estimate
	return e != nil && (e.WithoutServices || e.Seeds > len(s.Runs) || e.Replays > 1 && s.Runs[0].RanOnce())
}

func replaysOfEstimates(setups []*Setup) ranking.WaitReplays {
	estimated := lists.Filter(setups, func(s *Setup) bool { return s.Estimate != nil })
	return lists.Map(estimated, func(s *Setup) int { return s.Estimate.Replays })
}

const unknownCell = "unknown"

// isUnknownSize reports whether a setup has another size than today's, of which the log cannot tell the waits.
func (r *Review) isUnknownSize(s *Setup) bool {
	return r.cannotTellSizes() && s != r.Baseline && !r.sizeAxes().isToday(s)
}

func (r *Review) meetsCell(c *ranking.Candidate) string {
	if r.isUnknownSize(r.SetupOf(c)) {
		return unknownCell
	}
	return r.SetupOf(c).meetsText()
}

// markedText marks an estimate that has one replay, if others have more.
func (r *Review) markedText(m *Measure, s *Setup) string {
	if m.IsReal && r.isUnknownSize(s) {
		return unknownCell
	}
	if m.Estimated == "" || m.Values(s) == nil {
		return m.Text(s)
	}
	return m.Text(s) + replaysOfEstimates(r.Setups).Mark(s.Estimate.Replays)
}

func (sp *Space) estimateLegend() (legend []string) {
	e := sp.Base.Estimate
	if e == nil {
		return nil
	}
	if sp.Base.Runs[0].RanOnce() { // otherwise the legend of the cells covers them
		legend = replaysOfEstimates(sp.Setups).LegendOf("The times for the target")
	}
	if e.Seeds > 1 {
		legend = append(legend, fmt.Sprintf("A row meets the target if at least %d of %d seeds do.", e.SeedsNeeded, e.Seeds))
	}
	if e.WithoutServices {
		legend = append(legend, "The target is judged on the other jobs, without the GPUs of the services.")
	}
	return legend
}
