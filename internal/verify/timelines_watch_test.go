package verify

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/verify/watch"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

// watched converts a repetition to a cluster record with receipt times.
func watched(t *testing.T, c *timelineCase, r *recordedRun) *watch.Watched {
	t.Helper()
	var names []string
	for i := range c.scenario.Jobs {
		names = append(names, c.scenario.Jobs[i].Name)
	}
	of, err := r.record(names)
	if err != nil {
		t.Fatal(err)
	}
	w := &watch.Watched{Record: *of, Second: map[string]int64{}}
	w.Begin = time.Date(2026, 3, 1, 12, 0, 0, int(r.Offset*1e6), time.UTC)
	w.End = nanos(c.scenario.Observe)
	for i := range w.Jobs {
		j := &w.Jobs[i]
		if w.Second[j.Name] = -1; j.WorkloadCreated != watch.Never {
			w.Second[j.Name] = w.Begin.Add(time.Duration(j.WorkloadCreated)).Unix()
		}
	}
	w.Decisions = of.Outcome().Admissions
	return w
}

// This is the user's workflow: one seed is compared with one repetition. Some comparisons are
// outside because of races or a busy recording machine.
func TestCompareSingleRepetitions(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	cases, err := readTimelines(Options{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	byID := map[string]*timelineCase{}
	for _, c := range cases {
		if c.scenario, err = readTimeline(c.Scenario); err != nil {
			t.Fatal(err)
		}
		c.scenario.ID, byID[c.ID] = c.ID, c
	}
	runs, fit := 0, 0
	err = eachLine("", testdata.TimelineRuns, func(line []byte) error {
		r := &recordedRun{}
		if err := json.Unmarshal(line, r); err != nil {
			return err
		}
		c := byID[r.Scenario]
		f, err := c.scenario.convert(conditions{})
		if err != nil {
			return err
		}
		s, err := scenario.Resolve(f, "")
		if err != nil {
			return err
		}
		d, _ := policies.Lookup(s.Policies[0].Name)
		w := watched(t, c, r)
		run, err := w.Replay(s.Config, watch.DefaultTolerance, func(cfg *sim.Config) (*watch.Record, error) { return watch.FromRun(cfg, d.New(s.Policies[0].Params)) })
		if err != nil {
			return err
		}
		if runs++; w.Compare(run, watch.DefaultTolerance).Outside == 0 {
			fit++
		} else {
			t.Logf("%s: something is outside", r.ID)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if t.Logf("%d of %d runs have nothing outside", fit, runs); fit*100 < runs*70 {
		t.Errorf("%d of %d runs have nothing outside, want 7 of 10", fit, runs)
	}
}
