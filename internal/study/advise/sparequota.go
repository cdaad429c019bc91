package advise

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// This file names what a site that forbids borrowing can do before it buys nodes. gangplan searches for no better split of the quotas,
// because the split that suits one period usually harms the next.

// SpareQuota is the code of the note that SpareQuotaNotes returns.
const SpareQuota notice.Code = "spare-quota"

// A queue has quota to spare if it uses at most this share of it, and its jobs wait at most this share of the mean wait of all jobs.
const spareUse, spareWait = 0.6, 0.25

// longestSpareWait is the mean wait in seconds above which a queue has no quota to spare, however long the other queues wait.
const longestSpareWait = 30 * 60

// A spareQueue has more quota than it needs.
type spareQueue struct {
	name        string
	used, quota float64 // in GPUs, on average
}

// waitsForUnlentQuota reports whether the user has forbidden borrowing, and most waiting of the advised setup is for quota.
func (a *Answer) waitsForUnlentQuota() bool {
	isRuledOut := func(u Untried) bool { return u.Name == "borrowing" && u.Reason == forbidden }
	if len(a.steps) == 0 || a.advised == nil || !slices.ContainsFunc(a.Untried, isRuledOut) {
		return false
	}
	causes := a.lastStep().shown(false).MainWaitCauses()
	return causes != nil && causes[0].Metric == metrics.WaitCauses()[sim.ReasonQuota].Metric && causes[0].Share > 0.5
}

// spareQueues returns those of the advised setup, with the most unused quota first.
func (a *Answer) spareQueues() (spare []spareQueue) {
	last, c := a.lastStep(), a.advised.Config
	var arrivals demand.Arrivals
	workOf, clusterQueueOf := map[string]float64{}, map[string]string{}
	for _, local := range c.Locals {
		clusterQueueOf[local.Name] = local.ClusterQueue
	}
	for i := range c.NumJobs() {
		if j := c.Job(i); demand.Arrives(&j) {
			arrivals.Add(j.Submit)
		}
	}
	for i := range c.NumJobs() {
		j := c.Job(i)
		workOf[cmp.Or(clusterQueueOf[j.Queue], j.Queue)] += demand.JobOf(&j).WorkWithin(arrivals.First, arrivals.Last)
	}
	waitOf := map[string]float64{} // of the queues with measured jobs
	for _, g := range last.run.Groups {
		// A run may have only the delays of its groups, which include the waits.
		if wait := cmp.Or(g.Metrics.Known("wait.mean_seconds"), g.Metrics.Known(metrics.JobDelay)); g.Kind == metrics.ByQueue && wait != nil {
			waitOf[g.Name] = *wait
		}
	}

	for i, q := range c.Queues {
		wait, hasJobs := waitOf[q.Name]
		if hasJobs != (workOf[q.Name] > 0) { // its jobs arrive at once and so show no mean use, or the run lacks their waits
			continue
		}
		quota := float64(quotas.GPUsOf(&c.Queues[i])) / topology.Milli
		used := workOf[q.Name] / float64(max(1, arrivals.Last-arrivals.First)) / topology.Milli
		isLimit := quota >= 1 && quota < float64(c.Cluster.Capacity()[topology.GPU])/topology.Milli
		if isLimit && used <= spareUse*quota && wait <= min(longestSpareWait, spareWait*last.value("wait.mean_seconds")) {
			ofServices := float64(a.advised.File.ServiceQuota(q.Name))
			spare = append(spare, spareQueue{q.Name, ofServices + used, ofServices + quota})
		}
	}
	slices.SortStableFunc(spare, func(a, b spareQueue) int { return cmp.Compare(b.quota-b.used, a.quota-a.used) })
	return spare
}

// OffersReclaim reports whether the answer names borrowing with reclaim, and Require can make that change.
func (a *Answer) OffersReclaim() bool {
	return a.waitsForUnlentQuota() && levers.LookUp("reclaim", a.advised.Policy().Root()) != nil
}

// SpareQuotaNotes names the queues with quota to spare, and borrowing with reclaim. It is nil unless the user has forbidden
// borrowing, and most waiting is for quota.
func (a *Answer) SpareQuotaNotes() notice.List {
	if !a.waitsForUnlentQuota() {
		return nil
	}

	var sentences []string
	if spare := a.spareQueues(); spare != nil {
		sentences = append(sentences, fmt.Sprintf("Before you buy nodes, look at the queue %s, which uses %s of its %s GPUs on average and hardly waits.",
			text.OneLine(spare[0].name), text.Number(spare[0].used, 0), text.Number(spare[0].quota, 0)))
		if len(spare) > 1 {
			sentences = append(sentences, text.CountOf(len(spare)-1, "further queue has", "further queues have")+" quota to spare too.")
		}
	}
	sentences = append(sentences, "gangplan has not tried to move quota between the queues.",
		"Borrowing with reclaim may also save nodes: a team then lends only its idle GPUs, and takes them back when it needs them.")
	if levers.LookUp("backfill-window", a.advised.Policy().Root()) != nil {
		sentences = append(sentences, "In Slurm, that takes a preemptible QOS outside the limits, which gangplan does not try.")
	}
	return notice.List{notice.Doubt(SpareQuota, "%s", strings.Join(sentences, " "))}
}
