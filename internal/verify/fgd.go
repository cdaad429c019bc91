package verify

import (
	"context"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/fragmentation"
	"github.com/gangplan/gangplan/testdata"
)

var fgd = Suite{
	Name: "fgd",
	Doc:  "the fragmentation study of ATC'23, run by run; --data is the folder of the openb node and pod lists",
	Run:  runFGD,
}

// fgdCase is one published run. Its maps are keyed by the percentage of GPUs requested.
type fgdCase struct {
	ID       string             `json:"id"`
	Workload string             `json:"workload"`
	Policy   string             `json:"policy"`
	Seed     int64              `json:"seed"`
	Ratio    float64            `json:"tune_ratio"`
	Exact    bool               `json:"exact"`
	Alloc    map[string]float64 `json:"alloc_pct"`
	Amount   map[string]float64 `json:"frag_amount_pct"`
	FragPct  map[string]float64 `json:"frag_ratio_pct"`

	simulated []fragmentation.Point // of a random run
}

// fgdCases reads a file of published runs, or those shipped.
func fgdCases(file string, unreadable *[]Outcome) (cases []fgdCase, err error) {
	err = eachCase(file, testdata.FGD, unreadable, decoding(func(c *fgdCase) error {
		cases = append(cases, *c)
		return nil
	}))
	return cases, err
}

func runFGD(o Options) ([]Outcome, error) {
	var unreadable []Outcome
	cases, err := fgdCases(o.Cases, &unreadable)
	if err != nil {
		return nil, err
	}
	s := fgdStudy{data: o.Data, workloads: map[string]*fragmentation.Workload{}, skip: map[string]string{}}
	for _, c := range cases {
		if err := s.load(c.Workload); err != nil {
			return nil, err
		}
	}
	outcomes := make([]Outcome, len(cases))
	err = study.Each(context.Background(), len(cases), 0, func(_ context.Context, i int) error {
		outcomes[i] = s.check(&cases[i])
		return nil
	})
	checkMeans(cases, outcomes)
	return append(unreadable, outcomes...), err
}

// fgdStudy caches the workloads of a folder and the reasons for skipping them.
type fgdStudy struct {
	data      string
	workloads map[string]*fragmentation.Workload
	skip      map[string]string
}

// load reads a workload once. A missing file skips its cases; an unreadable one is an error.
func (s *fgdStudy) load(name string) error {
	if s.workloads[name] != nil || s.skip[name] != "" {
		return nil
	}
	if s.data == "" {
		s.skip[name] = "no data: give the folder that has " + fragmentation.NodeList + " and " + name
		return nil
	}
	for _, file := range []string{fragmentation.NodeList, name} {
		if _, err := os.Stat(filepath.Join(s.data, file)); err != nil {
			s.skip[name] = fmt.Sprintf("no data: %v", err)
			return nil
		}
	}
	var err error
	s.workloads[name], err = fragmentation.Open(s.data, name)
	return err
}

// check runs one case and compares every column.
func (s *fgdStudy) check(c *fgdCase) Outcome {
	if why := s.skip[c.Workload]; why != "" {
		return Outcome{ID: c.ID, Verdict: Skipped, Reason: why}
	}
	if !slices.Contains(fragmentation.Policies(), c.Policy) {
		return Outcome{ID: c.ID, Verdict: Skipped, Reason: fmt.Sprintf("policy %q is not known", c.Policy)}
	}
	points := s.workloads[c.Workload].Run(c.Policy, c.Seed, c.Ratio).Points()
	if !c.Exact {
		c.simulated = points
		return c.compare(points, singleRun, Within)
	}
	return c.compare(points, fgdBound{1e-9, 1e-9, 1e-9}, Equal)
}

// fgdBound is a tolerance in percentage points.
type fgdBound struct{ alloc, amount, ratio float64 }

// Tolerances for random runs, which even the original cannot reproduce. The allocation bounds
// follow the study's spread. Fragmentation varies too much on steep curves to be bounded.
var (
	singleRun = fgdBound{alloc: 1.6, amount: math.Inf(1), ratio: math.Inf(1)}
	tenSeeds  = fgdBound{alloc: 0.5, amount: math.Inf(1), ratio: math.Inf(1)}
)

// compare checks every published column against its bound.
func (c *fgdCase) compare(points []fragmentation.Point, b fgdBound, verdict Verdict) Outcome {
	out := Outcome{ID: c.ID, Verdict: verdict}
	for _, column := range []struct {
		name  string
		want  map[string]float64
		bound float64
		got   func(fragmentation.Point) float64
	}{
		{"alloc_pct", c.Alloc, b.alloc, func(p fragmentation.Point) float64 { return p.Allocated }},
		{"frag_amount_pct", c.Amount, b.amount, func(p fragmentation.Point) float64 { return p.FragmentAmount }},
		{"frag_ratio_pct", c.FragPct, b.ratio, func(p fragmentation.Point) float64 { return p.FragmentRatio }},
	} {
		for _, key := range slices.Sorted(maps.Keys(column.want)) {
			got, err := pointAt(points, key, column.got)
			difference := math.Abs(got - column.want[key])
			if err == nil && difference <= column.bound {
				continue
			}
			return Outcome{ID: c.ID, Verdict: Outside, Error: difference, Want: column.want[key], Got: got,
				Reason: fmt.Sprintf("%s at %s%%: want %v, got %v", column.name, key, column.want[key], got)}
		}
	}
	return out
}

// pointAt returns a column at a percentage; NaN and an error if the run has none there.
func pointAt(points []fragmentation.Point, key string, column func(fragmentation.Point) float64) (float64, error) {
	q, err := strconv.Atoi(key)
	if err != nil {
		return math.NaN(), err
	}
	if p := lists.Find(points, func(p *fragmentation.Point) bool { return p.Arrived == q }); p != nil {
		return column(*p), nil
	}
	return math.NaN(), fmt.Errorf("nothing arrived at %d%%", q)
}

// checkMeans applies the tighter bound to the mean of each workload's random runs. A violation is
// reported on the group's first run.
func checkMeans(cases []fgdCase, outcomes []Outcome) {
	groups := map[string][]int{}
	for i := range cases {
		if !cases[i].Exact && outcomes[i].Verdict == Within {
			groups[cases[i].Workload+" "+cases[i].Policy] = append(groups[cases[i].Workload+" "+cases[i].Policy], i)
		}
	}
	const few = 10
	for _, members := range groups {
		if len(members) < few {
			continue
		}
		for _, key := range slices.Sorted(maps.Keys(cases[members[0]].Alloc)) {
			if d := meanDifference(cases, members, key); !(math.Abs(d) <= tenSeeds.alloc) {
				first := &outcomes[members[0]]
				first.Verdict, first.Error = Outside, d
				first.Reason = fmt.Sprintf("alloc_pct at %s%%: the mean of %d seeds is off by %v", key, len(members), d)
			}
		}
	}
}

// meanDifference returns the mean of simulated minus published allocation at a percentage.
func meanDifference(cases []fgdCase, members []int, key string) float64 {
	sum := 0.0
	for _, i := range members {
		got, err := pointAt(cases[i].simulated, key, func(p fragmentation.Point) float64 { return p.Allocated })
		if err != nil {
			return math.NaN()
		}
		sum += got - cases[i].Alloc[key]
	}
	return sum / float64(len(members))
}
