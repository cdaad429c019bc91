package watch

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
)

// cluster is a fake API server that renders a Record as kubectl watch output. It synthesises
// details that a Record lacks, such as each pod's ready time.
type cluster struct {
	begin time.Time
	form  watchFormat
	todo  []step
	out   map[string]*bytes.Buffer // by kind, as kubectl watches one kind at a time
	rv    int
}

// watchFormat selects the form of the output.
type watchFormat struct {
	bare    bool // objects instead of events
	receipt bool // a filter added the time of receipt
	pretty  bool
	beta1   bool          // Kueue's older API
	skew    time.Duration // of the receiver's clock
}

type jsonObject map[string]any

// step is a change of an object at a time.
type step struct {
	at   int64
	kind string // ADDED, MODIFIED or DELETED
	o    jsonObject
	do   func(o jsonObject)
}

func render(r *Record, begin time.Time, f watchFormat) map[string]*bytes.Buffer {
	c := &cluster{begin: begin, form: f, out: map[string]*bytes.Buffer{}}
	for i := range r.Jobs {
		c.job(&r.Jobs[i])
	}
	slices.SortStableFunc(c.todo, func(a, b step) int { return cmp.Compare(a.at, b.at) })
	for _, s := range c.todo {
		s.do(s.o)
		c.print(s)
	}
	return c.out
}

// all concatenates the output of every kind.
func all(out map[string]*bytes.Buffer) string {
	var b strings.Builder
	for _, kind := range []string{"Pod", "Workload", "Job"} {
		if out[kind] != nil {
			b.Write(out[kind].Bytes())
		}
	}
	return b.String()
}

func (c *cluster) print(s step) {
	c.rv++
	meta := s.o["metadata"].(jsonObject)
	meta["resourceVersion"] = fmt.Sprint(c.rv)
	kind := s.o["kind"].(string)
	if c.out[kind] == nil {
		c.out[kind] = &bytes.Buffer{}
	}
	e := json.NewEncoder(c.out[kind])
	if c.form.pretty {
		e.SetIndent("", "    ")
	}
	what := s.o
	if !c.form.bare {
		what = jsonObject{"type": s.kind, "object": s.o}
	}
	if c.form.receipt {
		at := c.begin.Add(time.Duration(s.at)).Add(c.form.skew)
		what = jsonObject{"at": float64(at.UnixMicro()) / 1e6, "object": s.o, "type": s.kind}
	}
	if err := e.Encode(what); err != nil {
		panic(err)
	}
}

// second formats an API timestamp.
func (c *cluster) second(at int64) string {
	return c.begin.Add(time.Duration(at)).UTC().Format(time.RFC3339)
}

func (c *cluster) add(at int64, o jsonObject) {
	o["metadata"].(jsonObject)["creationTimestamp"] = c.second(at)
	o["metadata"].(jsonObject)["namespace"] = "default"
	o["metadata"].(jsonObject)["uid"] = fmt.Sprintf("%s-%s", o["kind"], o["metadata"].(jsonObject)["name"])
	c.todo = append(c.todo, step{at, "ADDED", o, func(jsonObject) {}})
}

func (c *cluster) change(at int64, o jsonObject, do func(jsonObject)) {
	c.todo = append(c.todo, step{at, "MODIFIED", o, do})
}

// condition sets a condition of an object's status.
func (c *cluster) condition(o jsonObject, at int64, name string, is bool, reason string) {
	status := o["status"].(jsonObject)
	word := "False"
	if is {
		word = "True"
	}
	list, _ := status["conditions"].([]jsonObject)
	i := slices.IndexFunc(list, func(x jsonObject) bool { return x["type"] == name })
	if i < 0 {
		i, list = len(list), append(list, jsonObject{"type": name})
	}
	if list[i]["status"] != word {
		list[i]["lastTransitionTime"] = c.second(at)
	}
	list[i]["status"], list[i]["reason"] = word, reason
	status["conditions"] = list
}

