package plots

import (
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/report/figure"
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

// line is the CDF in percent. It extends to end, which shows the share that never started.
func (w *waits) line(end float64) figure.Line {
	l := figure.Line{Name: w.name, Steps: true}
	n, all := w.started(), float64(len(w.values))
	for i, v := range w.values[:n] {
		if i == 0 {
			l.Points = append(l.Points, figure.Point{X: v})
		}
		if i+1 == n || w.values[i+1] > v {
			l.Points = append(l.Points, figure.Point{X: v, Y: 100 * float64(i+1) / all})
		}
	}
	if n > 0 {
		l.Points = append(l.Points, figure.Point{X: end, Y: 100 * float64(n) / all})
	}
	return l
}

// Groupings returns the values of --by.
func Groupings() []string { return groupings }

var groupings = []string{"policy", "gang", "queue", "tenant", "model"}

// waitCDF draws one panel of all policies or, grouped otherwise, one per policy.
func waitCDF(in *Input, o *Options) (*figure.Chart, error) {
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
	c := &figure.Chart{Caption: waitCaption(all)}
	if o.By == "" || o.By == "policy" {
		c.Title = waitTitle(all)
		c.Panels = []figure.Panel{waitPanel(all, longest(all))}
		return c, nil
	}
	subsets := map[string]func([][]job) []subset{"gang": bySize, "queue": byQueue, "tenant": byTenant, "model": byModel}[o.By](jobs)
	parts := make([][]waits, len(jobs))
	for i := range jobs {
		parts[i] = collectEach(jobs[i], subsets)
	}
	c.Title, c.Columns = partsTitle(all, parts), grid(len(parts))
	for i := range parts {
		p := waitPanel(parts[i], longest(all))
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

// longest returns the end of the X axis, slightly beyond the longest finite wait.
func longest(all []waits) float64 {
	end := 1.0
	for i := range all {
		if n := all[i].started(); n > 0 {
			end = max(end, all[i].values[n-1])
		}
	}
	return 1.2 * end
}

func waitPanel(all []waits, end float64) figure.Panel {
	p := figure.Panel{
		X:      figure.Axis{Label: "wait from submit to start", Scale: figure.LogSeconds, Format: span},
		Y:      figure.Axis{Label: "jobs started (%)", Max: 100},
		Guides: []figure.Guide{{Y: 95, Text: "95%"}},
	}
	n := 0
	for i := range all {
		n += all[i].started()
		p.Lines = append(p.Lines, all[i].line(end))
	}
	if n == 0 {
		p.Empty = "no job started"
	}
	return p
}

func waitTitle(all []waits) string {
	entries := make([]titleValue, len(all))
	never := 0
	for i := range all {
		q := all[i].quantile(95)
		if math.IsNaN(q) {
			return "No job was submitted"
		}
		if math.IsInf(all[i].leastTail(), 1) {
			never++
		}
		entries[i] = titleValue{all[i].name, all[i].tailText(), q}
	}
	if never == len(all) {
		for i := range all {
			share := float64(all[i].started()) / float64(len(all[i].values))
			entries[i] = titleValue{all[i].name, percent(share), -share}
		}
		return "Jobs that ever start: " + listValues(entries)
	}
	return "Wait, p95: " + listValues(entries)
}

// partsTitle names the group with the longest p95 wait.
func partsTitle(all []waits, parts [][]waits) string {
	entries := make([]titleValue, len(parts))
	for i := range parts {
		if len(parts[i]) == 0 {
			return "No job was submitted"
		}
		worst := parts[i][0]
		for _, p := range parts[i] {
			if p.quantile(95) > worst.quantile(95) {
				worst = p
			}
		}
		entries[i] = titleValue{all[i].name, worst.tailText() + " (" + worst.name + ")", worst.quantile(95)}
	}
	return "Longest p95 wait: " + listValues(entries)
}

// waitCaption defines the sample and counts the jobs that never started.
func waitCaption(all []waits) string {
	caption := fmt.Sprintf("Over all %s, from submit until all pods of the job run.", text.Count(len(all[0].values), "job"))
	if i := slices.IndexFunc(all, func(w waits) bool { return len(w.values) != len(all[0].values) }); i >= 0 {
		caption = "Over all jobs submitted, from submit until all pods of the job run."
	}
	var missing []string
	for i := range all {
		if n := len(all[i].values) - all[i].started(); n > 0 {
			missing = append(missing, number(float64(n))+" under "+all[i].name)
		}
	}
	if len(missing) == 0 {
		return caption
	}
	unstarted := " Never started"
	if slices.ContainsFunc(all, func(w waits) bool { return w.cutOff != nil }) {
		unstarted = " Not started by until"
	}
	return caption + unstarted + ", so the line ends below 100%: " + text.List(missing) + "."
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
			add(limit, number(last+1)+" to "+tableprint.GPUs(limit))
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
func labelBelow(c *figure.Chart) *figure.Chart {
	columns := max(1, c.Columns)
	for i := 0; i+columns < len(c.Panels); i++ {
		c.Panels[i].X.Label = ""
	}
	return c
}
