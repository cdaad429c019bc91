package plan

import (
	"encoding/json"

	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/size"
)

// The released keys of a plan have the waits of the first replay, while its sentences, tables and charts have means.

// firstReplay has the waits of a Point under their released keys.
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

// UnmarshalJSON takes the only replay of a release up to 0.9 as the mean.
func (p *Point) UnmarshalJSON(data []byte) error {
	type fields Point
	err := json.Unmarshal(data, (*fields)(p))
	if p.Replays == 0 {
		p.Replays = 1
		p.Wait, p.Simulated, p.Range = p.FirstWait, p.FirstSimulated, p.FirstRange
	}
	return err
}

// UnmarshalJSON is as for a Point.
func (o *Option) UnmarshalJSON(data []byte) error {
	type fields Option
	err := json.Unmarshal(data, (*fields)(o))
	if o.Replays == 0 {
		o.Replays, o.Wait = 1, o.FirstWait
	}
	return err
}

// UnmarshalJSON is as for a Point.
func (c *Check) UnmarshalJSON(data []byte) error {
	type fields Check
	err := json.Unmarshal(data, (*fields)(c))
	if c.Replays == 0 {
		c.Replays, c.Wait = 1, c.FirstWait
	}
	return err
}
