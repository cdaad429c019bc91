package scenario

import (
	"cmp"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

// This file replays the quotas that a queue had before today's, for the cluster as it was. The queue of the Config has today's
// quota. The calendar sets the first quota at time 0, and today's at the last change.

// earlierQuotas returns those entries of the calendar. start is the date of time 0 in the log, or zero. Under scale.load, the
// changes move with the jobs.
func earlierQuotas(f *file.File, queues quotas.Queues, start time.Time, r *stage.Report) (calendar []sim.CalendarEntry) {
	given, load := f.Queues, cmp.Or(f.Scale.Load, 1)
	for i := range given {
		history, p := given[i].Earlier, decode.At("queues", i, "earlier")
		if len(history) == 0 {
			continue
		}
		if given[i].Quota == nil || given[i].Quota.GPU == nil || given[i].GPUModel != "" {
			r.Fail(p, "expected quota.gpu beside it, in a queue without gpuModel")
			continue
		}
		if start.IsZero() && slices.ContainsFunc(history, func(e file.EarlierQuota) bool { return e.Until.IsDate() }) {
			r.Fail(p, "time 0 has no date: expected times such as 14d, or a log with dates")
			continue
		}

		if f.AsToday != nil && slices.Contains(f.AsToday.Queues, given[i].Name) {
			history = quotaOfCarriedJobs(&given[i], f.Workload.Period, start)
		}

		var from int64
		set := func(milli int64) {
			items := []quota.Item{{FR: quota.Of(0, int(topology.GPU)), Amount: milli}}
			calendar = append(calendar, sim.CalendarEntry{Do: sim.DoSetQuota, At: int64(float64(from) / load), Queue: int32(i), Quota: items})
		}
		for k, earlier := range history {
			until := earlier.Until.Since(start)
			if k > 0 && until <= history[k-1].Until.Since(start) {
				r.Fail(p.To(k, "until"), "%s: expected a time after %s", earlier.Until, history[k-1].Until)
			}
			if until <= from { // it ended before time 0
				continue
			}

			// The running jobs that a period carries in must start again, under the quota that they had.
			if begin := f.Workload.Period.From; begin != nil && *begin == earlier.Until {
				until += int64(time.Minute)
			}

			milli := int64(*earlier.GPU)
			if factor := queues.FactorOf(given[i].Name); factor != 1 {
				hardware.ScaleAmount(&milli, int(topology.GPU), factor)
			}
			set(milli)
			from = until
		}
		if from > 0 {
			set(quotas.GPUsOf(&queues.Queues[i]))
		}
	}
	return calendar
}

// quotaOfCarriedJobs returns all that today's cluster keeps of the earlier quotas of a queue: a higher one under which the
// jobs ran that a period carries in.
func quotaOfCarriedJobs(q *file.Queue, period file.Period, start time.Time) []file.EarlierQuota {
	if period.From == nil {
		return nil
	}
	before := lists.Find(q.Earlier, func(e *file.EarlierQuota) bool { return e.Until.Since(start) >= period.From.Since(start) })
	if before == nil || *before.GPU <= *q.Quota.GPU {
		return nil
	}
	return []file.EarlierQuota{{Until: *period.From, GPU: before.GPU}}
}
