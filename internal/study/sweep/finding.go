package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/report"
)

// A Finding answers the question of a study: how its first metric changes along its axis, and which
// policy or setting the ranking prefers.
type Finding struct {
	Metric    string    `json:"metric"`         // the study's first, or else the work delay
	Axis      string    `json:"axis,omitempty"` // along which the sentences follow the metric
	Sentences []string  `json:"sentences"`      // the first is the headline
	Rankings  []Ranking `json:"rankings"`       // one for each set of settings with the same jobs

	Axes []Verdict `json:"axes"` // one for each that varies

	Review *Review `json:"-"`

	notes notice.Findings // of the whole sweep, which JSON has beside the finding
}

// A Ranking compares the settings and policies that got the same jobs.
type Ranking struct {
	Setting string `json:"setting"` // the values that they share; "" if they are the whole sweep
	*ranking.Finding

	points []*point
}

// Bounds on the length of a finding, and on the time of a ranking, which compares all pairs.
const (
	shownGroups = 4
	mostRanked  = 200
)

var tooManyToRank = fmt.Sprintf("There is no ranking of more than %d settings; report --where axis=value ranks some of them.", mostRanked)

// MetricIsNamed reports whether the study or the command chose the metrics.
func (s *Sweep) MetricIsNamed() bool {
	return len(s.Shown) > 0 && !slices.Equal(s.Shown, storedDefaults(s.Cells[0].Metrics))
}

// leadingMetric returns the metric that the finding follows.
func (s *Sweep) leadingMetric() (*report.Metric, error) {
	names := []string{metrics.WorkDelay}
	if _, hasDelays := s.Cells[0].Metrics.Get("work.jobs"); !hasDelays {
		names = []string{"wait.p95_seconds"}
	}
	if s.MetricIsNamed() {
		names = s.Shown
	}
	names, err := study.ChooseMetrics(names)
	if err != nil {
		return nil, err
	}
	m, _ := report.LookupMetric(names[0])
	return m, nil
}

// Finding concludes from some cells of the sweep, at least one. On a page its sentences propose no flags.
// It fails for an unknown metric.
func (s *Sweep) Finding(cells []*Cell, medium answer.Medium) (*Finding, error) {
	m, err := s.leadingMetric()
	if err != nil {
		return nil, err
	}
	if err := s.Resolve(m.Name); err != nil {
		return nil, err
	}
	g := s.newPointGrid(cells)
	g.medium = medium
	r := g.review()
	f := &Finding{Metric: m.Name, Rankings: []Ranking{}, Axes: r.verdicts, Review: r}
	var alone []string // the points that share their jobs with no other
	groups := g.byJobs()
	for _, points := range groups {
		if len(points) > 1 || len(groups) == 1 {
			setting, named := g.nameWithin(points)
			named = g.withoutCopies(named)
			f.Rankings = append(f.Rankings, Ranking{Setting: setting, Finding: g.rank(named), points: named})
		} else {
			alone = append(alone, points[0].Name)
		}
	}
	axis := g.mainAxis()
	if axis >= 0 {
		f.Axis = s.Axes[axis].Name
	}
	settingsVary := len(g.except(g.policyAxis())) > 0
	var best []string
	if s.MetricIsNamed() {
		best = bestSentences(m, f.Rankings)
	}
	switch {
	case r.steps != nil && settingsVary && !s.MetricIsNamed(): // a ranking of the policies would contradict the steps, and favour one that ignores quotas
		f.Sentences = g.lineSentences(m, axis)
	case g.nothingMatters():
		f.Sentences = append([]string{g.inertSentence()}, g.lineSentences(m, axis)...)
	case !settingsVary:
		f.Sentences = slices.Concat(g.rankingSentences(f.Rankings), g.lineSentences(m, axis), best)
	case len(f.Rankings) == 0:
		f.Sentences = g.lineSentences(m, axis)
	case s.MetricIsNamed() && !ranking.LacksSpeeds(candidates(g.points)):
		f.Sentences = slices.Concat(best, g.lineSentences(m, axis), g.policySentences())
	default:
		f.Sentences = slices.Concat(g.rankingSentences(f.Rankings), g.lineSentences(m, axis), g.policySentences())
	}
	if len(groups) > 1 {
		f.Sentences = append(f.Sentences, g.otherJobs(groups))
	}
	if len(g.inert) > 0 && !g.nothingMatters() {
		f.Sentences = slices.Insert(f.Sentences, 0, g.inertSentence())
	}
	own := r.notes()
	if alone != nil && len(f.Rankings) > 0 && r.steps == nil {
		own.Add(notice.Doubt(unrankedSettings, "No ranking includes %s, whose jobs or their ideal speed differ from all others.", text.Few(alone, 2)))
	}
	isOneChoice := len(r.Dimensions) == 1 && r.Dimensions[0].Role == ChoiceRole && !r.Dimensions[0].isTimeout() // the ranking says the same
	if settingsVary && !isOneChoice && !s.MetricIsNamed() {
		word := notice.Note.Sentence
		if medium == answer.Page {
			word = notice.Note.Fact
		}
		f.Sentences = slices.Insert(f.Sentences, 0, strings.Join(answer.Headline(r.brief(medium).Conclusion(), own.Without(unrankedSettings), word), " "))
	}
	warnings := s.Warnings.AsWarnings()
	if r.hasJudgedStart() {
		warnings = warnings.Without(notice.LateWork)
	}
	f.notes = ranking.Findings(own, s.Assumptions, warnings)
	f.addUndone(g)
	f.addSeeds(g)
	f.Sentences = lists.Distinct(f.Sentences) // the policies of a setting may be all that has its jobs
	for _, n := range own.Only(unrankedSettings) {
		f.Sentences[0] += " " + n.Text
	}
	return f, nil
}

