package scenario

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// deliveredLater returns the names of the nodes that are absent at time 0. The jobs depend on them, so it reads the events
// before resolveEvents can, and leaves their errors to that.
func deliveredLater(given []file.Event, startDate string, c *topology.Cluster) map[string]bool {
	if !slices.ContainsFunc(given, func(e file.Event) bool { return e.Do == "add" }) {
		return nil
	}
	unseen := stage.NewReport(&file.File{})
	// Without startDate, the log gives time 0 its date. Events with dates then count as later than all others.
	start, _ := file.ParseWallClock(cmp.Or(startDate, "1971-01-01"))
	events, _ := eventsFromTimeZero(given, start, unseen)
	slices.SortStableFunc(events, func(a, b file.Event) int { return cmp.Compare(a.At, b.At) })

	find, found := clusters.NewNodeFinder(clusters.NamesOf(c.Nodes)), deliveries{known: map[int32]bool{}}
	for i := range events {
		e, errors := &events[i], unseen.Errors.Len()
		spec := stage.Enum(unseen, decode.At("events"), e.Do, actionNames, actions...)
		nodes := eventNodes(decode.At("events"), e, find, c, unseen)
		if unseen.Errors.Len() == errors {
			found.note(e, spec.kind, nodes)
		}
	}
	later := map[string]bool{}
	for _, a := range found.absent {
		later[c.Nodes[a.Node].Name] = true
	}
	return later
}

// followNodes makes the default quotas follow the nodes in service, if any come or go.
func followNodes(c *sim.Config, queues quotas.Queues, r *stage.Report) {
	delivers := DeliversOrRetires(c)
	rents := rental.OwnedNodes(c.Cluster, rental.PoolsOf(c)) < len(c.Cluster.Nodes)
	if delivers || rents {
		hardware.Of(c).Quotas = queues.Defaults
	}

	setsQuota := func(e sim.CalendarEntry) bool { return e.Do == sim.DoSetQuota }
	if delivers && queues.Defaults == nil && !slices.ContainsFunc(c.Calendar, setsQuota) {
		r.Caveat("quota-ignores-deliveries", "quota does not follow deliveries and retirements, so a policy that admits by quota alone may admit "+
			"more than the nodes hold; setQuota events change it")
	}
}

// InService returns the nodes that are in service when the first job is submitted: neither spares, rented, retired nor delivered later.
func InService(c *sim.Config) *hardware.Service {
	var begin int64
	if c.NumJobs() > 0 && slices.ContainsFunc(c.Actions, changesCapacity) {
		begin = c.Job(0).Submit
	}
	service := hardware.NewService(c.Cluster, c.Spares)
	for _, a := range c.Actions {
		if a.Time <= begin && a.Node >= 0 && changesCapacity(a) {
			service.Set(a.Node, a.Do == sim.DoAdd)
		}
	}
	for _, pool := range rental.PoolsOf(c) {
		for _, node := range pool.Nodes {
			service.Set(node, false)
		}
	}
	return service
}

// DeliversOrRetires reports whether events add nodes to the cluster or remove some for good.
func DeliversOrRetires(c *sim.Config) bool {
	comesOrGoes := func(e sim.CalendarEntry) bool { return e.Do == sim.DoAdd || e.Do == sim.DoRetire }
	return slices.ContainsFunc(c.Actions, changesCapacity) || slices.ContainsFunc(c.Calendar, comesOrGoes)
}
