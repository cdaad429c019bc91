package runner

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/steps"
	"github.com/gangplan/gangplan/internal/study/sweep"
	"github.com/gangplan/gangplan/topology"
)

// isHopelessAsWritten reports whether the scenario without the axes has such a timeout. The runs that an answer makes of it
// beside the cells would then stall the sweep.
func (p *Plan) isHopelessAsWritten() bool {
	s, _, invalid := p.evaluator.Resolve(nil)
	return invalid == nil && scenario.HasHopelessTimeout(s.Config)
}

// uncheckedNotes tells a buyer that no recorded wait checks the replay of a log.
func (p *Plan) uncheckedNotes() notice.List {
	if p.targets == nil && !p.variesSize() {
		return nil
	}
	today := p.todaysScenario()
	if today == nil || today.TraceFormat == "" || record.Exists(today) || today.Correction != nil {
		return nil
	}
	return notice.List{record.UncheckedNote()}
}

// SetWhatIf says that the study's scenario is not today's cluster. today may be nil.
func (p *Plan) SetWhatIf(whatIf *study.WhatIf, today *record.WhatIf) {
	p.evaluator.WhatIf = whatIf
	p.warnings.Add(today.Notes()...)
	p.today = p.findToday()
}

// todaysScenario returns today's scenario without the axes. It returns nil if that scenario does not resolve by itself,
// since a study may complete it.
func (p *Plan) todaysScenario() *scenario.Scenario {
	s, _, invalid := p.evaluator.ResolveFrom(p.evaluator.Today(), nil)
	if invalid != nil {
		return nil
	}
	return s
}

// findToday describes today's cluster, and finds its place on the axes. It returns nil without a todaysScenario.
func (p *Plan) findToday() *sweep.Today {
	s := p.todaysScenario()
	if s == nil {
		return nil
	}
	p.log = record.ReferenceOf(s.AsItWas())
	// The log comes from today's cluster, so it need not fit the other sizes.
	p.warnings = slices.DeleteFunc(p.warnings, func(n notice.Note) bool {
		return n.Code == notice.LogExceedsCluster && !slices.Contains(s.Warnings.Strings(), n.String())
	})
	p.warnings.Add(s.Warnings.Only(notice.LogExceedsCluster)...)
	today := &sweep.Today{GPUs: float64(s.Config.Cluster.Capacity()[topology.GPU]) / topology.Milli, Nodes: s.Nodes()}
	today.GPUsByModel = sweep.GPUsByModelName(metrics.GPUsByModel(s.Config.Cluster))
	today.Policy, today.Source = s.Today().Policy, s.Today().Source

	// Where the sweep runs today's scheduler, only its cells count. An axis of its parameters leaves all other policies as they are.
	runsTodaysPolicy := slices.ContainsFunc(p.tasks, func(t *task) bool { return t.policy().Label == today.Policy })
	isToday := func(t *task) bool {
		label := t.policy().Label
		return (label == today.Policy || !runsTodaysPolicy) && s.IsTodayIn(t.variant.outline, label)
	}
	today.At = p.positionOf(isToday)
	if today.At == nil { // an axis may have both a default and the value that it stands for
		today.At = p.positionOf(func(t *task) bool { return isToday(t) && t.isWrittenAs(s) })
	}
	return today
}

