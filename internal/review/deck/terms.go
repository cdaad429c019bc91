package deck

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/lookback"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/internal/review/plots"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file explains the words of the slides to a reader who runs no cluster.

// A term is a word of the slides. Its meaning is a whole sentence, so that it can stand in the foot of a slide.
type term struct{ name, meaning string }

var (
	p95Wait   = term{"p95 wait", "The p95 wait is the time within which 95% of the jobs start."}
	jobDelay  = term{"job delay", "The job delay is how much later the average job ends than it would on an empty cluster."}
	workDelay = term{"work delay", "The work delay is how much later jobs end than on an empty cluster, where large jobs count more."}
	idleHours = term{"idle GPU-hours", "Idle GPU-hours go unused while jobs wait."}
	slowdown  = term{"all-reduce slowdown", "The all-reduce slowdown is how much longer a job's GPUs take to communicate than in the best placement."}
	requeues  = term{"requeues", "A requeue sends a job back to the queue."}
	gang      = term{"incomplete gang", "An incomplete gang is a job that holds some of its GPUs, and waits for the others."}
	replay    = term{"replay", "A replay simulates the jobs of the log again. Several replays differ slightly, and the figures are their means."}
	quota     = term{"quota", "A quota is the number of GPUs that a team may use at one time."}
	headroom  = term{"headroom", "Headroom is a share of further nodes beyond the minimum, for a month that is busier than expected."}
	chance    = term{"chance", "The chance says how often a future month would meet the target. It comes from public logs of other clusters."}
	corrected = term{"corrected wait", "A corrected wait is the wait of the log, scaled by the simulated change."}
	uplinks   = term{"uplinks", "Uplinks join the racks. At 4:1, they carry a quarter of the traffic that a rack's nodes can send."}

	fragmentation = term{"fragmented nodes", "Nodes are fragmented when their free GPUs are too scattered for a waiting job."}
)

// changeTerms explain the changes of a scheduler, by the names that a ruling has for them.
var changeTerms = map[string]term{
	levers.Packing:       {"packing", "Packing puts small jobs on the fullest nodes, which keeps whole nodes free for large jobs."},
	"borrowing":          {"borrowing", "Borrowing lets a team use the quota that other teams leave idle."},
	levers.Topology:      {"topology", "With topology, the scheduler places the GPUs of a job in as few racks as it can."},
	levers.GangAdmission: {"gang admission", "With gang admission, a job starts only when there are GPUs for all of it."},
}

func meaningsOf(terms ...term) string {
	return plots.JoinSentences(lists.Map(lists.Distinct(terms), func(t term) string { return t.meaning })...)
}

// schedulerTerms explain the schedulers that most comparisons have.
var schedulerTerms = map[string]term{
	"per-pod":       {"kube-scheduler", "kube-scheduler is the scheduler of Kubernetes, which starts the parts of a job one by one."},
	"gang":          {"Kueue", "Kueue is an add-on to Kubernetes, which admits a job only as a whole."},
	"gang-topology": changeTerms[levers.Topology],
}

// termsOfSchedulers explains those that an answer compares. It leaves out the schedulers about which nobody has asked.
func (r Result) termsOfSchedulers() (terms []term) {
	rows := lists.Filter(r.Answer.Brief.Rows, func(row answer.Row) bool { return row.Kind != answer.OtherSchedulerRow && row.Kind != answer.StepRow })
	compared := lists.Distinct(lists.Map(rows, func(row answer.Row) string { return row.Policy }))
	for _, label := range []string{"per-pod", "gang", "gang-topology"} {
		if len(compared) > 1 && slices.Contains(compared, label) {
			terms = append(terms, schedulerTerms[label])
		}
	}
	return terms
}

// meaningOfMetric is "" for a metric whose title explains itself.
func meaningOfMetric(metric string) string {
	return map[string]term{record.MetricOf("p95"): p95Wait, metrics.WorkDelay: workDelay, metrics.JobDelay: jobDelay}[metric].meaning
}

