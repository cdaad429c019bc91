package verify

import (
	"cmp"
	"errors"
	"slices"

	"github.com/gangplan/gangplan/internal/verify/probe"
	"github.com/gangplan/gangplan/policies/yunikorn"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

var yunikornSuite = Suite{
	Name: "yunikorn",
	Doc:  "steps of yunikorn-core v1.8.0: placeholders, real pods, reservations and timeouts",
	Run:  recordedSuite(testdata.YuniKorn, (*yunikornCase).check),
}

func (c *yunikornCase) check() (Outcome, error) {
	if len(c.Steps) == 0 {
		return Outcome{}, errors.New("the case has no steps")
	}
	p, err := checkedPolicy(yunikorn.Declaration(), c.params())
	if err != nil {
		return Outcome{}, err
	}
	run := &yunikornRun{YuniKorn: p.Binder.(probe.YuniKorn), c: c, jobOf: map[string]int32{}}
	run.Attach(run)
	p.Binder = run
	cfg, err := run.config()
	if err == nil {
		_, err = runToEnd(cfg, p, nil)
	}
	var want []any
	for _, step := range c.Steps {
		want = append(want, step.After)
	}
	return compareRecorded(c.ID, "steps", want, run.answers), err
}

// yunikornRun is the shim of a recording: it sends real pods and fires timers at their steps.
type yunikornRun struct {
	probe.YuniKorn
	c       *yunikornCase
	view    sim.View
	jobOf   map[string]int32
	apps    []*yunikornApp  // by job
	sent    []bool          // by job
	groups  []yunikornGroup // by PodSet
	next    int64           // when the next step begins, or its answer is read
	answers []any
}

func (r *yunikornRun) MinMember(set int32) int32 { return r.groups[set].MinMember }
func (r *yunikornRun) Hard(job int32) bool       { return r.apps[job].Style == "Hard" }
func (r *yunikornRun) NextWake() int64           { return min(r.next, r.YuniKorn.NextWake()) }

func (r *yunikornRun) Sent(pod int32) bool {
	set := r.view.SetOf(pod)
	return r.sent[r.view.JobOf(pod)] && pod-r.view.FirstPod(set) < r.groups[set].Pods
}

func (r *yunikornRun) Cycle(tx *sim.Tx) bool {
	if r.view = tx.View; tx.Now() == r.next && len(r.answers) < len(r.c.Steps) {
		r.next += stepLength / 2
		step := &r.c.Steps[len(r.answers)]
		switch job := r.jobOf[step.App]; {
		case tx.Now()%stepLength != 0:
			r.answers = append(r.answers, r.answer(job, step.Op))
		case step.Op == "timeout":
			r.FireTimer(job)
		case step.Op == "pods":
			r.sent[job] = true
			for pod, last := tx.PodsOf(job); pod < last; pod++ {
				r.Signals([]sim.Signal{{Kind: sim.PodCreated, Job: job, Pod: pod, Place: -1, At: tx.Now()}})
			}
		}
	}
	return r.YuniKorn.Cycle(tx)
}

// answer lists the live applications, and the step's own if it has just failed or been rejected.
func (r *yunikornRun) answer(subject int32, op string) jsonObject {
	apps := jsonObject{}
	for job := range int32(len(r.apps)) {
		a, groups := r.Application(job), []any{}
		switch state := r.view.State(job); {
		case state == sim.Admitted:
		case job != subject || op == "finish":
			continue
		case state == sim.Failed:
			a.State = "Failed"
		default:
			a.State = "Rejected"
		}
		first, last := r.view.SetsOf(job)
		for set := first; set < last && a.State != "Rejected"; set++ {
			groups = append(groups, r.groupAnswer(&a, set, int(set-first)))
		}
		apps[r.apps[job].Name] = jsonObject{"state": a.State, "reason": a.Rejection, "timer": a.Timer,
			"groups": groups}
	}
	return apps
}

// groupAnswer takes placeholders, pods and reservations from the engine.
func (r *yunikornRun) groupAnswer(a *probe.Application, set int32, index int) jsonObject {
	v, nodes := r.view, r.view.Cluster().Nodes
	g := jsonObject{"placeholders": jsonObject{}, "real": jsonObject{}, "pending": 0.0}
	if a.Pending != nil {
		g["pending"] = float64(a.Pending[index])
	}
	for i := range v.Placeholders(set) {
		increment(g, "placeholders", nodes[v.PlaceholderNode(set, i)].Name)
	}
	for i := range v.Count(set) {
		if n := v.NodeOf(v.FirstPod(set) + i); n >= 0 {
			increment(g, "real", nodes[n].Name)
		}
	}
	reserved := []any{}
	for _, iv := range v.Reservations() {
		if iv.Set == set {
			reserved = append(reserved, nodes[iv.Node].Name)
		}
	}
	slices.SortFunc(reserved, func(x, y any) int { return cmp.Compare(x.(string), y.(string)) })
	g["reserved"] = reserved
	return g
}