// matchLog compares the log with the cells that are the scenario as written. The others are meant to differ from it. A sweep in
// steps also looks for record.UnstatedLimits, and for the causes of the recorded waiting that its run lacks.
func (p *Plan) matchLog(ctx context.Context, results *sweep.Sweep) error {
	run := results.RunOfToday()
	hasSteps := run != nil && run.Setup != nil && run.Setup.Step != nil
	explains := hasSteps && p.log.MeanWait() > 0

	// 1. Find any mismatch. Steps that begin at today's scheduler need no other run for that.
	runs := lists.Map(lists.Filter(results.AllCells(), results.IsToday), (*sweep.Cell).Run)
	if hasSteps && run.Setup.Step.Start == metrics.AtToday {
		runs = nil
	}
	if hasSteps {
		runs = append(runs, run)
	}
	var mismatch notice.List
	var replayed []*metrics.Run
	if !results.HasStoppedCellOfToday() {
		var err error
		replayed, err = p.asItWas(ctx, runs)
		if err != nil {
			return err
		}
		mismatch = p.log.Mismatch(lists.Map(replayed, record.WaitsOf))
		if mismatch == nil && explains {
			mismatch = record.UnstatedLimits(p.todaysScenario().AsItWas())
		}
	}

	today := results.Today
	if run != nil {
		today.Metrics = run.Metrics
		today.MatchesRecord = p.log.MeanWait() > 0 && mismatch == nil
	}
	results.Warnings.Add(mismatch...)
	if mismatch == nil || !explains {
		return nil
	}

	// 2. Explain it.
	s, run := p.todaysScenario().AsItWas(), replayed[len(replayed)-1]
	simulated, _ := metrics.RankedValues(run).Get(record.MetricOf("mean"))
	waiting, causes := record.MissedWaiting(s, record.Pair{Recorded: p.log.MeanWait(), Predicted: simulated}, record.WaitsOf(run).P95())
	today.MissedWaitSeconds, today.RecordedWaiting = p.log.MeanWait(), waiting
	results.Warnings.Add(causes...)
	return record.TryHigherLimit(ctx, s, today.Policy, waiting)
}

// asItWas returns the runs that can be compared with the log, given some runs of today's cluster.
func (p *Plan) asItWas(ctx context.Context, runs []*metrics.Run) (replayed []*metrics.Run, err error) {
	if p.evaluator.Today().AsToday == nil || len(runs) == 0 {
		return runs, nil
	}
	s, byPolicy := p.todaysScenario(), map[string]*metrics.Run{}
	for _, run := range runs {
		if byPolicy[run.Policy] == nil {
			_, byPolicy[run.Policy], err = record.RunAsItWas(ctx, s, run)
		}
		if err != nil {
			return nil, err
		}
		replayed = append(replayed, byPolicy[run.Policy])
	}
	return replayed, nil
}

// checkToday sets the scheduler that the answer speaks of against the recorded waits, whichever cells the sweep has.
func (p *Plan) checkToday(ctx context.Context, results *sweep.Sweep) error {
	s := p.todaysScenario()
	if results.Today == nil || s == nil || !record.Exists(s) || results.HasStoppedCellOfToday() {
		return nil
	}
	if results.RunOfToday() == nil && scenario.HasHopelessTimeout(s.Config) { // its cell would have been stopped
		return nil
	}
	label, err := p.policyToCheck(ctx, s, results)
	if err != nil {
		return err
	}
	check, err := p.checkUnder(ctx, s, label, results.RunOfTodayUnder(label))
	if err != nil || check == nil {
		return err
	}

	if check.LacksWaiting { // that has the result of a higher limit
		check.Waiting = cmp.Or(results.Today.RecordedWaiting, check.Waiting)
	}
	if check.LacksWaiting && p.targets != nil { // as in a plan, a cluster that meets its targets needs no cause
		isKept, err := p.meetsTargetsToday(ctx, label)
		if err != nil {
			return err
		}
		check.LacksWaiting = !isKept
	}
	hasNoSteps := results.SpeaksOf() == "" || results.BuysForListedPolicies()
	comparesPolicies := hasNoSteps && slices.ContainsFunc(results.AllCells(), func(c *sweep.Cell) bool { return c.Policy != label })
	if label != results.Today.KnownPolicy() || comparesPolicies {
		check.Scheduler = ranking.SchedulerOf(label)
	}
	results.Today.Check = check
	return nil
}

