package verify

import (
	"fmt"
	"math"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/verify/watch"
)

// outcomeFields are compared in this order, most informative first.
var outcomeFields = []string{"end_state", decisionOrder, admissionOrder, evictionOrder, completionOrder, "admitted_counts", "requeue_counts",
	"topology", "max_bound", "final_bound", "pods_created_total", placementNodes, placementRanked, attemptsTotal}

const (
	decisionOrder   = "kueue_decision_order"
	admissionOrder  = "admission_order"
	evictionOrder   = "eviction_order"
	completionOrder = "completion_order"
	placementNodes  = "placement_nodes"
	placementRanked = "placement_ranked"
	attemptsTotal   = "sched_attempts_total"
)

// values returns the distinct recorded values of a varying field, omitting lost (nil) ones.
func (c *timelineCase) values(field string) (values []any) {
	list, _ := c.Varies[field].([]any)
	for _, v := range list {
		if of, _ := v.(map[string]any); of["value"] != nil && !slices.ContainsFunc(values, func(o any) bool { return reflect.DeepEqual(o, of["value"]) }) {
			values = append(values, of["value"])
		}
	}
	return values
}

// races reports whether repetitions differ in more than the random choice of nodes.
func (c *timelineCase) races() bool {
	for field := range c.Varies {
		if field != placementNodes && field != placementRanked && len(c.values(field)) > 1 {
			return true
		}
	}
	return false
}

// compare returns the first difference from the recording, or nil. Equivalent jobs are
// interchangeable, because the real system breaks their ties by random names.
func (c *timelineCase) compare(r *watch.Record) *difference {
	first := c.compareAs(r)
	if first == nil {
		c.trackFarthest(r)
		return nil
	}
	for _, names := range c.renamings(r) {
		if other := renamed(r, names); c.compareAs(other) == nil {
			c.trackFarthest(other)
			return nil
		}
	}
	return first
}

func (c *timelineCase) compareAs(r *watch.Record) *difference {
	got := fieldsOf(r.Outcome())
	for _, field := range outcomeFields {
		if d := c.compareField(field, got[field], r); d != nil {
			return d
		}
	}
	for i := range r.Jobs {
		if d := c.compareTimes(&r.Jobs[i]); d != nil {
			return d
		}
	}
	return nil
}

func (c *timelineCase) compareField(field string, got any, r *watch.Record) *difference {
	if want, ok := c.Deterministic[field]; ok {
		if reflect.DeepEqual(want, got) {
			return nil
		}
		return &difference{fmt.Sprintf("%s: want %s, got %s", field, asJSON(want), asJSON(got)), want, got}
	}
	if c.Varies[field] == nil {
		if isBlank(got) || !c.complete() {
			return nil
		}
		return &difference{fmt.Sprintf("%s: want none, got %s", field, asJSON(got)), nil, got}
	}
	values := c.values(field)
	if len(values) == 0 {
		return nil
	}
	if c.among(field, values, got, r) {
		return nil
	}
	return &difference{fmt.Sprintf("%s: want one of %s, got %s", field, asJSON(values), asJSON(got)), values, got}
}

// complete reports whether a case is a full recording, in which an omitted field means that the
// event did not happen.
func (c *timelineCase) complete() bool {
	for _, field := range []string{"end_state", "max_bound", "final_bound"} {
		if c.Deterministic[field] == nil && c.Varies[field] == nil {
			return false
		}
	}
	return true
}

// isBlank reports whether a field is empty or zero. Recordings omit such fields.
func isBlank(v any) bool {
	switch v := v.(type) {
	case []any:
		return len(v) == 0
	case map[string]any:
		for _, of := range v {
			if !isBlank(of) {
				return false
			}
		}
		return true
	}
	return v == nil || v == 0.0
}

// among reports whether a varying field matches some repetition.
func (c *timelineCase) among(field string, values []any, got any, r *watch.Record) bool {
	switch field {
	case admissionOrder, evictionOrder, completionOrder:
		return slices.ContainsFunc(values, func(want any) bool { return sameOrder(want, got, timesOf(field, r)) })
	case placementNodes:
		return c.sameShape(values, got)
	case attemptsTotal:
		return withinRange(values, got)
	}
	return slices.ContainsFunc(values, func(want any) bool { return reflect.DeepEqual(want, got) })
}

// asyncWrites is the window in which API writes may be reordered: Kueue writes each admission and
// eviction in its own goroutine.
const asyncWrites = 150e6 // ns

// sameOrder reports whether two lists are the same up to entries that are close in time.
func sameOrder(want, got any, times []int64) bool {
	a, _ := want.([]any)
	b, _ := got.([]any)
	if len(a) != len(b) || len(b) != len(times) {
		return false
	}
	b = slices.Clone(b) // a name that is taken becomes nil
	latest := int64(0)
	for _, name := range a {
		at := slices.Index(b, name)
		if at < 0 || latest-times[at] > asyncWrites {
			return false
		}
		b[at], latest = nil, max(latest, times[at])
	}
	return true
}

// timesOf returns the times of the entries of an order.
func timesOf(field string, r *watch.Record) (times []int64) {
	for i := range r.Jobs {
		j := &r.Jobs[i]
		switch field {
		case admissionOrder:
			times = append(times, j.AdmittedAt()...)
		case evictionOrder:
			times = append(times, j.EvictedAt()...)
		case completionOrder:
			if len(j.JobComplete) > 0 {
				times = append(times, j.JobComplete[0])
			}
		}
	}
	slices.Sort(times)
	return times
}

// withinRange reports whether each job's value is within the range of the repetitions.
func withinRange(values []any, got any) bool {
	jobs, _ := got.(map[string]any)
	for name, n := range jobs {
		least, most := math.Inf(1), math.Inf(-1)
		for _, v := range values {
			of, _ := v.(map[string]any)
			least, most = min(least, number(of[name])), max(most, number(of[name]))
		}
		if number(n) < least || number(n) > most {
			return false
		}
	}
	return true
}
