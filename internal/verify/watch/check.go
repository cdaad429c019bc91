package watch

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/duration"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// Tolerance bounds the difference of two times: PerMille of the time since the job's submission,
// plus Absolute nanoseconds.
type Tolerance struct {
	PerMille int64
	Absolute int64
}

// DefaultTolerance is 10 % plus 250 ms.
var DefaultTolerance = Tolerance{100, 250 * int64(time.Millisecond)}

// ParseTolerance reads a tolerance such as 10%+250ms, 5% or 1s.
func ParseTolerance(text string) (t Tolerance, err error) {
	for _, part := range strings.Split(text, "+") {
		part = strings.TrimSpace(part)
		percent, isPart := strings.CutSuffix(part, "%")
		if isPart {
			var p float64
			p, err = strconv.ParseFloat(strings.TrimSpace(percent), 64)
			if !(p >= 0 && p <= 1000) {
				err = strconv.ErrRange
			}
			t.PerMille += int64(math.Round(p * 10))
		} else {
			var d int64
			d, err = duration.Parse(part)
			lacksUnit := d > 0 && !strings.ContainsFunc(part, unicode.IsLetter) // 10 may mean 10%
			if lacksUnit || d > int64(24*time.Hour) {
				err = strconv.ErrRange
			}
			t.Absolute += d
		}
		if err != nil {
			return t, fmt.Errorf("%q: expected a percentage, a duration or both, such as 10%%+250ms", text)
		}
	}
	return t, nil
}

// String writes the tolerance as ParseTolerance reads it.
func (t Tolerance) String() string {
	return strconv.FormatFloat(float64(t.PerMille)/10, 'f', -1, 64) + "%+" + time.Duration(t.Absolute).String()
}

// of returns the tolerance for an event that happens since nanoseconds after submission.
func (t Tolerance) of(since int64) int64 {
	return max(since, 0)/1000*t.PerMille + t.Absolute
}

// Verdict is the result of one comparison.
type Verdict string

// Exact values are Equal or Outside. Times are Within their tolerance or Outside.
const (
	Equal   Verdict = "equal"
	Within  Verdict = "within"
	Outside Verdict = "outside"
)

// Line is one compared value as text. Times are also given in seconds.
type Line struct {
	What       string   `json:"what"`
	Cluster    string   `json:"cluster"`
	Model      string   `json:"gangplan"`
	At         *float64 `json:"cluster_seconds,omitempty"`
	ModelAt    *float64 `json:"gangplan_seconds,omitempty"`
	Difference *float64 `json:"difference_seconds,omitempty"`
	Tolerance  *float64 `json:"tolerance_seconds,omitempty"`
	Verdict    Verdict  `json:"verdict"`
	Detail     string   `json:"detail,omitempty"`
}

// JobLines holds the compared values of one job.
type JobLines struct {
	Job   string `json:"job"`
	Lines []Line `json:"lines"`
}

// Outside reports whether any line has the verdict Outside.
func (j *JobLines) Outside() bool {
	return slices.ContainsFunc(j.Lines, func(l Line) bool { return l.Verdict == Outside })
}

// Comparison is the result of comparing a cluster's record with a simulation of the same jobs.
type Comparison struct {
	Seconds   float64    `json:"seconds"` // length of the record
	Tolerance string     `json:"tolerance"`
	Order     *Line      `json:"admission_order,omitempty"`
	Jobs      []JobLines `json:"jobs"`

	OnlyCluster []string `json:"only_in_record"` // jobs that the scenario does not have
	OnlyModel   []string `json:"only_in_scenario"`
	Notes       []string `json:"notes"`

	Equal   int `json:"equal"`
	Within  int `json:"within"`
	Outside int `json:"outside"` // lines, and jobs that only one side has
}

type comparer struct {
	watched   *Watched
	run       *Replay
	tolerance Tolerance
	coarse    bool // some times are whole seconds
	sameNames bool // the cluster's node names are the scenario's
	lines     []Line
	submitted int64
}

// Compare compares the record with a replay of the same jobs.
func (w *Watched) Compare(run *Replay, tolerance Tolerance) *Comparison {
	c := &comparer{watched: w, run: run, tolerance: tolerance, coarse: w.Coarse, sameNames: run.knowsNodes(w)}
	out := &Comparison{Seconds: seconds(w.End), Tolerance: tolerance.String(), OnlyCluster: append([]string{}, w.Others...),
		OnlyModel: append([]string{}, run.missing...), Notes: append(append([]string{}, w.Notes...), run.notes...)}
	if c.coarse {
		out.Tolerance += "+1s"
	}
	if len(w.Decisions) > 0 || len(run.Long.Decisions) > 0 {
		line := c.order()
		out.Order = &line
		out.count(line.Verdict)
	}
	for i := range w.Jobs {
		j := JobLines{Job: w.Jobs[i].Name, Lines: c.job(&w.Jobs[i])}
		for _, l := range j.Lines {
			out.count(l.Verdict)
		}
		out.Jobs = append(out.Jobs, j)
	}
	out.Outside += len(out.OnlyCluster) + len(out.OnlyModel)
	return out
}