func (c *cluster) job(j *Job) {
	pods := int32(0)
	for _, e := range j.Created {
		pods = max(pods, e.Rank+1)
	}
	o := jsonObject{"apiVersion": "batch/v1", "kind": "Job", "metadata": jsonObject{"name": j.Name},
		"spec": jsonObject{"parallelism": pods, "completions": max(pods, j.succeeded()), "suspend": j.WorkloadCreated != Never, "completionMode": "Indexed"}, "status": jsonObject{}}
	if j.WorkloadCreated != Never {
		o["metadata"].(jsonObject)["labels"] = jsonObject{"kueue.x-k8s.io/queue-name": "research"}
	}
	c.add(j.Submit, o)
	for _, at := range j.Unsuspended {
		c.change(at, o, func(o jsonObject) {
			o["spec"].(jsonObject)["suspend"], o["status"].(jsonObject)["startTime"] = false, c.second(at)
			c.condition(o, at, "Suspended", false, "JobResumed")
		})
	}
	for _, at := range j.Suspended {
		c.change(at, o, func(o jsonObject) {
			o["spec"].(jsonObject)["suspend"] = true
			c.condition(o, at, "Suspended", true, "JobSuspended")
		})
	}
	for _, at := range j.JobComplete {
		c.change(at, o, func(o jsonObject) { c.condition(o, at, "Complete", true, "CompletionsReached") })
	}
	if j.State == WaitingForTerminating {
		at := j.RunComplete[len(j.RunComplete)-1] + 1e9
		c.change(at, o, func(o jsonObject) { c.condition(o, at, "SuccessCriteriaMet", true, "CompletionsReached") })
	}
	if j.WorkloadCreated != Never {
		c.workload(j)
	}
	c.pods(j)
}

func (c *cluster) workload(j *Job) {
	version := "kueue.x-k8s.io/v1beta2"
	if c.form.beta1 {
		version = "kueue.x-k8s.io/v1beta1"
	}
	pods := int32(0)
	for _, e := range j.Created {
		pods = max(pods, e.Rank+1)
	}
	o := jsonObject{"apiVersion": version, "kind": "Workload",
		"metadata": jsonObject{"name": "job-" + j.Name + "-1a2b3", "ownerReferences": []jsonObject{{"apiVersion": "batch/v1", "kind": "Job", "name": j.Name, "uid": "Job-" + j.Name, "controller": true}}},
		"spec":     jsonObject{"active": true, "podSets": []jsonObject{{"name": "main", "count": pods}}}, "status": jsonObject{}}
	c.add(j.WorkloadCreated, o)
	for i, a := range j.Admissions {
		c.change(a.At, o, func(o jsonObject) {
			c.condition(o, a.At, "QuotaReserved", true, "QuotaReserved")
			c.condition(o, a.At, "Admitted", true, "Admitted")
			if list, _ := o["status"].(jsonObject)["conditions"].([]jsonObject); slices.ContainsFunc(list, func(x jsonObject) bool { return x["type"] == "Evicted" }) {
				c.condition(o, a.At, "Evicted", false, "QuotaReserved")
			}
			o["status"].(jsonObject)["admission"] = jsonObject{"podSetAssignments": c.assignments(j, i)}
		})
	}
	for _, at := range j.Cleared {
		c.change(at, o, func(o jsonObject) {
			c.condition(o, at, "QuotaReserved", false, "Pending")
			c.condition(o, at, "Admitted", false, "NoReservation")
			delete(o["status"].(jsonObject), "admission")
		})
	}
	for _, e := range j.Evictions {
		c.change(e.At, o, func(o jsonObject) { c.condition(o, e.At, "Evicted", true, e.Reason) })
	}
	for _, q := range j.Requeues {
		c.change(q.At, o, func(o jsonObject) {
			o["status"].(jsonObject)["requeueState"] = c.requeueState(q)
			if q.Until == Never {
				c.condition(o, q.At, "Requeued", true, "BackoffFinished")
			} else {
				c.condition(o, q.At, "Requeued", false, "PodsReadyTimeout")
			}
		})
	}
	for _, at := range j.Deactivated {
		c.change(at, o, func(o jsonObject) { o["spec"].(jsonObject)["active"] = false })
	}
	for _, at := range j.Finished {
		c.change(at, o, func(o jsonObject) { c.condition(o, at, "Finished", true, "Succeeded") })
	}
}

func (c *cluster) requeueState(q Requeue) any {
	switch {
	case q.Count == 0:
		return nil
	case q.Until == Never:
		return jsonObject{"count": q.Count}
	}
	return jsonObject{"count": q.Count, "requeueAt": c.second(q.Until)}
}

// assignments renders the i-th admission. Node replacements are not rendered.
func (c *cluster) assignments(j *Job, i int) (list []jsonObject) {
	for set, n := range j.Admissions[i].Counts {
		a := jsonObject{"name": fmt.Sprint("set", set), "count": n}
		if len(j.Assignments) == len(j.Admissions) {
			a["topologyAssignment"] = c.topology(j.Assignments[i].Slots[set])
		}
		list = append(list, a)
	}
	return list
}

func (c *cluster) topology(slots []Slot) jsonObject {
	levels := []string{"kubernetes.io/hostname"}
	var domains []jsonObject
	var roots []string
	var counts []int32
	for _, s := range slots {
		domains = append(domains, jsonObject{"values": []string{s.Node}, "count": s.Pods})
		roots, counts = append(roots, strings.TrimPrefix(s.Node, slots[0].Node[:1])), append(counts, s.Pods)
	}
	if c.form.beta1 {
		return jsonObject{"levels": levels, "domains": domains}
	}
	return jsonObject{"levels": levels, "slices": []jsonObject{{"domainCount": len(slots),
		"valuesPerLevel": []jsonObject{{"prefix": slots[0].Node[:1], "roots": roots}}, "podCounts": counts}}}
}

