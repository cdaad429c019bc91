package advise

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/model/hangs"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/record"
)

// A site may run a better scheduler than its replay does, as when it packs pods already. A change then shortens the replay's waits
// only to those of the log, and gains nothing. This file keeps that error from being advised. record.Record.AfterChanges keeps it out
// of the estimates.

// mendsOnlyReplay reports whether a replayed setup does not pay against the real waits, of which today's replay has far too much.
func (s *search) mendsOnlyReplay(o *option) (bool, error) {
	hasLoggedScheduler := len(s.today.Record.Changes) == 0
	if o == s.today || !s.today.Config.HasRecordedWaits() || !hasLoggedScheduler || !record.MayBeInPlace(o.levers) {
		return false, nil
	}

	if admitsGangs := o.has(levers.GangAdmission) || o.has(levers.NativeGangs); admitsGangs {
		if hung, err := s.logShowsHangs(); hung || err != nil {
			return false, err
		}
	}

	// 1. Only the recorded cluster can be compared with the log. What it shows of the scheduler holds for a what-if too.
	recorded, replays := s, s.replays
	if undo := withoutWhatIfs(s.today.File); undo != nil {
		today, invalid := s.today.With(s.resolve, undo)
		if invalid != nil {
			return false, nil
		}
		recorded, replays = newSearch(s.ctx, s.Question, today, 1), 1
	}
	today := recorded.today
	if err := recorded.replay(replays, today); err != nil {
		return false, err
	}
	if !today.replayed.isRankable() || !record.FitOfRun(today.Scenario, &today.replayed.run).OverstatesWaits() {
		return false, nil
	}

	// 2. Take from today's score what its first replay waits longer than the log.
	first, err := s.measure(s.ctx, today.Scenario, 1)
	if err != nil {
		return false, err
	}
	excess := record.ExcessDelay(today.Scenario, &first.run, first.waitByWork)
	realScore := max(metrics.SlackSeconds, metrics.ScoreSeconds(first.delays())-excess)

	// 3. The setup has to beat what is left.
	changed := recorded.optionOf(o.levers)
	if err := recorded.replay(replays, changed); err != nil {
		return false, err
	}
	return metrics.ScoreSeconds(changed.replayed.delays())*changed.price() >= realScore, nil
}

// logShowsHangs reports whether the pods of the log have at least a quarter of the GPU-hours that gangs hold in today's replay. The
// cluster then cannot be starting only whole gangs already.
func (s *search) logShowsHangs() (bool, error) {
	var measured hangs.Tally
	c, held := s.today.Config, s.today.Recorded().Held
	for i := 0; len(held) > 0 && i < c.NumJobs(); i++ {
		j := c.Job(i)
		measured.Add(&j, held[j.Row])
	}
	if measured.Hung == 0 {
		return false, nil
	}
	if err := s.replay(s.replays, s.today); err != nil {
		return false, err
	}
	replayed, _ := s.today.replayed.run.Metrics.Get(metrics.HeldHours)
	return 4*measured.GPUHours >= replayed, nil
}

// withoutWhatIfs returns the settings that give a file the demand, the nodes, the rules and the past of its log, or nil if it has those.
func withoutWhatIfs(f *file.File) (undo []levers.Setting) {
	for _, path := range record.ChangedDemand(f) {
		undo = append(undo, levers.Setting{Path: path, Value: "null"})
	}
	if f.AsToday != nil {
		undo = append(undo, levers.Setting{Path: file.AsTodayPath, Value: "null"})
	}
	if f.Scale.Cluster != 0 || f.Scale.Nodes != nil {
		undo = append(undo, levers.Setting{Path: "scale.cluster", Value: "null"}, levers.Setting{Path: "scale.nodes", Value: "null"})
	}
	logged := file.Or(f.Workload.Logged, file.Logged{}).Fields
	for _, path := range slices.Sorted(maps.Keys(logged)) {
		undo = append(undo, levers.Setting{Path: path, Value: string(logged[path])})
	}
	return undo
}

// missesQuotas reports whether today's replay ignores the quotas, and lacks much of the log's waiting. That no change helps the
// replay then says nothing about the cluster.
func (s *search) missesQuotas() bool {
	today, run := s.today, &s.today.replayed.run
	return run.Setup.IgnoresQuotas() && today.Config.HasRecordedWaits() && record.FitOfRun(today.Scenario, run).LacksWaiting()
}