// termsOfChanges explains the changes that the headline asks for.
func (r Result) termsOfChanges() (terms []term) {
	ruling := r.ruling()
	for _, change := range ruling.Changes {
		if t, isKnown := changeTerms[change]; isKnown && ruling.Kind != answer.Keep {
			terms = append(terms, t)
		}
	}
	return terms
}

// leadingTerms explain the figure of the headline.
func (r Result) leadingTerms() []term {
	switch rows := r.Answer.Result().Rows; {
	case r.teamsLead():
		return []term{p95Wait, jobDelay}
	case r.ruling().Kind == answer.Effect:
		return []term{p95Wait, workDelay}
	case r.causeLeads(), r.p95Target() > 0:
		return []term{p95Wait}
	case r.Answer.Review().Metric == record.MetricOf("p95"):
		return []term{p95Wait}
	case r.target() != nil && r.target().Metric == metrics.WorkDelay:
		return []term{workDelay}
	case r.Targets != nil:
		return nil
	case len(rows) > 0 && rows[0].Deciding != nil:
		return []term{workDelay, jobDelay}
	}
	return []term{workDelay}
}

// termsOfEvidence explains what a reader needs for the chart of the headline.
func (r Result) termsOfEvidence(c *plots.Chart) string {
	terms := slices.Concat(r.termsOfChanges(), r.leadingTerms())
	if c.IsCorrected {
		terms = append(terms, corrected)
	}
	if slices.Contains(c.SideEffects, ranking.Idle) && r.briefTable().Has(answer.HeldColumn) {
		terms = append(terms, gang)
	}
	if slices.Contains(c.SideEffects, ranking.Slowdown) {
		terms = append(terms, slowdown)
	}
	if slices.Contains(c.SideEffects, ranking.Requeues) {
		terms = append(terms, requeues)
	}
	return meaningsOf(terms...)
}

// terms has the meaning of each term that some slides use.
func (r Result) terms(slides []*Slide) []*Slide {
	has := func(kind Kind) bool {
		return slices.ContainsFunc(slides, func(s *Slide) bool { return s.Kind == kind })
	}
	b, ruling, review := r.Answer.Brief, r.ruling(), r.Answer.Review()
	table := r.briefTable()

	terms := slices.Concat(r.termsOfSchedulers(), r.termsOfChanges(), r.leadingTerms())
	for _, row := range b.Rows {
		for _, change := range row.Changes {
			if t, isKnown := changeTerms[change]; isKnown {
				terms = append(terms, t)
			}
		}
	}
	for _, c := range []struct {
		term
		isUsed bool
	}{
		{p95Wait, true},
		{corrected, b.Check != nil && (r.Targets != nil || review.Metric == record.MetricOf("p95"))},
		{workDelay, table.Has(answer.WorkDelayColumn)},
		{jobDelay, has(GainsSlide)},
		{idleHours, table.Has(answer.IdleColumn)},
		{gang, table.Has(answer.HeldColumn)},
		{slowdown, table.Has(answer.SlowdownColumn)},
		{requeues, table.Has(answer.RequeuesColumn)},
		{uplinks, review.HasNetworks},
		{quota, r.LookBack != nil && slices.ContainsFunc(r.LookBack.Months, func(row lookback.Row) bool { return row.QuotaGPUs != nil })},
		{headroom, ruling.NodesWithHeadroom != nil},
		{chance, ruling.Chance != nil || table.Has(answer.ChanceColumn)},
		{replay, r.Log != nil},
	} {
		if c.isUsed {
			terms = append(terms, c.term)
		}
	}

	t := &figure.Table{Header: []string{"term", "meaning"}, Words: 2, IsAiry: true}
	for _, own := range lists.Distinct(terms) {
		t.Rows = append(t.Rows, []string{own.name, own.meaning})
	}
	return paginated(&Slide{Kind: TermsSlide, Title: "Appendix: what the terms mean", Table: t})
}
