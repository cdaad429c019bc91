package plan

import (
	"fmt"
	"strconv"

	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// increase words the size of an option against today's.
func (p *Plan) increase(o Option) string {
	return fmt.Sprintf("%.0f%%", 100*float64(o.Nodes-p.Nodes.Today)/float64(p.Nodes.Today))
}

// nodesFallShort reports whether even the largest option misses the user's target, or hardly helps.
func (p *Plan) nodesFallShort() bool {
	return p.Kind == OutOfReach || p.largestOption().Wait.Low > clearGain**p.Today.Recorded
}

// Featured returns the option that the decision names, for the kinds Options and OutOfReach.
func (p *Plan) Featured() Option {
	if p.nodesFallShort() {
		return p.largestOption()
	}
	return p.Options[(len(p.Options)-1)/2]
}

func (p *Plan) optionsDecision() string {
	wait, today, o := metrics.Title(p.Metric), tableprint.RoundedWait(p.Today.Recorded), p.Featured()
	switch {
	case p.Kind == Keep:
		return "Buy nothing: the recorded waits meet the target."
	case p.Kind == Buy:
		return fmt.Sprintf("Buy %s: these jobs' %s of %s would then be %s.", p.purchase(), wait, today, p.Purchase.Wait)
	case p.Kind == OutOfReach && len(p.Targets) > 1:
		return fmt.Sprintf("Even %s more nodes would not meet all targets.", p.increase(o))
	case p.nodesFallShort():
		return fmt.Sprintf("Even %s more nodes would leave the %s at %s.", p.increase(o), wait, o.Wait)
	}
	more := p.increase(o) + " more nodes"
	if len(o.Owned) > 1 {
		more += ", namely " + o.Owned.Purchase()
	}
	return fmt.Sprintf("With %s, these jobs' %s of %s would be %s.", more, wait, today, o.Wait)
}

func (p *Plan) optionsTable() tableprint.Grid {
	g := tableprint.Grid{Header: []string{"", "nodes", metrics.Title(p.Metric)}, Words: 1}
	isPriced := p.largestOption().Cost != nil
	if isPriced {
		g.Header = append(g.Header, "more a month")
	}
	for i, o := range p.Choices() {
		row := []string{"+" + p.increase(o), strconv.Itoa(o.Nodes), o.Wait.String(), "–"}
		if i == 0 {
			row[0] = "today, as recorded"
		}
		if o.Cost != nil {
			row[3] = o.Cost.String()
		}
		g.Rows = append(g.Rows, row[:len(g.Header)])
	}
	return g
}
