package plan

import (
	"cmp"
	"context"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/report"
)

// sixDays is in seconds. A shorter log lacks the cycle of a week.
const sixDays = 6 * 24 * 3600

// clearGain is the share of today's wait below which another is worth naming.
const clearGain = 0.9

// Option is the waits that the recorded jobs would have had on more nodes.
type Option struct {
	Nodes int         `json:"nodes"`
	Mean  audit.Range `json:"wait.mean_seconds"`
	P90   audit.Range `json:"wait.p90_seconds"`
	P95   audit.Range `json:"wait.p95_seconds"`
	Wait  audit.Range `json:"target_wait,omitzero"` // of the plan's metric, if that is a wait of all jobs
	Cost  *Cost       `json:"cost"`                 // of the further nodes; null without prices
	Owned size.Lots   `json:"owned,omitempty"`

	ratio                              float64 // of the simulated mean wait to today's
	lowMeets, expectedMeets, highMeets bool    // all targets
}

// statisticOf returns the statistic of a target on the waits of all jobs, and otherwise "".
func statisticOf(t size.Target) string {
	for _, statistic := range file.WaitStatistics {
		if record.MetricOf(statistic) == t.Metric {
			return statistic
		}
	}
	return ""
}

// optionsApply reports whether the options decide a purchase. Only the search knows stated limits, other hardware,
// and targets on delays or on some of the jobs.
func (s *steps) optionsApply() bool {
	hasOtherTarget := slices.ContainsFunc(s.targets, func(t size.Target) bool { return statisticOf(t) == "" })
	hasOtherHardware := len(s.file.Offers) > 0 || len(s.file.Rented) > 0 || s.withoutPools
	return s.audit != nil && s.audit.Seconds >= sixDays && !hasOtherTarget && !hasOtherHardware && !record.HasRealLimits(s.today)
}

// auditToday audits the log if it is the record of today's cluster.
func (s *steps) auditToday() {
	match := s.today.Record.Match
	hadOtherNodes := match != nil && match.Nodes != s.today.Nodes() || record.Doubts(s.today).Has(notice.LogExceedsCluster)
	if !record.CanBacktest(s.today) || s.today.Nodes() == 0 || hadOtherNodes || s.unchanged != nil {
		return
	}
	s.audit = record.Audit(s.today)
	if s.audit != nil && !s.AcceptLoad && !s.recorded().highMeets {
		s.tooManyNodes, s.nodesOfLog = record.SmallerCluster(s.today, s.audit)
	}
}

// recorded returns today's cluster as an option.
func (s *steps) recorded() Option { return s.optionOf(s.today.Nodes(), 1) }

func (s *steps) optionOf(nodes int, ratio float64) Option {
	scaled := func(statistic string) audit.Range {
		return s.audit.Scaled(ratio, func(seconds []float64) float64 { return record.Statistic(statistic, seconds) })
	}
	o := Option{Nodes: nodes, Mean: scaled("mean"), P90: scaled("p90"), P95: scaled("p95"), ratio: ratio, lowMeets: true, expectedMeets: true, highMeets: true}
	for i, t := range s.targets {
		if statisticOf(t) == "" {
			continue
		}
		wait := scaled(statisticOf(t))
		o.lowMeets, o.highMeets = o.lowMeets && meets(t, wait.Low), o.highMeets && meets(t, wait.High)
		o.expectedMeets = o.expectedMeets && meets(t, wait.Expected)
		if i == 0 {
			o.Wait = wait
		}
	}
	return o
}

func meets(t size.Target, seconds float64) bool {
	return t.Meets(report.Values{{Name: t.Metric, Number: seconds}})
}

// meanWait simulates a size from an empty start, without feedback or guessed quotas. It adds a minute, so that
// the ratio of two tiny waits decides nothing.
func (s *steps) meanWait(ctx context.Context, q *size.Question, nodes int, pairs ...string) (seconds float64, err error) {
	pairs = append(slices.Clone(pairs), "workload.start", "empty", "workload.feedback", "false")
	if s.today.Assumptions.Has(notice.GuessedQuotas) {
		pairs = append(pairs, record.OnePool(s.file)...)
	}
	overrides, err := record.Sets(pairs...)
	if err != nil {
		return 0, err
	}
	resized, err := q.WithNodes(nodes, overrides...)
	if err != nil {
		return 0, err
	}
	seconds, err = record.MeanWait(ctx, resized)
	return seconds + 60, err
}

