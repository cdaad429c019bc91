package htmlreport

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// Limits on the page, in bytes, and on the work and detail of its timeline.
const (
	smallPage, smallJobs = 2_900_000, 20_000
	largePage            = 9_000_000

	detailedJobs, detailedHosts = 200_000, 20_000
	hostSamples                 = 20_000_000 // hosts x samples
	fewestTicks                 = 1000       // of a timeline by host
	groupRows, groupTicks       = 64, 2000   // of an aggregated timeline
	millisecond                 = 1_000_000
)

// row is a host, or consecutive hosts.
type row struct {
	Name  string `json:"name"`
	Rack  string `json:"rack"`
	Milli int64  `json:"milli"`
}

type layout struct {
	rows  []row
	rowOf []int32
}

// newLayout gives the hosts with GPUs about a number of rows, which span racks only if they must.
func newLayout(c *topology.Cluster, rows int) *layout {
	l := &layout{rows: []row{}, rowOf: make([]int32, len(c.Nodes))}
	var nodes []int
	for n := range c.Nodes {
		if l.rowOf[n] = -1; c.Nodes[n].Allocatable[topology.GPU] > 0 {
			nodes = append(nodes, n)
		}
	}
	rack := func(n int) string { return strings.Join(c.Nodes[n].Path, "/") }
	racks, size := lists.GroupBy(nodes, rack), max(1, (len(nodes)+rows-1)/rows)
	if len(racks) > rows {
		racks = [][]int{nodes}
	}
	for _, inRack := range racks {
		for group := range slices.Chunk(inRack, size) {
			span := func(name func(int) string) string {
				return strings.Join(slices.Compact([]string{name(group[0]), name(group[len(group)-1])}), " to ")
			}
			r := row{Name: span(func(n int) string { return c.Nodes[n].Name }), Rack: span(rack)}
			for _, n := range group {
				l.rowOf[n], r.Milli = int32(len(l.rows)), r.Milli+c.Nodes[n].Allocatable[topology.GPU]
			}
			l.rows = append(l.rows, r)
		}
	}
	return l
}

type timeline struct {
	cfg          *sim.Config
	from, to     int64
	hosts, racks *layout
	panels       []*panel
	start        time.Time // of time 0, or zero if the jobs have no dates

	hasRecordedWaits bool
	isLater          bool   // some replay differs from its stored run
	correction       string // a sentence on the likely cause, or ""

	qualifications string // of the headline, for the saved picture
}

func newTimeline(cfg *sim.Config, runs []*rundir.Run) *timeline {
	t := &timeline{cfg: cfg, hosts: newLayout(cfg.Cluster, len(cfg.Cluster.Nodes)), racks: newLayout(cfg.Cluster, groupRows)}
	if cfg.NumJobs() > 0 {
		t.from = min(cfg.Job(0).Submit, runs[0].Summary.EndNanos)
	}
	if first := &runs[0].Summary; first.Log != nil { // jobs that were running when a log began can be weeks older than its period
		period, _ := first.Metrics.Get("window.from_seconds")
		t.from = max(t.from, min(int64(period*1e9), first.EndNanos))
	}
	t.start = runs[0].Manifest.StartTime()
	for _, r := range runs {
		end := r.Summary.EndNanos
		if held, _ := r.Summary.Metrics.Get("gpus.held"); held > 0 && cfg.Until == 0 {
			end += min(max((end-t.from)/5, 60e9), sim.Never-end) // a deadlock ends the run, and must stay visible
		}
		t.to = max(t.to, end, t.from+1e9)
	}
	tickFor := func(samples int) int64 { return ceilDiv(t.to-t.from, int64(samples)*millisecond) * millisecond }
	samples := hostSamples / max(1, len(t.hosts.rows))
	tick := tickFor(max(samples, fewestTicks))
	if cfg.NumJobs()*100 <= samples { // there are fewer instants than samples
		tick = millisecond
	}
	for _, r := range runs {
		p := &panel{name: ranking.SchedulerOf(r.Manifest.Label), run: &r.Summary.Run, from: t.from, to: t.to, end: r.Summary.EndNanos,
			byRack: newSampler(t.racks, tickFor(groupTicks), true)}
		if cfg.NumJobs() <= detailedJobs && len(t.hosts.rows) <= detailedHosts {
			p.byHost = newSampler(t.hosts, tick, false)
		}
		t.panels = append(t.panels, p)
	}
	return t
}

// timelineData is the input of timeline.js. Times are seconds, or ticks after From.
type timelineData struct {
	From   float64     `json:"from"`
	To     float64     `json:"to"`
	Window []float64   `json:"window"` // shown first, unless it ends with each run
	Tick   float64     `json:"tick"`
	Rows   []row       `json:"rows"`
	Names  []string    `json:"names"` // of the listed jobs, like Milli and Submit
	Milli  []int64     `json:"milli"`
	Submit []int64     `json:"submit"` // ticks after the previous job
	Teams  []string    `json:"teams"`  // nil unless there are several
	Team   []int       `json:"team"`   // of each listed job, among Teams
	Panels []panelData `json:"panels"`

	// Start is the local date of time 0, in seconds since 1970. It is 0 if the jobs have no dates.
	Start int64 `json:"start"`

	Qualifications string `json:"qualifications"`
}

// panelData has a column per field of the segments, which compresses well. From and Job are
// differences to the previous segment.
type panelData struct {
	Name   string   `json:"name"`
	Detail string   `json:"detail"`
	End    float64  `json:"end"`
	Waits  []string `json:"waits"`  // of the listed jobs; "" for one that never started
	Counts []int    `json:"counts"` // segments by row
	From   []int64  `json:"from"`
	Ticks  []int64  `json:"ticks"`
	Job    []int32  `json:"job"`
	State  []int32  `json:"state"`
	Milli  []int32  `json:"milli"`

	Longest []longWaitData `json:"longest"` // as the rows of the page's list
}

