package record

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// A LastingChange is one of a quota or of the nodes, which a scenario dates within its log.
type LastingChange struct {
	Time  int64                  // ns
	Queue string                 // "" if nodes came or went
	Event *scenario.LastingEvent // nil for a change among the earlier quotas of a queue

	// KeepsDate says that the change is a cut of a quota, and that the team has asked for less since. Under today's quota, its earlier
	// jobs would build a backlog that the team will never have. On Helios Venus, they would wait for days, and the real jobs waited for minutes.
	KeepsDate bool

	at            file.Moment // as the scenario has it
	before, after int64       // milli-GPU of the queue or the cluster; both are 0 for an event that sets a quota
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
				shift := jobs.ShiftAt(c.Time, own)
				c.KeepsDate = shift.Falls() && (shift.IsClear() || shift.Earlier*topology.Milli > float64(today))
			}
			changes = append(changes, c)
		}
	}

	if was.Config.HasRecordedWaits() && len(was.Parsed().Events) > 0 && !contradictsEvents(was) {
		gpus := scenario.InService(was.Config).Total()[topology.GPU]
		for _, e := range was.LastingEvents(jobs.Last) {
			change := LastingChange{Time: e.Time, Queue: e.Queue, Event: &e, at: e.At}
			if e.Count != 0 {
				change.before, change.after = gpus, gpus+e.GPUs
				gpus = change.after
			}
			changes = append(changes, change)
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
	case c.after < c.before:
		return fmt.Sprintf("the quota of %s fell from %s GPUs to %s on %s", queue, gpusIn(c.before), gpusIn(c.after), day)
	}
	return fmt.Sprintf("the quota of %s changed on %s", queue, day)
}
