package backtest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

const (
	// slack is added to every wait before a ratio is taken, so that 2 s against 20 s is no error of ten.
	slack = 600 // seconds

	// fewestInClass is the least number of scored jobs for which a size class has rows of its own.
	fewestInClass = 100
)

// Report is the result of a backtest. Times are in seconds.
type Report struct {
	Policy  string  `json:"policy"`
	Cut     float64 `json:"cut_seconds"`
	Learned int     `json:"learned_jobs"` // that started before the cut
	Scored  int     `json:"scored_jobs"`  // that were submitted after it

	// Unstarted counts the jobs with a recorded start that never start in the simulation. They are in no row.
	Unstarted int `json:"unstarted_jobs"`

	Error Errors `json:"error"`
	Rows  []Row  `json:"rows"`

	Quotas      []Quota `json:"quotas"`      // proposed from the first part
	QuotasUsed  bool    `json:"quotas_used"` // they fit the first part better, so Error and Rows rest on them
	PooledError *Errors `json:"error_without_quotas,omitempty"`
	Use         Use     `json:"recorded_use"`

	Sentences   []string    `json:"sentences"`
	Assumptions notice.List `json:"assumptions"`
	Warnings    notice.List `json:"warnings"`

	headline int // counts the first Sentences
	variant  *variant
	dir      string // at which the relative paths of its file start
}

// Errors holds the geometric means of the factors by which the rows miss the recorded waits. 1 is perfect.
type Errors struct {
	Raw       float64 `json:"raw"`
	Corrected float64 `json:"corrected"`
	Naive     float64 `json:"naive"`
}

// Row is one statistic of the waits of the scored jobs in a size class.
type Row struct {
	Size      string `json:"size"`      // as in the names of metrics, or all
	Statistic string `json:"statistic"` // mean or p90
	Jobs      int    `json:"jobs"`

	Recorded  float64 `json:"recorded_seconds"`
	Raw       float64 `json:"raw_seconds"`       // as simulated
	Corrected float64 `json:"corrected_seconds"` // Raw, corrected by Factor
	Naive     float64 `json:"naive_seconds"`     // the recorded value of the first part
	Factor    float64 `json:"factor"`            // recorded over simulated in the first part

	label string
}

// waits holds the waits of the same jobs in seconds.
type waits struct{ recorded, simulated []float64 }

// part holds the waits of each size class, and then those of all jobs.
type part [metrics.NumSizes + 1]waits

const all = metrics.NumSizes

// add takes a job's milli-GPU and its waits in ns.
func (p *part) add(gpus, recorded, simulated int64) {
	for _, w := range []*waits{&p[metrics.SizeClass(gpus)], &p[all]} {
		w.recorded = append(w.recorded, float64(recorded)/1e9)
		w.simulated = append(w.simulated, float64(simulated)/1e9)
	}
}

var statistics = []struct {
	name string
	of   func(waits []float64) float64
}{{"mean", stats.Mean}, {"p90", p90}}

// p90 takes the nearest rank, as the metrics of a run do.
func p90(waits []float64) float64 {
	return slices.Sorted(slices.Values(waits))[(9*len(waits)+9)/10-1]
}

// waitAsRecorded returns the simulated wait, in ns, of a job that started. It counts from submission if the
// log has no times of eligibility, because the recorded waits then include the holds.
func waitAsRecorded(c *sim.Config) func(row *sim.JobRow) int64 {
	for j := range c.NumJobs() {
		if held := c.Conditions(j); held != nil && held.RecordedHold > 0 {
			return (*sim.JobRow).Wait
		}
	}
	return func(row *sim.JobRow) int64 { return row.FirstStart - row.Submit }
}

