package compare

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Warning is a caveat on the validity of a comparison, as JSON shows it.
type Warning struct {
	Code string `json:"code"` // stable identifier for programs
	Text string `json:"text"`
}

// weights has the warnings that weigh more or less than notice.MayChange. The light ones concern single
// rows and their tests, or repeat the headline.
var weights = map[notice.Code]notice.Weight{
	"same-path": notice.MayReverse, "kueue-differs": notice.MayReverse,

	"one-seed": notice.Background, "dependent-jobs": notice.Background, "cut-off": notice.Background,
	"metric-undefined": notice.Background, "metrics-missing": notice.Background, "no-jobs": notice.Background,
}

// note adds a warning, once.
func (c *Comparison) note(code notice.Code, format string, args ...any) {
	n := notice.Warning(code, format, args...)
	if weight, listed := weights[code]; listed {
		n.Weight = weight
	}
	c.notes.Add(n)
}

func (c *Comparison) warn() {
	for _, text := range c.pairing.unmatched {
		c.note("no-partner", "%s: left out", text)
	}
	for i := range c.Groups {
		g := &c.Groups[i]
		c.warnOfSeeds(g)
		c.warnOfInputs(g)
		c.warnOfJobs(g)
		runs := lists.Map(slices.Concat(g.runs.a, g.runs.b), func(r *run) *rundir.Run { return r.Run })
		stored := record.WithoutPurchaseNotes(study.NotesOf(runs)) // those qualify the headline of one run
		c.notes.Add(stored.Where(func(n notice.Note) bool { return n.IsNotice() || n.InHeadline() || n.Code == study.RepeatedRun })...)
	}
	if c.A.Path == c.B.Path {
		c.note("same-path", "A and B are the same: %s", cmp.Or(c.A.Path, "."))
	}
	for _, n := range c.notes {
		w := Warning{cmp.Or(string(n.Code), "doubt"), n.String()}
		if n.IsNotice() {
			w.Code = "notice"
		}
		c.Warnings = append(c.Warnings, w)
	}
	c.Findings = ranking.Findings(c.rankingNotes(), nil, c.notes)
}

// rankingNotes returns what qualifies the findings of the groups.
func (c *Comparison) rankingNotes() notice.List {
	notes := ranking.Notes(c.Groups[0].Finding)
	if len(c.Groups) > 1 {
		notes = ranking.TallyNotes(c.cases())
	}
	for i := range c.Groups {
		notes.Add(c.Groups[i].changedJobs()...)
	}
	return notes
}

// changedJobs warns if the sides have as many jobs and as much work, but not the same jobs.
func (g *Group) changedJobs() notice.List {
	if g.isUnranked() || g.Jobs == nil {
		return nil
	}
	return g.Jobs.changeNotes()
}

// ChangedJobs warns if two runs with one seed do not have the same jobs. It returns nil if the jobs of either
// cannot be read, since a ranking does not need them.
func ChangedJobs(a, b *rundir.Run) notice.List {
	if a.Manifest.Seed != b.Manifest.Seed {
		return nil
	}
	var count JobPairs
	if _, err := pairJobs(&run{Run: a}, &run{Run: b}, &count); err != nil {
		return nil
	}
	return count.changeNotes()
}

func (p *JobPairs) changeNotes() notice.List {
	if p.Changed+p.OnlyA+p.OnlyB == 0 {
		return nil
	}
	return notice.List{notice.Doubt("changed-jobs", "Some jobs differ between the sides in name, submission, work or size, which may explain the result.")}
}

func (c *Comparison) warnOfSeeds(g *Group) {
	n, level := len(g.runs.pairs), 1-c.Confidence
	if !g.Paired {
		c.note("unpaired", "no seed is on both sides%s: runs are compared as two samples (Mann-Whitney), which has much less power", g.where())
		if p := stats.LeastRankSumP(len(g.runs.a), len(g.runs.b)); p >= level {
			c.note("few-seeds", "%s%s: no p can be below %.2g, so nothing can be significant at %.2g", g.runs.sizes(), g.where(), p, level)
		}
		return
	}
	if unpaired := len(g.runs.a) + len(g.runs.b) - 2*n; unpaired > 0 {
		c.note("no-partner", "the other side has no run with the seed of %s%s: left out", text.Count(unpaired, "run"), g.where())
	}
	if p := g.runs.pairs[0]; p[0].Manifest.Seed != p[1].Manifest.Seed {
		c.note("seeds-differ", "the runs%s have the seeds %d and %d: differences may be due to chance", g.where(), p[0].Manifest.Seed, p[1].Manifest.Seed)
	}
	c.warnOfFewSeeds(g, n, level)
}

