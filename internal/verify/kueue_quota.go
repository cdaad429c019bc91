package verify

import (
	"errors"

	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/testdata"
)

var kueueQuota = Suite{
	Name: "kueue-quota",
	Doc:  "one workload against admitted ones: flavors, mode, victims and shares as Kueue 0.17.0 and 0.21.2 decided",
	Run:  recordedSuite(testdata.KueueQuota, (*quotaCase).check, testdata.Kueue021Quota),
}

type quotaCase struct {
	kueueCase
	Incoming kueueWorkload  `json:"incoming"`
	Expected map[string]any `json:"expected"`
}

func (c *quotaCase) check() (Outcome, error) {
	if c.ID == "" || c.Expected == nil {
		return Outcome{}, errors.New("expected an id and what is expected")
	}

	if _, err := recordedRelease(c.Kueue); err != nil {
		return Outcome{}, err
	}

	w, err := c.build([]kueueWorkload{c.Incoming})
	if err != nil {
		return Outcome{ID: c.ID}.unanswered(err), nil
	}
	got := map[string]any{
		"shares":       w.shares(c.Expected["shares"]),
		"availability": w.availability(c.Expected["availability"]),
		"cohort_state": w.cohortState(c.Expected["cohort_state"]),
	}
	var a admission.Assignment
	j := w.index[c.Incoming.Name]
	w.Nominate(j, &a)
	got["mode"], got["borrowing_level"], got["borrows"] = a.Mode.String(), float64(a.Level), a.Level > 0
	got["podsets"], got["usage"] = w.podsets(j, &a), w.usage(a.Usage)
	got["targets"] = w.targets(a.Targets)
	delete(c.Expected, "messages") // Kueue's wording is no decision
	return compareFields(c.ID, c.Expected, got), nil
}

// rows computes gangplan's version of every row of a recorded table.
func rows(recorded any, answer func(row map[string]any) map[string]any) any {
	list, _ := recorded.([]any)
	out := make([]any, 0, len(list))
	for _, raw := range list {
		if row, ok := raw.(map[string]any); ok {
			out = append(out, answer(row))
		}
	}
	return out
}

func (w *kueueWorld) frOf(row map[string]any) quota.FR {
	r, _ := resourceOf(asString(row["resource"]))
	return quota.Of(w.flavors[asString(row["flavor"])], r)
}

func (w *kueueWorld) availability(recorded any) any {
	return rows(recorded, func(row map[string]any) map[string]any {
		q, fr := w.queues[asString(row["cluster_queue"])], w.frOf(row)
		return map[string]any{"cluster_queue": row["cluster_queue"], "flavor": row["flavor"], "resource": row["resource"],
			"usage": w.tree.Usage(q, fr), "available": w.tree.Available(q, fr), "potential": w.tree.Potential(q, fr)}
	})
}

func (w *kueueWorld) cohortState(recorded any) any {
	return rows(recorded, func(row map[string]any) map[string]any {
		node, fr := w.nodes[asString(row["cohort"])], w.frOf(row)
		return map[string]any{"cohort": row["cohort"], "flavor": row["flavor"], "resource": row["resource"],
			"subtree_quota": w.tree.Subtree(node, fr), "usage": w.tree.Usage(node, fr)}
	})
}

// shares writes shares as Kueue shows them: in thousandths, as floating-point numbers.
func (w *kueueWorld) shares(recorded any) any {
	return rows(recorded, func(row map[string]any) map[string]any {
		s := w.tree.Share(w.nodes[asString(row["node"])])
		ratio := float64(s.Borrowed) * 1000 / float64(s.Lendable)
		out := map[string]any{"node": row["node"], "kind": row["kind"], "ratio": ratio, "borrowing": s.Borrowing, "share": 0.0}
		switch {
		case s.Weight == 0 && s.Borrowing:
			out["share"] = -1.0
		case s.Borrowed > 0:
			out["share"] = ratio / (float64(s.Weight) / 1000)
		}
		if s.Dominant >= 0 {
			out["dominant"] = resourceName(int(s.Dominant))
		}
		return out
	})
}

func (w *kueueWorld) podsets(j int32, a *admission.Assignment) []any {
	out := []any{}
	for s := range a.Sets {
		set := &a.Sets[s]
		row := map[string]any{"name": w.workloads[j].PodSets[s].Name, "count": set.Count}
		flavors := map[string]any{}
		for r, f := range set.Flavor {
			if f >= 0 {
				flavors[resourceName(r)] = map[string]any{"flavor": w.case_.Flavors[f].Name, "mode": modeName(a, set.Mode[r])}
			}
		}
		if len(flavors) > 0 {
			row["flavors"] = flavors
		}
		out = append(out, row)
	}
	return out
}

// modeName returns Kueue's name for the mode of an assignment, or of one of its resources.
func modeName(a *admission.Assignment, mode admission.Mode) string {
	if a.Deferred {
		return "DeferredFit"
	}
	return mode.String()
}

func (w *kueueWorld) usage(items []quota.Item) map[string]any {
	out := map[string]any{}
	for _, it := range items {
		out[w.case_.Flavors[it.FR.Flavor()].Name+"/"+resourceName(it.FR.Resource())] = it.Amount
	}
	return out
}

func (w *kueueWorld) targets(targets []admission.Target) []any {
	out := []any{}
	for _, t := range targets {
		given := &w.workloads[t.Workload]
		out = append(out, map[string]any{"name": given.Name, "cluster_queue": given.Queue, "reason": t.Cause.String()})
	}
	return out
}
