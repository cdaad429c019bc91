package verify

import (
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/verify/watch"
)

// renamings returns, for each recorded order, the permutation of equivalent jobs that would
// reproduce it.
func (c *timelineCase) renamings(r *watch.Record) (out []map[string]string) {
	classes := c.equivalenceClasses()
	if len(classes) == len(c.scenario.Jobs) {
		return nil
	}
	got := fieldsOf(r.Outcome())
	for _, field := range []string{decisionOrder, admissionOrder, completionOrder, evictionOrder} {
		for _, want := range c.values(field) {
			out = append(out, renaming(classes, want, got[field]))
		}
	}
	return out
}

// equivalenceClasses groups the jobs that differ only in name.
func (c *timelineCase) equivalenceClasses() (classes [][]string) {
	var first []timelineJob
jobs:
	for _, j := range c.scenario.Jobs {
		name := j.Name
		j.Name = ""
		for i := range first {
			if reflect.DeepEqual(j, first[i]) {
				classes[i] = append(classes[i], name)
				continue jobs
			}
		}
		first, classes = append(first, j), append(classes, []string{name})
	}
	return classes
}

// renaming maps, class by class, the names in the order of got to those in the order of
// want. Names that an order does not have come last.
func renaming(classes [][]string, want, got any) map[string]string {
	names := map[string]string{}
	for _, class := range classes {
		from, to := firstSeen(class, got), firstSeen(class, want)
		for i := range from {
			names[from[i]] = to[i]
		}
	}
	return names
}

// firstSeen sorts the names of a class by first appearance in list.
func firstSeen(class []string, list any) (out []string) {
	entries, _ := list.([]any)
	for _, e := range entries {
		if name, _, _ := strings.Cut(asString(e), ":"); slices.Contains(class, name) {
			out = append(out, name)
		}
	}
	return lists.Distinct(append(out, class...))
}

// renamed returns a copy of r with the jobs renamed.
func renamed(r *watch.Record, names map[string]string) *watch.Record {
	out := *r
	out.Jobs, out.Decisions = nil, nil
	for _, j := range r.Jobs {
		j.Name = names[j.Name]
		out.Jobs = append(out.Jobs, j)
	}
	for _, d := range r.Decisions {
		out.Decisions = append(out.Decisions, names[d])
	}
	return &out
}
