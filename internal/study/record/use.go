package record

import (
	"time"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Start returns the time at which a job started in its log, and false if the log has none.
func Start(j *workloads.Job) (int64, bool) {
	return j.Submit + j.RecordedWait.Or(0), j.RecordedWait != 0 && !j.Carried
}

// Use is what a log's recorded starts show of its cluster. No prediction reads it.
type Use struct {
	GPUs         float64        `json:"cluster_gpus"`
	MonthlyPeaks []float64      `json:"monthly_peak_gpus"` // in each 30 days from the first submission
	Outages      []audit.Outage `json:"outages"`
}

// OutageSeconds returns the length of all outages.
func (u *Use) OutageSeconds() (seconds float64) {
	for _, o := range u.Outages {
		seconds += o.To - o.From
	}
	return seconds
}

const month = int64(30 * 24 * time.Hour)

// UseOf reads the recorded starts of a log.
func UseOf(s *scenario.Scenario) Use {
	c := s.Config
	var changes []demand.Step
	for _, attempt := range s.Attempts() {
		changes = attempt.AppendTo(changes)
	}
	capacity := scenario.InService(c).Total()[topology.GPU]
	first, last := c.Job(0).Submit, c.Job(c.NumJobs()-1).Submit
	// The rest of a month is too short to show a peak, and joins the month before it.
	months := max(1, (last-first+month/2)/month)
	use := Use{GPUs: float64(capacity) / topology.Milli, MonthlyPeaks: make([]float64, months), Outages: []audit.Outage{}}
	demand.EachStretch(changes, func(from, to, gpus int64, _ int) {
		for m := min(months-1, (from-first)/month); m <= min(months-1, (to-1-first)/month); m++ {
			use.MonthlyPeaks[m] = max(use.MonthlyPeaks[m], float64(gpus)/topology.Milli)
		}
	})

	log, _ := recordedLog(s, byTeam)
	use.Outages = append(use.Outages, audit.OutagesOf(log.Jobs, log.GPUs)...)
	return use
}
