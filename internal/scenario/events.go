package scenario

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// actionSpec is a value of an event's do field, with the options that it takes and those it needs.
type actionSpec struct {
	name         string
	kind         sim.ActionKind
	takes, needs []string
}

var (
	recurs   = []string{"every", "times"}
	lasts    = []string{"every", "times", "for"}
	disrupts = []string{"every", "times", "for", "drain"}
)

var actions = []actionSpec{
	{name: "down", kind: sim.DoDown, takes: disrupts},
	{name: "up", kind: sim.DoUp, takes: recurs},
	{name: "add", kind: sim.DoAdd, takes: lasts},
	{name: "delete", kind: sim.DoDelete, takes: disrupts},
	{name: "unreachable", kind: sim.DoUnreachable, takes: disrupts},
	{name: "cordon", kind: sim.DoCordon, takes: lasts},
	{name: "uncordon", kind: sim.DoUncordon, takes: recurs},
	{name: "deletePod", kind: sim.DoDeletePod},
	{name: "failPod", kind: sim.DoFailPod},
	{name: "deleteJob", kind: sim.DoDeleteJob},
	{name: "deactivate", kind: sim.DoDeactivate},
	{name: "activate", kind: sim.DoActivate},
	{name: "retire", kind: sim.DoRetire, takes: []string{"every", "times", "drain"}},
	{name: "maintenance", kind: sim.DoMaintain, takes: disrupts, needs: []string{"for"}},
	{name: "reserve", kind: sim.DoReserve, takes: []string{"every", "times", "for", "tenant", "queue"}},
	{name: "setQuota", kind: sim.DoSetQuota, takes: []string{"every", "times", "queue", "flavor", "quota"}, needs: []string{"queue", "quota"}},
}

var actionNames = lists.Map(actions, func(a actionSpec) string { return a.name })

// resolveEvents orders the events by time, and makes Actions and calendar entries of them.
func resolveEvents(given []file.Event, start time.Time, jobs *joblist.List, cluster *clusters.Cluster, queues quotas.Queues, r *stage.Report) ([]sim.Action, []sim.CalendarEntry) {
	events, ok := eventsFromTimeZero(given, start, r)
	if !ok || len(events) == 0 {
		return nil, nil
	}
	find, ids := clusters.NewNodeFinder(clusters.NamesOf(cluster.Nodes)), jobIndex(jobs, events)
	index := lists.Order(len(events), func(i int) file.Moment { return events[i].At })
	var list []sim.Action
	var calendar []sim.CalendarEntry
	deliveries := deliveries{known: map[int32]bool{}}
	for _, i := range index {
		p, e := decode.At("events", i), &events[i]
		spec := stage.Enum(r, p.To("do"), e.Do, actionNames, actions...)
		nodes, allCut := remainingNodes(p, e, find, cluster, r)
		a := actionOf(p, e, spec.kind, ids, jobs, r)
		if spec.name != e.Do || !checkOptions(p, e, &spec, r) {
			continue
		}
		checkTarget(p, e, spec.kind, r)
		if allCut {
			continue
		}
		deliveries.note(e, spec.kind, nodes)
		if needsCalendar(e, spec.kind) {
			calendar = append(calendar, calendarEntry(p, e, spec.kind, nodes, jobs, queues, r))
			continue
		}
		if nodes == nil {
			list = append(list, a)
		}
		for _, a.Node = range nodes {
			list = append(list, a)
		}
	}
	list = append(deliveries.absent, list...)
	checkSkipped(list, calendar, cluster, r)
	assumeOfEvents(events, cluster, r)
	return list, calendar
}

// deliveries finds the nodes that are absent at time 0: those whose first event is add.
type deliveries struct {
	known  map[int32]bool
	absent []sim.Action
}

func (d *deliveries) note(e *file.Event, do sim.ActionKind, nodes []int32) {
	// A maintenance of the whole cluster, for example, does not show that each node exists.
	showsPresence := e.Node != "" && !needsCalendar(e, do) || do == sim.DoRetire || do == sim.DoDelete && e.For == nil
	for _, node := range nodes {
		if do == sim.DoAdd && !d.known[node] && e.At > 0 {
			d.absent = append(d.absent, sim.Action{Do: sim.DoRetire, Node: node, Job: -1})
		}
		d.known[node] = d.known[node] || do == sim.DoAdd || showsPresence
	}
}