// policyToCheck returns the label of the scheduler whose replay stands for today's cluster.
func (p *Plan) policyToCheck(ctx context.Context, today *scenario.Scenario, results *sweep.Sweep) (string, error) {
	// 1. A scheduler that is known, or of which the answer speaks, needs no choice.
	if label := cmp.Or(results.SpeaksOf(), results.Today.KnownPolicy()); label != "" {
		return label, nil
	}

	// 2. A purchase keeps the assumed one, as a plan does, unless the user has asked about others alone.
	assumed := results.Today.Policy
	isPurchase := p.targets != nil
	if isPurchase && !results.LeavesOutAssumedPolicy() {
		return assumed, nil
	}

	// 3. Take the listed one that is closest to the log, as a run of several policies does. No size rests on a poor match.
	listed, err := p.listedRunsOfToday(ctx, today, results)
	if len(listed) == 0 {
		return assumed, err
	}
	replayed, err := p.asItWas(ctx, listed)
	if err != nil {
		return "", err
	}
	runs := lists.Map(replayed, func(run *metrics.Run) metrics.Run { return *run })
	closest := &runs[p.log.Closest(runs, assumed)]
	if isPurchase && !p.log.Grade(record.WaitsOf(closest)).BearsOutLog() {
		return assumed, nil
	}
	return closest.Policy, nil
}

// listedRunsOfToday returns the runs of today's cells. Without such cells, it makes the runs if expected waits may rest on one.
func (p *Plan) listedRunsOfToday(ctx context.Context, today *scenario.Scenario, results *sweep.Sweep) ([]*metrics.Run, error) {
	runs := lists.Map(lists.Filter(results.AllCells(), results.IsToday), (*sweep.Cell).Run)
	expectsWaits := p.targets != nil || p.variesSize()
	if len(runs) > 0 || !expectsWaits || !results.LeavesOutAssumedPolicy() {
		return runs, nil
	}

	for _, label := range results.PolicyLabels() {
		own, unknown := steps.Under(today, label, nil)
		if unknown != nil { // only an axis defines that policy
			continue
		}
		run, err := steps.RunAlone(ctx, own, today.Replays)
		if err != nil {
			return nil, err
		}
		runs = append(runs, run)
	}
	return runs, nil
}

// checkUnder takes the run of today's cell. If that is nil or has other jobs than the log, it makes the run that a plan checks.
func (p *Plan) checkUnder(ctx context.Context, today *scenario.Scenario, label string, run *metrics.Run) (*metrics.LogCheck, error) {
	if run != nil && record.ChangedLog(today.Parsed()) == nil {
		was, replayed, err := record.RunAsItWas(ctx, today, run)
		if err != nil {
			return nil, err
		}
		return record.Check(was, record.WaitsOf(replayed)), nil
	}
	by, err := size.NewEstimator(ctx, p.evaluator, label, size.Terms{AcceptLoad: p.acceptLoad})
	if err != nil {
		return nil, err
	}
	return by.Check(), nil
}

// meetsTargetsToday reports whether the scenario without the axes meets the targets, and the recorded waits bear on one of them.
func (p *Plan) meetsTargetsToday(ctx context.Context, label string) (bool, error) {
	by, err := size.NewEstimator(ctx, p.evaluator, label, p.terms())
	if err != nil {
		return false, err
	}
	estimate, err := estimateAsWritten(ctx, by, label, seedsOf(p.cells))
	isRecorded := func(t size.Target) bool { return estimate.Times[t.Metric].IsReal }
	return estimate.Meets && slices.ContainsFunc(p.terms().Targets, isRecorded), err
}

const keptBacklog notice.Code = "kept-backlog"

