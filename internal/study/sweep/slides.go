package sweep

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file gives the answer of a sweep what the slides of a review need.

// WithSchedulerNames returns a sweep whose reviews say Kueue where the user has typed gang.
func (s *Sweep) WithSchedulerNames() *Sweep {
	named := *s
	named.namesSchedulers = true
	if s.reviewed != nil && s.reviewed.Policy() != nil { // any other review has no labels, and need not be made again
		named.reviewed = nil
	}
	return &named
}

// withSlides adds that to a brief.
func (r briefing) withSlides(b *answer.Brief) *answer.Brief {
	b.Review = func() answer.Review {
		own := ranking.ReviewOf(r.Base.Runs[0])
		own.IsOfSweep, own.HasNetworks, own.Networks = true, r.WithRole(NetworkRole) != nil, r.networks()
		own.Changes = ranking.ChangeSteps(b.Ruling)

		if advice := r.recommendation(); advice.HasChanges() && b.Ruling.Kind != answer.Use {
			own.Action = advice.Action
			if b.Ruling.BuyAfter == answer.AfterChanges { // its ruling is the purchase without them
				own.Changes = ranking.ChangeSteps(answer.ToDo(advice.Policy, advice.Changes, false))
			}
		}
		if len(b.Ruling.Changes) > 0 && b.Ruling.Kind != answer.Use {
			own.Concerns = r.concerns(b.Ruling)
		}
		own.IsPlain = r.isPlain(b.Ruling)
		r.addNeeds(&own)
		r.addOptions(&own, b)
		return own
	}
	return b
}

// concerns returns the conditions of the recommended changes. With a size they have run in that very setup, so only that on the scheduler is left.
func (r briefing) concerns(ruling answer.Ruling) []string {
	all := r.decision().Concerns
	switch {
	case ruling.Nodes == nil:
		return all
	case r.isConditional() || r.guessesListedPolicy():
		return all[:1]
	}
	return nil
}

// isPlain reports whether the headline is a choice of policies alone, or a purchase of nodes for today's cluster and a target.
func (r briefing) isPlain(ruling answer.Ruling) bool {
	if r.ChoiceLeads() {
		return len(r.Dimensions) == 1 && r.ComparesPolicies()
	}
	named, axes := r.Named(), r.sizeAxes()
	if !r.sizeLeads() || named == nil || len(r.targets) == 0 || len(axes) != 1 || r.ComparesPolicies() || ruling.Nodes == nil {
		return false
	}
	held := lists.Filter(r.axes(), func(d *Dimension) bool { return d.Role != SizeRole })
	isOfToday := r.MarksToday(r.Chosen, axes...) && len(r.changedOn(named, held)) == 0 && (len(ruling.Changes) > 0 || !r.isConditional())
	return isOfToday && axes[0].counts == "node" && *ruling.Nodes >= r.Chosen.Cells[0].Nodes
}

// addOptions gives a review the setups that the headline compares, in the figure by which it does so.
func (r briefing) addOptions(own *answer.Review, b *answer.Brief) {
	if r.ChoiceLeads() && len(r.Dimensions) == 1 && r.ComparesPolicies() {
		rows := slices.Clone(b.Rows)
		for i := len(r.Setups); i < len(r.Setups)+len(r.Packed); i++ {
			rows[i].Kind = answer.PackedRow
		}
		own.Options = ranking.OptionsOfPolicies(lists.Map(rows, func(row answer.Row) answer.Row {
			row.IsDetail = false
			return row
		}))
		return
	}

	m := r.Leading()
	if r.ChoiceLeads() || r.HidesLeading() {
		m = WorkDelay
	}
	own.Metric = cmp.Or(m.Estimated, metrics.WorkDelay)
	if m == jobDelay {
		own.Metric = metrics.JobDelay
	}
	if len(r.targets) > 0 && r.targets[0].Metric == own.Metric {
		own.BoundSeconds, own.HasOtherTargets = r.targets[0].Value, len(r.targets) > 1
	}

	setups := r.PairOfDemands()
	if setups == nil {
		setups = slices.Clone(r.Pair())
		slices.Reverse(setups)
	}
	if r.sizeNeedsChanges() && r.namedAsIs != nil {
		setups = append(setups, r.namedAsIs)
	}
	setups = lists.Distinct(append(setups, r.shortRows()...))

	all := slices.Concat(r.Setups, r.Packed)
	for _, s := range setups {
		at := slices.Index(all, s)
		if s == r.Baseline {
			at = len(all)
		}
		if values := m.Values(s); at >= 0 && values != nil && s.Fault == "" {
			row := b.Rows[at]
			row.IsDetail, row.MeanDecides = false, m.Estimated == ""
			row.ExpectedWait = &answer.Range{Low: slices.Min(values), Expected: m.Mean(s), High: m.high(s)}
			own.Options = append(own.Options, r.asOption(row, s, m, own.IsPlain))
			if row.Advised && row.AddedCost != nil && *row.AddedCost > 0 {
				own.Cost = row.AddedCost
			}
		}
	}
	own.Options = answer.KeyRows(own.Options)
}

