package quickstart

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A cluster without a log gets made-up jobs. They last four weeks, since a cluster that starts empty needs days to fill.
const (
	madeUpPeriod = 28 * 24 * time.Hour
	mostJobs     = 20_000
)

// Seeds is the axis with which made-up jobs are swept. With one draw, a slower network can win by chance.
const Seeds = "1..3"

const madeUpJobs = asGenerated + "the jobs are made up, and a sweep draws them with three seeds"

// NewClusterSettings returns the values of --set that a scenario without a log starts from. Its control plane acts as that of a log.
func NewClusterSettings() []string {
	return []string{
		"timing=kubernetes",
		"ties=random",
		"notice={after: 1h, action: suspend}",
		"waitForPodsReady={}",
		fmt.Sprint("workload.synthetic.jobs=", mostJobs),
	}
}

// MakeNewCluster marks a scenario with NewClusterSettings, and cuts its jobs to four weeks unless their number is stated.
func (s *Start) MakeNewCluster(statesJobs bool) error {
	if s.file.Workload.Synthetic == nil {
		return nil
	}
	s.Keep(madeUpJobs)

	period := time.Duration(s.Config.Job(s.Config.NumJobs() - 1).Submit)
	if statesJobs || period <= madeUpPeriod {
		return nil
	}

	var c Changes
	c.Set(generated, "workload.synthetic.jobs", fmt.Sprint(math.Ceil(mostJobs*madeUpPeriod.Hours()/period.Hours())))
	f, err := c.Apply(s.file)
	if err != nil {
		return err
	}
	return s.Replace(f, nil)
}

// IsNewCluster reports whether MakeNewCluster has marked a scenario, and it still has made-up jobs.
func IsNewCluster(f *file.File) bool {
	return f.Workload.Synthetic != nil && slices.Contains(f.Assumed, madeUpJobs)
}
