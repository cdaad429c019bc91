package scenario

import (
	"slices"
	"sync"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

// This file tells the cluster as it is today from the cluster as it was during its log.

// The actions of events that change a cluster for good.
const (
	addAction    = "add"
	retireAction = "retire"
)

// A LastingEvent delivers nodes or retires them, once and for good.
type LastingEvent struct {
	file.Event
	Position int   // among the events of the file
	Time     int64 // ns
	Count    int   // of its nodes; negative if they leave
	GPUs     int64 // the milli-GPU of those nodes, with the same sign
}

// LastingEvents returns those after time 0 and up to some ns, the earliest first. Nodes that leave and come back have had an outage.
// The rules of a Slurm site name all its nodes, so none of those can leave.
func (s *Scenario) LastingEvents(until int64) (lasting []LastingEvent) {
	unseen, c := stage.NewReport(&file.File{}), s.Config.Cluster
	events, _ := eventsFromTimeZero(s.file.Events, s.Start, unseen) // the scenario has resolved, so they are valid
	if len(events) == 0 {
		return nil
	}
	find := clusters.NewNodeFinder(clusters.NamesOf(c.Nodes))
	nodesOf := lists.Map(events, func(e file.Event) []int32 { return eventNodes(decode.At("events"), &e, find, c, unseen) })
	order := lists.Order(len(events), func(i int) file.Moment { return events[i].At })

	delivered := deliveries{known: map[int32]bool{}}
	for k, i := range order {
		e, nodes := &events[i], nodesOf[i]
		absent := len(delivered.absent)
		delivered.note(e, stage.Enum(unseen, decode.At("events"), e.Do, actionNames, actions...).kind, nodes)
		if e.At <= 0 || int64(e.At) > until || e.For != nil || e.Every != 0 {
			continue
		}

		bringsBack := func(later int) bool {
			return events[later].Do == addAction && slices.ContainsFunc(nodesOf[later], func(node int32) bool { return slices.Contains(nodes, node) })
		}
		found := LastingEvent{Event: s.file.Events[i], Position: i, Time: int64(e.At), Count: len(nodes)}
		found.GPUs = lists.Sum(lists.Map(nodes, func(node int32) int64 { return c.Nodes[node].Allocatable[topology.GPU] }))
		switch {
		case e.Do == addAction && len(nodes) > 0 && len(delivered.absent) == absent+len(nodes):
			lasting = append(lasting, found)
		case e.Do == retireAction && len(nodes) > 0 && !s.file.DescribesSlurm() && !slices.ContainsFunc(order[k+1:], bringsBack):
			found.Count, found.GPUs = -found.Count, -found.GPUs
			lasting = append(lasting, found)
		}
	}
	return lasting
}

// withTodaysEvents returns a file without the events that have taken place by time 0. The cluster has their result.
func withTodaysEvents(f *file.File, r *stage.Report) *file.File {
	if f.AsToday == nil || f.AsToday.Events == nil {
		return f
	}
	for k, i := range f.AsToday.Events {
		if i < 0 || i >= len(f.Events) || f.Events[i].Do != addAction && f.Events[i].Do != retireAction {
			r.Fail(decode.At(file.AsTodayPath, "events", k), "%d: expected the position, from 0, of an event add or retire; "+
				"after a change of the events, remove %s", i, file.AsTodayPath)
		}
	}

	today := *f
	today.Events = nil
	for i, e := range f.Events {
		if !slices.Contains(f.AsToday.Events, i) {
			today.Events = append(today.Events, e)
		}
	}
	return &today
}

// retiredNodes returns clusters.Growth.Retired for a file.
func retiredNodes(f *file.File) func(*topology.Cluster) map[string]bool {
	var retirements []file.Event
	for i, e := range f.Events {
		if e.Do == retireAction && f.AsToday != nil && slices.Contains(f.AsToday.Events, i) {
			retirements = append(retirements, e)
		}
	}
	if retirements == nil {
		return nil
	}

	return func(c *topology.Cluster) map[string]bool {
		unseen := stage.NewReport(&file.File{}) // the cluster as it was reports the errors of these events
		find, retired := clusters.NewNodeFinder(clusters.NamesOf(c.Nodes)), map[string]bool{}
		for i := range retirements {
			for _, node := range eventNodes(decode.At("events"), &retirements[i], find, c, unseen) {
				retired[c.Nodes[node].Name] = true
			}
		}
		return retired
	}
}

// pastOf returns the function that resolves a scenario with its dates, once. It is nil if the scenario has those already.
func pastOf(s *Scenario) func() (*Scenario, error) {
	if s.file.AsToday == nil {
		return nil
	}
	return sync.OnceValues(func() (*Scenario, error) {
		dated, err := s.file.AsItWas()
		if err != nil {
			return nil, err
		}
		return s.WithFile(dated)
	})
}

// HasOtherPast reports whether the scenario has today's quotas and nodes at a time when the cluster of its log had others.
func (s *Scenario) HasOtherPast() bool { return s.past != nil }

// AsItWas returns the scenario with each change at its date, and with the same policies, seed and replays. Only its waits can be
// compared with the recorded ones. It returns s itself if there is no other past, or if a what-if rules that past out, as fewer
// nodes than an event names do.
func (s *Scenario) AsItWas() *Scenario {
	if s.past == nil {
		return s
	}
	was, invalid := s.past()
	if invalid == nil {
		was, invalid = was.WithSeed(s.Config.Seed)
	}
	if invalid != nil {
		return s
	}

	was.SetReplays(s.Replays) // the command may have set these since
	was.SetSteps(s.file.Steps)
	was.NameToday(s.file.Today)
	was.SetPolicies(s.Policies)
	was.Warnings.Add(s.Warnings.Only(notice.UsualPolicy)...)
	return was
}

// ExceedsClusterUntil returns the ns at which the recorded starts last needed more GPUs than the cluster has. It is 0 unless the
// scenario warns of that.
func (s *Scenario) ExceedsClusterUntil() int64 { return s.log.ExceedsClusterUntil }