// asOption names the row of a setup for a summary.
func (r briefing) asOption(row answer.Row, s *Setup, m *Measure, isPurchase bool) answer.Row {
	if s == r.namedAsIs && r.sizeNeedsChanges() {
		row.Kind = answer.PurchaseRow
	}
	check := file.Or(r.grid.Today, Today{}).Check
	ofPast := check != nil && check.OfPast
	switch {
	case row.IsBase && m.IsReal && !ofPast:
		row.Name, row.Kind = "Today, as recorded", answer.RecordedRow
	case row.IsBase:
		row.Name = "Today"
	case isPurchase:
		held := lists.Filter(r.axes(), func(d *Dimension) bool { return d.Role != SizeRole })
		differences := lists.Map(r.changedOn(s, held), func(d *Dimension) string { return d.Phrase(s) })
		label := answer.SizeLabel(ranking.ChangeNouns(row.Policy, row.Changes), row.Nodes-r.Chosen.Cells[0].Nodes)
		row.Name = "With " + cmp.Or(label, "today's nodes")
		if differences != nil {
			row.Name += ", at " + text.List(differences)
		} else if row.Kind == answer.PurchaseRow {
			row.Name += " instead"
		}
	case r.ComparesPolicies():
		row.Name = r.schedulerInWords(s)
		if setting := r.settingOf(s); setting != "" {
			row.Name += ", " + setting
		}
	}
	return row
}

func (r briefing) schedulerInWords(s *Setup) string {
	if r.isPacked(s) {
		return ranking.WithPacking(ranking.SchedulerOf(s.Label()))
	}
	return ranking.SchedulerOf(s.Label())
}

// addNeeds gives a review the size for each axis of demands that some size serves, under the settings of the headline.
func (r briefing) addNeeds(own *answer.Review) {
	if len(r.targets) == 0 || !r.sizeLeads() || r.cannotTellSizes() {
		return
	}
	base := r.Chosen
	if r.sizeNeedsChanges() {
		base = r.changed(r.Chosen)
	}
	for _, d := range r.WithRole(DemandRole) {
		sizes := r.sizesForDemands(d, base)
		s := sizes.enough
		if s == nil {
			continue
		}

		condition, what := d.condition(s, "the "+d.Title), "Have "+r.sizeAxes().phrase(s)+" in all"
		if changes := r.changesOf(s); len(changes) > 0 {
			what += ", with " + text.List(ranking.ChangeNouns(r.recommendation().Policy, changes))
		}
		own.Needs = append(own.Needs, answer.Step{When: condition, What: what + "."})
	}
}

// networks returns the verdict on the ratio of the uplinks. It is nil unless that is the only question beside the policy, and has an answer.
func (r briefing) networks() *answer.Networks {
	others := r.Except(r.Policy())
	verdict := lists.Find(r.verdicts, func(v *Verdict) bool { return v.Role == NetworkRole })
	if len(others) != 1 || !others[0].isRatio() || verdict == nil || verdict.Chosen == "" {
		return nil
	}
	d := others[0]
	good, worse := d.divideNetworks(r.line(r.Chosen, d))
	if len(good) == 0 || len(good)+len(worse) < 2 || len(worse) > 0 && worse[0].Fault != "" {
		return nil
	}

	n, m := &answer.Networks{Metric: metrics.WorkDelay}, WorkDelay
	if len(worse) > 0 && !ranking.FarApart(m.Mean(good[0]), m.Mean(worse[0])) {
		n.Metric, m = metrics.JobDelay, jobDelay
	}
	network := func(s *Setup) answer.Network {
		own := answer.Network{Name: d.Phrase(s), Seconds: m.Mean(s), IsToday: r.MarksToday(s, d)}
		if r.ComparesPolicies() {
			own.Scheduler = r.schedulerInWords(s)
		}
		return own
	}
	n.Fastest, n.Enough = network(good[0]), network(good[len(good)-1])
	n.Scheduler = n.Enough.Scheduler
	n.GuessesTraffic = file.Or(r.Base.Runs[0].Setup, metrics.Setup{}).GuessedModels
	if advised := r.Contrast()[0]; r.ChoiceLeads() && r.recommends(advised) && advised.Fault == "" && network(advised).Scheduler != n.Scheduler {
		n.Advised = new(network(advised))
	}

	if len(worse) > 0 {
		n.Worse = new(network(worse[0]))
	}
	if len(worse) > 0 && r.ComparesPolicies() {
		if best := slices.MinFunc(r.line(worse[0], r.Policy()), byOutcome); best.Fault == "" && best.Beats(&worse[0].Candidate) {
			n.Softened = new(network(best))
		}
	}
	n.GuessesRoutes = (len(good) > 1 || n.Softened != nil) && r.scenario.Guesses(file.FlowsField)
	return n
}
