package watch

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Replay holds three simulations of the recorded jobs. At ends with the record; Before and Long end
// one tolerance earlier and later.
type Replay struct {
	Before, At, Long *Record
	missing          []string // jobs of the scenario that were not seen
	notes            []string
	cfg              *sim.Config
}

// Replay simulates a scenario with the recorded submission times.
func (w *Watched) Replay(cfg *sim.Config, tolerance Tolerance, simulate func(*sim.Config) (*Record, error)) (*Replay, error) {
	cfg = cfg.Expanded() // withSubmits reorders the jobs
	r := &Replay{cfg: cfg}
	base := w.base(cfg)
	slack := tolerance.of(w.End)
	if w.Coarse {
		slack += int64(time.Second)
	}
	submits := w.submits(cfg, base)
	for _, x := range []struct {
		out **Record
		end int64
	}{{&r.Before, w.End - slack}, {&r.At, w.End}, {&r.Long, w.End + slack}} {
		run := withSubmits(cfg, submits)
		if !w.Coarse {
			run.Timing.SecondOffset = ((w.Offset()-base)%1e9 + 1e9) % 1e9
		}
		run.Until = max(1, base+x.end)
		if cfg.Until > 0 {
			run.Until = min(run.Until, cfg.Until)
		}
		seen, err := simulate(run)
		if err != nil {
			return nil, err
		}
		*x.out = seen.since(base)
	}
	if len(w.Decisions) == 0 && len(r.Long.Decisions) > 0 {
		r.notes = append(r.notes, "no queue admitted anything in the record: were Workloads watched, and is the policy that of the cluster?")
	}
	r.lookForMissing(w, base)
	r.noteNodes(w)
	return r, nil
}

// base returns the scenario's submission time of the first recorded job.
func (w *Watched) base(cfg *sim.Config) int64 {
	first := slices.MinFunc(w.Jobs, func(a, b Job) int { return cmp.Compare(a.Submit, b.Submit) })
	for i := range cfg.Jobs {
		if cfg.Jobs[i].ID == first.Name {
			return cfg.Jobs[i].Submit
		}
	}
	return 0
}

// submits returns the submission times by job index. The recorded time wins, unless it has
// one-second precision and the scenario's is within a second.
func (w *Watched) submits(cfg *sim.Config, base int64) []int64 {
	submits := make([]int64, len(cfg.Jobs))
	seen := map[string]int64{}
	for i := range w.Jobs {
		seen[w.Jobs[i].Name] = base + w.submitTime(&w.Jobs[i], cfg)
	}
	for i := range cfg.Jobs {
		submits[i] = cfg.Jobs[i].Submit
		at, ok := seen[cfg.Jobs[i].ID]
		if d := max(at-submits[i], submits[i]-at); ok && (!w.Coarse || d > int64(time.Second)) {
			submits[i] = at
		}
	}
	return submits
}

// submitTime returns the submission time that reproduces the Workload's creation time, which
// decides the queue order and follows the Job's by a random delay.
func (w *Watched) submitTime(j *Job, cfg *sim.Config) int64 {
	if j.WorkloadCreated == Never || w.Coarse {
		return j.Submit
	}
	return max(0, j.WorkloadCreated-cfg.Timing.Workload)
}

// withSubmits returns a copy of cfg with the given submission times, and its jobs sorted by them.
func withSubmits(cfg *sim.Config, submits []int64) *sim.Config {
	out := *cfg
	order := lists.Order(len(cfg.Jobs), func(i int) int64 { return submits[i] })
	out.Jobs, out.Stable = slices.Clone(cfg.Jobs), slices.Clone(cfg.Stable)
	place := make([]int32, len(order))
	for to, from := range order {
		out.Jobs[to], out.Stable[to], place[from] = cfg.Jobs[from], cfg.Stable[from], int32(to)
		out.Jobs[to].Submit = submits[from]
	}
	out.Actions = slices.Clone(cfg.Actions)
	for i := range out.Actions {
		if a := &out.Actions[i]; a.Job >= 0 {
			a.Job = place[a.Job]
		}
	}
	return &out
}

// lookForMissing lists the scenario's jobs that were due during the record but are absent.
func (r *Replay) lookForMissing(w *Watched, base int64) {
	later, seen := 0, map[string]bool{}
	for i := range w.Jobs {
		seen[w.Jobs[i].Name] = true
	}
	for i := range r.cfg.Jobs {
		switch j := &r.cfg.Jobs[i]; {
		case seen[j.ID]:
		case j.Submit-base > w.End:
			later++
		default:
			r.missing = append(r.missing, j.ID)
		}
	}
	if later > 0 {
		r.notes = append(r.notes, text.Count(later, "job")+" of the scenario came after the end of the record")
	}
}

// noteNodes warns if the node or GPU counts differ.
func (r *Replay) noteNodes(w *Watched) {
	if len(w.Hosts) == 0 {
		return
	}
	have, want := w.GPUs, r.cfg.Cluster.Capacity()[topology.GPU]
	if nodes := len(r.cfg.Cluster.Nodes); have != want || len(w.Hosts) != nodes {
		r.notes = append(r.notes, fmt.Sprintf("the record has %s with %g GPUs, the scenario %d with %g",
			text.Count(len(w.Hosts), "node"), float64(have)/topology.Milli, nodes, float64(want)/topology.Milli))
	}
}

// knowsNodes reports whether the scenario has every node to which a pod was bound.
func (r *Replay) knowsNodes(w *Watched) bool {
	known := map[string]bool{}
	for i := range r.cfg.Cluster.Nodes {
		known[r.cfg.Cluster.Nodes[i].Name] = true
	}
	for i := range w.Jobs {
		for _, b := range w.Jobs[i].Bound {
			if !known[b.Node] {
				return false
			}
		}
	}
	return true
}
