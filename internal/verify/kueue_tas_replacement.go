package verify

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scheduler/tas"
	"github.com/gangplan/gangplan/topology"
)

func (r *tasRequest) filter() (*tas.Filter, error) {
	f := tas.Filter{Tolerations: r.Tolerations, Selector: podsets.Equalities(r.Selector)}
	for _, list := range r.Affinity {
		var term topology.Term
		for _, e := range list {
			op := slices.Index(labels.Operators, e.Operator)
			if op < 0 {
				return nil, fmt.Errorf("podset %s: operator %q is not known", r.Name, e.Operator)
			}
			term = append(term, topology.Requirement{Key: e.Key, Operator: topology.Operator(op), Values: e.Values})
		}
		f.Affinity.Required = append(f.Affinity.Required, term)
	}
	return &f, nil
}

// replaceNode replaces a failed node in the assignment of a single PodSet.
func (w *tasWorld) replaceNode(requests []tasRequest, assigned []tasDomain, failed string) (*tasAnswer, error) {
	q := &requests[0]
	var kept []tas.Slot
	var missing int32
	for _, d := range assigned {
		leaf := w.leafOf(d.Values)
		switch {
		case d.Values[len(d.Values)-1] == failed:
			missing = d.Count
		case leaf < 0 || w.down[leaf]:
			return &tasAnswer{Fail: q.Name, Reason: "Cannot replace the node, because the existing topologyAssignment is invalid, as it contains the stale domain " + d.Values[0]}, nil
		default:
			kept = append(kept, tas.Slot{Leaf: leaf, Count: d.Count})
			w.take(leaf, podOf(q).Times(int64(d.Count)))
		}
	}
	spec, err := q.topology()
	if err != nil {
		return nil, err
	}
	r, err := tas.Resolve(&spec, q.Count, w.cluster, w.leaf, &w.preset)
	if err != nil {
		return nil, err
	}
	filter, err := q.filter()
	if err != nil {
		return nil, err
	}
	w.sortByPath(kept)
	n, bad := w.search.Replacement(&r, kept, missing)
	if bad != nil {
		return &tasAnswer{Fail: q.Name, Reason: bad.Error()}, nil
	}
	pod := podOf(q)
	if reason := w.searchOnce(&n, &pod, nil, filter); reason != "" {
		return &tasAnswer{Fail: q.Name, Reason: reason}, nil
	}
	return &tasAnswer{Fits: true, PodSets: []tasPodSet{{Name: q.Name, Levels: w.shownLevels(), Domains: w.merge(kept)}}}, nil
}

// merge adds the slots found to those that were kept.
func (w *tasWorld) merge(kept []tas.Slot) []tasDomain {
	for _, s := range w.search.Slots {
		if i := slices.IndexFunc(kept, func(k tas.Slot) bool { return k.Leaf == s.Leaf }); i >= 0 {
			kept[i].Count += s.Count
		} else {
			kept = append(kept, s)
		}
	}
	w.sortByPath(kept)
	return lists.Map(kept, func(s tas.Slot) tasDomain { return tasDomain{w.values(s.Leaf), s.Count} })
}

func (w *tasWorld) sortByPath(slots []tas.Slot) {
	rank := func(s tas.Slot) int32 { return w.cluster.Domains[w.cluster.LevelStart[w.leaf]+s.Leaf].NameRank }
	slices.SortStableFunc(slots, func(a, b tas.Slot) int { return int(rank(a) - rank(b)) })
}
