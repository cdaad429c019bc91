package plots

import (
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/sim"
)

// bins are the histogram's inclusive upper bounds, in requeues per job.
var bins = []struct {
	name string
	most int64
}{{"1", 1}, {"2", 2}, {"3 to 4", 4}, {"5 to 8", 8}, {"9 to 16", 16}, {"17 to 64", 64}, {"more", 1 << 62}}

// requeues draws a histogram of requeues and the evictions by cause.
func requeues(in *runSet, _ *Options) (*Chart, error) {
	jobs, err := readAllJobs(in)
	if err != nil {
		return nil, err
	}
	how, why := jobsByRequeues(in, jobs), evictionsByCause(in, jobs)
	c := in.chartOfTables("Requeues and their causes", "")
	c.Columns = 2
	if slices.ContainsFunc(in.rows(), func(r row) bool { return requeued.read(r).value > 0 }) || len(how.Categories) > 0 {
		in.compare(c, requeued)
	} else {
		c.state("No job was requeued.")
	}

	left := figure.Panel{Title: "requeues per job", X: figure.Axis{Label: "jobs", Whole: true}, Y: figure.Axis{Label: "requeues of a job"}, Bars: how}
	right := figure.Panel{Title: "eviction causes", X: figure.Axis{Label: "evictions", Whole: true}, Bars: why}
	if len(how.Categories) == 0 {
		left = figure.Panel{Title: "requeues per job", Empty: "no job was requeued"}
	}
	if len(why.Categories) == 0 {
		right = figure.Panel{Title: "eviction causes", Empty: "no job was evicted"}
	}
	c.Panels = []figure.Panel{left, right}
	return c, nil
}

// byRun builds bars grouped by run. It drops trailing empty categories, or all if trim is set.
func byRun(in *runSet, names []string, of func(category, run int) int64, trim bool) *figure.Bars {
	b := &figure.Bars{Grouped: true}
	any := func(k int) bool {
		for i := range in.Runs {
			if of(k, i) > 0 {
				return true
			}
		}
		return false
	}
	last := len(names) - 1
	for last >= 0 && !any(last) {
		last--
	}
	b.Layers = make([]figure.Layer, len(in.Runs))
	for i := range in.Runs {
		b.Layers[i] = figure.Layer{Name: in.Runs[i].Label, Texts: []string{}}
	}
	for k := 0; k <= last; k++ {
		if trim && !any(k) {
			continue
		}
		b.Categories = append(b.Categories, names[k])
		for i := range in.Runs {
			n := of(k, i)
			b.Layers[i].Values = append(b.Layers[i].Values, float64(n))
			text := ""
			if n > 0 {
				text = FormatNumber(float64(n))
			}
			b.Layers[i].Texts = append(b.Layers[i].Texts, text)
		}
	}
	return b
}

func jobsByRequeues(in *runSet, jobs [][]job) *figure.Bars {
	counts := make([][]int64, len(jobs))
	names := make([]string, len(bins))
	for i := range jobs {
		counts[i] = make([]int64, len(bins))
		for k := range jobs[i] {
			if n := jobs[i][k].requeues; n > 0 {
				bin := 0
				for n > bins[bin].most {
					bin++
				}
				counts[i][bin]++
			}
		}
	}
	for k := range bins {
		names[k] = bins[k].name
	}
	return byRun(in, names, func(k, i int) int64 { return counts[i][k] }, false)
}

func evictionsByCause(in *runSet, jobs [][]job) *figure.Bars {
	counts := make([][sim.NumCauses]int64, len(jobs))
	for i := range jobs {
		for k := range jobs[i] {
			for c, n := range jobs[i][k].evictions {
				counts[i][c] += n
			}
		}
	}
	names := make([]string, sim.NumCauses)
	for c := range sim.NumCauses {
		names[c] = metrics.CauseLabel(c)
	}
	return byRun(in, names, func(k, i int) int64 { return counts[i][k] }, true)
}