// checkSkipped warns of the events down and up that find their node in that state already. They are
// what remains of outages that overlap or have no length.
func checkSkipped(list []sim.Action, calendar []sim.CalendarEntry, cluster *clusters.Cluster, r *stage.Report) {
	fails := func(do sim.ActionKind) bool { return do == sim.DoDown || do == sim.DoUnreachable || do == sim.DoDelete }
	ofPod := func(a sim.Action) bool { return a.Node < 0 && fails(a.Do) }
	endless := func(c sim.CalendarEntry) bool { return !c.Ends && (fails(c.Do) || c.Do == sim.DoUp) }
	if slices.ContainsFunc(list, ofPod) || slices.ContainsFunc(calendar, endless) {
		return // the states of the nodes are not known
	}
	rank := map[sim.ActionKind]int{sim.DoUp: -1, sim.DoAdd: -1}
	list = slices.Clone(list)
	slices.SortStableFunc(list, func(a, b sim.Action) int { return cmp.Or(cmp.Compare(a.Time, b.Time), rank[a.Do]-rank[b.Do]) })
	down := map[int32]bool{}
	var skipped []string
	for _, a := range list {
		verb := map[sim.ActionKind]string{sim.DoUp: "up", sim.DoDown: "down"}[a.Do]
		if verb != "" && down[a.Node] == (a.Do == sim.DoDown) {
			skipped = append(skipped, fmt.Sprintf("%s of %s at %s", verb, cluster.Nodes[a.Node].Name, file.Duration(a.Time)))
		}
		if fails(a.Do) || rank[a.Do] != 0 {
			down[a.Node] = fails(a.Do)
		}
	}
	if skipped != nil {
		r.Warn("skipped-events", "%s skipped, because the node is in that state already (%s); write an outage as down with for, "+
			"which may overlap others or be 0", text.CountOf(len(skipped), "event is", "events are"), text.Few(skipped, 3))
	}
}

// jobIndex maps the IDs of sorted jobs to their positions, if an event needs that.
func jobIndex(jobs *joblist.List, events []file.Event) map[string]int32 {
	ids := map[string]int32{}
	if !slices.ContainsFunc(events, func(e file.Event) bool { return e.Job != "" }) {
		return ids
	}
	for i, j := range jobs.All() {
		ids[j.ID] = int32(i)
	}
	return ids
}

// actionOf returns an event's Action without its node.
func actionOf(p decode.Path, e *file.Event, do sim.ActionKind, ids map[string]int32, jobs *joblist.List, r *stage.Report) sim.Action {
	a := sim.Action{Time: int64(e.At), Do: do, Node: -1, Job: -1, Rank: workloads.AllPods}
	if e.Job != "" {
		job, known := ids[e.Job]
		if !known {
			r.Fail(p.To("job"), "there is no job %s%s", decode.Quote(e.Job), text.Hint(e.Job, slices.Sorted(maps.Keys(ids))))
		} else {
			a.Job = job
			// Events precede submissions at the same instant, so the job would not exist yet.
			submit := file.Duration(jobs.Job(int(job)).Submit)
			if file.Duration(e.At) <= submit {
				r.Fail(p.To("at"), "%s: expected a time after job %s is submitted, at %s", e.At, decode.Quote(e.Job), submit)
			}
		}
	}
	if e.Pod == nil {
		return a
	}
	a.Rank = *e.Pod
	switch {
	case a.Job < 0:
		r.Fail(p.To("pod"), "expected job beside it")
	case a.Rank < 0 || a.Rank >= jobs.Template(int(a.Job)).Pods():
		r.Fail(p.To("pod"), "%d: the job has pods 0 to %d", a.Rank, jobs.Template(int(a.Job)).Pods()-1)
	}
	return a
}

