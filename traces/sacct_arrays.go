package traces

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/rng"
)

// The SubmitLine lacks the options in #SBATCH lines, but the tasks of an array together show two of them. With a
// throttle, some have the Reason JobArrayTaskLimit, and no more than that many ever ran at once. With a list of
// partitions, they ran in several.

// arrayTask is a task that waits for the rest of its array to be read.
type arrayTask struct {
	job job
	hold
	openRun
}

// hold is what the Reason and the SubmitLine say of the first hold of a job.
type hold struct{ byThrottle, byUser bool }

// openArrays keeps the tasks of arrays that may have further ones.
type openArrays struct {
	tasks map[uint64][]arrayTask // by arrayKey
	count int
}

// mostOpenTasks bounds the memory for tasks. sacct prints those of an array together.
const mostOpenTasks = 20_000

// emitOrKeep emits a job unless it is a task of an array.
func (s *sacct) emitOrKeep(e *entry) {
	c := e.job.Conditions
	if c == nil || c.Array == "" {
		s.emit(&e.job, e.openRun)
		return
	}
	key := arrayKey(e)
	if s.arrays.count >= mostOpenTasks && s.arrays.tasks[key] == nil {
		s.closeArrays()
	}
	if s.arrays.tasks == nil {
		s.arrays.tasks = map[uint64][]arrayTask{}
	}
	s.arrays.tasks[key] = append(s.arrays.tasks[key], arrayTask{e.job, e.hold, e.openRun})
	s.arrays.count++
}

func arrayKey(e *entry) uint64 {
	cluster := strings.TrimSuffix(e.key, e.job.ID)
	return rng.StableID(cluster+e.job.Conditions.Array, e.job.Submit)
}

func (s *sacct) closeArrays() {
	byFirstRow := func(a, b []arrayTask) int { return cmp.Compare(a[0].job.Row, b[0].job.Row) }
	for _, tasks := range slices.SortedFunc(maps.Values(s.arrays.tasks), byFirstRow) {
		s.inferThrottle(tasks)
		s.inferPartitions(tasks)
		for i := range tasks {
			s.emit(&tasks[i].job, tasks[i].openRun)
		}
	}
	s.arrays = openArrays{}
}

// inferThrottle replaces the recorded holds of an array by its throttle, so that the tasks move with the array.
// The throttle does not explain the shortest hold, which all tasks keep.
func (s *sacct) inferThrottle(tasks []arrayTask) {
	isKnown := tasks[0].job.Conditions.ArrayLimit > 0
	if isKnown || !slices.ContainsFunc(tasks, func(t arrayTask) bool { return t.byThrottle }) {
		return
	}
	limit := s.mostAtOnce(tasks)
	if limit == 0 {
		return
	}
	shortest := int64(math.MaxInt64)
	for i := range tasks {
		shortest = min(shortest, tasks[i].job.Conditions.Begin)
	}
	for i := range tasks {
		c := tasks[i].job.Conditions
		c.ArrayLimit = limit
		if tasks[i].byUser {
			continue
		}
		if c.Begin > minute && shortest <= minute {
			s.heldAsRecorded--
		}
		c.Begin = shortest
	}
	s.inferredThrottles++
}

// inferPartitions lets every task of an array use each partition in which one of them ran.
func (s *sacct) inferPartitions(tasks []arrayTask) {
	var names []string
	for i := range tasks {
		for _, name := range tasks[i].job.Partitions() {
			names = lists.AppendNew(names, name)
		}
	}
	list := strings.Join(names, ",")
	for i := range tasks {
		if j := &tasks[i].job; len(names) > 1 && j.Partition != list {
			j.Partition = list
			s.assume("inferred-partitions", "the tasks of an array may use each partition in which one of them ran")
		}
	}
}

// mostAtOnce returns the largest number of tasks that ran together in their first attempts.
func (s *sacct) mostAtOnce(tasks []arrayTask) (most int32) {
	var starts, ends []int64
	for i := range tasks {
		j := &tasks[i].job
		if j.RecordedWait == 0 { // it was cancelled while it waited
			continue
		}
		start := j.Submit + j.RecordedWait.Or(0)
		length := j.Duration
		if tasks[i].isOpen {
			length = math.MaxInt64 - start
		}
		starts, ends = append(starts, start), append(ends, start+cmp.Or(s.trace.FirstRuns[j.Row], length))
	}
	slices.Sort(starts)
	slices.Sort(ends)
	ended := 0
	for started, start := range starts {
		for ended < started && ends[ended] <= start {
			ended++
		}
		most = max(most, int32(started+1-ended))
	}
	return most
}
