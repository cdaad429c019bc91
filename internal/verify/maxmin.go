package verify

import (
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/engine/flow"
	"github.com/gangplan/gangplan/testdata"
)

// flowTolerance is relative: the recorded times have nine decimals, and a round of
// sharing here rounds down to whole bytes per second.
const flowTolerance = 1e-6

var maxMin = Suite{
	Name: "maxmin",
	Doc:  "contention: flow; finish times of flows that share links by max-min, recorded from SimGrid; relative 1e-6",
	Run:  recordedSuite(testdata.SimGrid, (*flowCase).check),
}

var ringJobs = Suite{
	Name: "ring-jobs",
	Doc:  "contention: flow; ends of the iterations of training jobs that share a fabric, recorded from SimGrid; relative 1e-6",
	Run:  recordedSuite(testdata.SimGridJobs, (*jobsCase).outcome),
}

type recordedLink struct {
	ID   int32 `json:"id"`
	Rate int64 `json:"bandwidth_Bps"`
}

// flowCase is one line of the file of flows.
type flowCase struct {
	Case  string         `json:"case"`
	Links []recordedLink `json:"links"`
	Flows []struct {
		Route  []int32 `json:"route"`
		Bytes  int64   `json:"size_B"`
		Start  float64 `json:"start_s"`
		Finish float64 `json:"finish_s"`
	} `json:"flows"`
}

func (c *flowCase) check() (Outcome, error) {
	capacity, err := capacities(c.Links)
	if err != nil {
		return Outcome{}, err
	}
	flows, want := make([]flow.Flow, len(c.Flows)), make([]float64, len(c.Flows))
	for i, f := range c.Flows {
		if err := checkRoute(f.Route, capacity); err != nil {
			return Outcome{}, err
		}
		flows[i] = flow.Flow{Route: f.Route, Bytes: f.Bytes, Start: picos(f.Start)}
		want[i] = f.Finish
	}
	return compareTimes(c.Case, want, flow.Finish(capacity, flows)), nil
}

// jobsCase is one line of the file of jobs.
type jobsCase struct {
	Case  string         `json:"case"`
	Links []recordedLink `json:"links"`
	Jobs  []recordedJob  `json:"jobs"`
}

type recordedJob struct {
	Hosts      []string `json:"hosts"` // in rank order
	Bytes      int64    `json:"allreduce_bytes"`
	Compute    float64  `json:"compute_s"`
	Start      float64  `json:"start_s"`
	Iterations int      `json:"iterations"`
	Flows      []struct {
		Bytes int64   `json:"size_B"`
		Route []int32 `json:"route"`
	} `json:"flows"`
	Ends []float64 `json:"iteration_end_s"`
}

func (c *jobsCase) outcome() (Outcome, error) {
	capacity, err := capacities(c.Links)
	if err != nil {
		return Outcome{}, err
	}
	jobs := make([]flow.Job, len(c.Jobs))
	var want []float64
	for i := range c.Jobs {
		r := &c.Jobs[i]
		if r.Iterations < 1 {
			return Outcome{}, fmt.Errorf("job %d: expected at least one iteration", i)
		}
		jobs[i] = flow.Job{Start: picos(r.Start), Compute: []int64{picos(r.Compute)}, Iterations: r.Iterations}
		for _, f := range r.Flows {
			if err := checkRoute(f.Route, capacity); err != nil {
				return Outcome{}, err
			}
			jobs[i].Edges = append(jobs[i].Edges, flow.Edge{Route: f.Route, Bytes: f.Bytes})
		}
		want = append(want, r.Ends...)
	}
	got := slices.Concat(flow.Iterations(capacity, jobs, flow.Never)...)
	return compareTimes(c.Case, want, got), nil
}

// compareTimes checks the worst relative error against flowTolerance.
func compareTimes(id string, want []float64, got []int64) Outcome {
	o := Outcome{ID: id, Verdict: Within}
	if len(want) != len(got) {
		o.Verdict, o.Reason = Outside, fmt.Sprintf("%d times instead of %d", len(got), len(want))
		o.Want, o.Got = len(want), len(got)
		return o
	}
	for i := range want {
		if e := math.Abs(float64(got[i])/1e12/want[i] - 1); !(e <= o.Error) {
			o.Error = e
			o.Want, o.Got = want[i], float64(got[i])/1e12
		}
	}
	if !(o.Error <= flowTolerance) {
		o.Verdict, o.Reason = Outside, fmt.Sprintf("off by %.2g", o.Error)
	}
	return o
}

// capacities lists the rates of the links by their id, which must be their position.
func capacities(links []recordedLink) ([]int64, error) {
	out := make([]int64, len(links))
	for i, l := range links {
		if l.ID != int32(i) || l.Rate <= 0 {
			return nil, fmt.Errorf("link %d: expected the id %d and a rate above 0", l.ID, i)
		}
		out[i] = l.Rate
	}
	return out, nil
}

func checkRoute(route []int32, capacity []int64) error {
	for _, l := range route {
		if l < 0 || int(l) >= len(capacity) {
			return fmt.Errorf("a route over link %d of %d", l, len(capacity))
		}
	}
	return nil
}

func picos(seconds float64) int64 { return int64(math.Round(seconds * 1e12)) }
