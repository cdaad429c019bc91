package size

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/topology"
)

// This file has the purchase of a whole cluster. The scenario's nodes only give their kind and their racks, and their number
// decides nothing.

// NewClusterTarget applies if a question about a new cluster has none. A p95 wait would overlook the few jobs that have most
// of the work, and can rise with the nodes.
const NewClusterTarget = "delay.work_seconds<=1h"

// IsWhole reports whether a search for the fewest nodes buys all of them. Offers, pools and kinds of node are weighed
// against the nodes that a scenario lists, also in a new cluster.
func IsWhole(s *scenario.Scenario) bool { return s.Expected != nil && buysOneKind(s) }

func buysOneKind(s *scenario.Scenario) bool {
	f := s.Parsed()
	return len(f.Offers) == 0 && len(f.Rented) == 0 && len(f.Scale.Nodes) == 0 && len(s.Kinds()) == 1
}

// QuotasAsShares returns the pairs of a path and a value that make a new cluster's quotas shares of any size, so that the
// first guess does not scale them. There are none if the scenario says how they scale. Its scale.cluster must be 1.
func QuotasAsShares(listed *scenario.Scenario) []string {
	scale := listed.Parsed().Scale
	total, isLimit := scenario.TotalGPUQuota(listed.Config)
	hasQuotas := listed.StatesLimits() && isLimit && total >= topology.Milli
	mayGrow := scale.BaseGPUs == 0 && (scale.Quotas == "" || scale.GrowsQuotas())
	if !IsWhole(listed) || !hasQuotas || !mayGrow {
		return nil
	}
	return []string{"scale.quotas", "proportional", "scale.baseGPUs", strconv.FormatInt(total/topology.Milli, 10)}
}

// WithoutGuess returns a Sizer whose sizes do not depend on the number of nodes that a new cluster lists. It returns that of
// any other unscaled scenario as it is, and so if events or jobs name the nodes.
func WithoutGuess(sizer scenario.Sizer, listed *scenario.Scenario) scenario.Sizer {
	if !IsWhole(listed) || listed.Parsed().HasEvents() || namesNodes(listed.Config) {
		return sizer
	}
	_, ample, lacksGPUs := rangeOf(listed)
	if lacksGPUs != nil {
		return sizer
	}
	return sizer.CutFrom(int(ample))
}

// dropGuess keeps the number of a new cluster's nodes from reaching its size, through their names or the quotas.
func (q *Question) dropGuess() error {
	listed, err := q.unscaled()
	if err != nil {
		return err
	}
	q.sizer = WithoutGuess(q.sizer, listed)

	base, err := record.With(q.evaluator.Base, QuotasAsShares(listed)...)
	q.evaluator = q.evaluator.On(base)
	return err
}

// buyWhole is buy for a cluster that has no nodes today.
func (s *search) buyWhole(f *PolicyResult) (err error) {
	if err := s.findLeast(); err != nil {
		return err
	}
	f.Refusal = s.refusal(nil)
	if f.Refusal != nil {
		return nil
	}
	if s.sufficient < 0 {
		return s.checkLargestJob(s.points[s.before(len(s.points))])
	}
	f.sufficient = s.points[s.sufficient]
	if err := s.checkLargestJob(f.sufficient); err != nil {
		return err
	}

	none := &Today{point: &Point{Seeds: make([]Seed, len(f.sufficient.Seeds))}}
	f.Choice = s.q.choiceOf(f.sufficient, none)
	f.Choice.Owned[0].Today = 0
	f.Purchase, err = s.recommend(none)
	if err != nil {
		return err
	}
	return s.listShares(f.Purchase)
}

// checkLargestJob fails if that job never fits at the answer, or without one at the largest size.
func (s *search) checkLargestJob(p *Point) error {
	gpus := s.q.given.Expected.LargestJobGPUs
	isUnfit := slices.ContainsFunc(p.unfitJobs(), func(j unfitJob) bool { return j.gpus >= gpus })
	if !isUnfit || s.q.AllowNeverFits {
		return nil
	}

	nodes, remedy := s.q.lastNodes(), "give it pods that fit a node, and a quota that holds it"
	if float64(nodes)*float64(s.q.kinds[0].GPUs) < gpus {
		remedy = "make the job smaller, or search larger sizes with --vary"
	}
	return s.q.given.LargestJobError("a job of %g GPUs fits no size up to %s: %s", gpus, text.Count(nodes, "node"), remedy)
}

// listShares gives a purchase the quotas that its nodes were simulated with, if several queues share them.
func (s *search) listShares(p *Purchase) error {
	if f := s.q.given.Parsed(); len(f.Queues) < 2 || !f.Scale.GrowsQuotas() {
		return nil
	}
	bought, err := s.q.withNodes(p.Nodes())
	if err != nil {
		return err
	}
	for _, queue := range bought.Parsed().Queues {
		p.shares = append(p.shares, quotagap.RaisedQuota{Queue: queue.Name, GPUs: quotaOf(bought, queue.Name)})
	}
	return nil
}

// wholeSentences name the size with headroom at once, since sizes for made-up jobs often fall short of real logs with the same mean demand.
func (f *PolicyResult) wholeSentences(q *Question) conclusion {
	p, fewest := f.Purchase, text.Count(f.sufficient.Nodes(), "node")
	need := fmt.Sprintf("You need at least %s, or %d to be safer.", fewest, p.Nodes())
	reasons := []string{fmt.Sprintf("The safer size has %s headroom, because real demand is less even than these jobs.", PercentOf(p.Headroom))}
	if p.Nodes() == f.sufficient.Nodes() {
		need = fmt.Sprintf("You need at least %s.", fewest)
		reasons = []string{"Real demand is less even than these jobs, and so may need more."}
	}
	if p.Cost != nil {
		reasons = append(reasons, fmt.Sprintf("A cluster of %s costs %s in 30 days.", text.Count(p.Nodes(), "node"), tableprint.Money(*p.Cost, p.Currency)))
	}

	c := decided(need, append(answer.Reservation.Of(reasons...), f.firstValue(q, f.sufficient).Sentences(answer.Figures)...)...)
	if p.shares != nil {
		quotas := lists.Map(p.shares, func(s quotagap.RaisedQuota) string { return fmt.Sprintf("%s=%g", s.Queue, s.GPUs) })
		c.also = append(c.also, fmt.Sprintf("The quotas are shares of each size: %s GPUs on %s.", text.Few(quotas, 6), text.Count(p.Nodes(), "node")))
	}
	c.also = append(c.also, f.lifetimes(q)...)
	return c
}