// pods renders a job's pods. They become ready together and end when the bound count drops.
func (c *cluster) pods(j *Job) {
	var live []*jsonObject // bound, by age
	type event struct {
		at int64
		do func(at int64)
	}
	var events []event
	unbound := map[int32][]*jsonObject{}
	for i, e := range j.Created {
		o := &jsonObject{"apiVersion": "v1", "kind": "Pod", "metadata": jsonObject{"name": fmt.Sprintf("%s-%d-%05d", j.Name, e.Rank, i),
			"labels":          jsonObject{"batch.kubernetes.io/job-name": j.Name, "batch.kubernetes.io/job-completion-index": fmt.Sprint(e.Rank)},
			"ownerReferences": []jsonObject{{"apiVersion": "batch/v1", "kind": "Job", "name": j.Name, "uid": "Job-" + j.Name, "controller": true}}},
			"spec": jsonObject{}, "status": jsonObject{"phase": "Pending"}}
		events = append(events, event{e.At, func(at int64) { c.add(at, *o); unbound[e.Rank] = append(unbound[e.Rank], o) }})
	}
	for _, e := range j.Bound {
		events = append(events, event{e.At, func(at int64) {
			list := unbound[e.Rank]
			o := list[len(list)-1]
			live = append(live, o)
			c.change(at, *o, func(o jsonObject) {
				o["spec"].(jsonObject)["nodeName"] = e.Node
				c.condition(o, at, "PodScheduled", true, "")
			})
		}})
	}
	for _, at := range j.AllReady {
		events = append(events, event{at, func(at int64) {
			for _, o := range live {
				c.change(at, *o, func(o jsonObject) {
					o["status"].(jsonObject)["phase"] = "Running"
					c.condition(o, at, "Ready", true, "")
				})
			}
		}})
	}
	for _, at := range j.BarrierLost {
		events = append(events, event{at, func(at int64) {
			c.change(at, *live[0], func(o jsonObject) { c.condition(o, at, "Ready", false, "ContainersNotReady") })
		}})
	}
	have := int32(0)
	for _, s := range j.Steps {
		if s.N < have {
			done := j.isDone(s.At)
			for range have - s.N {
				events = append(events, event{s.At, func(at int64) { c.end(*live[0], at, done); live = live[1:] }})
			}
		}
		have = s.N
	}
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	for _, e := range events {
		e.do(e.at)
	}
}

func (c *cluster) end(o jsonObject, at int64, done bool) {
	c.change(at, o, func(o jsonObject) {
		o["status"].(jsonObject)["phase"] = "Failed"
		if done {
			o["status"].(jsonObject)["phase"] = "Succeeded"
		}
		c.condition(o, at, "Ready", false, "PodCompleted")
		o["status"].(jsonObject)["containerStatuses"] = []jsonObject{{"name": "main", "state": jsonObject{"terminated": jsonObject{"exitCode": 0, "finishedAt": c.second(at)}}}}
	})
}

// nodes renders the initial list of a node watch.
func nodes(begin time.Time, f watchFormat, n int) string {
	c := &cluster{begin: begin, form: f, out: map[string]*bytes.Buffer{}}
	for i := range n {
		name := fmt.Sprintf("h-%d", i)
		o := jsonObject{"apiVersion": "v1", "kind": "Node", "metadata": jsonObject{"name": name, "labels": jsonObject{"kubernetes.io/hostname": name}, "uid": "node-" + name,
			"creationTimestamp": "2026-02-01T08:00:00Z"}, "spec": jsonObject{}, "status": jsonObject{"allocatable": jsonObject{"nvidia.com/gpu": "8", "cpu": "128", "memory": "1056Gi"}}}
		c.condition(o, 0, "Ready", true, "KubeletReady")
		c.print(step{at: -2 * int64(time.Second), kind: "ADDED", o: o})
	}
	return c.out["Node"].String()
}

// isDone reports whether a pod that ends at this time has succeeded.
func (j *Job) isDone(end int64) bool {
	return slices.ContainsFunc(j.RunComplete, func(at int64) bool { return at-5e8 < end && end < at+5e8 })
}

// succeeded counts the pods that did their work.
func (j *Job) succeeded() (n int32) {
	have := int32(0)
	for _, s := range j.Steps {
		if s.N < have && j.isDone(s.At) {
			n += have - s.N
		}
		have = s.N
	}
	return n
}
