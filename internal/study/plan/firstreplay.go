package plan

import (
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/size"
)

// Some keys of a plan have the waits of the first replay, while its sentences, tables and charts have means.

// firstReplay has the waits of a Point under those keys.
type firstReplay struct {
	FirstWait      *float64     `json:"seconds"`
	FirstSimulated *float64     `json:"simulated_seconds"`
	FirstRange     *audit.Range `json:"range,omitempty"`
}

func firstReplayOf(from *size.Point, metric string) firstReplay {
	first := firstReplay{FirstWait: valueOf(from.Corrected.With(from.Metrics), metric), FirstSimulated: valueOf(from.Metrics, metric)}
	if first.FirstWait != nil && from.Corrected.Has(metric) {
		first.FirstRange = new(from.FirstRange(metric))
	}
	return first
}
