package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study"
)

// Options select the metrics and the significance criteria.
type Options struct {
	Metrics    []string // as for study.ChooseMetrics; nil means DefaultMetrics
	Confidence float64  // tests use the level 1 - Confidence; 0 means 0.95
	Threshold  Threshold
}

// DefaultMetrics are few, because each added metric makes Holm's correction stricter for all.
var DefaultMetrics = []string{
	"delay.job_seconds", "delay.work_seconds", "work.undone_gpu_hours",
	"window.utilisation", "window.unused_gpu_hours", "window.wasted_gpu_hours", "window.gpu_hours.held",
	"jobs.finished", "makespan_seconds", "requeues", "preemptions",
	"wait.mean_seconds", "wait.p50_seconds", "wait.p95_seconds", "wait.max_seconds",
	"jct.mean_seconds", "jct.p95_seconds", "bounded_slowdown.p95", "allreduce_slowdown.mean",
	"gpu_hours.held", "gpu_hours.unused", "utilisation", "verdicts.deadlock",
}

// Comparison is the result of comparing B with A.
type Comparison struct {
	Version    string    `json:"version,omitempty"`
	A          SideInfo  `json:"a"`
	B          SideInfo  `json:"b"`
	Confidence float64   `json:"confidence"`
	Threshold  Threshold `json:"threshold"`
	Groups     []Group   `json:"groups"`
	Warnings   []Warning `json:"warnings"`

	Findings notice.Findings `json:"findings"`

	notes   notice.List // from which Warnings is made
	pairing *pairing
	metrics []*metrics.Metric
}

// SideInfo identifies one side.
type SideInfo struct {
	Path string `json:"path"`
	Name string `json:"name"` // the dimensions that differ from the other side
	Runs int    `json:"runs"`
}

// Group compares the runs that have the same dimension values on both sides.
type Group struct {
	Of        []Dimension      `json:"of"`               // the values that identify the group
	Paired    bool             `json:"paired"`           // by seed
	Seeds     []uint64         `json:"seeds"`            // side A's seed of each pair
	Jobs      *JobPairs        `json:"jobs"`             // null without job tables
	Window    string           `json:"window,omitempty"` // the period of the window.* metrics, in words
	Rows      []Row            `json:"rows"`
	Sentences []string         `json:"sentences"`
	Finding   *ranking.Finding `json:"finding"`

	explicit bool // the user chose the metrics
	bWins    bool // by delay and undone work, whatever its cluster costs
	runs     *group
	values   *values
}

// Compare pairs the runs of two sides and tests each metric. It fails if no runs match.
func Compare(a, b *Side, o Options) (*Comparison, error) {
	o.Confidence = cmp.Or(o.Confidence, 0.95)
	if !(o.Confidence > 0 && o.Confidence < 1) {
		return nil, fmt.Errorf("a confidence of %v: expected more than 0 and less than 1", o.Confidence)
	}
	compared, err := chosen(o.Metrics)
	if err != nil {
		return nil, err
	}
	summaries := lists.Map(slices.Concat(a.runs, b.runs), func(r run) *metrics.Run { return &r.Summary.Run })
	if err := metrics.Resolve(o.Metrics, summaries...); err != nil {
		return nil, err
	}
	p, err := pair(a, b)
	if err != nil {
		return nil, err
	}
	nameA, nameB := p.names()
	c := &Comparison{A: SideInfo{a.Path, nameA, len(a.runs)}, B: SideInfo{b.Path, nameB, len(b.runs)},
		Confidence: o.Confidence, Threshold: o.Threshold, Warnings: []Warning{}, pairing: p, metrics: compared}
	for i := range p.groups {
		if err := c.add(&p.groups[i], o.Metrics != nil); err != nil {
			return nil, err
		}
	}
	c.warn()
	for i := range c.Groups {
		c.Groups[i].Sentences = c.sentences(c.Groups[i].shown())
	}
	return c, nil
}

// names labels the sides by their differing dimensions, or as A and B.
func (p *pairing) names() (a, b string) {
	var as, bs []string
	for _, name := range p.differ {
		prefix := name + "="
		if name == policyName {
			prefix = ""
		}
		as = append(as, prefix+p.a.runs[0].value(name))
		bs = append(bs, prefix+p.b.runs[0].value(name))
	}
	if as == nil {
		return "A", "B"
	}
	return strings.Join(as, ", "), strings.Join(bs, ", ")
}