// purchaseNotes has what a buyer must know, if a sweep with today's scheduler on a log has larger sizes.
func (p *Plan) purchaseNotes(ctx context.Context, results *sweep.Sweep) (notice.List, error) {
	label := results.Today.KnownPolicy()
	isAssumed := label == "" && results.Today != nil && slices.ContainsFunc(results.Steps(), func(s *ranking.Steps) bool { return s.AssumedRow() != nil })
	if isAssumed {
		label = results.Today.Policy
	}
	if label == "" || p.log.MeanWait() == 0 || !p.variesSize() || p.isHopelessAsWritten() {
		return nil, nil
	}
	s, _, invalid := p.evaluator.Resolve(nil)
	isLarger := func(v *variant) bool { return v.nodes > s.Nodes() || v.traits.GPUs > s.OwnedGPUs() }
	if invalid != nil || !slices.ContainsFunc(p.variants, isLarger) {
		return nil, nil
	}

	notes, err := steps.BurstNote(ctx, s, label)
	if isAssumed && notes != nil {
		notes = notice.List{notice.Warning(notice.BatchAnswer, "if you run %s, %s", ranking.BatchScheduler, notes[0].Text).Weighing(notice.Background)}
	}
	notes.Add(record.PurchaseNotes(s.AsItWas(), results.Today.MatchesRecord)...)
	if own := new(*s); own.Select([]string{label}) == nil {
		notes.Add(size.HaltNotes(own, slices.Max(lists.Map(p.variants, func(v *variant) int64 { return v.traits.GPUs })))...)
	}
	if p.evaluator.WhatIf != nil {
		notes = record.WithoutRecordedWaitOfOthers(notes)
	}
	if size.BacklogNotes(s) != nil {
		notes.Add(notice.Doubt(keptBacklog, "The replay of every size begins with today's backlog. Once that is gone, more nodes give shorter delays than these. The expected waits allow for that."))
	}
	return notes, err
}

// positionOf returns the position on each axis of the cells that match, with -1 for policies and seeds. It returns nil
// unless there is exactly one, as when an axis changes nothing that the match looks at.
func (p *Plan) positionOf(matches func(*task) bool) (found []int) {
	for _, c := range p.cells {
		if !matches(c.task) {
			continue
		}
		at := sweep.SettingAt(p.Axes, c.at)
		if found != nil && !slices.Equal(found, at) {
			return nil
		}
		found = at
	}
	return found
}

func (t *task) policy() scenario.PolicyChoice { return t.variant.policies[t.choice] }

// isWrittenAs reports whether the task spells out no default that a scenario leaves open.
func (t *task) isWrittenAs(s *scenario.Scenario) bool {
	own, c := new(*s), t.policy()
	if t.variant.manifest.Scenario.Hash != "sha256:"+s.Hash() || own.Select([]string{c.Label}) != nil {
		return false
	}
	return maps.Equal(c.Declaration.Complete(c.Params), c.Declaration.Complete(own.Policies[0].Params))
}

func (p *Plan) isToday(c plannedCell) bool { return p.today.IsAt(c.at) }

// loggedRunsFirst moves the tasks of today's cluster under the logged policy to the front. Each calibrates the logged
// jobs for its seed. Any other task would make that very run for the purpose, and could not keep it for long.
func (p *Plan) loggedRunsFirst(tasks []*task) []*task {
	isLogged := map[*task]bool{}
	for _, c := range lists.Filter(p.cells, p.isToday) {
		v := c.task.variant
		isLogged[c.task] = v.policies[c.task.choice].Name == v.logged
	}
	first := lists.Filter(tasks, func(t *task) bool { return isLogged[t] })
	return append(first, lists.Filter(tasks, func(t *task) bool { return !isLogged[t] })...)
}

// Detailed returns the scenario whose runs the page of the sweep shows in detail: that of today's first cell, or else
// of the first one, with its policies and its seed.
func (p *Plan) Detailed() (*scenario.Scenario, error) {
	at := slices.IndexFunc(p.cells, p.isToday)
	t := p.cells[max(0, at)].task

	s, err := t.variant.Load()
	if err != nil {
		return nil, err
	}
	return s.WithSeed(t.seed)
}

// servesChoice reports whether a task has runs that the recommendation needs too.
func (p *Plan) servesChoice(t *task) bool {
	if !p.study.Base.Steps {
		return false
	}
	today := lists.Filter(p.cells, p.isToday)
	return slices.ContainsFunc(today, func(c plannedCell) bool { return c.task == t && t.seed == today[0].task.seed })
}