func (c *Comparison) count(v Verdict) {
	switch v {
	case Equal:
		c.Equal++
	case Within:
		c.Within++
	default:
		c.Outside++
	}
}

func seconds(ns int64) float64 { return float64(ns) / 1e9 }

func (c *comparer) job(j *Job) []Line {
	m := c.run.Long.job(j.Name)
	c.lines, c.submitted = nil, j.Submit
	c.times("admitted", j.AdmittedAt(), m.AdmittedAt())
	if len(j.Admissions) > 0 {
		c.exact("pods admitted", list(c.sizes(j, m)), list(c.sizes(m, j)))
	}
	c.assignments(j, m)
	c.evictions(j.Evictions, m.Evictions)
	if counts := c.requeues(j); counts != nil || c.requeues(m) != nil {
		c.exact("requeue count", list(counts), list(c.requeues(m)))
	}
	c.times("may return", c.requeueTimes(j), c.requeueTimes(m))
	c.times("deactivated", j.Deactivated, m.Deactivated)
	if !c.watched.NoPods {
		c.exact("most pods bound", strconv.Itoa(int(j.MaxBound())), c.mostBound(j, m))
		c.times("all pods ready", j.AllReady, m.AllReady)
		c.times("work done", j.RunComplete, m.RunComplete)
	}
	c.times("finished", j.ends(), m.ends())
	c.end(j)
	return c.lines
}

// ends returns the finish times of the Workload, or of the Job if there is no Workload.
func (j *Job) ends() []int64 {
	if j.WorkloadCreated == Never {
		return j.JobComplete
	}
	return j.Finished
}

// requeueTimes returns the job's requeueAt times. Those after the end of the record are omitted,
// because a run reports one only when the backoff ends.
func (c *comparer) requeueTimes(j *Job) (list []int64) {
	for _, q := range j.Requeues {
		if q.Until != Never && !c.mayBeUnrecorded(q.Until) {
			list = append(list, q.Until)
		}
	}
	return list
}

// mayBeUnrecorded reports whether a simulated event is so late that the real one may have happened
// after the record ended.
func (c *comparer) mayBeUnrecorded(at int64) bool { return at > c.watched.End-c.allowance(at) }

// allowance returns the tolerance for a time of the current job.
func (c *comparer) allowance(at int64) int64 {
	a := c.tolerance.of(at - c.submitted)
	if c.coarse {
		a += int64(time.Second)
	}
	return a
}

func (c *comparer) exact(what, cluster, model string) {
	v := Equal
	if cluster != model {
		v = Outside
	}
	c.lines = append(c.lines, Line{What: what, Cluster: cluster, Model: model, Verdict: v})
}

// times compares two lists of times pairwise.
func (c *comparer) times(what string, cluster, model []int64) {
	for i := range max(len(cluster), len(model)) {
		at, modelAt := Never, Never
		if i < len(cluster) {
			at = cluster[i]
		}
		if i < len(model) {
			modelAt = model[i]
		}
		c.time(numbered(what, i, max(len(cluster), len(model))), at, modelAt)
	}
}

// numbered adds an ordinal to the label of a repeated event.
func numbered(what string, i, of int) string {
	if of > 1 {
		return fmt.Sprintf("%s (%d)", what, i+1)
	}
	return what
}

// time compares two times, either of which may be Never.
func (c *comparer) time(what string, at, model int64) {
	if at == Never && c.mayBeUnrecorded(model) {
		return
	}
	l := Line{What: what, Cluster: c.formatTime(at), Model: c.formatTime(model), Verdict: Outside}
	if at != Never {
		l.At = new(seconds(at))
	}
	if model != Never {
		l.ModelAt = new(seconds(model))
	}
	if at != Never && model != Never {
		l.Difference, l.Tolerance = new(seconds(model-at)), new(seconds(c.allowance(at)))
		if d := max(model-at, at-model); d <= c.allowance(at) {
			l.Verdict = Within
		}
	}
	c.lines = append(c.lines, l)
}

// formatTime writes a time in seconds, to the precision of the record.
func (c *comparer) formatTime(at int64) string {
	switch {
	case at == Never:
		return "never"
	case c.coarse:
		return fmt.Sprintf("%.1fs", seconds(at))
	}
	return fmt.Sprintf("%.3fs", seconds(at))
}

// evictions compares evictions pairwise. Evictions with different reasons get separate lines.
func (c *comparer) evictions(cluster, model []Eviction) {
	n := max(len(cluster), len(model))
	for i := range n {
		switch {
		case i >= len(cluster):
			c.time(numbered("evicted: "+model[i].Reason, i, n), Never, model[i].At)
		case i >= len(model):
			c.time(numbered("evicted: "+cluster[i].Reason, i, n), cluster[i].At, Never)
		case cluster[i].Reason == model[i].Reason:
			c.time(numbered("evicted: "+cluster[i].Reason, i, n), cluster[i].At, model[i].At)
		default:
			c.time(numbered("evicted: "+cluster[i].Reason, i, n), cluster[i].At, Never)
			c.time(numbered("evicted: "+model[i].Reason, i, n), Never, model[i].At)
		}
	}
}

