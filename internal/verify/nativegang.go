package verify

import (
	"errors"
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

var nativeGangSuite = Suite{
	Name: "native-gang",
	Doc:  "repeated runs of Kubernetes' own gangs under kube-scheduler 1.37: waits, retries and victims",
	Run:  recordedSuite(testdata.NativeGang, (*nativeGangCase).check),
}

// nativeGangCase is one workload. Its runs differ by the phase of the scheduler's clock, so they are compared with seeds as two samples.
type nativeGangCase struct {
	ID        string       `json:"id"`
	Scenario  string       `json:"scenario"`
	IsProbe   bool         `json:"probe"` // it isolates one mechanism, so each gang is compared
	Limit     float64      `json:"limit"` // the second at which a job that never starts counts as started
	Runs      [][]jobEvent `json:"runs"`
	KnownMiss string       `json:"known_miss"` // the likely cause; such a miss is only reported
}

// jobEvent is the start or the stop of a job.
type jobEvent struct {
	At   float64 `json:"at"` // seconds
	Job  string  `json:"job"`
	What string  `json:"what"` // start or stop
}

// runFigure is a figure of one run.
type runFigure struct {
	name      string
	value     float64
	tolerance float64 // the least difference of two means that counts
}

const nativeGangSeeds = 10

func (c *nativeGangCase) check() (Outcome, error) {
	if len(c.Runs) < 2 {
		return Outcome{}, errors.New(`"runs" has fewer than two runs`)
	}
	f, err := file.Parse(c.ID, []byte(c.Scenario))
	if err != nil {
		return Outcome{}, err
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		return Outcome{}, err
	}

	recorded := lists.Map(c.Runs, func(events []jobEvent) []runFigure { return c.measure(s.Config, events) })
	var simulated [][]runFigure
	for seed := range uint64(nativeGangSeeds) {
		events, err := startsAndStops(s, seed+1)
		if err != nil {
			return Outcome{}, err
		}
		simulated = append(simulated, c.measure(s.Config, events))
	}

	var misses []string
	for i, figure := range recorded[0] {
		valueOf := func(run []runFigure) float64 { return run[i].value }
		want, wantError := stats.MeanError(lists.Map(recorded, valueOf))
		got, gotError := stats.MeanError(lists.Map(simulated, valueOf))
		bound := max(standardErrors*math.Hypot(wantError, gotError), figure.tolerance)
		if !c.IsProbe {
			bound = max(bound, want/4)
		}
		if math.Abs(got-want) > bound {
			misses = append(misses, fmt.Sprintf("%s: %.1f, recorded %.1f", figure.name, got, want))
		}
	}

	o := outcomeOfMisses(c.ID, Independent, recordedFigures, misses)
	if o.Verdict == Outside && c.KnownMiss != "" {
		o.Verdict, o.Reason = Skipped, "only reported: "+o.Reason+"; "+c.KnownMiss
	}
	return o, nil
}

func startsAndStops(s *scenario.Scenario, seed uint64) (events []jobEvent, err error) {
	s, err = s.WithSeed(seed)
	if err != nil {
		return nil, err
	}
	var transitions sim.Transitions
	if _, err := runToEnd(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), &transitions); err != nil {
		return nil, err
	}
	names := map[sim.TransitionKind]string{sim.Barrier: "start", sim.Evict: "stop"}
	for _, t := range transitions {
		if what := names[t.Kind]; what != "" {
			events = append(events, jobEvent{float64(t.Time) / 1e9, s.Config.Job(int(t.Job)).ID, what})
		}
	}
	return events, nil
}

// measure returns the waits of a run, and with priorities how often a running job was stopped. All runs of a case have the same figures.
func (c *nativeGangCase) measure(cfg *sim.Config, events []jobEvent) (figures []runFigure) {
	const seconds, stops, middlePriority = 3, 0.4, 50 // the tolerances, and the priority between the lowest and the highest

	first, isRunning, stopped := map[string]float64{}, map[string]bool{}, map[string]float64{}
	for _, e := range events {
		if _, hasStarted := first[e.Job]; e.What == "start" && !hasStarted {
			first[e.Job] = e.At
		}
		if e.What == "stop" && isRunning[e.Job] {
			stopped[e.Job]++
		}
		isRunning[e.Job] = e.What == "start"
	}

	var waits, waitsOfGangs []float64
	var all, ofMiddle float64
	var hasPriorities, hasMiddle bool
	for j := range cfg.NumJobs() {
		job := cfg.Job(j)
		start, hasStarted := first[job.ID]
		if !hasStarted {
			start = c.Limit
		}
		wait := start - float64(job.Submit)/1e9
		waits = append(waits, wait)
		if job.Pods() > 1 {
			waitsOfGangs = append(waitsOfGangs, wait)
			figures = append(figures, runFigure{"wait of " + job.ID, wait, seconds})
		}

		all, hasPriorities = all+stopped[job.ID], hasPriorities || job.Priority != 0
		if job.Priority == middlePriority {
			ofMiddle, hasMiddle = ofMiddle+stopped[job.ID], true
		}
	}

	if !c.IsProbe {
		figures = []runFigure{{"mean wait", stats.Mean(waits), seconds}}
	}
	if !c.IsProbe && waitsOfGangs != nil {
		figures = append(figures, runFigure{"mean wait of gangs", stats.Mean(waitsOfGangs), seconds})
	}
	if hasPriorities {
		figures = append(figures, runFigure{"stops", all, stops})
	}
	if hasMiddle {
		figures = append(figures, runFigure{"stops at priority 50", ofMiddle, stops})
	}
	return figures
}
