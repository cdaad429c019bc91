package obstacletest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/moment"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// ThreeQueues is the setting for a policy that takes the limits of the queues a, b and c from its own parameters.
const ThreeQueues = "queues: [{name: a, quota: {gpu: 99}}, {name: b, quota: {gpu: 99}}, {name: c, quota: {gpu: 99}}]"

// BothRacksInUse has jobs for two racks of two nodes: three nodes are full but for 2 GPUs, and one is free.
const BothRacksInUse = "{id: wide, pods: 2, gpusPerPod: 6, topology: {required: rack}}, {id: small, submit: 1m, gpus: 6}, "

// A Case is a scenario in which the job x waits at the end of the first hour.
type Case struct {
	Upstream string // the function of the real scheduler that has the rule
	Nodes    int    // of 8 GPUs, in each rack
	Racks    int    // 0 for a flat cluster
	Policy   string
	Settings string // further fields of the scenario
	Jobs     string // those without a submit are there from the start; each lasts for ten hours
	Want     string // all sentences

	// Later edits the moment, as an operator edits a cluster under its running jobs. It may be nil.
	Later func(*moment.Moment)
}

func start(t *testing.T, c Case) (*scenario.Scenario, *sim.Engine) {
	t.Helper()
	racks := ""
	if c.Racks > 0 {
		racks = fmt.Sprintf("racks: %d, ", c.Racks)
	}
	text := fmt.Sprintf("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {%shosts: %d, gpus: 8}}\n%s\npolicies: [%s]\nworkload: {jobs: [%s]}",
		racks, c.Nodes, c.Settings, c.Policy, c.Jobs)
	f, err := file.Parse("case", []byte(text))
	if err != nil {
		t.Fatal(err, text)
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err, text)
	}
	engine, err := sim.New(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), nil)
	if err != nil {
		t.Fatal(err, text)
	}
	return s, engine
}

// Check compares what the restored moment of each case answers, and requires that the run itself names the same obstacles.
func Check(t *testing.T, cases []Case) {
	for _, c := range cases {
		t.Run(c.Upstream, func(t *testing.T) {
			c.Jobs = strings.ReplaceAll(c.Jobs, "{id:", "{duration: 10h, id:")
			s, engine := start(t, c)
			v, next := engine.Inspect()
			for next <= int64(time.Hour) && engine.Step() {
				v, next = engine.Inspect()
			}
			x := int32(0)
			for v.Job(x).ID != "x" {
				x++
			}

			m, waiter := moment.Of(v, s.Config, s.Policies[0].Declaration, s.Policies[0].Params, x)
			if c.Later != nil {
				c.Later(m)
			}
			inquiry, err := m.Restore()
			if err != nil {
				t.Fatal(err)
			}
			answer, err := inquiry.Ask(waiter)
			if got := strings.Join(answer.Sentences(), " "); err != nil || got != c.Want {
				t.Fatalf("got  %s %v\nwant %s", got, err, c.Want)
			}
			for i, o := range v.Obstacles(x) {
				needsTrial := answer.Obstacles[i].Rule == obstacle.VictimsApart
				if c.Later == nil && !needsTrial && !o.SameAs(&answer.Obstacles[i]) {
					t.Errorf("the run names %+v", o)
				}
			}
		})
	}
}

// CheckProperties draws seeded scenarios with three queues a, b and c. configure draws the policy and the settings.
//
//   - Asking about every job at every instant changes no digest.
//   - A job with an obstacle does not start before another job arrives, ends, is evicted or frees GPUs.
//   - A job that goes on waiting although the nodes have room has an obstacle.
//   - A job that waits alone, and only for nodes, is told which jobs are in its way. It starts without them.
func CheckProperties(t *testing.T, configure func(r *rand.Rand) (policy, settings string)) {
	checkSeeds(t, 0, configure)
}

// CheckTopologyProperties is CheckProperties on two racks, with jobs that require a rack or a host. It also checks these:
//
//   - A job that is told that it can never start does not.
//   - A job that waits alone, and only for a domain, is told which jobs are in its way. It starts without them.
func CheckTopologyProperties(t *testing.T, configure func(r *rand.Rand) (policy, settings string)) {
	checkSeeds(t, 2, configure)
}

func checkSeeds(t *testing.T, racks int, configure func(r *rand.Rand) (policy, settings string)) {
	seeds, ifShort := uint64(60), uint64(15)
	if racks > 0 { // each answer takes some runs
		seeds, ifShort = 35, 4
	}
	if testing.Short() {
		seeds = ifShort
	}
	named := 0
	for seed := range seeds {
		r := rand.New(rand.NewPCG(seed, 81))
		c := Case{Nodes: 2 + r.IntN(3-racks), Racks: racks}
		c.Policy, c.Settings = configure(r)
		c.Settings += "\nuntil: 30h\ntiming: " + Pick(r, "instant", "kubernetes")
		for i := range 14 {
			request := ""
			if racks > 0 {
				request = Pick(r, "", "topology: {required: rack}, ", "topology: {required: rack}, ", "topology: {required: host}, ")
			}
			c.Jobs += fmt.Sprintf("{%sid: j%d, submit: %dm, duration: %dm, queue: %s, priority: %d, pods: %d, gpusPerPod: %s},", request, i,
				20*i, 30+r.IntN(300), Pick(r, "a", "b", "c"), 10*r.IntN(3), 1+r.IntN(2), Pick(r, "2", "4", "8"))
		}

		_, plain := start(t, c)
		_, asked := start(t, c)
		if fault := follow(asked); fault != "" {
			t.Fatalf("seed %d: %s under %s with %s", seed, fault, c.Policy, c.Settings)
		}
		if asked.Finish().Digest != plain.Run().Digest {
			t.Fatalf("seed %d: asking has changed the digest under %s with %s", seed, c.Policy, c.Settings)
		}
		if racks > 0 {
			named += checkDomains(t, c)
		} else {
			named += checkNodes(t, c)
		}
	}
	if named == 0 {
		t.Error("no answer has named the jobs in the way")
	}
}