func (c *Comparison) add(g *group, explicit bool) error {
	v, err := g.values()
	if err != nil {
		return err
	}
	out := Group{Of: g.of, Paired: v.paired, Seeds: []uint64{}, runs: g, values: v, explicit: explicit}
	for _, p := range g.pairs {
		out.Seeds = append(out.Seeds, p[0].Manifest.Seed)
	}
	var missing []string
	for _, m := range c.metrics {
		if !v.stored(m.Name) {
			missing = append(missing, m.Name)
			continue
		}
		if v.follow(m.Name) {
			c.note("cut-off", "until cuts jobs off%s, so %s is that of the jobs followed to their end", out.where(), m.Name)
		}
		if row, ok := v.row(m, c.Confidence); ok && (explicit || !row.empty()) {
			if v.undefined(m) {
				c.note("metric-undefined", "%s has nothing to measure in some runs%s: left out", m.Name, out.where())
				continue
			}
			out.Rows = append(out.Rows, row)
		}
	}
	if len(missing) > 0 {
		c.note("metrics-missing", "some runs were stored without %s: left out; run them again to compare these",
			strings.Join(missing, ", "))
	}
	rows, count, err := g.jobRows(c.Confidence)
	switch {
	case err == errNoJobs:
		c.note("no-jobs", "%s: there is no table of jobs, so jobs are not paired%s", c.A.Path+" or "+c.B.Path, out.where())
	case err != nil:
		return err
	case v.paired:
		out.Rows, out.Jobs = append(out.Rows, rows...), &count
	}
	c.applyRanking(&out)
	adjust(out.Rows, 1-c.Confidence)
	for i := range out.Rows {
		c.Threshold.apply(&out.Rows[i])
	}
	c.discountUnfinished(&out)
	c.applyWindow(&out)
	if !explicit {
		out.discountIdle()
	}
	c.Groups = append(c.Groups, out)
	return nil
}

// row compares one metric; false if no run has it.
func (v *values) row(m *metrics.Metric, confidence float64) (Row, bool) {
	a, inA := numbers(v.a, m.Name)
	b, inB := numbers(v.b, m.Name)
	if !inA && !inB {
		return Row{}, false
	}
	if !v.paired {
		return samplesRow(m, a, b), true
	}
	ds := make([]float64, len(a))
	for i := range a {
		ds[i] = minus(b[i], a[i])
	}
	if len(ds) > 1 && allEqual(a) && allEqual(b) {
		return repeatedRow(m, a, b, ds), true
	}
	return pairedRow(m, a, b, ds, confidence), true
}

func (r *Row) empty() bool { return r.a == 0 && r.b == 0 && r.Verdict == Same }

// chosen resolves metric patterns: those of the ranking, then of the window, then registry order.
func chosen(words []string) ([]*metrics.Metric, error) {
	if words == nil {
		words = DefaultMetrics
	}
	names, err := study.ChooseMetrics(words)
	if err != nil {
		return nil, err
	}
	var out []*metrics.Metric
	for _, name := range lists.Distinct(append(study.MetricNames(), names...)) {
		if m, _ := metrics.Lookup(name); slices.Contains(names, name) {
			out = append(out, m)
		}
	}
	slices.SortStableFunc(out, func(a, b *metrics.Metric) int { return stats.OneIf(inWindow(b)) - stats.OneIf(inWindow(a)) })
	slices.SortStableFunc(out, rankingFirst)
	return out, nil
}

// Worsened reports whether B is worse in some group.
func (c *Comparison) Worsened() bool {
	return slices.ContainsFunc(c.Groups, func(g Group) bool { return g.worsened() })
}

// where returns a suffix that names the group, or "" if there is only one.
func (g *Group) where() string {
	if len(g.Of) == 0 {
		return ""
	}
	return " (" + formatDimensions(g.Of) + ")"
}

// MarshalJSON adds the key answer.
func (c *Comparison) MarshalJSON() ([]byte, error) {
	type evidence Comparison
	return c.Answer().JSON((*evidence)(c))
}
