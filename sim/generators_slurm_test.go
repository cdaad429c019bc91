package sim_test

import (
	"pgregory.net/rapid"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
)

// drawSite gives a case of the policy slurm a site with preemption, limits and a reservation.
func (s *randomCase) drawSite(t *rapid.T) {
	if s.policy != "slurm" {
		return
	}
	site := slurmsite.Default()
	s.cfg.Slurm, s.params = site, map[string]string{"defaultTime": "1m"}
	site.Scheduler.Backfill = maybe(t, "backfill", 80)
	site.Scheduler.Defer = maybe(t, "defer", 20)
	site.Preemption.Type = slurmsite.PreemptByQOS
	site.Preemption.RequeueDelay = drawTime(t, "requeue delay", 0, 20)
	low := slurmsite.QOS{Name: "low", Limits: slurmsite.NoLimits(), UsageFactor: 1,
		PreemptMode: rapid.SampledFrom([]slurmsite.PreemptMode{slurmsite.ModeRequeue, slurmsite.ModeCancel}).Draw(t, "mode"),
		GraceTime:   drawTime(t, "grace", 0, 5), ExemptTime: drawTime(t, "exempt", 0, 5)}
	high := slurmsite.QOS{Name: "high", Limits: slurmsite.NoLimits(), UsageFactor: 1, Preempts: []int{0}}
	high.Limits[slurmsite.Group][slurmsite.Jobs] = rapid.Int64Range(1, 4).Draw(t, "jobs of high")
	site.QOS = []slurmsite.QOS{low, high}
	if start := drawTime(t, "reservation", 0, 100); maybe(t, "reserved", 30) {
		site.Reservations = []slurmsite.Reservation{{Name: "r", Nodes: []int32{0}, Start: start, End: start + 30*sec}}
	}
	for i := range s.cfg.Jobs {
		s.cfg.Jobs[i].QOS = rapid.SampledFrom([]string{"", "low", "high"}).Draw(t, "qos")
	}
}

// siteTimes returns the durations of the case's site, if it has one.
func (s *randomCase) siteTimes() (times []*int64) {
	site := s.cfg.Slurm
	if site == nil {
		return nil
	}
	c := &site.Scheduler
	times = append(times, &c.Interval, &c.BatchDelay, &c.BackfillInterval, &c.Window, &c.Resolution, &c.FirstBatch, &site.Preemption.RequeueDelay)
	for i := range site.QOS {
		times = append(times, &site.QOS[i].GraceTime, &site.QOS[i].ExemptTime)
	}
	for i := range site.Reservations {
		times = append(times, &site.Reservations[i].Start, &site.Reservations[i].End)
	}
	return times
}