// checkDomains asks once about each job that lacks a domain. It returns the number of answers that name jobs in the way.
func checkDomains(t *testing.T, c Case) (named int) {
	s, engine := start(t, c)
	told := map[int32]*obstacle.Domain{}
	for engine.Step() {
		v, _ := engine.Inspect()
		for j := range int32(v.Jobs()) {
			if v.State(j) != sim.Queued && v.State(j) != sim.Admitted {
				continue
			}
			if told[j] != nil && told[j].IsTooSmall && v.Status(j).Running {
				t.Fatalf("%s was told that it can never start, in %+v", v.Job(j).ID, c)
			}
			o := obstacle.OfTopology(v.Obstacles(j))
			if o == nil || told[j] != nil {
				continue
			}
			told[j] = o.Domain

			m, waiter := moment.Of(v, s.Config, s.Policies[0].Declaration, s.Policies[0].Params, j)
			if startsWithoutNamedJobs(t, m, waiter) {
				named++
			}
		}
	}
	return named
}

// startsWithoutNamedJobs returns false if the answer names none, and fails the test if the job does not start.
func startsWithoutNamedJobs(t *testing.T, m *moment.Moment, waiter int) bool {
	job := m.Waiting[waiter].Job
	ask := func() (obstacle.Answer, error) {
		inquiry, err := m.Restore()
		if err != nil {
			return obstacle.Answer{}, err
		}
		return inquiry.Ask(slices.IndexFunc(m.Waiting, func(w moment.Waiter) bool { return w.Job == job }))
	}

	answer, _ := ask() // a moment that is not restored names nothing
	if answer.InTheWay == nil {
		o := obstacle.OfTopology(answer.Obstacles)
		if o != nil && o.Domain.Occupants != nil && len(answer.Obstacles) == 1 && len(m.Waiting) == 1 {
			t.Errorf("%s does not start without %v under %v", job.ID, o.Domain.Occupants, m.Params)
		}
		return false
	}

	m.Holders = slices.DeleteFunc(m.Holders, func(h moment.Holder) bool { return slices.Contains(answer.InTheWay, h.Job.ID) })
	m.Waiting = slices.DeleteFunc(m.Waiting, func(w moment.Waiter) bool { return slices.Contains(answer.InTheWay, w.Job.ID) })
	if after, err := ask(); err == nil {
		t.Errorf("%s was told %q, and then %q", job.ID, answer.Sentences(), after.Sentences())
	}
	return true
}

// Pick draws one of some words.
func Pick(r *rand.Rand, words ...string) string { return words[r.IntN(len(words))] }

// follow steps through a run, and returns the first property that it breaks, or "".
func follow(engine *sim.Engine) string {
	heldIn := map[int32]string{} // the others' states at a job's last obstacle
	for engine.Step() {
		v, next := engine.Inspect()
		for j := range int32(v.Jobs()) {
			if v.State(j) != sim.Queued && v.State(j) != sim.Admitted {
				continue
			}
			status, others := v.Status(j), statesOfOthers(v, j)
			set, _ := v.SetsOf(j)
			hasRoom := v.Total(sim.Physical, v.Shape(set)) >= int64(v.Unbound(set)) && v.Unbound(set) > 0
			goesOnWaiting := next-v.Now() > int64(5*time.Minute) && status.Reason != sim.ReasonBackoff && !anyPreempts(v)

			switch obstacles := v.Obstacles(j); {
			case heldIn[j] == others && status.Running:
				return fmt.Sprintf("%s starts at %v in spite of an obstacle", v.Job(j).ID, time.Duration(v.Now()))
			case obstacles != nil && obstacles[0].Rule == obstacle.NodeReserved: // a reservation can time out
				delete(heldIn, j)
			case obstacles != nil:
				heldIn[j] = others
			case hasRoom && goesOnWaiting:
				return fmt.Sprintf("%s waits for %q at %v without an obstacle", v.Job(j).ID, status.Reason, time.Duration(v.Now()))
			case heldIn[j] != others:
				delete(heldIn, j)
			}
		}
	}
	return ""
}

// anyPreempts is also true while the engine pauses jobs that evict each other without end, and no scheduler has a turn.
func anyPreempts(v sim.View) bool {
	for j := range int32(v.Jobs()) {
		if v.State(j) == sim.Queued && v.Status(j).Reason == sim.ReasonPreemption {
			return true
		}
	}
	return false
}

func statesOfOthers(v sim.View, job int32) string {
	states := fmt.Sprint(v.FreeGPUs(0) + int64(v.Status(job).Bound)*v.Request(job)[topology.GPU]/int64(v.Template(job).Pods()))
	for j := range int32(v.Jobs()) {
		if j != job {
			states += fmt.Sprint(v.State(j), v.Charged(j), v.QueueTime(j))
		}
	}
	return states
}
