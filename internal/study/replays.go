package study

import (
	"cmp"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// jitterSeconds bounds the postponement of a submission: it is 0 to 59 seconds.
const jitterSeconds = 60

// jittered returns the configuration of a later replay, counted from 1, in which each submission
// is postponed at random. The draws depend on the seed and the job alone, so every policy and every
// cluster sees the same ones. A policy draws its ties anew, or all replays would repeat a lucky draw.
// For the same reason, a log with more demand gets other copies of its jobs.
func jittered(cfg *sim.Config, replay int) *sim.Config {
	if copies := joblist.CopiesIn(cfg.Source); copies != nil {
		cfg = WithJobs(cfg, copies.Draw(replay))
	}

	source := &postponedJobs{of: cfg, order: make([]postponedJob, cfg.NumJobs())}
	var latest int64 // of the postponed submissions so far
	for j := range source.order {
		job := cfg.Job(j)
		source.order[j] = postponedJob{index: int32(j), submit: job.Submit, duration: job.Duration}
		if !job.Carried { // a carried job is running already
			seconds := rng.Below(rng.Hash(cfg.Seed, rng.Jitter, cfg.StableID(j), uint64(replay)), jitterSeconds)
			source.order[j].submit = min(job.Submit+int64(seconds)*1e9, latestSubmit(cfg, job.Submit))
		}
		if job.Conditions != nil && len(job.Conditions.After) > 0 { // it must stay behind the jobs that it waits for
			source.order[j].submit = max(source.order[j].submit, latest)
		}
		latest = max(latest, source.order[j].submit)
	}
	slices.SortStableFunc(source.order, func(a, b postponedJob) int { return cmp.Compare(a.submit, b.submit) })

	out := *cfg
	out.Source, out.Jobs, out.Stable = source, nil, nil
	out.PolicySeed = rng.Hash(cfg.Seed, rng.Tie, 0, uint64(replay))
	if cfg.Failures != nil { // replays that shared their failures would agree for no good reason
		failures := *cfg.Failures
		failures.Draw = uint64(replay)
		out.Failures = &failures
	}
	out.SampleEvery = 0 // nothing reads the samples of a replay
	position := make([]int32, len(source.order))
	for i, p := range source.order {
		position[p.index] = int32(i)
		if cfg.Stable != nil {
			out.Stable = append(out.Stable, cfg.Stable[p.index])
		}
	}
	out.Actions = slices.Clone(cfg.Actions)
	for i := range out.Actions {
		// An event that names a job moves with it, or it might precede the submission.
		if a := &out.Actions[i]; a.Job >= 0 {
			a.Time += source.order[position[a.Job]].submit - cfg.Job(int(a.Job)).Submit
			a.Job = position[a.Job]
		}
	}
	slices.SortStableFunc(out.Actions, func(a, b sim.Action) int { return cmp.Compare(a.Time, b.Time) })
	return &out
}

// WithJobs returns a copy of a configuration with other jobs. An event follows the job that it names, and is dropped with that job.
func WithJobs(cfg *sim.Config, jobs *joblist.List) *sim.Config {
	out := *cfg
	out.Source, out.Jobs, out.Stable = jobs, nil, nil
	if !slices.ContainsFunc(cfg.Actions, func(a sim.Action) bool { return a.Job >= 0 }) {
		return &out
	}

	type key struct {
		id          string // which two sources may share
		row, submit int64
	}
	positions := make(map[key]int32, jobs.Len())
	for i, j := range jobs.All() {
		positions[key{j.ID, j.Row, j.Submit}] = int32(i)
	}
	out.Actions = nil
	for _, a := range cfg.Actions {
		isKept := true
		if a.Job >= 0 {
			named := cfg.Job(int(a.Job))
			a.Job, isKept = positions[key{named.ID, named.Row, named.Submit}]
		}
		if isKept {
			out.Actions = append(out.Actions, a)
		}
	}
	return &out
}

// WithSameCopies returns a configuration whose later replays have the very jobs of the first, for a caller that follows each job
// through all replays.
func WithSameCopies(cfg *sim.Config) *sim.Config {
	jobs, isList := cfg.Source.(*joblist.List)
	if !isList || jobs.Copies == nil {
		return cfg
	}
	out := *cfg
	out.Source = jobs.WithCopies(nil)
	return &out
}

// InOrderOfReplay takes a mark for each job of a scenario, and returns them in the order that one of its replays has. All replays
// must have the same jobs; see WithSameCopies.
func InOrderOfReplay[T any](marks []T, replay *sim.Result) []T {
	source, isLater := replay.Config.Source.(*postponedJobs)
	if !isLater {
		return marks
	}
	return lists.Map(source.order, func(p postponedJob) T { return marks[p.index] })
}

// latestSubmit returns the last time to which a submission can move without passing until or an
// edge of a fixed window. Every replay must measure the same jobs.
func latestSubmit(cfg *sim.Config, submit int64) int64 {
	edges := []int64{cfg.Until}
	if w := cfg.Window; w.Kind == sim.WindowFixed {
		edges = append(edges, w.From-1, w.To) // the window includes both of its ends
	}
	latest := int64(math.MaxInt64)
	for _, edge := range edges {
		if edge > 0 && submit <= edge { // 0 stands for no edge
			latest = min(latest, edge)
		}
	}
	return latest
}

// postponedJobs is a sim.JobSource with the jobs of another configuration at later times.
type postponedJobs struct {
	of    *sim.Config
	order []postponedJob // by submit
}

type postponedJob struct {
	index            int32 // in the other configuration
	submit, duration int64
}

// Len implements sim.JobSource.
func (p *postponedJobs) Len() int { return len(p.order) }

// Job implements sim.JobSource.
func (p *postponedJobs) Job(i int) workloads.Job {
	job := p.of.Job(int(p.order[i].index))
	job.Submit = p.order[i].submit
	return job
}

// Template implements sim.JobSource.
func (p *postponedJobs) Template(i int) *workloads.Job { return p.of.Template(int(p.order[i].index)) }

// Added is that of joblist.List, in the order of the replay.
func (p *postponedJobs) Added() []bool {
	added := joblist.AddedIn(p.of.Source)
	if added == nil {
		return nil
	}
	return lists.Map(p.order, func(job postponedJob) bool { return added[job.index] })
}

// Conditions spares the engine a copy of every job.
func (p *postponedJobs) Conditions(i int) *workloads.Conditions {
	return p.of.Conditions(int(p.order[i].index))
}

// StableID likewise.
func (p *postponedJobs) StableID(i int) uint64 { return p.of.StableID(int(p.order[i].index)) }

// Times implements sim.JobSource.
func (p *postponedJobs) Times(i int) (submit, duration int64) {
	return p.order[i].submit, p.order[i].duration
}
