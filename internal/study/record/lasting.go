package record

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/topology"
)

// A LastingChange is one of a quota or of the nodes, which a scenario dates within its log.
type LastingChange struct {
	Time  int64  // ns
	Queue string // "" if an Event has brought or taken nodes
	Event *scenario.LastingEvent

	// KeepsDate says that the change is a cut of a quota, and that the team has asked for less since. Under today's quota, its earlier
	// jobs would build a backlog that the team will never have. On Helios Venus, they would wait for days, and the real jobs waited for minutes.
	KeepsDate bool

	at            file.Moment // as the scenario has it
	before, after int64       // milli-GPU of the queue or the cluster
}

// LastingChanges returns those of a scenario with a log, the earliest first. Only recorded starts show that an event has
// really happened, so it leaves out the events of any other log, and those that the starts contradict.
func LastingChanges(was *scenario.Scenario) (changes []LastingChange) {
	jobs := PeriodOf(was)
	for _, q := range was.Parsed().Queues {
		for k, earlier := range q.Earlier {
			c := LastingChange{Time: earlier.Until.Since(was.Start), Queue: q.Name, at: earlier.Until, before: int64(*earlier.GPU), after: int64(*q.Quota.GPU)}
			if k+1 < len(q.Earlier) {
				c.after = int64(*q.Earlier[k+1].GPU)
			}
			if c.Time <= jobs.First || c.before == c.after {
				continue
			}
			if today := int64(*q.Quota.GPU); c.before > max(c.after, today) && c.Time <= jobs.Last {
				own, _, _ := jobsAround(c, was)
				sinceHigher := jobs // the team may have had the higher quota only for a time
				if k > 0 {
					sinceHigher.First = max(jobs.First, q.Earlier[k-1].Until.Since(was.Start))
				}
				shift := sinceHigher.ShiftAt(c.Time, own)
				c.KeepsDate = shift.Falls() && (shift.IsClear() || shift.Earlier*topology.Milli > float64(today))
			}
			changes = append(changes, c)
		}
	}

	if was.Config.HasRecordedWaits() && len(was.Parsed().Events) > 0 && !contradictsEvents(was) {
		events := was.LastingEvents(jobs.Last)
		gpus := was.OwnedGPUs() - lists.Sum(lists.Map(events, func(e scenario.LastingEvent) int64 { return max(0, e.GPUs) }))
		for _, e := range events {
			changes = append(changes, LastingChange{Time: e.Time, Event: &e, at: e.At, before: gpus, after: gpus + e.GPUs})
			gpus += e.GPUs
		}
	}
	slices.SortStableFunc(changes, func(a, b LastingChange) int { return cmp.Compare(a.Time, b.Time) })
	return changes
}

// contradictsEvents asks the whole log, since the jobs that a period carries in have lost their exact times.
func contradictsEvents(s *scenario.Scenario) bool {
	if s.Cut() == nil {
		return s.LogContradictsEvents()
	}
	whole, invalid := ScenarioWith(s, "workload.period", "null")
	return invalid != nil || whole.LogContradictsEvents()
}

// Clause words the change of a scenario.
func (c LastingChange) Clause(was *scenario.Scenario) string {
	day, queue := dayAt(c.Time, was), text.OneLine(c.Queue)
	switch {
	case c.Queue == "" && c.Event.Count > 0:
		return fmt.Sprintf("%s came on %s", text.Count(c.Event.Count, "node"), day)
	case c.Queue == "":
		return fmt.Sprintf("%s left on %s", text.Count(-c.Event.Count, "node"), day)
	case c.after > c.before:
		return fmt.Sprintf("the quota of %s rose from %s GPUs to %s on %s", queue, gpusIn(c.before), gpusIn(c.after), day)
	}
	return fmt.Sprintf("the quota of %s fell from %s GPUs to %s on %s", queue, gpusIn(c.before), gpusIn(c.after), day)
}

// WithEventsAsEarlierQuotas returns the base of an evaluator in which the events that set a queue's GPUs during the log are its earlier
// quotas, so that every rule knows them. It keeps the events of a queue that has any other such event, and those of a log without recorded starts.
func WithEventsAsEarlierQuotas(e *study.Evaluator) (*file.File, error) {
	f := e.Base
	if f.Workload.Trace == nil || !slices.ContainsFunc(f.Events, func(e file.Event) bool { return e.Quota != nil }) {
		return f, nil
	}
	log, _, invalid := AsLogged(e)
	if invalid != nil || !log.Config.HasRecordedWaits() { // the command reports what is invalid
		return f, nil
	}
	end := PeriodOf(log).Last
	isOther := func(e file.Event) bool {
		at := e.At.Since(log.Start)
		return e.Quota.GPU == nil || !reflect.DeepEqual(*e.Quota, file.Quota{GPU: e.Quota.GPU}) || e.Every != 0 || e.Flavor != "" || at <= 0 || at > end
	}

	var pairs []string
	events := slices.Clone(f.Events)
	for i, q := range f.Queues {
		setsIt := func(e file.Event) bool { return e.Quota != nil && e.Queue == q.Name }
		own := lists.Filter(events, setsIt)
		if len(own) == 0 || slices.ContainsFunc(own, isOther) || q.Earlier != nil || q.GPUModel != "" || file.Or(q.Quota, file.Quota{}).GPU == nil {
			continue
		}
		slices.SortStableFunc(own, func(a, b file.Event) int { return cmp.Compare(a.At.Since(log.Start), b.At.Since(log.Start)) })

		quota := *q.Quota
		var earlier []file.EarlierQuota
		for k, e := range own {
			if k == 0 || e.At != own[k-1].At {
				earlier = append(earlier, file.EarlierQuota{Until: e.At, GPU: quota.GPU})
			}
			quota.GPU = e.Quota.GPU
		}
		pairs = append(pairs, fmt.Sprintf("queues[%d].quota", i), file.Block(quota), fmt.Sprintf("queues[%d].earlier", i), file.Block(earlier))
		events = slices.DeleteFunc(events, setsIt)
	}
	if pairs == nil {
		return f, nil
	}
	return With(f, append(pairs, "events", file.BlockOrNull(events))...)
}
