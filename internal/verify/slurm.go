package verify

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/importer/slurm"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

var slurmSuite = Suite{
	Name: "slurm",
	Doc:  "whole runs of a real Slurm, imported from the output of its commands: every start of every job",
	Run:  recordedSuite(testdata.Slurm, (*slurmCase).check),
}

// slurmCase is a run of a real Slurm. Times are seconds from the first submission.
type slurmCase struct {
	ID        string            `json:"id"`
	About     string            `json:"about"`
	Fitted    bool              `json:"fitted"` // a rule of the model was taken from this run
	Tolerance float64           `json:"tolerance"`
	Jobs      []slurmJob        `json:"jobs"`
	Dump      map[string]string `json:"dump"` // by file name, taken after the run
}

type slurmJob struct {
	ID      string     `json:"id"`
	Stable  bool       `json:"stable"`  // all repetitions agree on its starts; others are not compared
	Starts  []float64  `json:"starts"`  // one more after each preemption
	Nodes   [][]string `json:"nodes"`   // of each start; absent if the repetitions differ
	Reasons []string   `json:"reasons"` // that squeue showed
}

func (c *slurmCase) check() (Outcome, error) {
	if !slices.ContainsFunc(c.Jobs, func(j slurmJob) bool { return j.Stable }) {
		return Outcome{}, errors.New(`"jobs" has no stable job`)
	}
	simulated, err := c.simulate()
	if err != nil {
		return Outcome{}, err
	}
	return outcomeOfMisses(c.ID, basisOf(c.Fitted), c.Jobs, c.misses(simulated)), nil
}

func (c *slurmCase) misses(simulated map[string]*slurmJob) (misses []string) {
	near := func(a, b float64) bool { return math.Abs(a-b) <= c.Tolerance }
	for _, want := range c.Jobs {
		var starts []float64
		if got := simulated[want.ID]; got != nil {
			starts = got.Starts
		}
		if want.Stable && !slices.EqualFunc(starts, want.Starts, near) {
			misses = append(misses, fmt.Sprintf("job %s starts at %v s, and at %v s under Slurm", want.ID, starts, want.Starts))
		}
	}
	return misses
}

// simulate imports the dump, reads the written scenario with some overrides, and runs its first
// policy. It returns the jobs by ID.
func (c *slurmCase) simulate(overrides ...file.Override) (map[string]*slurmJob, error) {
	dir, err := os.MkdirTemp("", "gangplan-slurm")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	imported, err := c.importInto(dir, overrides)
	if err != nil {
		return nil, err
	}
	choice := imported.Policies[0]
	r := &slurmRecorder{cfg: imported.Config, jobs: make([]slurmJob, imported.Config.NumJobs())}
	e, err := sim.New(imported.Config, choice.Declaration.New(choice.Params), r)
	if err != nil {
		return nil, err
	}
	for e.Step() {
		v, _ := e.Inspect()
		r.noteReasons(v)
	}
	jobs := map[string]*slurmJob{}
	for j := range r.jobs {
		jobs[imported.Config.Job(j).ID] = &r.jobs[j]
	}
	return jobs, nil
}

func (c *slurmCase) importInto(dir string, overrides []file.Override) (*scenario.Scenario, error) {
	if err := writeDump(dir, c.Dump); err != nil {
		return nil, err
	}
	files, err := slurm.Read(dir)
	if err != nil {
		return nil, err
	}
	if files == nil {
		return nil, errors.New(`"dump" describes no nodes of Slurm`)
	}
	out := filepath.Join(dir, "imported")
	start, err := files.Start(out, 0)
	if err != nil {
		return nil, err
	}
	written, err := start.Save(staging.Import)
	if err != nil {
		return nil, err
	}
	f, err := file.Load(written[0])
	if err != nil {
		return nil, err
	}
	f, err = f.With(overrides...)
	if err != nil {
		return nil, err
	}
	return scenario.Resolve(f, out)
}

// slurmRecorder collects what a recording has of each job.
type slurmRecorder struct {
	cfg  *sim.Config
	jobs []slurmJob
}

func (r *slurmRecorder) Record(t sim.Transition) {
	switch t.Kind {
	case sim.Admit:
		r.jobs[t.Job].Nodes = append(r.jobs[t.Job].Nodes, nil)
	case sim.Bind:
		nodes := r.jobs[t.Job].Nodes
		nodes[len(nodes)-1] = append(nodes[len(nodes)-1], r.cfg.Cluster.Nodes[t.Place].Name)
	case sim.Barrier:
		r.jobs[t.Job].Starts = append(r.jobs[t.Job].Starts, float64(t.Time-r.cfg.Job(0).Submit)/1e9)
	}
}

func (r *slurmRecorder) noteReasons(v sim.View) {
	for j := range r.jobs {
		job := &r.jobs[j]
		if reason := v.SchedulerReason(int32(j)); reason != "" && !slices.Contains(job.Reasons, reason) {
			job.Reasons = append(job.Reasons, reason)
		}
	}
}
