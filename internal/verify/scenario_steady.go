package verify

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// A stochastic scenario expects steady-state values within a number of standard errors, estimated
// by batch means. The first batch is discarded as warm-up.

const toleranceKey = "tolerance"

type tolerance struct {
	errors, batches, size int
}

func (c *scenarioCase) toleratesErrors() bool { return c.Expect[toleranceKey] != nil }

// tolerance parses the case's tolerance sentence.
func (c *scenarioCase) tolerance() (t tolerance, err error) {
	stated := strings.ReplaceAll(asString(c.Expect[toleranceKey]), ",", "")
	_, err = fmt.Sscanf(stated, "%d standard errors from %d batches of %d consecutive jobs first batch dropped", &t.errors, &t.batches, &t.size)
	if err != nil || t.errors < 1 || t.batches < 3 || t.size < 1 {
		return t, cannot("the tolerance %q", stated)
	}
	return t, nil
}

// estimate is a mean over batches and its standard error.
type estimate struct{ mean, err float64 }

// steadyState estimates every expected value.
func (r *caseRun) steadyState(expect map[string]any) (map[string]any, error) {
	t, err := r.source.tolerance()
	if err != nil {
		return nil, err
	}
	if r.result.NumJobs() != t.batches*t.size {
		return nil, cannot("%d jobs in %d batches of %d", r.result.NumJobs(), t.batches, t.size)
	}
	got, jobs := map[string]any{}, rowsOf(r.result)
	for key, want := range expect {
		of, ok := batchMeasures[key]
		if key == toleranceKey {
			continue
		}
		if !ok {
			return nil, cannot("the stochastic expectation %s is not measured", key)
		}
		var values []float64
		for k := 1; k < t.batches; k++ {
			values = append(values, of(r.batch(jobs, k*t.size, (k+1)*t.size), asString(want)))
		}
		mean, se := stats.MeanError(values)
		got[key] = estimate{mean, se}
	}
	return got, nil
}

// batch is a range of consecutive jobs. Its interval ends at the next batch's first arrival, or at
// the last arrival.
type batch struct {
	*caseRun
	jobs       []sim.JobRow // of all batches
	from, to   int
	begin, end int64
}

func (r *caseRun) batch(jobs []sim.JobRow, from, to int) batch {
	return batch{r, jobs, from, to, jobs[from].Submit, jobs[min(to, len(jobs)-1)].Submit}
}

// batchMeasures is keyed by expectation.
var batchMeasures = map[string]func(b batch, want string) float64{
	"utilisation": func(b batch, _ string) float64 { return b.busy() / b.nodes() },
	"mean_wait_h": func(b batch, _ string) float64 { return b.meanWait() },
	"p_wait":      func(b batch, _ string) float64 { return b.share() },
	"little":      batch.little,
}

func (b batch) nodes() float64 {
	return float64(b.scenario.Config.Cluster.Capacity()[topology.GPU]) / topology.Milli
}

// meanWait is in hours.
func (b batch) meanWait() float64 {
	sum := 0.0
	for _, row := range b.jobs[b.from:b.to] {
		sum += float64(row.FirstStart-row.Submit) / 3600e9
	}
	return sum / float64(b.to-b.from)
}

// share returns the fraction of jobs that wait.
func (b batch) share() float64 {
	waiting := 0
	for _, row := range b.jobs[b.from:b.to] {
		if row.FirstStart > row.Submit {
			waiting++
		}
	}
	return float64(waiting) / float64(b.to-b.from)
}

// busy and queued average running GPUs and waiting jobs over the batch's interval. They include
// jobs of other batches.
func (b batch) busy() float64 {
	sum := 0.0
	for _, row := range b.jobs {
		sum += float64(b.overlap(row.FirstStart, row.Finish)) * float64(row.GPUs) / topology.Milli
	}
	return sum / float64(b.end-b.begin)
}

func (b batch) queued() float64 {
	sum := 0.0
	for _, row := range b.jobs {
		sum += float64(b.overlap(row.Submit, row.FirstStart))
	}
	return sum / float64(b.end-b.begin)
}

func (b batch) overlap(from, to int64) int64 { return max(0, min(to, b.end)-max(from, b.begin)) }

// little returns the residual of Little's law, given as "mean queue length = RATE*mean wait". It
// returns NaN for any other text.
func (b batch) little(law string) float64 {
	var rate float64
	if n, err := fmt.Sscanf(law, "mean queue length = %g*mean wait", &rate); n != 1 || err != nil {
		return math.NaN()
	}
	return b.queued() - float64(rate*b.meanWait())
}

// compareWithin checks each estimate against its expected value, which is 0 for a residual.
func (c *scenarioCase) compareWithin(o Outcome, got map[string]any) Outcome {
	t, err := c.tolerance()
	if err != nil {
		return o.unanswered(err)
	}
	o.Verdict, o.Reason = Within, fmt.Sprintf("within %d standard errors", t.errors)
	for _, key := range slices.Sorted(maps.Keys(got)) {
		e := got[key].(estimate)
		off := math.Abs(e.mean - number(c.Expect[key]))
		o.Error = max(o.Error, relative(off, number(c.Expect[key])))
		if !(off <= float64(t.errors)*e.err) && o.Verdict == Within {
			o.Verdict = Outside
			o.Reason = fmt.Sprintf("%s is off by more than %d standard errors", key, t.errors)
			o.Want, o.Got = c.Expect[key], fmt.Sprintf("%.4f ± %.4f", e.mean, e.err)
		}
	}
	return o
}

// relative returns the relative error, or 0 for a residual.
func relative(off, want float64) float64 {
	if want == 0 {
		return 0
	}
	return off / want
}
