package plots

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// recorded names the waits of a log among those of runs.
const recorded = "recorded"

// backtest draws, for each gang size, the waits of the log beside those of each run.
func backtest(in *runSet, _ *Options) (*Chart, error) {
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
		return NewChart("No job has a recorded wait", "A backtest needs a log with start times.", figure.Panel{Empty: "the trace has no start times"}), nil
	}

	// The brief compares the jobs with GPUs, if the log has others too.
	c := in.chartOfWaits("Recorded and simulated waits, by gang size", all)
	logged := collect(recorded, log, func(j *job) bool { return j.gpus > 0 || !in.Runs[0].Summary.HasJobsWithoutGPUs() })
	in.compare(c, p95Waits)
	if len(logged.values) > 0 { // a sentence of its own, since the changes of a what-if begin the title
		if c.finding == nil {
			c.state(c.Title + ".")
		}
		inLog := answer.SlideSentence{Text: "The log's p95 wait was " + waited(logged.quantile(95)) + ".", Qualifies: true}
		c.finding = append(c.finding, inLog)
	}

	for _, size := range bySize(jobs) {
		if part := series(size.has); len(part[0].values) > 0 {
			p := waitPanel(part, waitRange(all))
			p.Title = size.name + ", " + text.Count(len(part[0].values), "job")
			c.Panels = append(c.Panels, p)
		}
	}
	c.Columns = across(len(c.Panels))
	return labelBelow(c), nil
}

// readTenants is readAllJobs with the teams and their GPU-hours.
func readTenants(in *runSet) ([][]job, error) {
	jobs, err := readAllJobs(in)
	for i := range jobs {
		t, err := in.Runs[i].Tables.Jobs("tenant", "useful_gpu_hours", "stall_locality_gpu_hours",
			"stall_contention_gpu_hours", "lost_gpu_hours")
		if err != nil {
			return nil, err
		}
		for k := range jobs[i] {
			jobs[i][k].tenant = cmp.Or(t.Strings(0)[k], NoTeam)
			for column := 1; column < len(t.Columns()); column++ {
				jobs[i][k].gpuHours += t.Float64s(column)[k]
			}
		}
		if hasTenants := slices.ContainsFunc(t.Strings(0), func(name string) bool { return name != "" }); !hasTenants {
			useQueuesAsTeams(&in.Runs[i], jobs[i])
		}
	}
	return jobs, err
}

// byTenant splits jobs by tenant, with most GPU-hours first.
func byTenant(all [][]job) []subset {
	sums := map[string]float64{}
	for _, jobs := range all {
		for i := range jobs {
			if jobs[i].hasHours {
				sums[jobs[i].tenant] += jobs[i].gpuHours
			}
		}
	}
	names := slices.Sorted(maps.Keys(sums))
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Compare(sums[b], sums[a]) })
	return byName(names, "other team", func(j *job) string { return j.tenant })
}

// readModels is readAllJobs with the GPU model that each job needs.
func readModels(in *runSet) ([][]job, error) {
	jobs, err := readAllJobs(in)
	if err != nil {
		return nil, err
	}

	for i, r := range in.Runs {
		if r.Summary.ModelLoads == nil && len(r.Summary.Models) > 1 {
			return nil, fmt.Errorf("%s: it was stored without the GPU models that its jobs need: run it again", r.Label)
		}
		if r.Summary.ModelLoads == nil {
			return nil, fmt.Errorf("%s: its cluster has only one GPU model: leave out --by model", r.Label)
		}

		t, err := r.Tables.Jobs("needed_gpu_model")
		if err != nil {
			return nil, err
		}
		for k, model := range t.Strings(0) {
			jobs[i][k].model = cmp.Or(modelTitle(model), "no GPU")
		}
	}
	return jobs, nil
}

// byModel splits jobs by the GPU model that they need, with most jobs first.
func byModel(all [][]job) []subset {
	modelOf := func(j *job) string { return j.model }
	return byName(mostFrequent(all, modelOf), "other model", modelOf)
}