func (g *pointGrid) rank(points []*point) *ranking.Finding {
	if g.nothingMatters() {
		return ranking.Unrankable(candidates(points), g.inertSentence())
	}
	if len(points) > mostRanked {
		return ranking.Unrankable(candidates(points), tooManyToRank)
	}
	f := ranking.RankWith(candidates(points), g.giveRecommendation)
	if g.medium == answer.Page {
		return ranking.WithoutFlags(f)
	}
	return f
}

// rankingSentences gives a single ranking in full, and the headlines of several.
func (g *pointGrid) rankingSentences(rankings []Ranking) (sentences []string) {
	if len(rankings) == 1 && rankings[0].Setting == "" {
		return g.stated.Sentences(rankings[0].Finding)
	}
	for _, r := range rankings[:min(len(rankings), shownGroups)] {
		sentences = append(sentences, with(r.Setting, g.stated.Headline(r.Finding)))
	}
	if more := len(rankings) - shownGroups; more > 0 {
		sentences = append(sentences, "The JSON output has "+text.Count(more, "more ranking")+".")
	}
	return sentences
}

func with(setting, sentence string) string {
	if setting == "" {
		return sentence
	}
	return "With " + setting + ": " + sentence
}

// policySentences ranks the policies within each setting. It counts the outcomes, and gives the
// first setting of each with its losers.
func (g *pointGrid) policySentences() (sentences []string) {
	axis := g.policyAxis()
	if axis < 0 {
		return nil
	}
	var outcomes []string
	settings := map[string][]string{}
	lines := slices.DeleteFunc(g.along(axis), func(line []*point) bool { return len(line) < 2 })
	for _, line := range lines {
		setting, policies := g.nameWithin(line)
		f := g.rank(policies)
		outcome := ranking.Summary(f)
		if settings[outcome] == nil {
			outcomes = append(outcomes, outcome)
			if len(sentences) < shownGroups && !ranking.HasDifferentJobs(f) { // otherJobs gives that reason
				sentences = append(sentences, with(setting, g.stated.Headline(f)))
			}
		}
		settings[outcome] = append(settings[outcome], setting)
	}
	if outcomes == nil || slices.Equal(outcomes, []string{ranking.NoRanking}) {
		return sentences
	}
	slices.SortStableFunc(outcomes, func(a, b string) int { return cmp.Compare(len(settings[b]), len(settings[a])) })
	var parts []string
	for _, outcome := range outcomes {
		part := fmt.Sprintf("%s in %d", outcome, len(settings[outcome]))
		if len(outcomes) > 1 {
			part += " (" + text.Few(settings[outcome], shownGroups) + ")"
		}
		parts = append(parts, part)
	}
	tally := "The policies are ranked by delay in " + text.Count(len(lines), "setting") + ": " + strings.Join(parts, "; ") + "."
	return append([]string{tally}, sentences...)
}

// otherJobs says which settings cannot be compared.
func (g *pointGrid) otherJobs(groups [][]*point) string {
	if reason := ranking.WhyOneLogDiffers(g.all()); reason != "" {
		return reason
	}
	groupOf := map[*point]int{}
	for i, points := range groups {
		for _, p := range points {
			groupOf[p] = i
		}
	}
	var axes []string
	onlyLoad := true
	for _, a := range g.varying {
		crossesGroups := func(line []*point) bool {
			return slices.ContainsFunc(line, func(p *point) bool { return groupOf[p] != groupOf[line[0]] })
		}
		if slices.ContainsFunc(g.along(a), crossesGroups) {
			axes = append(axes, g.Axes[a].Name)
			onlyLoad = onlyLoad && slices.ContainsFunc(g.Axes[a].Paths, ranking.ChangesLoad)
		}
	}
	if axes == nil {
		return "The settings change the jobs, so there is no winner among them."
	}
	if onlyLoad {
		return "The jobs change with " + text.List(axes) + ", so no value of " + text.Plural(len(axes), "it", "them") + " is a winner."
	}
	return "The jobs or their ideal speed change with " + text.List(axes) + ", so delays give no winner. " +
		"If only the speed changes, compare the completion times. scale.cluster resizes a cluster and keeps its jobs."
}

// addUndone names the settings whose other metrics leave out jobs, unless a ranking has done so.
func (f *Finding) addUndone(g *pointGrid) {
	if len(g.except(g.policyAxis())) == 0 {
		return
	}
	m, _ := report.LookupMetric(metrics.UndoneWork)
	var parts []string
	for _, p := range g.points {
		if undone := SpreadOf(m, p.cells); undone.most > 0 {
			parts = append(parts, fmt.Sprintf("%s (up to %s GPU-hours)", p.Name, m.Text(undone.most, true)))
		}
	}
	if parts != nil {
		f.Sentences = append(f.Sentences, "Some jobs can never finish with "+text.Few(parts, shownGroups)+".")
	}
}

// addSeeds says what the values rest on, unless a ranking has done so.
func (f *Finding) addSeeds(g *pointGrid) {
	rows := lists.Map(g.points, func(p *point) []*Cell { return p.cells })
	oneSeed := !slices.ContainsFunc(rows, func(row []*Cell) bool { return len(row) > 1 })
	switch {
	case oneSeed && g.points[0].Runs[0].Replays == nil && !g.stated.OneReplay:
		f.Sentences = append(f.Sentences, ranking.OneReplay)
	case unchangedRows(rows) == len(rows) && !g.stated.OneObservation:
		f.Sentences = append(f.Sentences, ranking.OneObservation(seeds(rows)))
	}
}
