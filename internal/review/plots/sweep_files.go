package plots

import (
	"bytes"
	"errors"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// ForReview returns the charts of sweep.ReviewFiles.
func ForReview(s *sweep.Sweep) ([]staging.File, error) {
	selection, err := (&Input{Sweep: s}).Select(nil)
	if err != nil {
		return nil, err
	}

	r, a := selection.Review, selection.Answer
	charts, err := ReviewCharts(r, a)
	if err != nil {
		return nil, err
	}
	first := Slide{Chart: charts[0], Answer: a, IsFirst: true}
	second := Slide{Chart: sweepSummary(r, nil, false), Answer: a}

	var summary, delay bytes.Buffer
	err = errors.Join(second.Alone().Write(&summary, "svg"), first.Alone().Write(&delay, "svg"))
	return []staging.File{{Name: sweep.SummaryPlot, Data: summary.Bytes()}, {Name: sweep.DelayPlot, Data: delay.Bytes()}}, err
}
