package answer

import (
	"fmt"
	"slices"
)

// This file says how likely a size is to meet its target in a future month. A size is found for the logged jobs, and the next
// month has other jobs.

// A marginStep is the chance of the sizes that have at least some margin over the fewest nodes.
type marginStep struct{ margin, chance float64 }

// marginSteps were measured on public logs, as docs/validation.md tells. No margin reached 95 % on recorded waits, which also
// have limits, holds and outages, so the steps end at 85 %.
var marginSteps = []marginStep{{0, 0.5}, {0.1, 0.7}, {0.2, 0.8}, {0.3, 0.85}}

// stepOf returns the position of a margin among the marginSteps. It rounds the margin down.
func stepOf(margin float64) int {
	const rounding = 1e-9
	above := slices.IndexFunc(marginSteps, func(s marginStep) bool { return s.margin > margin+rounding })
	if above < 0 {
		return len(marginSteps) - 1
	}
	return max(0, above-1)
}

// A Chance is the share of future months in which a size meets its target. The zero value says that nobody has measured it.
type Chance struct {
	Low  float64
	High float64 // equal to Low, or 0 if the chance may be higher
}

// ChanceOfMargin returns the chance of a size that has a share more nodes than the fewest, such as 0.2.
func ChanceOfMargin(margin float64) Chance { return chanceOfStep(stepOf(margin)) }

func chanceOfStep(step int) Chance { return Chance{marginSteps[step].chance, marginSteps[step].chance} }

// Figure returns the low end for JSON, or nil for no chance.
func (c Chance) Figure() *float64 {
	if c.Low == 0 {
		return nil
	}
	return &c.Low
}

// String writes the chance for a table. It is "" for no chance.
func (c Chance) String() string {
	switch {
	case c.Low == 0:
		return ""
	case c.High == 0:
		return percent(c.Low) + " or better"
	}
	return "about " + percent(c.Low)
}

// asObject follows the verb "has".
func (c Chance) asObject() string {
	article := "a"
	if c.Low >= 0.8 {
		article = "an"
	}
	if c.High == 0 {
		return fmt.Sprintf("%s %s chance", article, c)
	}
	return fmt.Sprintf("about %s %s chance", article, percent(c.Low))
}

// OnSize is the sentence on one size, such as "31 nodes". It is nil for no chance.
func (c Chance) OnSize(size string) []Sentence {
	if c.Low == 0 {
		return nil
	}
	return chanceSentence("On %s, a future month has %s of meeting the target.", size, c.asObject())
}

func chanceSentence(format string, args ...any) []Sentence {
	return Likelihood.Of(fmt.Sprintf(format, args...))
}

// ChanceLegend follows a table that has chances.
const ChanceLegend = "Future months have other jobs, and waits vary a lot between months. The chances come from public logs of other clusters."

// ChanceHeading is that of the ChanceColumn.
const ChanceHeading = "chance in a future month"

// Odds have the sizes, in nodes, from which the chance of any size with the same settings follows.
type Odds struct {
	Today      int  `json:"today"`
	Fewest     int  `json:"fewest"`                 // that meet the target with the logged jobs
	MayBeFewer bool `json:"may_be_fewer,omitempty"` // nobody has tried the next smaller size

	// WithHeadroom is 0 if the answer has no such size. Its margin is the Headroom, even if a busier month has added nodes.
	WithHeadroom int     `json:"with_headroom,omitempty"`
	Headroom     float64 `json:"headroom,omitempty"`
}

// Of returns the chance of a number of nodes. There is none below the fewest nodes, and for nil.
func (o *Odds) Of(nodes int) Chance {
	if o == nil || nodes < o.Fewest {
		return Chance{}
	}
	least, top := chanceOfStep(0), stepOf(o.Headroom)
	hasHeadroom := o.WithHeadroom > 0 && top > 0

	// Spare nodes are no margin where a quota is the limit. Only the size with headroom was tried in a busier month, so all
	// other sizes are measured against that one.
	switch {
	case hasHeadroom && nodes > max(o.WithHeadroom, o.Today):
		return ChanceOfMargin((1+o.Headroom)*float64(nodes)/float64(max(o.WithHeadroom, o.Today)) - 1)
	case hasHeadroom && nodes >= o.WithHeadroom:
		return chanceOfStep(top)
	case !hasHeadroom && nodes <= o.WithHeadroom, nodes == o.Fewest && !o.MayBeFewer:
		return least
	case !hasHeadroom, nodes <= o.Today:
		return Chance{Low: least.Low}
	}
	return chanceOfStep(min(top-1, stepOf(float64(nodes)/float64(o.Fewest)-1)))
}

// SetChances gives a ruling the chances of its Nodes and its NodesWithHeadroom. o may be nil.
func (r *Ruling) SetChances(o *Odds) {
	if o == nil || r.Nodes == nil {
		return
	}
	r.Chance = o.Of(*r.Nodes).Figure()
	if r.NodesWithHeadroom != nil {
		r.ChanceWithHeadroom = ChanceOfMargin(o.Headroom).Figure()
	}
}
