package htmlreport

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// A difference is a field with its value on each side, "" where it is not set.
type difference struct {
	path   string
	values []string
}

// fields holds the values of a side by their paths, in the order of its scenario.
type fields struct {
	paths  []string
	values map[string]string
}

func (f *fields) set(path, value string) {
	f.paths, f.values[path] = append(f.paths, path), value
}

// addManifests adds what a side's scenario does not say. It has the parameters of a policy only if
// every side has that label.
func (f *fields) addManifests(s *side, all []*side) {
	first := &s.runs[0].Manifest
	for _, in := range first.Inputs {
		const shownDigits = len("sha256:") + 12
		f.set("content of "+in.Name, in.Hash[:min(len(in.Hash), shownDigits)])
	}
	var labels []string
	var seeds []uint64
	for _, runs := range s.byPolicy() {
		m := &runs[0].Manifest
		labels = append(labels, m.Label)
		for _, r := range runs {
			seeds = append(seeds, r.Manifest.Seed)
		}
		if slices.ContainsFunc(all, func(other *side) bool { return !other.hasLabel(m.Label) }) {
			continue
		}
		f.set("policies["+m.Label+"].name", m.Policy)
		for _, name := range slices.Sorted(maps.Keys(m.Parameters)) {
			f.set("policies["+m.Label+"]."+name, m.Parameters[name])
		}
	}
	slices.Sort(labels)
	slices.Sort(seeds)
	f.set("policies", strings.Join(labels, ", "))
	f.set("seeds", strings.Trim(fmt.Sprint(slices.Compact(seeds)), "[]"))
	f.set("version of gangplan", first.Version)
}

func (s *side) hasLabel(label string) bool {
	return slices.ContainsFunc(s.runs, func(r *rundir.Run) bool { return r.Manifest.Label == label })
}

// differences lists the fields in which the sides differ. It also names the sides that were stored
// without their scenario; if there are any, it compares only the manifests.
func differences(sides []*side) (list []difference, unknown []string) {
	scenarios := make([]*file.File, len(sides))
	for i, s := range sides {
		scenarios[i] = study.StoredFile(s.name, s.runs[0])
		if scenarios[i] == nil {
			unknown = append(unknown, s.name)
		}
	}
	all := make([]fields, len(sides))
	var paths []string
	for i, s := range sides {
		all[i].values = map[string]string{}
		if unknown == nil {
			scenarios[i].EachField(all[i].set)
		}
		all[i].addManifests(s, sides)
		paths = append(paths, all[i].paths...)
	}
	for _, path := range lists.Distinct(paths) {
		d := difference{path: path}
		for i := range all {
			d.values = append(d.values, all[i].values[path])
		}
		if slices.ContainsFunc(d.values, func(v string) bool { return v != d.values[0] }) {
			list = append(list, d)
		}
	}
	return list, unknown
}

// shownPerPart bounds the rows of one part of a scenario, so that a long list of nodes does not hide
// a change to the queues.
const shownPerPart = 12

func (s *section) listDifferences(names []string, list []difference, unknown []string) {
	if unknown != nil {
		s.say("The scenario of " + text.List(unknown) + " was not stored, so only inputs, policies and seeds are compared.")
	} else if list == nil {
		s.say("The scenarios have the same fields, inputs and policies.")
	}
	if list == nil {
		return
	}
	t := newTable("fields that differ", 1, append([]string{"field"}, names...)...)
	part := func(d difference) string {
		return strings.FieldsFunc(d.path, func(r rune) bool { return r == '.' || r == '[' })[0]
	}
	for _, same := range lists.GroupBy(list, part) {
		for _, d := range same[:min(len(same), shownPerPart)] {
			row := []string{d.path}
			for _, v := range d.values {
				row = append(row, cmp.Or(v, "not set"))
			}
			t.Rows = append(t.Rows, row)
		}
		if more := len(same) - shownPerPart; more > 0 {
			s.Items = append(s.Items, text.Count(more, "more field")+" of "+part(same[0]))
		}
	}
	s.Tables = append(s.Tables, t)
}
