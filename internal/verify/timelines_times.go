package verify

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/verify/watch"
)

// allowance is how many seconds a time may lie outside the recorded range: 1 s, and less in
// the first 7.5 s, where a whole second would hide a missing step of the control plane.
func allowance(recorded float64) float64 { return min(1, 0.25+recorded/10) }

// compareTimes compares the times of a job, each occurrence with that of the repetitions.
func (c *timelineCase) compareTimes(j *watch.Job) *difference {
	recorded, ok := c.Timings[j.Name]
	if !ok {
		return nil
	}
	for _, of := range timesByField(j) {
		if recorded[of.field] == nil && !c.complete() {
			continue
		}
		if of.field == firstBound && len(of.times) == 0 {
			continue // the outcome already compares bound pods
		}
		if d := compareTimesOf(j.Name+"."+of.field, recorded[of.field], of.times); d != nil {
			return d
		}
	}
	return nil
}

const firstBound = "first_bound_s"

type fieldTimes struct {
	field string
	times []int64
}

// timesByField are the times of a job under the names of the recorded cases.
func timesByField(j *watch.Job) []fieldTimes {
	var created, bound []int64
	if j.WorkloadCreated != watch.Never {
		created = []int64{j.WorkloadCreated}
	}
	if len(j.Bound) > 0 {
		bound = []int64{j.Bound[0].At}
	}
	return []fieldTimes{{"workload_created_s", created}, {"admitted_s", j.AdmittedAt()}, {"unsuspended_s", j.Unsuspended}, {firstBound, bound},
		{"all_ready_s", j.AllReady}, {"barrier_lost_s", j.BarrierLost}, {"evicted_s", j.EvictedAt()}, {"suspended_s", j.Suspended},
		{"admission_cleared_s", j.Cleared}, {"deactivated_s", j.Deactivated}, {"run_complete_s", j.RunComplete},
		{"job_complete_s", j.JobComplete}, {"finished_s", j.Finished}}
}

// compareTimesOf compares the occurrences of an event. If their number varied, recorded is a
// mapping and only the number is compared.
func compareTimesOf(what string, recorded any, times []int64) *difference {
	differs := func(format string, args ...any) *difference {
		return &difference{what + ": " + fmt.Sprintf(format, args...), recorded, lists.Map(times, sec)}
	}
	if lengths, ok := recorded.(map[string]any); ok {
		list, _ := lengths["lengths"].([]any)
		for _, n := range list {
			if number(n) == float64(len(times)) {
				return nil
			}
		}
		return differs("want %v times, got %d", list, len(times))
	}
	ranges := rangesOf(recorded)
	if len(ranges) != len(times) {
		return differs("want %d times, got %d", len(ranges), len(times))
	}
	for i, r := range ranges {
		low, high := r[0]-allowance(r[0]), r[1]+allowance(r[1])
		if at := sec(times[i]); at < low || at > high {
			return differs("want %.2f to %.2f s, got %.2f", low, high, at)
		}
	}
	return nil
}

// distance is a time's deviation from the recorded range.
type distance struct {
	seconds float64
	early   bool
	what    string
}

// trackFarthest keeps the largest deviation of the runs that fit. Deviations below 50 ms, the skew
// between the recorder's watches, are ignored.
func (c *timelineCase) trackFarthest(r *watch.Record) {
	for i := range r.Jobs {
		j := &r.Jobs[i]
		for _, of := range timesByField(j) {
			for k, within := range rangesOf(c.Timings[j.Name][of.field]) {
				if k >= len(of.times) {
					break
				}
				at := sec(of.times[k])
				if far := max(within[0]-at, at-within[1]); far >= 0.05 && far > c.farthest.seconds {
					c.farthest = distance{far, at < within[0], j.Name + "." + strings.TrimSuffix(of.field, "_s")}
				}
			}
		}
	}
}

// rangesOf returns the range of each occurrence, from a list of [min, median, max] or a single
// [min, max].
func rangesOf(recorded any) (ranges [][2]float64) {
	list, _ := recorded.([]any)
	if len(list) == 2 {
		if _, ok := list[0].(float64); ok {
			return [][2]float64{{number(list[0]), number(list[1])}}
		}
	}
	for _, of := range list {
		if r, _ := of.([]any); len(r) > 0 {
			ranges = append(ranges, [2]float64{number(r[0]), number(r[len(r)-1])})
		}
	}
	return ranges
}
