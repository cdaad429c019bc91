package scenario

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// needsCalendar reports whether an event is more than a list of sim.Actions can say.
func needsCalendar(e *file.Event, do sim.ActionKind) bool {
	return e.For != nil || e.Every != 0 || e.Drain != 0 || do == sim.DoReserve || do == sim.DoSetQuota
}

func (r *resolver) calendarEntry(p decode.Path, e *file.Event, do sim.ActionKind, nodes []int32) sim.CalendarEntry {
	entry := sim.CalendarEntry{Do: do, At: int64(e.At), For: int64(file.Or(e.For, 0)), Ends: e.For != nil,
		Drain: int64(e.Drain), Every: int64(e.Every), Times: int64(e.Times), Nodes: nodes}
	switch {
	case e.Job != "":
		r.fail(p.To("job"), "an event with for, every or drain takes nodes, and no job")
	case e.Every != 0 && e.Every < shortestCycle:
		r.fail(p.To("every"), "%s: expected at least %s; a number without a unit is seconds", e.Every, shortestCycle)
	case e.Every != 0 && int64(e.Every) < entry.For+entry.Drain:
		r.fail(p.To("every"), "%s: expected at least the %s of for and drain", e.Every, file.Duration(entry.For+entry.Drain))
	}
	switch do {
	case sim.DoReserve:
		entry.Owner = r.owner(p, e)
	case sim.DoSetQuota:
		entry.Queue = r.eventQueue(p, e.Queue)
		if entry.Queue >= 0 && e.Quota != nil {
			entry.Quota = r.newQuota(p, e, &r.out.Config.Queues[entry.Queue])
		}
	}
	return entry
}

func (r *resolver) eventQueue(p decode.Path, name string) int32 {
	var names []string
	for _, q := range r.out.Config.Queues {
		names = append(names, q.Name)
	}
	i := slices.Index(names, name)
	if i < 0 && name != "" {
		r.fail(p.To("queue"), "there is no ClusterQueue %s%s", decode.Quote(name), text.HintOrList(name, names))
	}
	return int32(i)
}

func (r *resolver) owner(p decode.Path, e *file.Event) sim.Owner {
	if _, ok := r.oneOf(p, []string{"tenant", "queue"}, e.Tenant != "", e.Queue != ""); !ok {
		return sim.Owner{}
	}
	r.eventQueue(p, e.Queue)
	var tenants []string
	for job := range r.out.Config.Templates() {
		if job.Tenant == e.Tenant || e.Tenant == "" {
			return sim.Owner{Tenant: e.Tenant, Queue: e.Queue}
		}
		if len(tenants) < 100 && !slices.Contains(tenants, job.Tenant) {
			tenants = append(tenants, job.Tenant)
		}
	}
	r.warn("reserved-for-nobody", "no job has the tenant %s, so the nodes that are reserved for it stay idle%s", decode.Quote(e.Tenant), text.Hint(e.Tenant, tenants))
	return sim.Owner{Tenant: e.Tenant}
}

// newQuota returns the nominal quotas that an event sets. The queue must cover them already.
func (r *resolver) newQuota(p decode.Path, e *file.Event, q *quota.Queue) (items []quota.Item) {
	flavors := r.out.Config.Flavors
	flavor := slices.IndexFunc(flavors, func(f topology.Flavor) bool { return f.Name == e.Flavor })
	switch {
	case len(e.Quota.Resources) > 0:
		r.fail(p.To("quota", "resources"), "only gpu, cpu, memory and pods can change")
		return nil
	case e.Flavor == "" && len(flavors) <= 1:
		flavor = 0
	case e.Flavor == "":
		r.fail(p.To("flavor"), "missing: the scenario has flavors, and quota is given for each of them")
		return nil
	case flavor < 0:
		r.fail(p.To("flavor"), "there is no flavor %s", decode.Quote(e.Flavor))
		return nil
	}
	amounts, given := r.resolveQuota(p.To("quota"), e.Quota)
	for resource := range amounts {
		covers := func(g quota.Group) bool {
			return g.Covers[resource] && slices.ContainsFunc(g.Flavors, func(f quota.FlavorQuota) bool { return int(f.Flavor) == flavor })
		}
		switch {
		case !given[resource]:
		case !slices.ContainsFunc(q.Resolved(), covers):
			r.fail(p.To("quota"), "queue %s has no such quota for %s to change: give it one, which may be 0", decode.Quote(q.Name), topology.Resource(resource))
		default:
			if factor := r.quotaFactor(); factor != 1 {
				scaleAmount(&amounts[resource], resource, factor)
			}
			items = append(items, quota.Item{FR: quota.Of(int32(flavor), resource), Amount: amounts[resource]})
		}
	}
	return items
}

// assumeOfEvents says what the events do not change although a planner may expect it.
func (r *resolver) assumeOfEvents(events []file.Event) {
	has := func(names ...string) bool {
		return slices.ContainsFunc(events, func(e file.Event) bool { return slices.Contains(names, e.Do) })
	}
	namesNodes := func(e file.Event) bool {
		return e.Domain != "" || e.Nodes != "" && !strings.HasSuffix(e.Nodes, "*") || e.Node != "" && e.Every != 0
	}
	if r.Scale.Cluster > 1 && slices.ContainsFunc(events, namesNodes) {
		r.warn("events-skip-copies", "events that name nodes or domains apply to those alone, and not to the copies that scale.cluster adds; "+
			"a selector or nodes with * includes them")
	}
	if has("add", "retire") && !has("setQuota") {
		r.caveat("quota-ignores-deliveries", "quota does not follow deliveries and retirements, so a policy that admits by quota alone may admit "+
			"more than the nodes hold; setQuota events change it")
	}
}
