package kubernetes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A snapshot names a job as its user does. The trace names it after its Workload or its pod group, and omits the
// namespace default.

// tracedAs returns what a map by the IDs of the trace has for a job.
func tracedAs[V any](j *stuck.Job, byID map[string]V) (value V, isTraced bool) {
	if j.Workload != "" {
		value, isTraced = byID[j.Workload]
		return value, isTraced
	}
	value, isTraced = byID[strings.TrimPrefix(strings.TrimPrefix(j.Name, "pod "), "default/")]
	if !isTraced {
		value, isTraced = byID[strings.TrimPrefix(j.Group, "default/")]
	}
	return value, isTraced
}

// recordNames keeps for explain the names that cluster inspect may print, unless they are IDs of the trace.
func (im *importer) recordNames() {
	incomplete := slices.Concat(im.Present.Gangs, im.Present.Waits)
	if len(incomplete) == 0 {
		return
	}
	ids := map[string]string{}
	for i := range im.Jobs {
		ids[im.Jobs[i].ID] = im.Jobs[i].ID
	}

	printedAs := map[string][]string{}
	for _, g := range incomplete {
		printedAs[g.Name] = append(printedAs[g.Name], printedNames(g)...)
		for _, o := range g.Occupants {
			printedAs[o.Name] = append(printedAs[o.Name], o.Name)
		}
		for _, name := range g.RoomWithout {
			printedAs[name] = append(printedAs[name], name)
		}
	}

	for _, j := range im.Present.Jobs {
		id, isTraced := tracedAs(j, ids)
		names := printedAs[j.Name]
		mayBeInTheWay := isTraced || j.OnlyBooks || slices.ContainsFunc(j.Bound, func(p stuck.Pod) bool { return milliGPUs(p) > 0 })
		if mayBeInTheWay {
			names = append(names, j.Name)
		}

		for _, name := range names {
			switch name = file.WithoutKind(name); {
			case name == "" || ids[name] != "":
			case isTraced:
				put(&im.file.Workload.Names, name, id)
			default:
				put(&im.file.Workload.InDump, name, name+" belongs to no job of the trace.")
			}
		}
	}
}

// printedNames returns the names under which a passage speaks of its own job.
func printedNames(g stuck.Gang) []string {
	return lists.Filter([]string{g.Name, g.Pod, g.OldPod, g.Service}, func(name string) bool { return name != "" })
}

// recordPassages keeps for explain what cluster inspect says, since a replay places the jobs anew and may lack the wait.
func (im *Import) recordPassages() {
	w := &im.File.Workload
	passages := map[string][]string{}
	for _, g := range slices.Concat(im.Present.Gangs, im.Present.NamedWaits()) {
		for _, name := range lists.Map(printedNames(g), file.WithoutKind) {
			id := cmp.Or(w.Names[name], name)
			passages[id] = lists.AppendNew(passages[id], g.String())
		}
	}
	for id, ofJob := range passages {
		put(&w.InDump, id, strings.Join(ofJob, " "))
	}
}
