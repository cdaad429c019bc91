package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
)

// waits is a sorted sample of waits in seconds, +Inf for a job that never started.
type waits struct {
	name     string
	values   []float64
	cutOff   []float64 // lower bounds of those infinite values whose jobs may yet start
	gpuHours float64   // of the jobs, if readTenants has read them
}

func (w *waits) started() int {
	n, _ := slices.BinarySearch(w.values, math.Inf(1))
	return n
}

// quantile uses the nearest rank. It returns NaN for an empty sample.
func (w *waits) quantile(p int) float64 {
	if len(w.values) == 0 {
		return math.NaN()
	}
	return w.values[max(1, (p*len(w.values)+99)/100)-1]
}

// line is the CDF in percent. Shorter waits count at its start, and its end shows the share that never started.
func (w *waits) line(ends figure.Range) figure.Line {
	l := figure.Line{Name: w.name, Steps: true}
	n, all := w.started(), float64(len(w.values))
	for i, v := range w.values[:n] {
		v = max(v, ends.Low)
		if i == 0 {
			l.Points = append(l.Points, figure.Point{X: v})
		}
		if i+1 == n || w.values[i+1] > v {
			l.Points = append(l.Points, figure.Point{X: v, Y: 100 * float64(i+1) / all})
		}
	}
	if n > 0 {
		l.Points = append(l.Points, figure.Point{X: ends.High, Y: 100 * float64(n) / all})
	}
	return l
}

// Groupings returns the values of --by.
func Groupings() []string { return groupings }

var groupings = []string{"policy", "gang", "queue", "tenant", "model"}

// groupNouns has the words for the values of --by that divide a run.
var groupNouns = map[string]struct{ title, opening string }{
	"gang":   {"gang size", "jobs of"},
	"queue":  {"queue", "jobs in"},
	"tenant": {"team", "jobs of"},
	"model":  {"GPU model", "jobs on"},
}

// waitCDF draws one panel of all policies or, grouped otherwise, one per policy.
func waitCDF(in *runSet, o *Options) (*Chart, error) {
	if o.By != "" && !slices.Contains(groupings, o.By) {
		return nil, fmt.Errorf("unknown --by %q, expected one of %s", o.By, text.ListAndHint(o.By, groupings))
	}
	read := readAllJobs
	switch o.By {
	case "tenant":
		read = readTenants
	case "model":
		read = readModels
	}
	jobs, err := read(in)
	if err != nil {
		return nil, err
	}
	all := make([]waits, len(in.Runs))
	for i := range in.Runs {
		all[i] = collect(in.Runs[i].Label, jobs[i], func(*job) bool { return true })
	}
	c := in.chartOfWaits("How long jobs wait", all)
	if o.By == "" || o.By == "policy" {
		in.compare(c, p95Waits)
		c.Panels = []figure.Panel{waitPanel(all, waitRange(all))}
		if c.finding == nil && !c.HasData() {
			c.state("No job started.")
		}
		return c, nil
	}

	subsets := map[string]func([][]job) []subset{"gang": bySize, "queue": byQueue, "tenant": byTenant, "model": byModel}[o.By](jobs)
	parts := make([][]waits, len(jobs))
	for i := range jobs {
		parts[i] = collectEach(jobs[i], subsets)
	}
	c.Title, c.Columns = c.Title+", by "+groupNouns[o.By].title, across(len(parts))
	groups := lists.Map(parts, func(of []waits) []team { return lists.Map(of, waits.asTeam) })
	c.state(text.Sentence(cmp.Or(whoWaitsLongest(groups, groupNouns[o.By].opening), "no job was submitted")))
	for i := range parts {
		p := waitPanel(parts[i], waitRange(all))
		p.Ordered = o.By == "gang"
		if len(parts) > 1 {
			p.Title = all[i].name
		}
		c.Panels = append(c.Panels, p)
	}
	return labelBelow(c), nil
}

func collect(name string, jobs []job, of func(*job) bool) waits {
	w := waits{name: name}
	for i := range jobs {
		if jobs[i].hasHours && of(&jobs[i]) {
			w.gpuHours += jobs[i].gpuHours
		}
		if jobs[i].counted && of(&jobs[i]) {
			w.values = append(w.values, jobs[i].wait)
			if jobs[i].cutOff && math.IsInf(jobs[i].wait, 1) {
				w.cutOff = append(w.cutOff, jobs[i].waitSoFar)
			}
		}
	}
	slices.Sort(w.values)
	return w
}

// waitRange returns the ends of the X axis. It begins at a second, unless most waits are shorter, and ends slightly beyond the
// longest finite wait.
func waitRange(all []waits) figure.Range {
	longest, shorter, jobs := 1.0, 0, 0
	for i := range all {
		if n := all[i].started(); n > 0 {
			longest = max(longest, all[i].values[n-1])
		}
		belowASecond, _ := slices.BinarySearch(all[i].values, 1)
		shorter += belowASecond
		jobs += len(all[i].values)
	}

	r := figure.Range{Low: 1, High: 1.2 * longest}
	if 2*shorter > jobs {
		r.Low = 0
	}
	return r
}

