package verify

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology"
)

var kubeSchedulerSuite = Suite{
	Name: "kube-scheduler",
	Doc:  "repeated runs of gangs under the plain kube-scheduler: deadlocks, held GPU time, waits and placement",
	Run:  recordedSuite(testdata.KubeScheduler, (*kubeSchedulerCase).check),
}

// kubeSchedulerCase is one workload. Its runs differ by chance, so they are compared with seeds as two samples.
type kubeSchedulerCase struct {
	ID            string    `json:"id"`
	Scenario      string    `json:"scenario"`
	RecordedUntil float64   `json:"recorded_until"` // seconds
	Runs          []gangRun `json:"runs"`
	KnownMiss     string    `json:"known_miss"` // the likely cause; such a miss is only reported
}

type gangRun struct {
	Deadlock bool       `json:"deadlock"`
	Pods     []boundPod `json:"pods"` // empty if only the deadlock is compared
}

// boundPod has its times in seconds.
type boundPod struct {
	Job     string   `json:"job"`
	Node    int32    `json:"node"`
	Bound   float64  `json:"bound"`
	Running *float64 `json:"running"`
}

const (
	kubeSchedulerSeeds = 20
	deadlockLevel      = 0.01 // of Fisher's test
	standardErrors     = 3

	recordedFigures = "the figures of the recorded runs"
)

func (c *kubeSchedulerCase) check() (Outcome, error) {
	cfg, simulated, err := c.simulateSeeds(kubeSchedulerSeeds)
	if err != nil {
		return Outcome{}, err
	}
	o := outcomeOfMisses(c.ID, Independent, recordedFigures, c.misses(cfg, simulated))
	if o.Verdict == Outside && c.KnownMiss != "" {
		o.Verdict, o.Reason = Skipped, "only reported: "+o.Reason+"; "+c.KnownMiss
	}
	return o, nil
}

func (c *kubeSchedulerCase) simulateSeeds(seeds int) (*sim.Config, []gangRun, error) {
	if len(c.Runs) == 0 {
		return nil, nil, errors.New(`"runs" is empty`)
	}
	f, err := file.Parse(c.ID, []byte(c.Scenario))
	if err != nil {
		return nil, nil, err
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		return nil, nil, err
	}
	simulated := make([]gangRun, seeds)
	for i := range simulated {
		simulated[i], err = c.simulate(s, uint64(i+1))
		if err != nil {
			return nil, nil, err
		}
	}
	return s.Config, simulated, nil
}

func (c *kubeSchedulerCase) simulate(s *scenario.Scenario, seed uint64) (run gangRun, err error) {
	s, err = s.WithSeed(seed)
	if err != nil {
		return run, err
	}
	var transitions sim.Transitions
	r, err := runToEnd(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), &transitions)
	if err != nil {
		return run, err
	}
	run.Deadlock = slices.ContainsFunc(r.Findings, func(f sim.Finding) bool { return f.Kind == sim.Deadlock && float64(f.Time)/1e9 < c.RecordedUntil })
	for _, t := range transitions {
		if t.Kind != sim.Bind {
			continue
		}
		pod := boundPod{Job: s.Config.Job(int(t.Job)).ID, Node: t.Place, Bound: float64(t.Time) / 1e9}
		if start := r.Row(int(t.Job)).FirstStart; start >= 0 {
			pod.Running = new(float64(start) / 1e9)
		}
		run.Pods = append(run.Pods, pod)
	}
	return run, nil
}

func (c *kubeSchedulerCase) misses(cfg *sim.Config, simulated []gangRun) (misses []string) {
	deadlocks := func(runs []gangRun) int { return len(lists.Filter(runs, func(r gangRun) bool { return r.Deadlock })) }
	got, want := deadlocks(simulated), deadlocks(c.Runs)
	if stats.Fisher(got, len(simulated), want, len(c.Runs)) < deadlockLevel {
		misses = append(misses, fmt.Sprintf("%d of %d runs deadlock, recorded %d of %d", got, len(simulated), want, len(c.Runs)))
	}
	if len(c.Runs[0].Pods) == 0 {
		return misses
	}
	for i, figure := range gangFigures {
		mean := func(runs []gangRun) float64 {
			return stats.Mean(lists.Map(runs, func(r gangRun) float64 { return r.measure(cfg)[i] }))
		}
		got, want := mean(simulated), mean(c.Runs)
		bound := standardErrors * figure.noise * math.Sqrt(1/float64(len(simulated))+1/float64(len(c.Runs)))
		if math.Abs(math.Log(got/want)) > bound {
			misses = append(misses, fmt.Sprintf("%s: %.2f, recorded %.2f", figure.name, got, want))
		}
	}
	return misses
}

// gangFigures has the noise of each figure: the standard deviation of its logarithm between real runs.
var gangFigures = [...]struct {
	name  string
	noise float64
}{{"held GPU-seconds", 0.13}, {"mean wait", 0.17}, {"finished jobs", 0.07}, {"racks over the fewest", 0.10}, {"share of pods that overtake a gang", 0.13}}

// measure returns the gangFigures. Times count up to a minute after the last submission, since a deadlock has no end.
func (r gangRun) measure(cfg *sim.Config) [len(gangFigures)]float64 {
	const nodesPerRack = 4
	end := float64(cfg.Job(cfg.NumJobs()-1).Submit)/1e9 + 60
	var held, waited, finished, racks, placedGangs, gangPods, overtaking float64
	var olderComplete float64 // when all older gangs have their nodes
	for j := range cfg.NumJobs() {
		job := cfg.Job(j)
		size := int(job.PodSets[0].Count)
		pods := lists.Filter(r.Pods, func(p boundPod) bool { return p.Job == job.ID })
		complete, start := math.Inf(1), math.Inf(1)
		if len(pods) == size {
			complete = slices.Max(lists.Map(pods, func(p boundPod) float64 { return p.Bound }))
			start = slices.Max(lists.Map(pods, func(p boundPod) float64 { return file.Or(p.Running, math.Inf(1)) }))
		}
		waited += min(start, end) - float64(job.Submit)/1e9
		if start+float64(job.Duration)/1e9 <= end {
			finished++
		}
		if size == 1 {
			continue
		}
		usedNodes, usedRacks := map[int32]bool{}, map[int32]bool{}
		for _, p := range pods {
			usedNodes[p.Node], usedRacks[p.Node/nodesPerRack] = true, true
			held += max(0, min(complete, end)-p.Bound) * float64(job.PodSets[0].Request[topology.GPU]) / topology.Milli
			gangPods++
			if p.Bound < olderComplete {
				overtaking++
			}
		}
		if len(pods) == size {
			racks += float64(len(usedRacks)) / math.Ceil(float64(len(usedNodes))/nodesPerRack)
			placedGangs++
		}
		olderComplete = max(olderComplete, complete)
	}
	return [...]float64{held, waited / float64(cfg.NumJobs()), finished, max(1, racks) / max(1, placedGangs), overtaking / max(1, gangPods)}
}