func (c *Comparison) warnOfFewSeeds(g *Group, n int, level float64) {
	if n == 1 {
		c.note("one-seed", "one seed%s: counts and GPU-hours are exact for it, but other seeds may differ", g.where())
		return
	}
	if g.runs.seedsChangeNothing() {
		c.notes.Add(ranking.NoTest(fmt.Sprintf("%d seeds%s", n, g.where())))
		return
	}
	tested := len(pValues(g.Rows))
	// More seeds can make more metrics differ, so the advice allows for all of them.
	enough := seedsFor(level / float64(len(c.metrics)+len(jobMetrics)))
	least := stats.LeastSignedRankP(n)
	if least >= level {
		c.note("few-seeds", "%d seeds%s: no p can be below %.2g, so nothing can be significant at %.2g; %d seeds can", n, g.where(), least, level, enough)
	} else if least*float64(tested) >= level {
		c.note("few-seeds", "%d seeds%s: with %s no p can be below %.2g after Holm's correction; %d seeds or fewer metrics can",
			n, g.where(), text.Count(tested, "metric"), min(1, least*float64(tested)), enough)
	}
}

// seedsFor returns how many seeds it takes for a p below a level.
func seedsFor(level float64) int {
	n := 1
	for stats.LeastSignedRankP(n) >= level {
		n++
	}
	return n
}

// warnOfInputs warns of versions, files and scenarios that differ between the sides.
func (c *Comparison) warnOfInputs(g *Group) {
	a, b := &g.runs.a[0].Manifest, &g.runs.b[0].Manifest
	if a.Version != b.Version {
		c.note("versions-differ", "A is from gangplan %s, B from %s", a.Version, b.Version)
	}
	if a.Kueue != b.Kueue && a.Kueue != "" && b.Kueue != "" {
		c.note("kueue-differs", "A ran with the rules of Kueue %s, and B with those of %s", a.Kueue, b.Kueue)
	}
	if files := differingInputs(a.Inputs, b.Inputs); len(files) > 0 {
		c.note("inputs-differ", "the files differ: %s", strings.Join(files, ", "))
	}
	onlyPolicy := len(c.pairing.differ) == 0 || slices.Equal(c.pairing.differ, []string{policyName})
	if onlyPolicy && a.Scenario.Hash != b.Scenario.Hash {
		c.note("scenarios-differ", "the scenarios%s differ in more than the policy, so differences may have other causes", g.where())
	}
	if onlyPolicy && a.UntilNanos != b.UntilNanos {
		c.note("until-differs", "the runs%s do not share their `until`", g.where())
	}
	if identical(g.runs) {
		c.note("identical", "the runs%s are the same, transition by transition", g.where())
	}
}

func differingInputs(a, b []rundir.Input) []string {
	var files []string
	for _, in := range slices.Concat(a, b) {
		if !slices.Contains(a, in) || !slices.Contains(b, in) {
			files = lists.AppendNew(files, in.Name)
		}
	}
	return files
}

// identical reports whether all pairs of a group have the same digest.
func identical(g *group) bool {
	return len(g.pairs) > 0 && !slices.ContainsFunc(g.pairs, func(p [2]*run) bool { return p[0].Manifest.Digest != p[1].Manifest.Digest })
}

func (c *Comparison) warnOfJobs(g *Group) {
	if g.Jobs == nil {
		return
	}
	if unpaired := g.Jobs.OnlyA + g.Jobs.OnlyB; unpaired > 0 {
		c.note("jobs-without-partner", "only one side has %s%s (%d in A, %d in B): the sides differ in demand", text.Count(unpaired, "job"), g.where(), g.Jobs.OnlyA, g.Jobs.OnlyB)
	}
	if g.Jobs.Changed > 0 {
		c.note("jobs-differ", "submission, work or size differs%s for %d of %s: the sides differ in demand", g.where(), g.Jobs.Changed, text.Count(g.Jobs.Paired, "job"))
	}
	jobs := func(r Row) bool { return r.P != nil && isByJob(r.metric) }
	if len(g.runs.pairs) == 1 && slices.ContainsFunc(g.Rows, jobs) {
		c.note("dependent-jobs", "jobs of one run are not independent, so per-job p-values are too small")
	}
}

func isByJob(m *metrics.Metric) bool { return slices.Contains(jobMetrics, m) }
