package verify

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math/bits"
	"slices"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

var kueueCycle = Suite{
	Name: "kueue-cycle",
	Doc:  "queues with pending workloads, cycle by cycle: order, admissions, preemptions, inadmissible workloads, as in Kueue 0.17.0 and 0.21.2",
	Run:  recordedSuite(testdata.KueueCycle, (*cycleCase).check, testdata.Kueue021Cycle),
}

type cycleCase struct {
	kueueCase
	StopCycles   int              `json:"victim_stop_cycles"`
	StatusEvents bool             `json:"status_events"`
	Epoch        int64            `json:"cycle_epoch_s"`
	Pending      []kueueWorkload  `json:"pending"`
	Cycles       []map[string]any `json:"cycles"`
	End          string           `json:"end"`
}

// A recording ends after quietCycles without a change, or after maxCycles.
const (
	quietCycles = 3
	maxCycles   = 40
)

func (c *cycleCase) check() (Outcome, error) {
	if c.ID == "" || c.StopCycles < 1 {
		return Outcome{}, errors.New("expected an id and when victims stop")
	}

	release, err := recordedRelease(c.Kueue)
	if err != nil {
		return Outcome{}, err
	}

	r, err := c.run(release)
	if err != nil {
		return Outcome{ID: c.ID}.unanswered(err), nil
	}
	for i, row := range r.rows[:min(len(r.rows), len(c.Cycles))] {
		if o := compareFields(c.ID, r.normal(c.Cycles[i]), r.normal(row)); o.Verdict == Outside {
			o.Reason = fmt.Sprintf("cycle %d %s", i+1, o.Reason)
			return o, nil
		}
	}
	got := map[string]any{"end": r.end, "cycles": len(r.rows)}
	return compareFields(c.ID, map[string]any{"end": c.End, "cycles": len(c.Cycles)}, got), nil
}

// cycle runs one cycle and returns it in the format of the recordings.
func (r *cycleRun) cycle(tx *sim.Tx) map[string]any {
	n := len(r.rows) + 1
	entries, unchanged := r.admitter.CycleAll(tx)
	row := map[string]any{"n": n, "order": r.orderOf(entries), "entries": r.entries(entries)}
	var admitted, preempted []any
	for _, e := range entries {
		before, name := len(admitted)+len(preempted), r.workloads[e.Workload].Name
		if tx.State(e.Workload) == sim.Admitted {
			admitted = append(admitted, name)
		} else {
			r.updateStatus(e)
		}
		for _, t := range e.Targets {
			_, known := r.causes[t.Workload]
			if !known && e.Status != admission.Skipped && tx.State(t.Workload) == sim.Backoff {
				r.causes[t.Workload] = t.Cause
				preempted = append(preempted, r.targets([]admission.Target{t})...)
			}
		}
		if len(admitted)+len(preempted) > before && slices.Contains(unchanged, tx.Queue(e.Workload)) {
			row["decided in a cycle that simulations leave out"] = name
		}
	}
	r.changed = len(admitted)+len(preempted) > 0
	row["admitted"], row["preempted"] = admitted, byName(preempted)
	return row
}

// orderOf lists the processed workloads per root.
func (r *cycleRun) orderOf(entries []*admission.Entry) map[string]any {
	out := map[string]any{}
	for _, e := range entries {
		root := r.tree.Name(r.tree.Root(r.Work[e.Workload].Queue))
		list, _ := out[root].([]any)
		out[root] = append(list, r.workloads[e.Workload].Name)
	}
	return out
}

// entries formats the entries in queue order.
func (r *cycleRun) entries(entries []*admission.Entry) []any {
	out := make([]any, r.tree.Len())
	for _, e := range entries {
		given := &r.workloads[e.Workload]
		row := map[string]any{"workload": given.Name, "cluster_queue": given.Queue, "mode": modeName(&e.Assignment, e.Mode),
			"borrowing_level": e.Level, "status": e.Status.String(), "podsets": r.podsets(e.Workload, &e.Assignment),
			"last_tried_flavor": r.triedOf(e)}
		if reason := r.requeueReason(e); reason != "" {
			row["requeue_reason"] = reason
		}
		if targets := r.targets(e.Targets); len(targets) > 0 {
			row["targets"] = r.reasons(byName(targets), e.Status == admission.Skipped)
		}
		out[r.Work[e.Workload].Queue] = row
	}
	return slices.DeleteFunc(out, func(row any) bool { return row == nil })
}

// byName sorts victims by name.
func byName(targets []any) []any {
	name := func(t any) string { return asString(t.(map[string]any)["name"]) }
	slices.SortStableFunc(targets, func(a, b any) int { return cmp.Compare(name(a), name(b)) })
	return targets
}