// findOptions gives the waits with 10, 25 and 50 % more nodes, and the purchase that they support.
func (s *steps) findOptions(ctx context.Context) error {
	s.Evaluator.Base = s.base
	q, err := s.sizeQuestion(only(s.today.Nodes()))
	if err != nil {
		return err
	}

	// 1. Simulate today's size and the options, which coincide on a small cluster.
	var sizes []int
	for _, percent := range []int{100, 110, 125, 150} {
		sizes = append(sizes, (s.today.Nodes()*percent+99)/100)
	}
	sizes = slices.Compact(sizes)
	if q.Kinds() > 1 {
		q, err = s.chooseKinds(ctx, q, sizes[len(sizes)-1]-sizes[0])
		if err != nil {
			return err
		}
	}
	s.resizing = q
	means := make([]float64, len(sizes))
	err = study.Each(ctx, len(sizes), s.Parallel, func(ctx context.Context, i int) (err error) {
		means[i], err = s.meanWait(ctx, q, sizes[i])
		return err
	})
	if err != nil {
		return err
	}
	s.todaysMean = means[0]

	// 2. Scale the recorded waits. More nodes never lengthen them.
	above := func(smaller Option, nodes int, mean float64) (Option, error) {
		o := s.optionOf(nodes, min(smaller.ratio, mean/s.todaysMean))
		o.Owned = q.LotsAt(nodes)
		amount, err := q.ExtraCost(ctx, s.today, nodes)
		if amount != nil {
			o.Cost = &Cost{Amount: *amount, Currency: file.Or(s.file.Prices, file.Prices{}).Currency}
		}
		return o, err
	}
	all := []Option{s.recorded()}
	for i := 1; i < len(sizes); i++ {
		o, err := above(all[i-1], sizes[i], means[i])
		if err != nil {
			return err
		}
		all = append(all, o)
	}
	s.options = all[1:]

	// 3. Bisect for the fewest nodes whose whole range meets the targets.
	first := slices.IndexFunc(all, func(o Option) bool { return o.highMeets })
	if first <= 0 || !s.optionsApply() {
		return nil
	}
	tooFew, enough := all[first-1], all[first]
	for enough.Nodes-tooFew.Nodes > 1 {
		nodes := (tooFew.Nodes + enough.Nodes) / 2
		mean, err := s.meanWait(ctx, q, nodes)
		if err != nil {
			return err
		}
		o, err := above(tooFew, nodes, max(mean, enough.ratio*s.todaysMean))
		if err != nil {
			return err
		}
		if o.highMeets {
			enough = o
		} else {
			tooFew = o
		}
	}
	s.purchase = &enough
	return nil
}

// chooseKinds gives some further nodes their kinds, by the mean wait: the options may meet no target to search for.
func (s *steps) chooseKinds(ctx context.Context, q *size.Question, nodes int) (*size.Question, error) {
	var further []int
	kinds := lists.Order(q.Kinds(), func(kind int) int { return kind })
	with := func(kind, more int) []int { return slices.Concat(further, slices.Repeat([]int{kind}, more)) }
	rank := func(more int) error {
		means := make([]float64, q.Kinds())
		err := study.Each(ctx, len(kinds), s.Parallel, func(ctx context.Context, i int) (err error) {
			added := with(kinds[i], more)
			means[kinds[i]], err = s.meanWait(ctx, q.Adding(added), s.today.Nodes()+len(added))
			return err
		})
		slices.SortStableFunc(kinds, func(a, b int) int { return cmp.Compare(means[a], means[b]) })
		return err
	}

	// 1. Keep the kinds that help most if they get all the nodes. A few nodes may be of no use to a large gang.
	const few, parts = 3, 8
	if err := rank(nodes); err != nil {
		return nil, err
	}
	kinds = kinds[:min(few, len(kinds))]

	// 2. Give each part of the nodes to the best of those.
	for part := (nodes + parts - 1) / parts; len(further) < nodes; further = with(kinds[0], part) {
		if err := rank(part); err != nil {
			return nil, err
		}
	}
	return q.Adding(further), nil
}

// yieldsToOptions reports whether the options replace a decision of the search, where they apply.
func yieldsToOptions(kind Kind, cause Cause) bool {
	return kind != Keep && kind != Change && cause != DoubtfulLoad && cause != UnknownOutcomes && cause != UnlistedQuotas
}

// kindOfOptions decides from today's cluster and the largest option.
func kindOfOptions(today, largest Option, isDefaultTarget bool) Kind {
	switch {
	case today.highMeets:
		return Keep
	case largest.highMeets:
		return Buy
	case !largest.lowMeets && !isDefaultTarget:
		return OutOfReach
	}
	return Options
}

// decideByOptions fills in the kind and the sizes.
func (s *steps) decideByOptions(p *Plan) {
	today := s.recorded()
	p.ByOptions, p.Obstacle = true, ""
	p.Kind = kindOfOptions(today, p.largestOption(), p.DefaultTarget)
	p.Today.Met, p.Today.Recorded = &today.highMeets, &today.Wait.Expected
	if at := slices.IndexFunc(s.asIs.result.Curve, func(p size.Point) bool { return p.Met }); at >= 0 && s.asIs.result.Match == record.Good {
		p.Nodes.AsIs = new(s.asIs.result.Curve[at].Nodes())
	}
	if len(p.Changes) == 0 {
		p.Nodes.WithChanges = p.Nodes.AsIs
	}
	decided := &today
	switch p.Kind {
	case Options, OutOfReach:
		return
	case Buy:
		decided, p.Purchase = s.purchase, s.purchase
	}
	p.Nodes.ToBuy, p.Cost = new(decided.Nodes-today.Nodes), decided.Cost
	p.Choice = &size.Choice{Owned: s.resizing.LotsAt(decided.Nodes)}
	if p.Cost != nil {
		p.Choice.ExtraPerHour = new(p.Cost.Amount / metrics.HoursOfMonth)
	}
	p.After, p.AfterRange = &Point{Nodes: decided.Nodes, Wait: &decided.Wait.Expected}, &decided.Wait
}

func (p *Plan) largestOption() Option { return p.Options[len(p.Options)-1] }

// Choices returns today's cluster, the options and the purchase, by size. It serves a plan with ByOptions.
func (p *Plan) Choices() []Option {
	recorded := *p.Today.Recorded
	all := append([]Option{{Nodes: p.Nodes.Today, Wait: audit.Range{Low: recorded, Expected: recorded, High: recorded}}}, p.Options...)
	if p.Purchase != nil {
		all = append(all, *p.Purchase)
	}
	slices.SortStableFunc(all, func(a, b Option) int { return a.Nodes - b.Nodes })
	return slices.CompactFunc(all, func(a, b Option) bool { return a.Nodes == b.Nodes })
}
