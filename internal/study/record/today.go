package record

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// SelectToday leaves a scenario the one policy that its cluster runs, which is the named one unless that is "".
// It fails unless the name stands for one policy.
func SelectToday(s *scenario.Scenario, named string) error {
	label := cmp.Or(named, s.Today().Policy)
	if err := s.Select([]string{label}); err != nil {
		return err
	}
	if len(s.Policies) > 1 {
		return fmt.Errorf("--policy %s selects %d policies: expected the one that the cluster runs", label, len(s.Policies))
	}
	if named == "" && !s.Today().IsKnown() {
		s.Warnings.Add(notice.Warning(notice.UsualPolicy, "gangplan assumes that your cluster runs %s", ranking.SchedulerOf(label)).
			WithRemedy(". ", "If it runs another scheduler, name that with --policy"))
	}
	return nil
}

// WithLoggedPolicy makes the policy of a label, with its parameters and packing, the one under which the jobs of a log
// take their logged times. Its waits then do not depend on training models. A file that already names that policy is
// returned as it is, and so is any file for a label of no policy.
func WithLoggedPolicy(f *file.File, label string) (*file.File, error) {
	if f.Workload.Logged == nil || f.Workload.Logged.Policy != nil {
		return f, nil
	}
	byLabel := lists.Find(f.Policies, func(p *file.Policy) bool { return cmp.Or(p.As, file.PolicyName(p.Name)) == label })
	byName := lists.Find(f.Policies, func(p *file.Policy) bool { return file.PolicyName(p.Name) == file.PolicyName(label) })
	unlisted := &file.Policy{Name: label}
	if base := file.ListedBase(label, f.Policies, func(p *file.Policy) string { return p.Name }); base != nil {
		unlisted.Params = base.Params
	}
	given := cmp.Or(byLabel, byName, unlisted)
	choice, invalid := scenario.StoredChoice(label, file.PolicyName(given.Name), given.Params)
	if invalid != nil { // the selection of the policy reports that
		return f, nil
	}
	if f.Packing {
		choice.Params, _ = choice.Declaration.Packed(choice.Params)
	}
	return With(f, "workload.logged.policy", file.Block(file.Policy{Name: choice.Name, Params: choice.Params}))
}

// WhatIf is today's cluster beside an answer for a changed one.
type WhatIf struct {
	changes   []string // that today's cluster lacks
	advised   []string // the changes that the scenario has, and the recorded cluster had not
	nodes     int
	policy    string
	hasCap    bool // the changes have maxTime
	isStopped bool // today's timeout is hopeless
	// The p95 waits in seconds. The simulated one is nil if some jobs never start.
	simulated, recorded *float64

	check    *metrics.LogCheck
	baseline metrics.Baseline // has the one run of today
}

// WhatIfOf runs today's cluster under the policy that selectPolicy leaves first. It returns nil unless the
// evaluator's base is a what-if of a log.
func WhatIfOf(ctx context.Context, e *study.Evaluator, selectPolicy func(*scenario.Scenario) error) (*WhatIf, error) {
	if e.WhatIf == nil || e.Today().Workload.Trace == nil {
		return nil, nil
	}
	s, _, err := e.ResolveFrom(e.Today(), nil)
	if err != nil {
		return nil, err
	}
	if err := selectPolicy(s); err != nil {
		return nil, err
	}
	w, err := WhatIfOn(ctx, s, e.WhatIf.Changes)
	if err != nil {
		return nil, err
	}
	w.hasCap = e.Base.MaxTime != 0
	return w, nil
}

// WhatIfOn runs the first policy of today's cluster, which replays a log and lacks some changes.
func WhatIfOn(ctx context.Context, s *scenario.Scenario, changes []string) (*WhatIf, error) {
	outcome, err := replay(ctx, s, s.Config.Feedback, s.Replays)
	if err != nil {
		return nil, err
	}
	replays := study.ForCells.Replays(s.Config.NumJobs())
	if replays > 1 {
		study.Keep(ctx, outcome) // the what-if's baseline begins with this replay
	}

	w := &WhatIf{changes: changes, nodes: s.Nodes(), policy: s.Policies[0].Label, advised: s.Record.Changes}
	today := outcome.Measure()
	w.baseline = metrics.Baseline{Runs: []*metrics.Run{today}, Demand: metrics.DemandOf(outcome.Result)}
	w.simulated = metrics.RankedValues(today).Known(MetricOf("p95"))
	if replays > 1 && s.Replays == 0 { // every other answer on so small a log gives today's wait as a mean
		later, err := study.LaterReplays(ctx, s.Config, outcome.Choice, nil, study.Options{Replays: replays})
		if err != nil {
			return nil, err
		}
		study.KeepReplays(ctx, &outcome)
		replayed := outcome
		replayed.Replays = later
		w.simulated = ranking.SideOf("", &ranking.Candidate{Runs: []*metrics.Run{replayed.Measure()}}).P95WaitSeconds
	}
	r := Record{fewestGPUs: FewestGPUs(s.Config)}
	r.compare(s, outcome.Result, allWaits())
	if p95, ok := r.Recorded[MetricOf("p95")]; ok && !s.HasOtherPast() {
		w.recorded = &p95
	}

	w.isStopped = s.Assumptions.Has(notice.HopelessTimeout)
	if w.isStopped { // such a replay says nothing about the log
		return w, nil
	}

	// A change of the demand or the size leaves the limits and outages of the site as they are. Any other may add or end them.
	changesMore := slices.ContainsFunc(w.changes, func(change string) bool { return !strings.Contains(change, "scale.") })
	was, replayed, err := RunAsItWas(ctx, s, today)
	if err != nil {
		return nil, err
	}
	w.check = Check(was, WaitsOf(replayed))
	if w.check != nil && changesMore {
		w.check.LacksWaiting = false
	}
	return w, nil
}

