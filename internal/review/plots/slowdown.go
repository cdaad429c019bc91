package plots

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/review/figure"
)

// extend continues all lines to the shared end of the X axis.
func extend(p *figure.Panel, end float64) {
	p.X.Min, p.X.Max = 1, end
	some := false
	for i := range p.Lines {
		if points := p.Lines[i].Points; len(points) > 0 {
			some = true
			p.Lines[i].Points = append(points, figure.Point{X: end, Y: points[len(points)-1].Y})
		}
	}
	if !some {
		p.Empty = "no job with an all-reduce ran"
	}
}

// factor is the all-reduce slowdown or one of its components.
type factor struct {
	title string
	of    func(*job) float64
}

var factors = []factor{
	{"all-reduce slowdown", func(j *job) float64 { return j.allReduce }},
	{"slowdown from placement", func(j *job) float64 { return j.locality }},
	{"slowdown from contention", func(j *job) float64 { return j.contention }},
}

// slowdownCDF draws the slowdown and each component that contributes to it.
func slowdownCDF(in *runSet, _ *Options) (*Chart, error) {
	jobs, err := readAllJobs(in)
	if err != nil {
		return nil, err
	}
	c := in.chartOfTables("All-reduce slowdown by GPU-time", "A slowdown is against the job's best placement on an idle fabric. "+
		"The lines cover the jobs that ran and have an all-reduce.")
	in.compare(c, slowdowns)

	most := 1.0
	for i, f := range factors {
		p := figure.Panel{Title: f.title, X: figure.Axis{Label: "times slower", Scale: figure.Log, Format: times}, Y: figure.Axis{Label: "GPU-time (%)", Max: 100}}
		far := 1.0
		for k := range jobs {
			p.Lines = append(p.Lines, weightedLine(in.Runs[k].Label, jobs[k], f.of))
			for _, at := range p.Lines[k].Points {
				far = max(far, at.X)
			}
		}
		if most = max(most, far); far == 1 && i > 0 && most > 1 {
			c.explain(absentNotes[i])
			continue
		}
		c.Panels = append(c.Panels, p)
	}
	for i := range c.Panels {
		extend(&c.Panels[i], most)
	}
	if len(c.Panels) == 1 {
		c.Panels[0].Title = ""
	}
	c.Columns = len(c.Panels)
	if c.finding == nil && !c.HasData() {
		c.state("No job with an all-reduce ran.")
	}
	return labelBelow(c), nil
}

// absentNotes are the captions for factors that are 1 for every job.
var absentNotes = []string{"", "Placement causes no slowdown.", "Contention causes no slowdown."}

func times(v float64) string { return FormatNumber(v) + "×" }

// weightedLine is the CDF of a slowdown in percent, weighted by GPU-time.
func weightedLine(name string, jobs []job, of func(*job) float64) figure.Line {
	var have []*job
	all := 0.0
	for i := range jobs {
		if of(&jobs[i]) > 0 && jobs[i].run > 0 {
			have = append(have, &jobs[i])
		}
	}
	slices.SortStableFunc(have, func(a, b *job) int { return cmp.Compare(of(a), of(b)) })
	for _, j := range have {
		all += float64(j.gpus * j.run)
	}
	l := figure.Line{Name: name, Steps: true}
	sum := 0.0
	for i, j := range have {
		if i == 0 {
			l.Points = append(l.Points, figure.Point{X: max(1, of(j))})
		}
		if sum += float64(j.gpus * j.run); i+1 == len(have) || of(have[i+1]) > of(j) {
			l.Points = append(l.Points, figure.Point{X: max(1, of(j)), Y: min(100, 100*sum/all)})
		}
	}
	return l
}
