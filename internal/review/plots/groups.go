package plots

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/report/figure"
)

// recorded names the waits of a log among those of runs.
const recorded = "recorded"

// backtest draws, for each gang size, the waits of the log beside those of each run.
func backtest(in *Input, _ *Options) (*figure.Chart, error) {
	jobs, err := readAllJobs(in)
	if err != nil {
		return nil, err
	}
	names, log := []string{recorded}, slices.Clone(jobs[0])
	for i, r := range in.Runs {
		t, err := r.Tables.Jobs("recorded_wait_ns")
		if err != nil {
			return nil, fmt.Errorf("%s: no recorded waits, so run it again: %w", r.Label, err)
		}
		for k := range jobs[i] {
			if jobs[i][k].counted = jobs[i][k].counted && !t.IsNull(0, k); i == 0 {
				log[k].counted, log[k].wait = jobs[i][k].counted, float64(t.Int64s(0)[k])/1e9
			}
		}
		names = append(names, r.Label)
	}
	jobs = append([][]job{log}, jobs...)
	series := func(of func(*job) bool) (out []waits) {
		for i, name := range names {
			out = append(out, collect(name, jobs[i], of))
		}
		return out
	}
	all := series(func(*job) bool { return true })
	if len(all[0].values) == 0 {
		return &figure.Chart{Title: "No job has a recorded wait", Caption: "A backtest needs a log with start times.",
			Panels: []figure.Panel{{Empty: "the trace has no start times"}}}, nil
	}
	c := &figure.Chart{Title: waitTitle(all[1:]) + "; recorded p95: " + waited(all[0].quantile(95)), Caption: waitCaption(all)}
	for _, size := range bySize(jobs) {
		if part := series(size.has); len(part[0].values) > 0 {
			p := waitPanel(part, longest(all))
			p.Title = size.name + ", " + text.Count(len(part[0].values), "job")
			c.Panels = append(c.Panels, p)
		}
	}
	c.Columns = grid(len(c.Panels))
	return labelBelow(c), nil
}

// readTenants is readAllJobs with the tenants and their GPU-hours.
func readTenants(in *Input) ([][]job, error) {
	jobs, err := readAllJobs(in)
	for i := range jobs {
		t, err := in.Runs[i].Tables.Jobs("tenant", "useful_gpu_hours", "stall_locality_gpu_hours",
			"stall_contention_gpu_hours", "lost_gpu_hours")
		if err != nil {
			return nil, err
		}
		for k := range jobs[i] {
			jobs[i][k].tenant = cmp.Or(t.Strings(0)[k], "(none)")
			for column := 1; column < len(t.Columns()); column++ {
				jobs[i][k].gpuHours += t.Float64s(column)[k]
			}
		}
	}
	return jobs, err
}

// tenants draws the GPU-hours and the p95 wait of the largest tenants.
func tenants(in *Input, _ *Options) (*figure.Chart, error) {
	jobs, err := readTenants(in)
	if err != nil {
		return nil, err
	}
	subsets := byTenant(jobs)
	names := lists.Map(subsets, func(s subset) string { return s.name })
	hours, wait := &figure.Bars{Grouped: true, Categories: names}, &figure.Bars{Grouped: true, Categories: names}
	runs, parts := make([]waits, len(jobs)), make([][]waits, len(jobs))
	for i, r := range in.Runs {
		runs[i].name = r.Label
		h, w := figure.Layer{Name: r.Label}, figure.Layer{Name: r.Label}
		for _, s := range subsets {
			part := collect(s.name, jobs[i], s.has)
			h.Values, h.Texts = append(h.Values, part.gpuHours), append(h.Texts, number(part.gpuHours))
			length, label := 0.0, ""
			if len(part.values) > 0 {
				if parts[i], label = append(parts[i], part), part.tailText(); !math.IsInf(part.quantile(95), 1) {
					length = part.quantile(95) / 3600
				}
			}
			w.Values, w.Texts = append(w.Values, length), append(w.Texts, label)
		}
		hours.Layers, wait.Layers = append(hours.Layers, h), append(wait.Layers, w)
	}
	c := &figure.Chart{Columns: 2, Title: partsTitle(runs, parts),
		Caption: "Left: GPU-hours of running jobs, with stalls and lost progress. Right: p95 wait from submit to start.",
		Panels: []figure.Panel{
			{Title: "GPU-hours", X: figure.Axis{Label: "GPU-hours"}, Y: figure.Axis{Label: "tenant"}, Bars: hours},
			{Title: "p95 wait", X: figure.Axis{Label: "hours"}, Bars: wait},
		}}
	if len(names) == 0 {
		c.Columns, c.Panels = 1, []figure.Panel{{Empty: "no job was submitted"}}
	}
	return c, nil
}

// byTenant splits jobs by tenant, with most GPU-hours first.
func byTenant(all [][]job) []subset {
	sums := map[string]float64{}
	for _, jobs := range all {
		for i := range jobs {
			if jobs[i].counted {
				sums[jobs[i].tenant] += jobs[i].gpuHours
			}
		}
	}
	names := slices.Sorted(maps.Keys(sums))
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(sums[b], sums[a]) })
	return byName(names, "other tenant", func(j *job) string { return j.tenant })
}
