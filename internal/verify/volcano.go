package verify

import (
	"errors"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/verify/probe"
	"github.com/gangplan/gangplan/policies/volcano"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology"
)

var volcanoSuite = Suite{
	Name: "volcano",
	Doc:  "single sessions of Volcano v1.15.1: enqueued jobs; bound, pipelined and evicted pods",
	Run:  recordedSuite(testdata.Volcano, (*volcanoCase).check),
}

func (c *volcanoCase) check() (Outcome, error) { return c.checkEdited(func(*sim.Config) {}) }

// checkEdited lets a test change the scenario of the case.
func (c *volcanoCase) checkEdited(edit func(*sim.Config)) (Outcome, error) {
	if c.Expected["jobs"] == nil {
		return Outcome{}, errors.New(`"expected" has no jobs`)
	}
	cfg, err := c.Input.config()
	if err != nil {
		return Outcome{}, err
	}
	edit(cfg)
	p, err := checkedPolicy(volcano.Declaration(), c.Input.params())
	if err != nil {
		return Outcome{}, err
	}
	run := &volcanoRun{Volcano: p.Binder.(probe.Volcano), in: &c.Input, deserved: jsonObject{},
		decided: map[int32]volcanoDecision{}}
	run.Attach(run)
	p.Admitter, p.Binder = volcanoAdmitter{p.Admitter, &c.Input}, run
	if _, err := runToEnd(cfg, p, nil); err != nil {
		return Outcome{}, err
	}
	want := jsonObject{"jobs": c.Expected["jobs"], "totals": c.Expected["totals"],
		"deserved": c.Expected["deserved"]}
	return compareRecorded(c.ID, "session", want, run.answer()), nil
}

// volcanoAdmitter admits the jobs that are past the phase Pending, then yields to the policy.
type volcanoAdmitter struct {
	sim.Admitter
	in *volcanoInput
}

func (a volcanoAdmitter) Cycle(tx *sim.Tx) bool {
	if tx.Now() == sessionAt {
		return a.Admitter.Cycle(tx)
	}
	for i, j := range a.in.Jobs {
		if j.Phase != "Pending" && tx.State(int32(i)) == sim.Queued {
			tx.AdmitFree(int32(i))
		}
	}
	tx.Commit()
	return false
}

// volcanoRun binds the recorded pods, then yields to the policy and collects its decisions.
type volcanoRun struct {
	probe.Volcano
	in       *volcanoInput
	view     sim.View
	deserved jsonObject
	decided  map[int32]volcanoDecision // by pod
}

type volcanoDecision struct {
	node    int32
	outcome string
}

func (r *volcanoRun) NextWake() int64 { return sessionAt }

func (r *volcanoRun) Cycle(tx *sim.Tx) bool {
	if r.view = tx.View; tx.Now() == sessionAt {
		return r.Volcano.Cycle(tx)
	}
	for i, j := range r.in.Jobs {
		set, _ := tx.SetsOf(int32(i))
		for k, role := range j.Roles {
			for index, name := range slices.Concat(role.Running, role.Releasing) {
				node := slices.IndexFunc(tx.Cluster().Nodes,
					func(n topology.Node) bool { return n.Name == name })
				pod := tx.FirstPod(set+int32(k)) + int32(index)
				if tx.PodState(pod) == sim.PodPending { // time 0 can have several cycles
					tx.Assume(pod, int32(node))
				}
			}
		}
	}
	tx.Commit()
	return false
}

func (r *volcanoRun) PodGroup(job int32, g probe.PodGroup) probe.PodGroup {
	j := &r.in.Jobs[job]
	g.Running = j.Phase == "Running"
	if !j.hasDerivedResources() {
		g.MinResources = volcanoUnits.resources(j.MinResources)
	}
	if j.barrier() != nil {
		return g
	}
	g.MinMember, g.MinTaskMember = j.MinMember, nil
	for _, role := range j.Roles {
		g.MinTaskMember = append(g.MinTaskMember, role.Min)
	}
	return g
}

func (r *volcanoRun) Deserved(queue int32, amounts [topology.NumResources]float64) {
	o := jsonObject{}
	for i, u := range volcanoUnits[:topology.Pods] {
		o[u.name] = amounts[i] / float64(u.unit)
	}
	r.deserved[r.in.Queues[queue].Name] = o
}

func (r *volcanoRun) Decided(pod, node int32, outcome string) {
	r.decided[pod] = volcanoDecision{node, outcome}
}

// answer takes admissions, bindings and evictions from the engine, and the rest from the probe.
func (r *volcanoRun) answer() jsonObject {
	v, jobs := r.view, jsonObject{}
	totals := jsonObject{"bound": 0.0, "pipelined": 0.0, "held": 0.0, "evicted": 0.0}
	for i, j := range r.in.Jobs {
		o := jsonObject{"enqueued": j.Phase == "Pending" && v.State(int32(i)) == sim.Admitted}
		for kind := range totals {
			o[kind], o[kind+"_count"] = jsonObject{}, 0.0
		}
		firstSet, _ := v.SetsOf(int32(i))
		for pod, last := v.PodsOf(int32(i)); pod < last; pod++ {
			role, index := &j.Roles[v.SetOf(pod)-firstSet], int(pod-v.FirstPod(v.SetOf(pod)))
			d, wasRunning := r.decided[pod], index < len(role.Running)
			if !wasRunning && v.NodeOf(pod) >= 0 {
				d = volcanoDecision{v.NodeOf(pod), "bound"}
			}
			switch {
			case wasRunning && v.NodeOf(pod) < 0:
				o["evicted"].(jsonObject)[fmt.Sprintf("%s-%s-%d", j.Name, role.Name, index)] = d.outcome
				d.outcome = "evicted"
			case d.outcome != "":
				increment(o, d.outcome, role.Name, v.Cluster().Nodes[d.node].Name)
			default:
				continue
			}
			increment(o, d.outcome+"_count")
			increment(totals, d.outcome)
		}
		jobs[j.Name] = o
	}
	return jsonObject{"jobs": jobs, "totals": totals, "deserved": r.deserved}
}