// BaselineFor returns today's run if that has the policy, the seed and the replays of another, and otherwise nil. w may be nil.
func (w *WhatIf) BaselineFor(run *metrics.Run) *metrics.Baseline {
	if w == nil {
		return nil
	}
	today := w.baseline.Runs[0]
	if today.Policy != run.Policy || today.Seed != run.Seed || len(today.Replays) != len(run.Replays) {
		return nil
	}
	return new(w.baseline)
}

// Beside returns a copy whose notes have today's figures from an effect, which may have more replays. It returns w itself if
// either is nil, or the effect is under another policy or other quotas.
func (w *WhatIf) Beside(e *ranking.Effect) *WhatIf {
	if w == nil || e == nil || e.Before.Setup.Label() != w.policy || e.HasQuotasOfPools() {
		return w
	}
	own := *w
	own.simulated = e.Before.P95WaitSeconds
	own.baseline.Runs = e.Before.Setup.Runs
	return &own
}

// Check sets today's cluster against its log. It is nil without recorded waits.
func (w *WhatIf) Check() *metrics.LogCheck { return w.check }

// Notes sets today's cluster beside the answer. It returns nil for nil.
func (w *WhatIf) Notes() notice.List {
	if w == nil {
		return nil
	}
	if w.isStopped {
		return notice.List{notice.Doubt(notice.OneAttempt, "Today's row gives each job one attempt, since under 1%% of the gangs can meet its readiness timeout.")}
	}
	today := "some jobs never start"
	if w.simulated != nil {
		today = "the p95 wait is " + tableprint.Rounded(*w.simulated)
	}
	setup := ranking.SchedulerOf(w.policy)
	if len(w.advised) > 0 {
		setup += " with " + text.List(w.advised)
	} else if w.recorded != nil {
		today += " (recorded: " + tableprint.Rounded(*w.recorded) + ")"
	}
	if w.hasCap { // it trades this delay for that wait
		today += " and the work delay " + ranking.SideOf("", &ranking.Candidate{Runs: w.baseline.Runs}).DelayText()
	}
	return notice.List{notice.Doubt(notice.WhatIf, "These figures include %s. Without that, %s on today's %s under %s.",
		ChangesInWords(w.changes), today, text.Count(w.nodes, "node"), setup)}
}

// AddTo returns some findings with Notes.
func (w *WhatIf) AddTo(findings notice.Findings) notice.Findings {
	// Findings with their own work delays have those of more replays, which these would seem to contradict.
	if w != nil && notice.List(findings).Only(notice.CapCost) != nil {
		w = new(*w)
		w.hasCap = false
	}
	return notice.Collect(notice.Join(notice.List(findings), w.Notes()), nil, nil, nil)
}

// CorrectedEffect is a clause that adds the p95 wait's rise in an effect to the recorded wait. It is "" unless today's replay
// misses that wait, and the change clearly lengthens it. It is also "" if work no longer fits, since the users would then submit less.
// w may be nil.
func (w *WhatIf) CorrectedEffect(e *ranking.Effect) string {
	isOfRecordedCluster := w != nil && w.recorded != nil && len(w.advised) == 0 && !e.HasQuotasOfPools()
	if !isOfRecordedCluster || e.Shortfalls != nil || e.Before.P95WaitSeconds == nil || e.After.P95WaitSeconds == nil {
		return ""
	}

	before := *e.Before.P95WaitSeconds
	after := *e.After.P95WaitSeconds
	wait := terms{recorded: *w.recorded, today: before}.estimate(after, false)
	if !metrics.ClearlyLonger(after, before) || !ranking.FarApart(*w.recorded, before) || !ranking.FarApart(wait.Expected, *w.recorded) {
		return ""
	}
	return fmt.Sprintf("with %s, the p95 wait would be about %s instead of the recorded %s (in the replay, %s instead of %s)",
		ChangesInWords(w.changes), tableprint.Rounded(wait.Expected), tableprint.Rounded(*w.recorded), tableprint.Rounded(after), tableprint.Rounded(before))
}

// ChangesInWords lists the first changes of a what-if for a sentence.
func ChangesInWords(changes []string) string { return text.Few(lists.Map(changes, file.InWords), 3) }
