package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/sim"
)

// Replay is what the ranking needs of one of several replays of a log.
type Replay struct {
	Digest  string `json:"digest"`
	Metrics Values `json:"metrics"`

	groups []Group
	hold   *Hold
}

// replayed lists the metrics that become means over the replays.
var replayed = []string{JobDelay, WorkDelay, LongestDelay, UndoneWork, UndoneJobs}

// ofReplay lists the metrics that a Replay keeps.
var ofReplay = slices.Concat(replayed, []string{"work.unknown_jobs", "verdicts.deadlock", Interventions})

// NewReplay measures a replay, so that its result need not be kept.
func NewReplay(r *sim.Result) Replay {
	groups := newGroupings(r)
	f := aggregate(r, nil, groups)

	var values Values
	for i := range registry {
		if m := &registry[i]; slices.Contains(ofReplay, m.Name) { // the quantiles of the others would sort all jobs
			number, ok := m.value(f)
			values = append(values, newValue(m.Name, number, ok))
		}
	}
	return replayOf(&Run{Digest: HexDigest(r.Digest), Metrics: values, Groups: groups.measure(), Hold: holdOf(r)})
}

func replayOf(r *Run) Replay {
	replay := Replay{Digest: r.Digest, groups: r.Groups, hold: r.Hold}
	for _, name := range ofReplay {
		number, ok := r.Metrics.Get(name)
		replay.Metrics = append(replay.Metrics, newValue(name, number, ok))
	}
	return replay
}

// RanOnce reports whether the figures of a run are those of a single replay.
func (r *Run) RanOnce() bool { return len(r.Replays) < 2 }

// ListOnlyReplay gives a what-if that has skipped its later replays a list of one, since scripts read that of every run.
func ListOnlyReplay(r *Run) {
	if r.Replays == nil {
		r.Replays = []Replay{{Digest: r.Digest, Metrics: replayOf(r).Metrics}}
	}
}

// AddReplays makes the run the first of several replays. Its delays and its undone work, also those
// of its groups, become means over all of them, and Hold the largest. Every other value stays that of the run itself.
func AddReplays(r *Run, later []Replay) {
	if len(later) == 0 {
		return
	}
	r.Replays = append([]Replay{replayOf(r)}, later...)
	var ofRun []Values
	ofGroup := map[GroupKey][]Values{}
	for i := range r.Replays {
		replay := &r.Replays[i]
		ofRun = append(ofRun, replay.Metrics)
		for _, g := range replay.groups {
			key := GroupKey{g.Kind, g.Name}
			ofGroup[key] = append(ofGroup[key], g.Metrics)
		}
		if replay.hold.GPUHours() > r.Hold.GPUHours() {
			r.Hold = replay.hold
		}
		replay.groups, replay.hold = nil, nil
	}
	if !slices.ContainsFunc(ofRun, hasUnknownJobs) {
		setMeans(r.Metrics, ofRun)
	} else {
		setMeans(r.Metrics, nil)
	}
	for _, g := range r.Groups {
		setMeans(g.Metrics, ofGroup[GroupKey{g.Kind, g.Name}])
	}
}

func hasUnknownJobs(vs Values) bool {
	n, _ := vs.Get("work.unknown_jobs")
	return n > 0
}

// setMeans replaces each replayed metric by its mean over the replays that have it.
func setMeans(to Values, replays []Values) {
	for i := range to {
		if !slices.Contains(replayed, to[i].Name) {
			continue
		}
		sum, n := 0.0, 0.0
		for _, vs := range replays {
			if v, ok := vs.Get(to[i].Name); ok {
				sum += v
				n++
			}
		}
		to[i] = newValue(to[i].Name, sum/n, n > 0)
	}
}