// reasons matches the recordings: skipped entries give no reason, evicted victims keep their first.
func (r *cycleRun) reasons(targets []any, skipped bool) []any {
	for _, t := range targets {
		row := t.(map[string]any)
		if first, leaving := r.causes[r.index[asString(row["name"])]]; leaving {
			row["reason"] = first.String()
		}
		if skipped {
			row["reason"] = ""
		}
	}
	return targets
}

// requeueReason returns Kueue's name of the reason, or "" for a head that cannot be admitted in Kueue 0.17.
func (r *cycleRun) requeueReason(e *admission.Entry) string {
	switch isNamed := r.release.Has(kueueversion.NamedRefusals); {
	case isNamed && e.Mode == admission.NoFit:
		return "NoFit"
	case isNamed && e.Blocked():
		return "PreemptionNoCandidates"
	}
	return e.Requeue.String()
}

// triedOf returns the highest position among the tried flavors of each resource, or -1.
func (r *cycleRun) triedOf(e *admission.Entry) []any {
	out, groups := []any{}, r.tree.Groups(r.Work[e.Workload].Queue)
	for s := range e.Sets {
		row := map[string]any{}
		for res, f := range e.Sets[s].Flavor {
			if f < 0 {
				continue
			}
			row[resourceName(res)] = -1
			for _, t := range e.Tried {
				if int(t.Set) == s && groups[t.Group].Covers[res] {
					row[resourceName(res)] = bits.Len64(t.Flavors) - 1
				}
			}
		}
		out = append(out, row)
	}
	return out
}

func (r *cycleRun) messageOf(e *admission.Entry) string {
	if e.Status == admission.Skipped {
		return e.Skipped
	}
	names := r.names(e.Workload)
	names.Amount = func(res int, n int64) string { return quantity(res, n/engineUnit(res)) }
	message := e.Message(names)
	if e.Requeue == admission.PendingPreemption {
		message += admission.Pending(len(e.Targets))
	}
	return message
}

// updateStatus sets a pending workload's message. Without PreserveScan, a new message resets its tried flavors.
func (r *cycleRun) updateStatus(e *admission.Entry) {
	message := r.messageOf(e)
	if r.case_.StatusEvents && r.texts[e.Workload] != message {
		r.admitter.StatusChanged(e.Workload)
	}
	r.texts[e.Workload] = message
}

// stopped lists the victims that have returned to their queues since the last cycle.
func (r *cycleRun) stopped(v sim.View) (names []any) {
	for _, j := range r.nameOrder {
		if _, victim := r.causes[j]; victim && v.State(j) == sim.Queued {
			delete(r.causes, j)
			r.texts[j], r.changed = "", true
			names = append(names, r.workloads[j].Name)
		}
	}
	return names
}

// after lists the pending and admitted workloads, and reports whether no queue has a head.
func (r *cycleRun) after(v sim.View) (queues []any, empty bool) {
	empty = true
	for q := range int32(r.tree.Len()) {
		holding := slices.DeleteFunc(slices.Clone(r.nameOrder), func(j int32) bool {
			return v.Queue(j) != q || !r.Holds(j)
		})
		active, inadmissible := r.admitter.Waiting(v, q)
		empty = empty && len(active) == 0
		queues = append(queues, map[string]any{"cluster_queue": r.tree.Name(q), "heap": r.namesOf(active),
			"inadmissible": r.namesOf(inadmissible), "holding": r.namesOf(holding)})
	}
	return queues, empty
}

func (r *cycleRun) namesOf(list []int32) []any {
	out := []any{}
	for _, j := range list {
		out = append(out, r.workloads[j].Name)
	}
	return out
}

// ended says how a sequence ends after the present cycle, or "".
func (r *cycleRun) ended(queues []any, empty bool) string {
	state := asJSON(queues)
	if r.changed || state != r.previous {
		r.quiet = 0
	} else {
		r.quiet++
	}
	r.previous = state
	switch {
	case empty && len(r.causes) == 0:
		return "empty"
	case r.quiet == quietCycles:
		return "quiet"
	case len(r.rows) == maxCycles:
		return "limit"
	}
	return ""
}

// normal groups the admitted workloads by cohort tree, as the order across trees is undefined. It drops the messages of the
// entries, since Kueue's wording is no decision.
func (r *cycleRun) normal(row map[string]any) map[string]any {
	entries, _ := row["entries"].([]any)
	for _, raw := range entries {
		if entry, ok := raw.(map[string]any); ok {
			delete(entry, "messages")
		}
	}
	list, _ := row["admitted"].([]any)
	list = slices.Clone(list)
	root := func(name any) int32 { return r.tree.Root(r.Work[r.index[asString(name)]].Queue) }
	slices.SortStableFunc(list, func(a, b any) int { return int(root(a) - root(b)) })
	out := maps.Clone(row)
	out["admitted"] = list
	return out
}
