package check

import (
	"fmt"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
)

// The confidence level and bootstrap seed for the interval of a change.
const (
	confidence    = 0.95
	bootstrapSeed = 1
)

func (e *entry) compare(update, version string) gate.Scenario {
	g := gate.Scenario{Name: e.name, File: filepath.ToSlash(e.file), Notices: e.notices(), HasLog: e.hasLog()}
	if problem := e.problem(); problem != "" {
		g.Problem = problem + "; " + update + " accepts the current results"
		return g
	}
	g.Notes = e.notes(update, version)
	g.Policies = e.comparePolicies()
	e.compareUntested(&g)
	e.compareOutages(&g)
	return g
}

// notices names an overruled parameter and an uncalled hook even if the runs equal the baseline's, since the runs show
// no edit of them. It also names a release of the scheduler that is simulated as another.
func (e *entry) notices() []notice.Notice {
	notes := notice.Join(e.scenario.Assumptions, e.scenario.Warnings)
	var ignored []notice.Notice
	ignore := func(n notice.Note) {
		ignored = append(ignored, notice.Notice{Kind: notice.KindIgnored, Text: n.String(), Policies: n.Policies})
	}
	for _, n := range notes.Only(notice.OverruledParameter, notice.OtherRelease) {
		ignore(n)
	}
	if e.lacksJointResult {
		ignore(separateFilesNote(false))
	}
	for i := range e.policies {
		ofRuns := lists.Map(e.policies[i].runs, func(r runResult) notice.List { return r.notes })
		notes = notice.Join(notes, notice.Join(ofRuns...))
		for _, n := range study.UncalledInAll(ofRuns) {
			ignore(n)
		}
	}
	return append(notes.Public(), ignored...)
}

// comparePolicies marks every metric as new if there is no baseline.
func (e *entry) comparePolicies() (out []gate.Policy) {
	for i := range e.policies {
		out = append(out, e.comparePolicy(&e.policies[i]))
	}
	if e.baseline == nil {
		return out
	}
	for _, gone := range e.gonePolicies() {
		problem := "the baseline has this policy, the scenario does not"
		if !e.options.Update {
			problem += "; to compare another policy with it, give that one `as: " + gone.Label + "`"
		}
		out = append(out, gate.Policy{Label: gone.Label, Problem: problem})
	}
	return out
}

// problem explains why the baseline is not comparable with the runs, or returns "".
func (e *entry) problem() string {
	switch b := e.baseline; {
	case b == nil:
		return "there is no baseline"
	case e.scenario.HasOtherPast() && !b.AsToday:
		return "the baseline gave the earlier jobs the quotas or nodes of their own time, so nothing can be compared until you renew it without your change"
	case e.hasOtherDemand() && !e.repeatsBaseline():
		return "the scenario changed: its nodes or jobs differ from the baseline's, so nothing can be compared"
	case !e.hasSeedsOfBaseline():
		return fmt.Sprintf("the baseline has %s, the scenario runs with %s", seedsText(b.Seeds), seedsText(e.seeds))
	}
	return ""
}

func (e *entry) hasSeedsOfBaseline() bool {
	return e.baseline != nil && slices.Equal(e.baseline.Seeds, e.seeds)
}

// hasOtherDemand reports whether the nodes or jobs may differ from the baseline's. Their hash also changes with what only
// describes them, such as the line ends of a log.
func (e *entry) hasOtherDemand() bool {
	return !e.scenario.HasDemand(strings.TrimPrefix(e.baseline.Demand, "sha256:"))
}

// repeatsBaseline reports whether the runs have all digests and metrics of the baseline.
func (e *entry) repeatsBaseline() bool {
	if !e.hasSeedsOfBaseline() || e.gonePolicies() != nil {
		return false
	}
	for i := range e.policies {
		p := &e.policies[i]
		if p.base == nil {
			continue
		}
		if p.differsFrom(p.base) {
			return false
		}
		for name, now := range e.values(p) {
			stored := p.base.values[name]
			if stored != nil && !slices.Equal(stored, now) {
				return false
			}
		}
	}
	return true
}

func seedsText(seeds []uint64) string {
	if len(seeds) == 1 {
		return fmt.Sprintf("seed %d", seeds[0])
	}
	return fmt.Sprintf("seeds %d to %d", seeds[0], seeds[len(seeds)-1])
}

