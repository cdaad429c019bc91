package verify

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/testdata"
)

var timelines = Suite{
	Name: "timelines",
	Doc:  "timelines of small gangs, recorded from kube-scheduler and kube-controller-manager 1.34.4 and Kueue 0.17.0",
	Run:  runTimelines,

	Write: writeTimelines,
}

// timelineCase is a recorded scenario with the results of its repetitions.
type timelineCase struct {
	ID            string                    `json:"id"`
	Title         string                    `json:"title"`
	Scenario      json.RawMessage           `json:"scenario"`
	Deterministic map[string]any            `json:"deterministic"` // the same in every repetition
	Varies        map[string]any            `json:"varies"`        // values with their frequencies, or "random"
	Timings       map[string]map[string]any `json:"timings_min_med_max_s"`

	// Fitted is true unless given: the timing preset has the medians of these recordings.
	Fitted *bool `json:"fitted"`

	scenario *timelineScenario
	phases   []conditions // of the recorded repetitions
	shapes   shapes
	farthest distance
}

func runTimelines(o Options) ([]Outcome, error) {
	var out []Outcome
	cases, err := readTimelines(o, &out)
	if err != nil {
		return nil, err
	}
	for _, c := range cases {
		result := Outcome{ID: c.ID}
		if err := catchPanic(func() { result = c.outcome() }); err != nil {
			result = result.unanswered(err)
		}
		result.Basis = basisOf(c.Fitted == nil || *c.Fitted)
		out = append(out, result)
	}
	return out, nil
}

// writeTimelines writes each case as a scenario, with its first repetition's conditions if known.
func writeTimelines(o Options, dir string) error {
	cases, err := readTimelines(o, nil)
	if err != nil {
		return err
	}
	files := make([]staging.File, len(cases))
	for i, c := range cases {
		files[i].Name = c.ID + ".yaml"
		if files[i].Data, err = c.text(); err != nil {
			return fmt.Errorf("%s: %w", c.ID, err)
		}
	}
	return staging.WriteFiles(dir, files)
}

func (c *timelineCase) text() ([]byte, error) {
	file, err := c.scenario.convert(c.starts()[0][0])
	if err != nil {
		return nil, err
	}
	return file.Text()
}

// read validates a case, and parses its scenario. Its id must be unique and usable as a file name.
func (c *timelineCase) read(others map[string]*timelineCase) error {
	switch {
	case c.ID == "" || c.Scenario == nil:
		return fmt.Errorf("expected an id and a scenario")
	case c.ID != filepath.Base(c.ID) || strings.ContainsAny(c.ID, `/\`) || strings.HasPrefix(c.ID, "."):
		return fmt.Errorf("%q: expected an id that can name a file", c.ID)
	case others[c.ID] != nil:
		return fmt.Errorf("%q: there is a case with this id already", c.ID)
	case c.Deterministic == nil && c.Varies == nil:
		return fmt.Errorf("%s: expected deterministic or varies, the recorded outcome", c.ID)
	}
	s, err := readTimeline(c.Scenario)
	if err != nil {
		return fmt.Errorf("%s: %w", c.ID, err)
	}
	for i := range s.Jobs {
		if j := &s.Jobs[i]; j.Pods < 0 || !validSeconds(j.Duration) || !validSeconds(j.Submit) {
			return fmt.Errorf("%s: job %s: expected pods, submit_s and duration_s of at least 0, and times of at most 100 years", c.ID, j.Name)
		}
	}
	s.ID = c.ID // includes the variant suffix
	c.scenario = s
	return nil
}

// starts returns the groups of conditions of which each must be reproduced: every recorded repetition alone, or else
// ten evenly spaced offsets together.
func (c *timelineCase) starts() [][]conditions {
	if len(c.phases) > 0 {
		return slices.Collect(slices.Chunk(c.phases, 1))
	}
	var offsets []conditions
	for i := range 10 {
		offsets = append(offsets, conditions{offset: 100 * float64(i)})
	}
	return [][]conditions{offsets}
}

// validSeconds reports whether a time is between 0 and 100 years.
func validSeconds(seconds float64) bool { return seconds >= 0 && seconds <= 100*365*24*3600 }

// readTimelines reads the cases, and the conditions of their repetitions from a file beside
// them if there is one.
func readTimelines(o Options, unreadable *[]Outcome) ([]*timelineCase, error) {
	var cases []*timelineCase
	byID := map[string]*timelineCase{}
	err := eachCase(o.Cases, testdata.Timelines, unreadable, decoding(func(c *timelineCase) error {
		if err := c.read(byID); err != nil {
			return err
		}
		cases, byID[c.ID] = append(cases, c), c
		return nil
	}))
	if err != nil {
		return nil, err
	}
	runs := runsBeside(o.Cases)
	if runs == "" && o.Cases != "" {
		return cases, nil
	}
	return cases, eachLine(runs, testdata.TimelineRuns, func(line []byte) error {
		r := &repetition{}
		if err := json.Unmarshal(line, r); err != nil {
			return err
		}
		if c := byID[r.Scenario]; c != nil {
			c.phases = append(c.phases, r.conditions())
		}
		return nil
	})
}

// runsBeside returns the path of a case file's repetitions, or "" if there are none.
func runsBeside(cases string) string {
	at := strings.LastIndex(cases, "timelines")
	if at < 0 {
		return ""
	}
	path := cases[:at] + "timeline_runs" + cases[at+len("timelines"):]
	if _, err := os.Stat(path); err != nil {
		return ""
	}
	return path
}

// repetition holds the start conditions of one recorded run.
type repetition struct {
	Scenario string  `json:"scenario_id"`
	Offset   float64 `json:"t0_ms_into_wall_second"`
	Derived  map[string]struct {
		Submit float64 `json:"submit_s"`
	} `json:"derived"`
}

func (r *repetition) conditions() conditions {
	of := conditions{offset: r.Offset, submit: map[string]float64{}}
	for name, d := range r.Derived {
		of.submit[name] = d.Submit
	}
	return of
}
