package compare

import (
	"errors"
	"io/fs"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// jobMetrics are compared per job.
var jobMetrics = []*metrics.Metric{
	{Name: "wait.by_job_seconds", Unit: "s", Better: metrics.Lower, Doc: "median per-job difference in wait"},
	{Name: "jct.by_job_seconds", Unit: "s", Better: metrics.Lower, Doc: "median per-job difference in completion time"},
}

// jobColumns are the columns of jobMetrics in a table of jobs.
var jobColumns = []string{"wait_ns", "jct_ns"}

// JobPairs counts the matched and unmatched jobs over all pairs of runs.
type JobPairs struct {
	Paired  int `json:"paired"`
	OnlyA   int `json:"only_in_a"`
	OnlyB   int `json:"only_in_b"`
	Changed int `json:"changed"` // paired, with another submission, work or number of GPUs

	Starts   JobChanges `json:"starts"`
	Finishes JobChanges `json:"finishes"`
}

// JobChanges counts the paired jobs by whether they start, or finish, sooner in B.
type JobChanges struct {
	Sooner int `json:"sooner"`
	Later  int `json:"later"`
	Same   int `json:"same"`
}

// changes returns the counts of one of jobMetrics.
func (p *JobPairs) changes(metric int) *JobChanges {
	return []*JobChanges{&p.Starts, &p.Finishes}[metric]
}

func (c *JobChanges) add(difference float64) {
	c.Sooner += stats.OneIf(difference < 0)
	c.Later += stats.OneIf(difference > 0)
	c.Same += stats.OneIf(difference == 0)
}

// jobTimes holds a job's wait and completion time in seconds (+Inf for never) and its demand.
type jobTimes struct {
	times              [2]float64
	submit, work, gpus int64
}

var errNoJobs = errors.New("no table of jobs")

// jobsOf reads a run's submitted jobs, except carried ones, by stable id.
func jobsOf(r *run) (map[int64]jobTimes, error) {
	t, err := r.Jobs(slices.Concat(jobFields, jobColumns)...)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errNoJobs
	}
	if err != nil {
		return nil, err
	}
	id, submit, work, gpus := t.Int64s(0), t.Int64s(1), t.Int64s(2), t.Int64s(3)
	carried, state := t.Bools(4), t.Strings(5)
	jobs := make(map[int64]jobTimes, t.Rows())
	for row := range t.Rows() {
		if carried[row] || state[row] == "future" {
			continue
		}
		j := jobTimes{submit: submit[row], work: work[row], gpus: gpus[row]}
		for k := range j.times {
			j.times[k] = secondsAt(t, len(jobFields)+k, row)
		}
		jobs[id[row]] = j
	}
	return jobs, nil
}

// jobsOf reads the first four of these columns by position.
var jobFields = []string{"stable_id", "submit_ns", "work_ns", "gpus_milli", "carried", "state"}

// secondsAt returns a time in ns as seconds, infinite where it is missing.
func secondsAt(t *parquet.Table, column, row int) float64 {
	if t.IsNull(column, row) {
		return math.Inf(1)
	}
	return float64(t.Int64s(column)[row]) / 1e9
}

// paired holds one time of each common job in A and in B, and the differences.
type paired struct{ a, b, ds []float64 }

func pairJobs(x, y *run, count *JobPairs) (out [2]paired, err error) {
	a, err := jobsOf(x)
	if err != nil {
		return out, err
	}
	b, err := jobsOf(y)
	if err != nil {
		return out, err
	}
	// The work of a job depends on the speed of its GPUs, and on the stalls in its logged time. The ranking judges both.
	ofA, ofB := x.Summary.Setup, y.Summary.Setup
	comparesWork := !ofA.HasSpeeds() && !ofB.HasSpeeds() && !ofA.SharesLogWith(ofB)
	for _, id := range slices.Sorted(maps.Keys(a)) {
		j := a[id]
		other, ok := b[id]
		if !ok {
			count.OnlyA++
			continue
		}
		count.Paired++
		if j.submit != other.submit || comparesWork && j.work != other.work || j.gpus != other.gpus {
			count.Changed++
		}
		for k := range out {
			out[k].a = append(out[k].a, j.times[k])
			out[k].b = append(out[k].b, other.times[k])
			difference := minus(other.times[k], j.times[k])
			out[k].ds = append(out[k].ds, difference)
			count.changes(k).add(difference)
		}
	}
	count.OnlyB = count.OnlyB + len(b) - len(out[0].a)
	return out, nil
}

// jobRows compares the jobs of a group: those of its only pair, or the medians of several.
func (g *group) jobRows(confidence float64) (rows []Row, count JobPairs, err error) {
	var medians [2]paired
	pairs, repeated := g.pairs, g.jobsRepeat()
	if repeated {
		pairs = pairs[:1]
	}
	for _, p := range pairs {
		of, err := pairJobs(p[0], p[1], &count)
		if err != nil {
			return nil, count, err
		}
		if len(of[0].ds) == 0 {
			continue
		}
		if len(pairs) == 1 {
			medians = of
			continue
		}
		for k := range of {
			medians[k].a = append(medians[k].a, stats.Median(of[k].a))
			medians[k].b = append(medians[k].b, stats.Median(of[k].b))
			medians[k].ds = append(medians[k].ds, stats.Median(of[k].ds))
		}
	}
	for k, m := range jobMetrics {
		of := &medians[k]
		if len(of.ds) == 0 {
			continue
		}
		row := pairedRow(m, of.a, of.b, of.ds, confidence)
		if repeated || len(pairs) > 1 && allEqual(of.a) && allEqual(of.b) && allEqual(of.ds) {
			row = repeatedRow(m, of.a, of.b, of.ds)
		}
		if changes := count.changes(k); row.Verdict == Same && changes.Sooner+changes.Later > 0 {
			row.Verdict = Mixed // only the median job is unchanged
		}
		rows = append(rows, row)
	}
	return rows, count, nil
}