// notes give context for differences. They never fail the gate. update is the command that rewrites the baselines.
func (e *entry) notes(update, version string) []string {
	var notes []string
	b := e.baseline
	if e.hasOtherDemand() {
		notes = append(notes, "the nodes and jobs have another hash than in the baseline, but the same results; no change can be judged until "+update+" records it")
	} else if b.Hash != "sha256:"+e.scenario.Hash() {
		notes = append(notes, "the scenario changed: its settings differ from the baseline's, but its nodes and jobs are the same")
	}
	if now := release(version); now != b.Version && now != "devel" && b.Version != "devel" {
		notes = append(notes, fmt.Sprintf("the baseline is from gangplan %s, this is %s", b.Version, now))
	}
	if problem := e.recordProblem(); problem != "" {
		notes = append(notes, fmt.Sprintf("%s: the file is %s, so divergences cannot be located; %s rewrites it",
			filepath.ToSlash(e.sibling(recordSuffix)), problem, update))
	}
	return notes
}

// recordProblem explains why the transitions file is unusable, or returns "".
func (e *entry) recordProblem() string {
	if e.recordErr != nil {
		return e.recordErr.Error()
	}
	for i := range e.baseline.Policies {
		p := &e.baseline.Policies[i]
		for k, seed := range e.baseline.Seeds {
			log, err := findLog(e.record, p.Label, seed, p.Digests[k])
			if err != nil {
				return err.Error()
			}
			if !log.has(p.digestsOf(k)) {
				return errOutdated.Error()
			}
		}
	}
	return ""
}

func (e *entry) comparePolicy(p *policy) gate.Policy {
	g := gate.Policy{Label: p.Label}
	base := p.base
	if base == nil {
		base = &basePolicy{}
	} else {
		g.Notes = differentPolicy(base, p)
		if base.Label != p.Label {
			g.Replaces = base.Label
			g.Notes = slices.Insert(g.Notes, 0, "compared with "+base.Label+", which it replaces")
		}
		if !e.options.Update {
			judgeOverruled(&g, base, p)
		}
	}
	g.Digests = e.compareDigests(base, p)
	g.Notes = append(g.Notes, otherKueue(base, p, g.Digests)...)
	now, seeds := e.values(p), p.metrics()
	for _, m := range e.gated(p) {
		compared := compareMetric(&m, e.ruleOf(&m), base.values[m.Name], now[m.Name])
		if bound, cutOff := m.MedianBound(seeds...); cutOff && compared.Value == nil {
			compared.AtLeast = &bound
		}
		g.Metrics = append(g.Metrics, compared)
	}
	// A named metric leaves the gate with its rule, but not with its tenant or queue.
	lost := slices.DeleteFunc(e.rules.onDemand(), func(name string) bool { return base.values[name] == nil || now[name] != nil })
	for _, name := range append(lost, base.unknown()...) {
		g.Metrics = append(g.Metrics, gate.Metric{Name: name, Better: metrics.Neutral.String(), Rule: "exact",
			Baseline: tableprint.Finite(median(base.values[name], 1)), Verdict: gate.Missing})
	}
	for i := range p.runs {
		if g.Parting == nil {
			g.Parting = p.runs[i].divergence
		}
	}
	hasAllReplays := p.base != nil || e.options.Update // a check runs a new policy only once
	if e.options.ByOutcome && hasAllReplays {
		g.JobDelay = p.jobDelay()
	}
	if e.options.ByOutcome && len(base.Digests) > 0 {
		e.judgeOutcome(&g, base, p)
	}
	if differs(&g) && !slices.ContainsFunc(g.Digests, func(d gate.Digest) bool { return d.Verdict != gate.OK }) {
		g.Notes = append(g.Notes, "all transitions match the baseline: only the metrics changed")
	}
	return g
}

func differs(g *gate.Policy) bool {
	return slices.ContainsFunc(g.Metrics, func(m gate.Metric) bool { return m.Verdict != gate.OK && m.Verdict != gate.New })
}