// checkOptions reports whether an event has the options that its action needs, and no others.
func checkOptions(p decode.Path, e *file.Event, spec *actionSpec, r *stage.Report) bool {
	before := r.Errors.Len()
	names := []string{"for", "drain", "every", "times", "tenant", "queue", "flavor", "quota"}
	given := []bool{e.For != nil, e.Drain != 0, e.Every != 0, e.Times != 0, e.Tenant != "", e.Queue != "", e.Flavor != "", e.Quota != nil}
	for i, name := range names {
		switch {
		case given[i] && !slices.Contains(spec.takes, name):
			r.Fail(p.To(name), "%s does not take it: expected %s", e.Do, cmp.Or(strings.Join(spec.takes, ", "), "only at and its target"))
		case !given[i] && slices.Contains(spec.needs, name):
			r.Fail(p.To(name), "missing: %s needs it", e.Do)
		}
	}
	if e.Times != 0 && e.Every == 0 {
		r.Fail(p.To("times"), "expected every beside it")
	}
	return r.Errors.Len() == before
}

// checkTarget rejects an event whose target does not suit its action.
func checkTarget(p decode.Path, e *file.Event, do sim.ActionKind, r *stage.Report) {
	node, job, pod := e.Node != "" || selectsNodes(e), e.Job != "", e.Pod != nil
	if e.Node != "" && selectsNodes(e) {
		r.Fail(p.To("node"), "expected either node, or some of nodes, domain and selector")
	}
	switch do {
	case sim.DoDeletePod, sim.DoFailPod:
		if !job || node == pod {
			r.Fail(p, "%s: expected job, and either pod or node", e.Do)
		}
	case sim.DoDeleteJob, sim.DoDeactivate, sim.DoActivate:
		if !job || node || pod {
			r.Fail(p, "%s: expected job, and nothing else", e.Do)
		}
	case sim.DoSetQuota:
		if node || job {
			r.Fail(p, "%s: expected neither nodes nor a job", e.Do)
		}
	case sim.DoRetire, sim.DoMaintain, sim.DoReserve:
		if !node || job {
			r.Fail(p, "%s: expected node, or some of nodes, domain and selector", e.Do)
		}
	default:
		if node == pod || job != pod {
			r.Fail(p, "%s: expected node, or job and pod, or some of nodes, domain and selector", e.Do)
		}
	}
}

// withDrains merges the actions of Slurm's drains into those of the events.
func withDrains(actions, drains []sim.Action) []sim.Action {
	if len(drains) == 0 {
		return actions
	}
	all := slices.Concat(actions, drains)
	slices.SortStableFunc(all, func(a, b sim.Action) int { return cmp.Compare(a.Time, b.Time) })
	return all
}

// resolveStartDate returns the date of time 0: the given one in the zone of the log, or else the log's own.
func resolveStartDate(given string, ofLog time.Time, r *stage.Report) time.Time {
	if given == "" {
		return ofLog
	}
	date, err := file.ParseWallClock(given)
	if err != nil {
		r.Fail(decode.At("startDate"), "%v", err)
		return ofLog
	}
	return file.InZone(date, ofLog.Location())
}

// eventsFromTimeZero returns a copy of the events in which none has a date. ok is false after an error.
func eventsFromTimeZero(listed []file.Event, start time.Time, r *stage.Report) (events []file.Event, ok bool) {
	events = slices.Clone(listed)
	for i := range events {
		at, ok := fromTimeZero(decode.At("events", i, "at"), events[i].At, start, r)
		if !ok {
			return nil, false
		}
		events[i].At = file.Moment(at)
	}
	return events, true
}

// fromTimeZero returns a moment in ns from time 0. ok is false after an error.
func fromTimeZero(p decode.Path, given file.Moment, start time.Time, r *stage.Report) (at int64, ok bool) {
	if !given.IsDate() {
		return int64(given), true
	}
	date := given.DateIn(start.Location())
	switch {
	case start.IsZero():
		r.Fail(p, "%s: time 0 has no date: set startDate, or simulate a log with dates at its own pace", given)
		return 0, false
	case date.Before(start):
		r.Fail(p, "%s: expected a date from time 0 on, which is %s", given, file.FormatWallClock(start))
		return 0, false
	}
	return int64(date.Sub(start)), true
}