// trimUnrecorded drops events beyond the other side's count if they may follow the record's end.
func trimUnrecorded[T any](c *comparer, list []T, other int, at func(T) int64) []T {
	for len(list) > other && c.mayBeUnrecorded(at(list[len(list)-1])) {
		list = list[:len(list)-1]
	}
	return list
}

// sizes returns the pod count of each admission.
func (c *comparer) sizes(j, other *Job) (sizes []int32) {
	for _, a := range trimUnrecorded(c, j.Admissions, len(other.Admissions), func(a Admission) int64 { return a.At }) {
		sizes = append(sizes, lists.Sum(a.Counts))
	}
	return sizes
}

// requeues returns the successive nonzero values of requeueState.count.
func (c *comparer) requeues(j *Job) (counts []int32) {
	for _, q := range j.Requeues {
		if n := len(counts); q.Count > 0 && !c.mayBeUnrecorded(q.At) && (n == 0 || counts[n-1] != q.Count) {
			counts = append(counts, q.Count)
		}
	}
	return counts
}

// mostBound returns the simulated peak of bound pods. It ignores an excess over the cluster's peak
// that may follow the record's end.
func (c *comparer) mostBound(j, m *Job) string {
	most := int32(0)
	for _, s := range m.Steps {
		if s.N <= most || c.mayBeUnrecorded(s.At) && s.N > j.MaxBound() {
			continue
		}
		most = s.N
	}
	return strconv.Itoa(int(most))
}

// end compares the final state. The run may reach it within the tolerance of the record's end.
func (c *comparer) end(j *Job) {
	model := c.run.At.job(j.Name).State
	if before, after := c.run.Before.job(j.Name).State, c.run.Long.job(j.Name).State; j.State == before || j.State == after {
		model = j.State
	}
	c.exact("at the end", string(j.State), string(model))
}

// list formats numbers and elides the middle of a long list.
func list(numbers []int32) string {
	if len(numbers) == 0 {
		return "none"
	}
	var words []string
	for _, n := range numbers {
		words = append(words, strconv.Itoa(int(n)))
	}
	if len(words) > 5 {
		words = append(words[:2:2], fmt.Sprintf("… %s (%d)", words[len(words)-1], len(words)))
	}
	return strings.Join(words, ", ")
}

// job returns the named job, or a pending one if the record lacks it.
func (r *Record) job(name string) *Job {
	if i := slices.IndexFunc(r.Jobs, func(j Job) bool { return j.Name == name }); i >= 0 {
		return &r.Jobs[i]
	}
	return &Job{Name: name, WorkloadCreated: Never, State: Pending}
}

// assignments compares topology assignments. If node names differ, only the pod counts per node are
// compared.
func (c *comparer) assignments(j, m *Job) {
	n := min(len(j.Assignments), len(m.Assignments))
	if len(j.Assignments) == 0 && len(m.Assignments) == 0 {
		return
	}
	cluster, model := j.Assignments, trimUnrecorded(c, m.Assignments, len(j.Assignments), func(a Assignment) int64 { return a.At })
	c.exact("topology assignments", strconv.Itoa(len(cluster)), strconv.Itoa(len(model)))
	for i := range n {
		a, b := c.slots(&cluster[i]), c.slots(&model[i])
		c.exact(numbered("assignment", i, len(cluster)), hosts(a), hosts(b))
		if l := &c.lines[len(c.lines)-1]; !slices.Equal(a, b) {
			l.Verdict, l.Detail = Outside, firstDifference(a, b)
		}
	}
}

// slots are the nodes of an assignment, over all PodSets.
func (c *comparer) slots(a *Assignment) (slots []Slot) {
	for _, set := range a.Slots {
		for _, s := range set {
			if !c.sameNames {
				s.Node = ""
			}
			slots = append(slots, s)
		}
	}
	if !c.sameNames {
		slices.SortStableFunc(slots, func(a, b Slot) int { return cmp.Compare(b.Pods, a.Pods) })
	}
	return slots
}

func hosts(slots []Slot) string {
	return text.Count(len(slots), "node")
}

// firstDifference describes where two assignments diverge.
func firstDifference(a, b []Slot) string {
	i := 0
	for i < min(len(a), len(b)) && a[i] == b[i] {
		i++
	}
	word := func(list []Slot) string {
		switch {
		case i >= len(list):
			return "no more nodes"
		case list[i].Node == "":
			return text.Count(int(list[i].Pods), "pod") + " on a node"
		}
		return text.Count(int(list[i].Pods), "pod") + " on " + list[i].Node
	}
	return fmt.Sprintf("after %s in common the cluster has %s, gangplan %s", text.Count(i, "node"), word(a), word(b))
}
