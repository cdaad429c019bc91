package verify

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

// errorPairs has the absolute errors of a model and of its trivial baseline, in percent, by case. The manual
// gives medians, because one case would decide the mean of a baseline.
type errorPairs struct{ model, baseline []float64 }

func (e *errorPairs) add(model, baseline float64) {
	e.model, e.baseline = append(e.model, 100*math.Abs(model)), append(e.baseline, 100*math.Abs(baseline))
}

func (e *errorPairs) row(name string) string {
	return fmt.Sprintf("|%s|%d|%.1f (%.0f)|%.1f (%.0f)|\n", name, len(e.model),
		stats.Median(e.model), slices.Max(e.model), stats.Median(e.baseline), slices.Max(e.baseline))
}

func TestTheManualGivesEachErrorBesideItsBaseline(t *testing.T) {
	single, pinned := againstNoContention(t)
	network, fittedNetwork := againstLineRate(t)
	steps, fittedSteps := againstLinearScaling(t)
	sameSection(t, validationPage, "baselines", "|Suite|Cases|Model|Naive|\n|---|--:|--:|--:|\n"+
		single.row("`fluid`, one uplink for each leaf")+pinned.row("`fluid`, flows pinned to parallel uplinks, fitted")+
		network.row("`nccl`, independent")+fittedNetwork.row("`nccl`, fitted")+
		steps.row("`effects`, independent")+fittedSteps.row("`effects`, fitted"))
}

// againstNoContention has a baseline in which each job is alone on the network, and no flows collide.
func againstNoContention(t *testing.T) (single, pinned errorPairs) {
	err := eachLine("", testdata.SimGridJobs, decoding(func(c *fluidCase) error {
		model, err := c.check()
		if err != nil {
			return err
		}
		alone, err := c.runTimeErrors(sim.NoSharing, 0)
		group := &single
		if c.Network.pinsFlows() {
			group = &pinned
		}
		group.add(model.Error, c.judge(alone).Error)
		return err
	}))
	if err != nil {
		t.Fatal(err)
	}
	return single, pinned
}

// againstLineRate has a baseline without latencies, whose NICs reach their nominal rate. It keeps the measured
// bandwidth of NVLink, which favours it.
func againstLineRate(t *testing.T) (independent, fitted errorPairs) {
	rows, err := ncclRows(Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range rows {
		if c.skip != "" {
			continue
		}
		model := c.judged()
		p, err := c.platform()
		if err != nil {
			t.Fatal(err)
		}
		p.NetEfficiency, p.SpanEfficiency = 1, 0
		p.Intra.A1, p.Inter.A1, p.HopMicros, p.SpanMicros = 0, 0, 0, 0
		if err := c.compareOn(p); err != nil {
			t.Fatal(err)
		}
		group := &independent
		if c.Fitted {
			group = &fitted
		}
		group.add(model, c.judged())
		t.Logf("%s, %s: model %.2f, baseline %.2f", c.Name, basisOf(c.Fitted), model, c.judged())
	}
	return independent, fitted
}

// againstLinearScaling has a baseline in which a step takes only its computation, and two exchanges take equally
// long. It includes the cases that are only reported.
func againstLinearScaling(t *testing.T) (independent, fitted errorPairs) {
	rows, err := measuredEffects(Options{})
	if err != nil {
		t.Fatal(err)
	}
	runs := newRunCache("")
	for _, e := range rows {
		baseline := 1.0
		if e.Measure == "step" {
			baseline = computeSeconds(t, runs, e.Job) / computeSeconds(t, runs, e.Over)
		}
		group := &independent
		if e.Fitted {
			group = &fitted
		}
		group.add(e.model/e.Published-1, baseline/e.Published-1)
		t.Logf("%s: published %.2f, model %.2f, baseline %.2f", e.ID, e.Published, e.model, baseline)
	}
	return independent, fitted
}

// computeSeconds returns the computation in a job's step, or 1 for the absent divisor of an effect.
func computeSeconds(t *testing.T, runs *runCache, ref jobRef) float64 {
	if ref == (jobRef{}) {
		return 1
	}
	r, err := runs.run(ref)
	if err != nil {
		t.Fatal(err)
	}
	for j := range r.NumJobs() {
		if job := r.Config.Job(j); job.ID == ref.ID {
			return sec(training.NewPlanner(r.Config.Fabric, r.Config.Reference).Plan(job.Model, job.GPUsByPod()).Compute)
		}
	}
	t.Fatalf("%s has no job %s", ref.Scenario, ref.ID)
	return 0
}
