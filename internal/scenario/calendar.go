package scenario

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// needsCalendar reports whether an event is more than a list of sim.Actions can say.
func needsCalendar(e *file.Event, do sim.ActionKind) bool {
	return e.For != nil || e.Every != 0 || e.Drain != 0 || do == sim.DoReserve || do == sim.DoSetQuota
}

func calendarEntry(p decode.Path, e *file.Event, do sim.ActionKind, nodes []int32, jobs *joblist.List, queues quotas.Queues, r *stage.Report) sim.CalendarEntry {
	entry := sim.CalendarEntry{Do: do, At: int64(e.At), For: int64(file.Or(e.For, 0)), Ends: e.For != nil,
		Drain: int64(e.Drain), Every: int64(e.Every), Times: int64(e.Times), Nodes: nodes}
	switch {
	case e.Job != "":
		r.Fail(p.To("job"), "an event with for, every or drain takes nodes, and no job")
	case e.Every != 0 && e.Every < file.ShortestCycle:
		r.Fail(p.To("every"), "%s: expected at least %s; a number without a unit is seconds", e.Every, file.ShortestCycle)
	case e.Every != 0 && int64(e.Every) < entry.For+entry.Drain:
		r.Fail(p.To("every"), "%s: expected at least the %s of for and drain", e.Every, file.Duration(entry.For+entry.Drain))
	}
	switch do {
	case sim.DoReserve:
		entry.Owner = ownerOf(p, e, jobs, queues, r)
	case sim.DoSetQuota:
		entry.Queue = eventQueue(p, e.Queue, queues, r)
		if entry.Queue >= 0 && e.Quota != nil {
			entry.Quota = newQuota(p, e, &queues.Queues[entry.Queue], queues, r)
		}
	}
	return entry
}

func eventQueue(p decode.Path, name string, queues quotas.Queues, r *stage.Report) int32 {
	names := queues.Names()
	i := slices.Index(names, name)
	if i < 0 && name != "" {
		r.Fail(p.To("queue"), "there is no ClusterQueue %s%s", decode.Quote(name), text.HintOrList(name, names))
	}
	return int32(i)
}

func ownerOf(p decode.Path, e *file.Event, jobs *joblist.List, queues quotas.Queues, r *stage.Report) sim.Owner {
	if _, ok := r.OneOf(p, []string{"tenant", "queue"}, e.Tenant != "", e.Queue != ""); !ok {
		return sim.Owner{}
	}
	eventQueue(p, e.Queue, queues, r)
	var tenants []string
	for i := range jobs.Len() {
		job := jobs.Template(i)
		if job.Tenant == e.Tenant || e.Tenant == "" {
			return sim.Owner{Tenant: e.Tenant, Queue: e.Queue}
		}
		if len(tenants) < 100 && !slices.Contains(tenants, job.Tenant) {
			tenants = append(tenants, job.Tenant)
		}
	}
	r.Warn("reserved-for-nobody", "no job has the tenant %s, so the nodes that are reserved for it stay idle%s", decode.Quote(e.Tenant), text.Hint(e.Tenant, tenants))
	return sim.Owner{Tenant: e.Tenant}
}

// newQuota returns the nominal quotas that an event sets. The queue must cover them already.
func newQuota(p decode.Path, e *file.Event, q *quota.Queue, queues quotas.Queues, r *stage.Report) (items []quota.Item) {
	flavors := queues.Flavors
	flavor := slices.IndexFunc(flavors, func(f topology.Flavor) bool { return f.Name == e.Flavor })
	switch {
	case len(e.Quota.Resources) > 0:
		r.Fail(p.To("quota", "resources"), "only gpu, cpu, memory and pods can change")
		return nil
	case e.Flavor == "" && len(flavors) <= 1:
		flavor = 0
	case e.Flavor == "":
		r.Fail(p.To("flavor"), "missing: the scenario has flavors, and quota is given for each of them")
		return nil
	case flavor < 0:
		r.Fail(p.To("flavor"), "there is no flavor %s", decode.Quote(e.Flavor))
		return nil
	}
	amounts, given := quotas.ResolveQuota(p.To("quota"), e.Quota, r)
	for resource := range amounts {
		covers := func(g quota.Group) bool {
			return g.Covers[resource] && slices.ContainsFunc(g.Flavors, func(f quota.FlavorQuota) bool { return int(f.Flavor) == flavor })
		}
		switch {
		case !given[resource]:
		case !slices.ContainsFunc(q.Resolved(), covers):
			r.Fail(p.To("quota"), "queue %s has no such quota for %s to change: give it one, which may be 0", decode.Quote(q.Name), topology.Resource(resource))
		default:
			if factor := queues.FactorOf(q.Name); factor != 1 {
				hardware.ScaleAmount(&amounts[resource], resource, factor)
			}
			items = append(items, quota.Item{FR: quota.Of(int32(flavor), resource), Amount: amounts[resource]})
		}
	}
	return items
}

// assumeOfEvents says what the events do not change although a planner may expect it.
func assumeOfEvents(events []file.Event, cluster *clusters.Cluster, r *stage.Report) {
	namesNodes := func(e file.Event) bool {
		return e.Domain != "" || e.Nodes != "" && !strings.HasSuffix(e.Nodes, "*") || e.Node != "" && e.Every != 0
	}
	if cluster.Copied && slices.ContainsFunc(events, namesNodes) {
		r.Warn("events-skip-copies", "events that name nodes or domains apply to those alone, and not to the copies that scale.cluster adds; "+
			"a selector or nodes with * includes them")
	}
}
