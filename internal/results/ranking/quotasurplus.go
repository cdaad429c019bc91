package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file names the quotas that exceed the GPUs, where they make jobs time out. A site with topology often has such quotas on
// purpose, and no timeouts.

// ExcessQuotaNotes gives the cause of timeouts in a run whose quotas exceed its GPUs. change and surplus may be nil.
func ExcessQuotaNotes(change *hardware.QuotaChange, surplus *hardware.QuotaSurplus, run *metrics.Run) notice.List {
	count, _ := run.Metrics.Get(timeouts)
	switch {
	case count > 0 && change != nil && change.ExceedGPUs:
		return notice.List{notice.Doubt(notice.ExcessQuotas, "On fewer nodes the quotas exceed the GPUs, so Kueue admits jobs that cannot start, and they time out.")}
	case surplus != nil && timesOutWithoutNodes(run):
		return notice.List{surplusNote(surplus, "")}
	}
	return nil
}

// timesOutWithoutNodes reports whether most requeues are timeouts. It is false if all admitted pods get nodes, and only start too slowly.
func timesOutWithoutNodes(run *metrics.Run) bool {
	alone := &Candidate{Runs: []*metrics.Run{run}}
	return alone.mostlyTimesOut() && alone.Amount(bookedQuota) > 0
}

// excessQuotaNotes has at most one note. The largest surplus on today's nodes comes first, since it is not the effect of another size.
func excessQuotaNotes(all []*Candidate) notice.List {
	withSurplus := lists.Filter(all, func(c *Candidate) bool { return c.setup().QuotaSurplus != nil && timesOutWithoutNodes(c.Runs[0]) })
	if ofToday := lists.Filter(withSurplus, func(c *Candidate) bool { return c.setup().QuotaChange == nil }); len(ofToday) > 0 {
		surpluses := lists.Map(ofToday, func(c *Candidate) *hardware.QuotaSurplus { return c.setup().QuotaSurplus })
		surplus := slices.MaxFunc(surpluses, func(a, b *hardware.QuotaSurplus) int { return cmp.Compare(a.Excess(), b.Excess()) })

		where := ""
		if hasOtherQuotas := len(lists.GroupBy(all, (*Candidate).statedQuotaGPUs)) > 1; hasOtherQuotas {
			where = under(lists.Filter(ofToday, func(c *Candidate) bool { return *c.setup().QuotaSurplus == *surplus }), all)
		}
		return notice.List{surplusNote(surplus, where)}
	}

	for _, c := range all {
		if notes := ExcessQuotaNotes(c.setup().QuotaChange, c.setup().QuotaSurplus, c.Runs[0]); notes != nil {
			return notes
		}
	}
	return nil
}

// statedQuotaGPUs is 0 unless they are far above the GPUs.
func (c *Candidate) statedQuotaGPUs() float64 {
	return cmp.Or(c.setup().QuotaSurplus, &hardware.QuotaSurplus{}).QuotaGPUs
}

// surplusNote takes the beginning of a clause on some candidates, or "".
func surplusNote(s *hardware.QuotaSurplus, where string) notice.Note {
	quotas, nodes := "the quotas", "the nodes"
	switch {
	case s.Flavor != "":
		quotas, nodes = "the quotas of flavor "+text.OneLine(s.Flavor), "its nodes"
	case s.GPUModel != "":
		quotas, nodes = "the quotas of "+text.OneLine(s.GPUModel), "its nodes"
	}

	fact := fmt.Sprintf("%s%s add up to %s GPUs and %s have %s, so Kueue admits jobs that cannot start, and they time out",
		where, quotas, whole(s.QuotaGPUs), nodes, whole(s.GPUs))
	sentences := text.Sentence(fact)
	if s.CohortGPUs > 0 {
		sentences += fmt.Sprintf(" The sum includes %s that Cohorts have on top of their queues.", whole(s.CohortGPUs))
	}
	return notice.Doubt(notice.ExcessQuotas, "%s", sentences)
}
