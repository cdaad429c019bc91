package plan

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/record"
)

// increase words the size of an option against today's.
func (p *Plan) increase(o Option) string {
	return fmt.Sprintf("%.0f%%", 100*float64(o.Nodes-p.Nodes.Today)/float64(p.Nodes.Today))
}

// furtherNodes counts those of an option.
func (p *Plan) furtherNodes(o Option) string {
	return text.CountOf(o.Nodes-p.Nodes.Today, "more node", "more nodes")
}

// Featured returns the option that the decision names, for the kinds Options and OutOfReach. That is the smallest which may meet the
// target, or else the largest.
func (p *Plan) Featured() Option {
	if at := slices.IndexFunc(p.Options, p.mayMeet); at >= 0 {
		return p.Options[at]
	}
	return p.largestOption()
}

// HidesOptions reports whether the plan says that the log cannot tell what more nodes give, and so shows no larger size.
func (p *Plan) HidesOptions() bool { return p.hasOnlyOptions() && answer.RestLeads(p.Check) }

// proposesNoSize reports whether the plan holds out no hope for the target, by changes or on any size that it shows.
func (p *Plan) proposesNoSize() bool {
	if !p.hasOnlyOptions() || p.ChangedToday() != nil || p.AfterRemedy != nil {
		return false
	}
	return p.HidesOptions() || !slices.ContainsFunc(p.Options, func(o Option) bool { return o.Wait.Low <= p.Bound })
}

// mayMeet reports whether the low end of an option's range meets the only target.
func (p *Plan) mayMeet(o Option) bool {
	return len(p.Targets) == 1 && !o.Overloaded && o.Wait.Low <= p.Bound
}

// ChangedToday returns today's nodes with the changes, if a plan without a purchase leads with those. It does so if they
// clearly shorten the wait, because they cost less than any option. Otherwise the result is nil.
func (p *Plan) ChangedToday() *Point {
	changed := p.WithChanges.At(p.Nodes.Today)
	isCredible := changed != nil && changed.Range != nil && p.Match != nil && (*p.Match != record.Poor || p.reproducesTargetWait() || p.liftsRealQuotas())
	if !p.hasOnlyOptions() || len(p.Changes) == 0 || !isCredible || changed.Range.High > clearGain*p.Sizes[0].Wait.Expected {
		return nil
	}
	return changed
}

// liftsRealQuotas reports whether the changes let queues borrow, and the log itself shows most waiting at their quotas.
func (p *Plan) liftsRealQuotas() bool {
	return p.Recorded().IsAtStatedQuotas() && slices.Contains(advise.NamesOf(p.Changes), "borrowing")
}

// reproducesTargetWait reports whether the simulation of today is a good match in the one figure that the plan is about.
func (p *Plan) reproducesTargetWait() bool {
	recorded, simulated := p.Today.Recorded, p.Today.Simulated
	if recorded == nil || simulated == nil {
		return false
	}
	return record.MatchOf(record.Error([]record.Pair{{Recorded: *recorded, Predicted: *simulated}})) == record.Good
}

// boughtModel returns the GPU model whose busy share the headline quotes, or "".
func (p *Plan) boughtModel() string {
	switch {
	case p.hasOnlyOptions() && len(p.Sizes) > 0:
		return p.Featured().ResizedModel
	case p.After != nil:
		return p.After.ResizedModel
	}
	return ""
}

// recommends reports whether the decision has a number of nodes, all of today's kinds.
func (p *Plan) recommends(nodes int) bool {
	return p.namesSize() && !p.BuysOffer() && nodes == p.After.Nodes
}

// namesSize reports whether the decision of the headline has a number of nodes. It has none if it is about another scheduler.
func (p *Plan) namesSize() bool {
	return p.After != nil && p.Nodes.ToBuy != nil && !p.LeadsWithKubeScheduler()
}

const withoutCause = "without the cause"

// remedyLabel names the row of AfterRemedy.
func (p *Plan) remedyLabel() string {
	if others := p.differences(p.AfterRemedy.WithChanges, max(p.Nodes.Today, p.AfterRemedy.Nodes)); others != "" {
		return withoutCause + ", with " + others
	}
	return withoutCause
}

// wait is waitText for a sentence.
func (p *Point) wait() answer.Value {
	if p.Range != nil {
		return p.Range.Value()
	}
	return answer.Wait(p.Wait)
}

// WaitText writes the range of the wait if there is one.
func (p *Point) WaitText() string {
	if p.LacksJobs {
		return tableprint.None
	}
	if p.Range != nil {
		return p.Range.String()
	}
	return tableprint.RoundedWait(p.Wait)
}
