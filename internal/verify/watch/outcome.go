package watch

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"
)

// Outcome is a record without its times. The JSON keys are those of the timelines suite.
type Outcome struct {
	Decisions   []string `json:"kueue_decision_order"`
	Admissions  []string `json:"admission_order"`
	Completions []string `json:"completion_order"`
	Evictions   []string `json:"eviction_order"` // job:reason

	End        map[string]State       `json:"end_state"`
	MaxBound   map[string]int32       `json:"max_bound"`
	FinalBound map[string]int32       `json:"final_bound"`
	Requeues   map[string][]*int32    `json:"requeue_counts"` // requeueState.count at each change, nil where it is removed
	Topology   map[string][][][]Slot  `json:"topology"`
	Counts     map[string][][]int32   `json:"admitted_counts"`
	Nodes      map[string][]Slot      `json:"placement_nodes"` // over all bindings, by name
	Ranked     map[string][][2]string `json:"placement_ranked"`
	Created    map[string]int32       `json:"pods_created_total"`
	Attempts   map[string]int32       `json:"sched_attempts_total"`
}

// MarshalJSON writes [node, pods].
func (s Slot) MarshalJSON() ([]byte, error) { return json.Marshal([]any{s.Node, s.Pods}) }

// Outcome reduces the record to orders, counts and placements.
func (r *Record) Outcome() *Outcome {
	o := &Outcome{Decisions: slices.Clone(r.Decisions), End: map[string]State{}, MaxBound: map[string]int32{}, FinalBound: map[string]int32{},
		Requeues: map[string][]*int32{}, Topology: map[string][][][]Slot{}, Counts: map[string][][]int32{},
		Nodes: map[string][]Slot{}, Ranked: map[string][][2]string{}, Created: map[string]int32{}, Attempts: map[string]int32{}}
	var admissions, replacements, completions, evictions marks
	for i := range r.Jobs {
		j := &r.Jobs[i]
		for _, a := range j.Admissions {
			admissions = append(admissions, mark{at: a.At, what: j.Name})
		}
		for _, a := range j.Replacements {
			replacements = append(replacements, mark{at: a.At, what: j.Name})
		}
		written := slices.Concat(j.Admissions, j.Replacements)
		slices.SortStableFunc(written, func(a, b Admission) int { return cmp.Compare(a.At, b.At) })
		for _, a := range written {
			o.Counts[j.Name] = append(o.Counts[j.Name], a.Counts)
		}
		for _, e := range j.Evictions {
			evictions = append(evictions, mark{at: e.At, what: j.Name + ":" + e.Reason})
		}
		if len(j.JobComplete) > 0 {
			completions = append(completions, mark{at: j.JobComplete[0], what: j.Name})
		}
		o.add(j)
	}
	o.Admissions, o.Completions, o.Evictions = admissions.inOrder(), completions.inOrder(), evictions.inOrder()
	// Kueue replaces a node in a second pass of its scheduler, which counts as a decision.
	for i, name := range replacements.inOrder() {
		earlier := 0
		for earlier < len(admissions) && admissions[earlier].at <= replacements[i].at {
			earlier++
		}
		o.Decisions = slices.Insert(o.Decisions, min(earlier+i, len(o.Decisions)), name)
	}
	return o
}

func (o *Outcome) add(j *Job) {
	o.End[j.Name], o.MaxBound[j.Name], o.FinalBound[j.Name] = j.State, j.MaxBound(), j.FinalBound()
	for _, q := range j.Requeues {
		if o.Requeues[j.Name] = append(o.Requeues[j.Name], &q.Count); q.Count == 0 {
			o.Requeues[j.Name][len(o.Requeues[j.Name])-1] = nil
		}
	}
	for _, a := range j.Assignments {
		o.Topology[j.Name] = append(o.Topology[j.Name], a.Slots)
	}
	o.Created[j.Name], o.Attempts[j.Name] = int32(len(j.Created)), j.Attempts
	o.Nodes[j.Name], o.Ranked[j.Name] = j.nodes(), j.ranked()
}

// nodes counts all bindings of a job's pods per node.
func (j *Job) nodes() []Slot {
	slots := []Slot{}
	for _, b := range j.Bound {
		i := slices.IndexFunc(slots, func(s Slot) bool { return s.Node == b.Node })
		if i < 0 {
			i, slots = len(slots), append(slots, Slot{Node: b.Node})
		}
		slots[i].Pods++
	}
	slices.SortFunc(slots, func(a, b Slot) int { return cmp.Compare(a.Node, b.Node) })
	return slots
}

// ranked lists [pod name, node] pairs in lexical order.
func (j *Job) ranked() [][2]string {
	pairs := [][2]string{}
	for _, b := range j.Bound {
		pairs = append(pairs, [2]string{j.Name + "-" + strconv.Itoa(int(b.Rank)), b.Node})
	}
	slices.SortFunc(pairs, func(a, b [2]string) int { return slices.Compare(a[:], b[:]) })
	return pairs
}

// mark is a label with a time.
type mark struct {
	at    int64
	order int // of the event in a watch, which breaks ties
	what  string
}

type marks []mark

// inOrder sorts the marks by time and returns their labels.
func (m marks) inOrder() []string {
	list := []string{}
	slices.SortStableFunc(m, func(a, b mark) int { return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.order, b.order)) })
	for _, x := range m {
		list = append(list, x.what)
	}
	return list
}