// differentPolicy describes changes to the policy or its parameters since the baseline.
func differentPolicy(base *basePolicy, p *policy) []string {
	if base.Policy != p.Name && base.Label == base.Policy && p.Label == p.Name {
		return nil // the labels say it
	}
	if base.Policy != p.Name {
		return []string{fmt.Sprintf("the baseline has the policy %s, this is %s", base.Policy, p.Name)}
	}
	was, is := p.Declaration.Complete(base.Parameters), p.Declaration.Complete(p.Params)
	if kueueOf(&p.PolicyChoice) != "" { // otherKueue compares those
		was[kueueParam] = is[kueueParam]
	}
	if p.Root() == "native-gang" && base.Parameters["kubernetes"] == "" {
		was["kubernetes"] = upgrade.KubernetesOfBaseline
	}
	var changes []string
	for _, name := range slices.Sorted(maps.Keys(is)) {
		if was[name] != is[name] {
			changes = append(changes, fmt.Sprintf("%s was %s and is %s", name, was[name], is[name]))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(base.Parameters)) {
		if _, ok := is[name]; !ok {
			changes = append(changes, fmt.Sprintf("%s was %s and is no longer a parameter", name, base.Parameters[name]))
		}
	}
	if len(changes) == 0 {
		return nil
	}
	return []string{"parameters: " + strings.Join(changes, "; ")}
}

func (e *entry) compareDigests(base *basePolicy, p *policy) []gate.Digest {
	out := make([]gate.Digest, len(p.runs))
	for i := range p.runs {
		d := gate.Digest{Seed: e.seeds[i], Value: p.runs[i].measured.Digest, Verdict: gate.New}
		if len(base.Digests) > 0 {
			d.Baseline = base.Digests[i]
			switch {
			case d.Baseline == d.Value:
				d.Verdict = gate.OK
			case e.rules.digests():
				d.Verdict = gate.Failed
			default:
				d.Verdict = gate.Changed
			}
		}
		out[i] = d
	}
	return out
}

// compareMetric compares a metric's per-seed values with the baseline.
//
// An exact metric fails if any seed differs. A metric with a tolerance fails if its median worsens
// by more than the tolerance and the confidence interval of the per-seed change excludes zero. With
// one seed the tolerance alone decides. Null means "never" and is worse than any number.
func compareMetric(m *metrics.Metric, r rule, base, now []value) gate.Metric {
	worst := 1.0
	if m.Better == metrics.Higher {
		worst = -1
	}
	g := gate.Metric{Name: m.Name, Unit: m.Unit, Better: m.Better.String(), Rule: r.text, Value: tableprint.Finite(median(now, worst))}
	if base == nil {
		g.Verdict = gate.New
		return g
	}
	before := median(base, worst)
	g.Baseline, g.Differ = tableprint.Finite(before), differ(base, now)
	low, high := r.limits(m, before)
	g.Limit = gate.Limit{Low: tableprint.Finite(low), High: tableprint.Finite(high)}
	c := changeOf(base, now, worst)
	if len(now) > 1 && r.kind == within {
		g.Change = &c
	}
	g.Verdict = r.verdict(m, &c, median(now, worst), before, g.Differ)
	return g
}

// limits returns the range of medians that pass.
func (r *rule) limits(m *metrics.Metric, before float64) (low, high float64) {
	low, high = math.Inf(-1), math.Inf(1)
	switch t := r.tolerance(before); {
	case r.kind == ignore:
	case r.kind == equal:
		return before, before
	case m.Better == metrics.Lower:
		high = before + t
	case m.Better == metrics.Higher:
		low = before - t
	default:
		low, high = before-t, before+t
	}
	return low, high
}

// tolerance is the allowed distance from the baseline's median, 0 if that is infinite.
func (r *rule) tolerance(before float64) float64 {
	if math.IsInf(before, 0) {
		return 0
	}
	return float64(r.relative*math.Abs(before)) + r.absolute
}

func (r *rule) verdict(m *metrics.Metric, c *gate.Change, value, before float64, different int) gate.Verdict {
	low, high := r.limits(m, before)
	t := r.tolerance(before)
	switch {
	case different == 0:
		return gate.OK
	case r.kind == ignore:
		return gate.Changed
	case r.kind == equal:
		return gate.Failed
	case value > high && c.Low > 0, value < low && c.High < 0:
		return gate.Failed
	case m.Better == metrics.Lower && value < before-t && c.High < 0,
		m.Better == metrics.Higher && value > before+t && c.Low > 0:
		return gate.Better
	}
	return gate.Changed
}

// changeOf summarises the per-seed differences.
func changeOf(base, now []value, worst float64) gate.Change {
	diffs := make([]float64, len(now))
	for i := range diffs {
		a, b := base[i].at(worst), now[i].at(worst)
		if a != b {
			diffs[i] = b - a
		}
	}
	middle := stats.Median(diffs)
	c := gate.Change{Median: middle, Low: middle, High: middle}
	if interval, ok := stats.MedianInterval(diffs, confidence, bootstrapSeed); ok {
		c.Low, c.High = interval.Low, interval.High
	}
	return c
}

// at maps null to infinity with the sign of worst.
func (v value) at(worst float64) float64 {
	if v.null {
		return math.Inf(int(worst))
	}
	return v.number
}

func median(vs []value, worst float64) float64 {
	numbers := lists.Map(vs, func(v value) float64 { return v.at(worst) })
	return stats.Median(numbers)
}

func differ(base, now []value) int {
	n := 0
	for i := range now {
		if base[i] != now[i] {
			n++
		}
	}
	return n
}
