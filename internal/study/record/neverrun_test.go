package record

import (
	"context"
	"fmt"
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// The cluster has one node of 8 GPUs, on which no job waits. A job of 16 GPUs never starts there.
func TestAReplayThatNeverRunsMuchOfTheLogMatchesPoorly(t *testing.T) {
	for name, c := range map[string]struct {
		large     int     // jobs of 16 GPUs, before 40 jobs of 8 GPU-hours
		hours     float64 // of each
		wait      string  // that they had
		wantNever *metrics.NeverRun
	}{
		"many short jobs":           {10, 0.5, "0", &metrics.NeverRun{Jobs: 10, OfJobs: 50, WorkShare: 0.2}},
		"one long job":              {1, 20, "0", &metrics.NeverRun{Jobs: 1, OfJobs: 41, WorkShare: 0.5}},
		"one short job":             {1, 1, "0", nil},
		"one that never ran either": {1, 20, "", nil},
	} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
		for range c.large {
			log += fmt.Sprintf("0,%g,16,%s\n", c.hours, c.wait)
		}
		for i := range 40 {
			log += fmt.Sprintf("%d,1,8,0\n", 2*i)
		}
		s := logOnOneNode(t, log)
		if err := s.Select([]string{"gang"}); err != nil {
			t.Fatal(err)
		}
		r, err := Of(context.Background(), s, nil)
		if err != nil {
			t.Fatal(err)
		}

		check := r.Check(s)
		if !reflect.DeepEqual(check.NeverRun, c.wantNever) {
			t.Errorf("%s: never run = %+v, want %+v", name, check.NeverRun, c.wantNever)
		}
		if isStored := r.Stored() != nil; isStored != (c.wantNever == nil) {
			t.Errorf("%s: stores its match = %v, want the opposite", name, isStored)
		}
		want := Good
		if c.wantNever != nil {
			want = Poor
		}
		if r.Match != want || check.Match != string(want) {
			t.Errorf("%s: the record is %s and its check %s, want %s", name, r.Match, check.Match, want)
		}
	}
}

func TestARunThatNeverRunsMuchIsClosestOnlyIfNoOtherMatches(t *testing.T) {
	runOf := func(policy string, meanWait, undoneJobs float64) metrics.Run {
		values := metrics.Values{{Name: MetricOf("mean"), Number: meanWait}, {Name: metrics.UndoneJobs, Number: undoneJobs}, {Name: "work.jobs", Number: 100}}
		return metrics.Run{Policy: policy, Metrics: values}
	}
	log := Reference{waits: Waits{mean: new(7200.0)}}
	for otherWait, want := range map[float64]int{8000: 1, 60: 0} {
		got := log.Closest([]metrics.Run{runOf("supposed", 7200, 90), runOf("other", otherWait, 0)}, "supposed")
		if got != want {
			t.Errorf("beside a mean wait of %gs, run %d is closest, want %d", otherWait, got, want)
		}
	}
}