// score fails if one of the two parts of a run has no job with a recorded wait.
func score(policy string, r *sim.Result, cut int64) (*Report, error) {
	c := r.Config
	report := &Report{Policy: policy, Cut: float64(cut) / 1e9}
	var learned, scored part
	simulated := waitAsRecorded(c)
	for j := range c.NumJobs() {
		job := c.Job(j)
		row, _ := r.Outcome(j) // leaving out the jobs that still wait at until would shorten the waits
		recorded := job.RecordedQueueWait()
		switch {
		case job.RecordedWait == 0 || job.Carried || !scenario.IsMeasured(c, job.Submit):
		case row.FirstStart < 0:
			report.Unstarted++
		case job.Submit > cut:
			scored.add(row.GPUs, recorded, simulated(&row))
		case job.Submit+job.RecordedWait.Or(0) < cut:
			learned.add(row.GPUs, recorded, simulated(&row))
		}
	}
	report.Learned, report.Scored = len(learned[all].recorded), len(scored[all].recorded)
	if report.Learned == 0 || report.Scored == 0 {
		return nil, fmt.Errorf("%d jobs with a recorded wait start in the first 60 %% of the log, and %d are submitted after it; "+
			"%d never start in the simulation: expected a longer log, on the cluster that it came from",
			report.Learned, report.Scored, report.Unstarted)
	}
	report.addAllRows(&learned, &scored)
	report.Error = Errors{
		Raw:       report.errorOf(func(row *Row) float64 { return row.Raw }),
		Corrected: report.errorOf(func(row *Row) float64 { return row.Corrected }),
		Naive:     report.errorOf(func(row *Row) float64 { return row.Naive }),
	}
	return report, nil
}

func (r *Report) addAllRows(learned, scored *part) {
	r.addRows(all, learned, scored)
	for class := range metrics.NumSizes {
		if len(scored[class].recorded) >= fewestInClass {
			r.addRows(class, learned, scored)
		}
	}
}

func (r *Report) addRows(class int, learned, scored *part) {
	name, label := file.AllSizes, "all"
	if class != all {
		name, label = metrics.SizeName(class), metrics.SizeLabel(class)
	}
	before, after := &learned[class], &scored[class]
	if len(before.recorded) == 0 {
		before = &learned[all]
	}
	for _, s := range statistics {
		row := Row{Size: name, label: label, Statistic: s.name, Jobs: len(after.recorded),
			Recorded: s.of(after.recorded), Raw: s.of(after.simulated), Naive: s.of(before.recorded)}
		row.Factor = (row.Naive + slack) / (s.of(before.simulated) + slack)
		row.Corrected = corrected(row.Factor, row.Raw)
		r.Rows = append(r.Rows, row)
	}
}

func (r *Report) errorOf(predicted func(row *Row) float64) float64 {
	product := 1.0
	for i := range r.Rows {
		a, b := predicted(&r.Rows[i])+slack, r.Rows[i].Recorded+slack
		product *= max(a, b) / min(a, b)
	}
	return root(product, len(r.Rows))
}

// root returns the n-th root of x >= 1. It bisects, because math.Pow differs between processors.
func root(x float64, n int) float64 {
	low, high := 1.0, x
	for middle := (low + high) / 2; low < middle && middle < high; middle = (low + high) / 2 {
		power := 1.0
		for range n {
			power *= middle
		}
		if power > x {
			high = middle
		} else {
			low = middle
		}
	}
	return low
}

// corrected applies a factor to a wait in seconds.
func corrected(factor, seconds float64) float64 {
	return max(0, float64(factor*(seconds+slack))-slack)
}

// Correct returns the corrected value, in seconds, of a metric that is a wait or a delay. The factor
// of the mean serves means and medians, and that of the p90 the higher quantiles.
func Correct(c *file.Correction, metric string, seconds float64) float64 {
	factors := c.Factors[file.AllSizes]
	parts := strings.Split(metric, ".")
	if namesSize := parts[0] == "size" || parts[0] == "wait"; namesSize {
		if own, ok := c.Factors[parts[1]]; ok {
			factors = own
		}
	}
	switch parts[len(parts)-1] {
	case "mean_seconds", "p50_seconds", "job_seconds", "work_seconds":
		return corrected(factors.Mean, seconds)
	}
	return corrected(factors.P90, seconds)
}