// longWaitData is a longWait for timeline.js.
type longWaitData struct {
	Job     int     `json:"job"` // among the listed ones, or -1
	Seconds float64 `json:"seconds"`
	Reason  string  `json:"reason"`
}

// embed gives the section the most detailed timeline that fits beside the rest of the page.
func (t *timeline) embed(s *section, rest int) (err error) {
	if t.isLater {
		s.say("A later version of gangplan has made this timeline, and its replay differs from the stored run. All figures are the stored ones.")
	}
	if t.correction != "" {
		s.say(t.correction)
	}
	room := largePage - rest
	if t.cfg.NumJobs() <= smallJobs {
		room = smallPage - rest
	}
	var byHost, byRack []*sampler
	for _, p := range t.panels {
		byHost, byRack = append(byHost, p.byHost), append(byRack, p.byRack)
	}
	ticks := func(of []*sampler) int64 { return (t.to - t.from) / of[0].tick }
	for fine := !slices.Contains(byHost, nil); fine; fine = ticks(byHost) >= fewestTicks {
		if s.Timeline, err = pack(t.data(t.hosts, byHost, t.cfg.NumJobs())); err != nil || len(s.Timeline) <= room {
			s.say("Each row is a host, and its height is its GPUs." + resolution(byHost[0].tick))
			return err
		}
		coarsen(byHost, max(4, ticks(byHost)/(64*fewestTicks)))
	}
	for jobs := min(t.cfg.NumJobs(), smallJobs); ; coarsen(byRack, 2) {
		if ticks(byRack) < groupTicks/5 {
			jobs /= 2
		}
		if s.Timeline, err = pack(t.data(t.racks, byRack, jobs)); err != nil || len(s.Timeline) <= room || ticks(byRack) < 50 {
			s.say("The timeline is aggregated: each row shows the GPUs of its hosts by state, without jobs." + resolution(byRack[0].tick))
			if jobs < t.cfg.NumJobs() {
				s.say(fmt.Sprintf("The search covers the %s with the longest waits; gangplan explain covers all.", text.Count(jobs, "job")))
			}
			return err
		}
	}
}

func coarsen(samplers []*sampler, n int64) {
	for _, s := range samplers {
		s.coarsen(n)
	}
}

func resolution(tick int64) string {
	if tick == millisecond {
		return ""
	}
	return " The state is sampled every " + tableprint.Duration(seconds(tick)) + ", so shorter periods can be missing."
}

func seconds(ns int64) float64 { return float64(ns) / 1e9 }

// longestWaits returns n jobs in the order of the trace.
func (t *timeline) longestWaits(n int) []int {
	jobs, longest := make([]int, t.cfg.NumJobs()), make([]int64, t.cfg.NumJobs())
	for j := range jobs {
		jobs[j] = j
		for _, p := range t.panels {
			r := p.result
			start := r.Row(j).FirstStart
			if start < 0 {
				start = r.End
			}
			longest[j] = max(longest[j], start-r.Row(j).Submit)
		}
	}
	for _, p := range t.panels { // the page's list leads to these
		for _, w := range p.longWaits {
			longest[w.job] = math.MaxInt64
		}
	}
	slices.SortFunc(jobs, func(a, b int) int { return cmp.Or(cmp.Compare(longest[b], longest[a]), a-b) })
	slices.Sort(jobs[:n])
	return jobs[:n]
}

func (t *timeline) data(l *layout, samplers []*sampler, listed int) *timelineData {
	tick, jobs := samplers[0].tick, t.longestWaits(listed)
	d := &timelineData{From: seconds(t.from), To: seconds(t.to), Tick: seconds(tick), Rows: l.rows, Qualifications: t.qualifications}
	if w := t.panels[0].result.Window; w.Kind != sim.WindowOwn && w.From < w.To {
		d.Window = []float64{seconds(w.From), seconds(w.To)}
	}
	if !t.start.IsZero() {
		_, offset := t.start.Zone()
		d.Start = t.start.Unix() + int64(offset)
	}
	var previous int64
	for _, j := range jobs {
		job := t.cfg.Job(j)
		at := (job.Submit - t.from) / tick
		d.Names, d.Milli, d.Submit = append(d.Names, job.ID), append(d.Milli, job.TotalGPUs()), append(d.Submit, at-previous)
		previous = at
	}
	if teamOf, areSeveral := metrics.TeamsOfJobs(t.cfg); areSeveral {
		ofJobs := lists.Map(jobs, teamOf)
		d.Teams = slices.Sorted(slices.Values(lists.Distinct(ofJobs)))
		d.Team = lists.Map(ofJobs, func(team string) int { return sort.SearchStrings(d.Teams, team) })
	}
	for i, s := range samplers {
		own := t.panels[i]
		p := panelData{Name: own.name, Detail: own.detail, End: seconds(own.end), Waits: make([]string, len(jobs))}
		for k, j := range jobs {
			p.Waits[k] = own.waitText(j)
		}
		for _, w := range own.longWaits {
			p.Longest = append(p.Longest, longWaitData{slices.Index(jobs, int(w.job)), seconds(w.nanos), w.reason})
		}
		var last segment
		for _, segments := range s.rows {
			p.Counts = append(p.Counts, len(segments))
			for _, g := range segments {
				p.From, p.Ticks, p.Job = append(p.From, g.from-last.from), append(p.Ticks, g.to-g.from), append(p.Job, g.job-last.job)
				p.State, p.Milli, last = append(p.State, g.state), append(p.Milli, g.milli), g
			}
		}
		d.Panels = append(d.Panels, p)
	}
	return d
}
