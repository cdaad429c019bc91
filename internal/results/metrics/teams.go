package metrics

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/workloads"
)

// mostTeams is the number of teams that a chart has room for, with the sum of the rest.
const mostTeams = 8

// A Team has the figures that a page shows of one team's jobs. No ranking reads them.
type Team struct {
	Name     string   `json:"name"`
	Sums     int      `json:"summed_teams,omitempty"` // counts the smaller teams that this one stands for; it then has no name
	GPUHours float64  `json:"gpu_hours"`              // of running, with stalls and lost progress
	P95      *float64 `json:"wait_p95_seconds"`       // null if it falls on a job that has not started
	// MeanP95 is the mean of P95 over several replays. It is nil if one of them has none, and in the runs of releases up to 0.10.
	MeanP95 *float64 `json:"mean_wait_p95_seconds,omitempty"`
}

// Is reports whether a team of another run is the same.
func (t Team) Is(other *Team) bool { return t.Name == other.Name && (t.Sums > 0) == (other.Sums > 0) }

// MeanWaitAmong returns the team's mean p95 wait over all replays of some runs, in seconds. It is nil if one of them has none.
func (t Team) MeanWaitAmong(ofRuns [][]Team) *float64 {
	var waits []*float64
	for _, teams := range ofRuns {
		if same := lists.Find(teams, t.Is); same != nil {
			waits = append(waits, cmp.Or(same.MeanP95, same.P95))
		}
	}
	if waits == nil || slices.Contains(waits, nil) {
		return nil
	}
	return new(stats.Mean(lists.Map(waits, func(seconds *float64) float64 { return *seconds })))
}

// teamsOf returns the largest team first, and nil unless there are several.
func teamsOf(r *sim.Result) []Team {
	if !hasJobs(r) {
		return nil
	}
	teamOf := demand.TeamRule(r.Config.DistinctTemplates())
	if !hasSeveralTeams(r.Config, teamOf) {
		return nil
	}
	span, _ := windowOf(r)
	isMeasured := func(row *sim.JobRow) bool { return row.State != sim.Future && !row.Carried && inWindow(row, span) }

	// The submitted work orders the teams, so that all runs of the same jobs name the same ones.
	work := map[string]float64{}
	for j, row := range r.Rows() {
		if isMeasured(row) {
			work[teamOf(r.Config.Template(j))] += float64(float64(row.GPUs) * float64(row.Work))
		}
	}
	if len(work) < 2 {
		return nil
	}
	teams, positions := largestTeams(work)

	// The waits are of the same jobs as RankedValues, beside which they stand. A team without such jobs keeps its own.
	countsOnlyGPUJobs := map[int]bool{}
	for name, gpuTime := range work {
		if gpuTime > 0 && hardware.Of(r.Config).IsMixedLog {
			countsOnlyGPUJobs[positions[name]] = true
		}
	}

	waits, ran := make([]stats.Sample, len(teams)), make([]ledger.Uint128, len(teams))
	for j, row := range r.Rows() {
		if !isMeasured(row) {
			continue
		}
		at := positions[teamOf(r.Config.Template(j))]
		outcome, _ := r.Outcome(j)
		if row.GPUs > 0 || !countsOnlyGPUJobs[at] {
			addWait(&waits[at], outcome.Wait())
		}
		ran[at].Add(row.Spent.Useful)
		ran[at].Add(row.Spent.StallLocality)
		ran[at].Add(row.Spent.StallContention)
		ran[at].Add(row.Spent.Lost)
	}
	for i := range teams {
		teams[i].GPUHours = Hours(ran[i])
		if seconds, ok := inSeconds(waits[i].Quantile(95)); ok {
			teams[i].P95 = &seconds
		}
	}
	return teams
}

func hasSeveralTeams(c *sim.Config, teamOf func(*workloads.Job) string) bool {
	for job := range c.DistinctTemplates() {
		if teamOf(job) != teamOf(c.Template(0)) {
			return true
		}
	}
	return false
}

// largestTeams returns at most mostTeams without their figures, and the position among them of every name.
func largestTeams(work map[string]float64) (teams []Team, positions map[string]int) {
	names := slices.Sorted(maps.Keys(work))
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(work[b], work[a]) })

	const last = mostTeams - 1
	positions = map[string]int{}
	for i, name := range names {
		positions[name] = min(i, last)
		if i <= last {
			teams = append(teams, Team{Name: name})
		}
	}
	if len(names) > mostTeams {
		teams[last] = Team{Sums: len(names) - last}
	}
	return teams, positions
}

// withMeanWaits returns the teams of the first of some replays with their MeanP95.
func withMeanWaits(replays []Replay) []Team {
	all := lists.Map(replays, func(replay Replay) []Team { return replay.teams })
	teams := slices.Clone(all[0])
	for i := range teams {
		teams[i].MeanP95 = teams[i].MeanWaitAmong(all)
	}
	return teams
}