func waitPanel(all []waits, ends figure.Range) figure.Panel {
	p := figure.Panel{
		X:      figure.Axis{Label: "wait from submit to start", Scale: figure.LogSeconds, Format: exactTime},
		Y:      figure.Axis{Label: "jobs started (%)", Max: 100},
		Guides: []figure.Guide{{Y: 95, Text: "95%"}},
	}
	n := 0
	for i := range all {
		n += all[i].started()
		p.Lines = append(p.Lines, all[i].line(ends))
	}
	if ends.Low > 0 {
		p.X.Min, p.X.Max = ends.Low, ends.High
	}
	if n == 0 {
		p.Empty = "no job started"
	}
	return p
}

// chartOfWaits returns one without panels. Its caption counts the jobs that never started.
func (set *runSet) chartOfWaits(title string, all []waits) *Chart {
	c := set.chartOfTables(title, "A wait runs from submit until all pods of the job run.")
	c.remark(unstartedRemark(all))
	return c
}

func unstartedRemark(all []waits) string {
	var missing []string
	for i := range all {
		if n := len(all[i].values) - all[i].started(); n > 0 {
			missing = append(missing, FormatNumber(float64(n))+" under "+all[i].name)
		}
	}
	if len(missing) == 0 {
		return ""
	}
	unstarted := "Never started"
	if slices.ContainsFunc(all, func(w waits) bool { return w.cutOff != nil }) {
		unstarted = "Not started by until"
	}
	return unstarted + ", so the line ends below 100%: " + ranking.Few(missing) + "."
}

// A subset is the jobs of one line.
type subset struct {
	name string
	has  func(*job) bool
}

// collectEach returns the waits of the subsets that have jobs.
func collectEach(jobs []job, subsets []subset) (parts []waits) {
	for _, s := range subsets {
		if w := collect(s.name, jobs, s.has); len(w.values) > 0 {
			parts = append(parts, w)
		}
	}
	return parts
}

// class is the job sizes (from, to], in GPUs.
type class struct {
	from, to float64
	name     string
}

// bySize splits jobs by the GPUs they ask for.
func bySize(all [][]job) (subsets []subset) {
	for _, c := range classesOf(distinct(all)) {
		subsets = append(subsets, subset{c.name, func(j *job) bool { return j.gpus > c.from && j.gpus <= c.to }})
	}
	return subsets
}

// distinct returns the sorted distinct job sizes.
func distinct(all [][]job) (sizes []float64) {
	for _, jobs := range all {
		for i := range jobs {
			if jobs[i].counted {
				sizes = append(sizes, jobs[i].gpus)
			}
		}
	}
	slices.Sort(sizes)
	return slices.Compact(sizes)
}

// maxSizes is the number of shades that a reader can distinguish.
const maxSizes = 6

// classesOf gives few sizes a class each. Otherwise the bounds are 0, 1, 8, 32, 128 and so on.
func classesOf(sizes []float64) (out []class) {
	last := -1.0
	add := func(to float64, name string) {
		out = append(out, class{last, to, name})
		last = to
	}
	if len(sizes) > 0 && sizes[0] == 0 {
		add(0, "no GPU")
		sizes = sizes[1:]
	}
	if len(sizes) <= maxSizes {
		for _, s := range sizes {
			add(s, tableprint.GPUs(s))
		}
		return out
	}
	for limit := 1.0; last < sizes[len(sizes)-1]; limit *= 4 {
		switch limit {
		case 1:
			add(1, "up to 1 GPU")
		case 4: // keep jobs within one 8-GPU host in one class
			limit = 8
			add(8, "2 to 8 GPUs")
		default:
			add(limit, FormatNumber(last+1)+" to "+tableprint.GPUs(limit))
		}
	}
	return out
}

// byQueue splits jobs by queue, busiest first.
func byQueue(all [][]job) []subset {
	queueOf := func(j *job) string { return j.queue }
	return byName(mostFrequent(all, queueOf), "other queue", queueOf)
}

// byName gives each name a subset, and merges the last names if there are more than maxLines.
func byName(names []string, otherNoun string, nameOf func(*job) string) []subset {
	named := func(name string) subset { return subset{name, func(j *job) bool { return nameOf(j) == name }} }
	if len(names) <= maxLines {
		return lists.Map(names, named)
	}
	own := names[:maxLines-1]
	isOther := func(j *job) bool { return !slices.Contains(own, nameOf(j)) }
	return append(lists.Map(own, named), subset{text.Count(len(names)-len(own), otherNoun), isOther})
}

// mostFrequent lists some names of jobs by descending number of counted jobs.
func mostFrequent(all [][]job, nameOf func(*job) string) (names []string) {
	n := map[string]int{}
	for _, jobs := range all {
		for i := range jobs {
			if !jobs[i].counted {
				continue
			}
			name := nameOf(&jobs[i])
			if n[name] == 0 {
				names = append(names, name)
			}
			n[name]++
		}
	}
	slices.SortStableFunc(names, func(a, b string) int { return n[b] - n[a] })
	return names
}

// labelBelow keeps the labels of the X axis of the lowest panels only.
func labelBelow(c *Chart) *Chart {
	columns := max(1, c.Columns)
	for i := 0; i+columns < len(c.Panels); i++ {
		c.Panels[i].X.Label = ""
	}
	return c
}
