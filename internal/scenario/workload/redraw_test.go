package workload

import (
	"testing"

	"github.com/gangplan/gangplan/workloads"
)

func TestLargeJobsAreChosenAnewOnlyIfTheCopiesMissTheirWork(t *testing.T) {
	works := []float64{48, 30, 20, 2}
	for _, c := range []struct {
		draws []float64
		want  float64
	}{
		{[]float64{0.9, 0.9, 0.1, 0.9}, 50}, // too little
		{[]float64{0.1, 0.1, 0.9, 0.9}, 50}, // too much
		{[]float64{0.9, 0.1, 0.1, 0.1}, 52}, // close enough
	} {
		var jobs []drawnJob
		for i, work := range works {
			jobs = append(jobs, drawnJob{work, &c.draws[i]})
		}
		fitLastLayer(jobs, 1.5)

		copied := 0.0
		for i, work := range works {
			if c.draws[i] < 0.5 {
				copied += work
			}
		}
		if copied != c.want {
			t.Errorf("copied work = %g, want %g", copied, c.want)
		}
	}
}

func TestACopyStaysWithinAnExport(t *testing.T) {
	for name, c := range map[string]struct {
		job       workloads.Job
		end, want int64
	}{
		"a short job rotates":      {workloads.Job{Submit: 10, Duration: 5}, 100, 60},
		"its copy would cross":     {workloads.Job{Submit: 10, Duration: 45}, 100, 10},
		"the export cuts it off":   {workloads.Job{Submit: 70, RecordedWait: 20, Duration: 10}, 100, 70},
		"another log lets it pass": {workloads.Job{Submit: 10, Duration: 45}, 0, 60},
	} {
		rot := rotation{period: 100, shifts: []int64{0, 50}, endOfExport: c.end}
		if got := rot.copyOf(&c.job, 1).Submit; got != c.want {
			t.Errorf("%s: submit = %d, want %d", name, got, c.want)
		}
	}
}
