package gate

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Options control the detail of a report.
type Options struct {
	Verbose bool // every metric, not only those that changed
}

// maxRows is the number of metrics shown per policy without Verbose.
const maxRows = 12

// Formats returns the formats of Write, the default first.
func Formats() []string { return []string{"brief", "table", "json", "markdown"} }

// Write renders the report. It writes nothing if the format is unknown.
func (g *Report) Write(w io.Writer, format string, o Options) error {
	switch format {
	case "brief", "table":
		out := &tableprint.Printer{W: w}
		g.writeTable(out, o)
		return out.Err
	case "json":
		return tableprint.WriteJSON(w, g)
	case "markdown":
		_, err := io.WriteString(w, g.markdown(math.MaxInt, o))
		return err
	}
	return fmt.Errorf("unknown format %q, expected one of %s", format, strings.Join(Formats(), ", "))
}

func (g *Report) writeTable(out *tableprint.Printer, o Options) {
	if g.Review != nil {
		g.writeReview(terminal{out}, o)
		return
	}
	out.Width = answer.ScreenWidth
	out.Heading(g.title())
	if overview := g.overview(g.inOrder()); overview.Rows != nil {
		terminal{out}.fitted(overview)
		out.Printf("\n")
	}
	out.Notices(g.notices())
	quiet := 0
	for i := range g.Scenarios {
		s := &g.Scenarios[i]
		if s.silent(o) {
			quiet++
			continue
		}
		terminal{out}.scenario(s)
		for _, p := range g.shownPolicies(s, o) {
			g.writePolicy(terminal{out}, s.Name, p, o)
			out.Printf("\n")
		}
	}
	switch {
	case quiet > 0 && g.Updated:
		out.Printf("%s: nothing changed\n", text.Count(quiet, "scenario"))
	case quiet > 0:
		out.Printf("✓ %s: %s\n", text.Count(quiet, "scenario"), allEqual)
	}
	g.writeOutages(terminal{out}, o)
	verdict, purpose := g.verdict()
	out.Lines(tableprint.Plain.Lines(tableprint.Hang("", "  ", verdict, out.TextWidth())...))
	if purpose != "" {
		out.Printf("Next:  %s:\n       %s\n", strings.TrimSuffix(text.Sentence(purpose), "."), g.UpdateCommand())
	}
}

func (g *Report) title() string {
	scenarios, runs, metrics := g.totals()
	parts := []string{g.Corpus, text.Count(scenarios.all, "scenario") + ", " + text.Count(runs.all, "run") + ", " + text.Count(metrics.all, "metric")}
	if g.Version != "" {
		parts = append(parts, "gangplan "+g.Version)
	}
	return strings.Join(parts, tableprint.Separator)
}

// conclusion is the verdict with any command that follows it, on one line.
func (g *Report) conclusion() string {
	verdict, purpose := g.verdict()
	if purpose == "" {
		return verdict
	}
	return fmt.Sprintf("%s; %s, run %s", verdict, purpose, g.UpdateCommand())
}

// verdict sums up a corpus. purpose says what the UpdateCommand would do, and is "" if that command is of no use.
func (g *Report) verdict() (verdict, purpose string) {
	const toAccept, toRefresh = "to accept intended changes", "to refresh the baselines"
	scenarios, runs, metrics := g.totals()
	switch {
	case g.Updated:
		return "the baselines are up to date", ""
	case g.Tally != nil && !g.Passed && !g.updateAccepts():
		return "failed: " + g.counted(), ""
	case g.Tally != nil && !g.Passed:
		return "failed: " + g.counted(), toAccept
	case g.Tally != nil && g.hasChanges():
		return "passed: " + g.counted(), toRefresh
	case g.Tally != nil:
		return "passed: " + g.counted(), ""
	case !g.Passed:
		return fmt.Sprintf("failed: %d of %s, %d of %s, %d of %s",
			scenarios.failed, text.Count(scenarios.all, "scenario"), runs.failed, text.Count(runs.all, "run"), metrics.failed, text.Count(metrics.all, "metric")), toAccept
	case g.hasChanges():
		return "passed", toRefresh
	}
	return "passed", ""
}

func (g *Report) hasChanges() bool {
	return slices.ContainsFunc(g.Scenarios, func(s Scenario) bool { return !s.silent(Options{}) })
}

// silent reports whether the scenario has nothing to display.
func (s *Scenario) silent(o Options) bool {
	if o.Verbose || s.failsAsWhole() || s.NamedOutages != nil || len(s.Notes) > 0 || s.Baseline != "" && s.Baseline != "unchanged" {
		return false
	}
	return !slices.ContainsFunc(s.Policies, func(p Policy) bool { return p.headline(false) != "" })
}

// headline summarises the differences from the baseline, or returns "" if there are none.
func (p *Policy) headline(updated bool) string {
	if p.Outcome != nil && !updated {
		return p.outcomeHeadline()
	}
	parts := p.counts(updated)
	if n := p.improved(); n > 0 && !updated {
		parts[0] += fmt.Sprintf(" (%d improved, but must be equal)", n)
	}
	switch n := p.digestsChanged(); {
	case n > 0 && len(p.Digests) == 1:
		parts = append(parts, "digest changed")
	case n > 0:
		parts = append(parts, fmt.Sprintf("digest changed for %d of %d seeds", n, len(p.Digests)))
	}
	if p.Problem != "" {
		parts = append([]string{p.Problem}, parts...)
	}
	if len(parts) == 0 && len(p.Notes) > 0 {
		return allEqual
	}
	return strings.Join(parts, ", ")
}

const allEqual = "equal to the baseline"

// counts words how many metrics have each verdict. After an update nothing fails, so all differences count alike.
func (p *Policy) counts(updated bool) (parts []string) {
	add := func(what string, verdicts ...Verdict) {
		switch n := p.count(func(v Verdict) bool { return slices.Contains(verdicts, v) }); {
		case n == 0:
		case parts == nil:
			parts = append(parts, fmt.Sprintf("%d of %s %s", n, text.Count(len(p.Metrics), "metric"), what))
		default:
			parts = append(parts, fmt.Sprintf("%d %s", n, what))
		}
	}
	if updated {
		add("changed", Failed, Better, Changed)
		add("gone", Missing)
	} else {
		add("failed", Failed)
		add("missing", Missing)
		add("better", Better)
		add("changed within their tolerance", Changed)
	}
	add("new", New)
	return parts
}

// improved counts the metrics that fail although they got better.
func (p *Policy) improved() int {
	n := 0
	for i := range p.Metrics {
		m := &p.Metrics[i]
		if m.Verdict == Failed && m.Baseline != nil && m.Value != nil &&
			(m.Better == metrics.Lower.String() && *m.Value < *m.Baseline || m.Better == metrics.Higher.String() && *m.Value > *m.Baseline) {
			n++
		}
	}
	return n
}

// shownPolicies returns the policies of a scenario that get a section.
func (g *Report) shownPolicies(s *Scenario, o Options) (shown []*Policy) {
	for i := range s.Policies {
		if p := &s.Policies[i]; (o.Verbose || p.headline(g.Updated) != "") && !s.Fresh {
			shown = append(shown, p)
		}
	}
	return shown
}

// writePolicy shows how one policy of a scenario differs from its baseline.
func (g *Report) writePolicy(out medium, scenario string, p *Policy, o Options) {
	mark := "✓ "
	switch {
	case g.Updated:
		mark = "  "
	case p.Fails():
		mark = "✗ "
	}
	out.policy(mark, scenario+" · "+p.Label, cmp.Or(p.headline(g.Updated), allEqual), p.Notes)
	p.Outcome.write(out, o)
	if shown, more := p.shown(o, g.Updated); len(shown) > 0 {
		out.metrics(g.header(shown), g.lines(shown), more)
	}
	if p.showsParting(o) {
		p.Parting.write(out)
	}
}

// showsParting leaves the first difference out where the outcome decides, since any edit has one.
func (p *Policy) showsParting(o Options) bool {
	return p.Parting != nil && (p.Outcome == nil || o.Verbose)
}

// shown selects the metrics to list: failures, improvements and, after an update, other changes.
func (p *Policy) shown(o Options, updated bool) (shown []Metric, more int) {
	if o.Verbose {
		return p.Metrics, 0
	}
	shown = append(p.ranked(Verdict.Fails), p.ranked(only(Better))...)
	if updated {
		shown = append(shown, p.ranked(only(Changed))...)
	}
	more = max(0, len(shown)-maxRows)
	return shown[:len(shown)-more], more
}

func (g *Report) header(ms []Metric) []string {
	heads := []string{"", "", baselineLabel, "limit", nowLabel, "change"}
	if g.Updated {
		heads = []string{"", "", "old", "new", "change"}
	}
	for i := range ms {
		if ms[i].Change != nil && !g.Updated {
			return append(heads, "95% CI")
		}
	}
	return heads
}

func (g *Report) lines(ms []Metric) []tableprint.Line {
	lines := make([]tableprint.Line, len(ms))
	for i := range ms {
		m := &ms[i]
		lines[i] = tableprint.Line{Label: "  " + m.mark(g.Updated) + m.Name, Arrow: arrowOf(m.Better)}
		baseline, value := m.texts()
		if g.Updated {
			lines[i].Cells = []string{baseline, value, m.change()}
			continue
		}
		lines[i].Cells = []string{baseline, m.limit(), value, m.change()}
		if m.Change != nil {
			lines[i].Cells = append(lines[i].Cells, m.Change.text())
		}
	}
	return lines
}

func (m *Metric) mark(updated bool) string {
	switch {
	case updated:
		return ""
	case m.Verdict.Fails():
		return "✗ "
	}
	return "✓ "
}

func arrowOf(better string) string {
	for _, d := range []metrics.Direction{metrics.Lower, metrics.Higher} {
		if d.String() == better {
			return d.Arrow()
		}
	}
	return ""
}

// texts formats baseline and value with enough digits to distinguish them.
func (m *Metric) texts() (baseline, value string) {
	baseline, value = numberText(m.Baseline), numberText(m.Value)
	if m.Baseline != nil && m.Value != nil && baseline == value && *m.Baseline != *m.Value {
		baseline, value = distinguish(*m.Baseline, *m.Value)
	}
	if m.AtLeast != nil {
		value = "at least " + short(*m.AtLeast)
	}
	switch m.Verdict {
	case New:
		baseline = "new"
	case Missing:
		value = "missing"
	}
	return baseline, value
}

func numberText(v *float64) string {
	if v == nil {
		return "null"
	}
	return short(*v)
}

// short formats a number with about six significant digits, and all integer digits.
func short(v float64) string {
	decimals := 4
	for size := math.Abs(v); size >= 10 && decimals > 1; size /= 10 {
		decimals--
	}
	return text.Trimmed(v, decimals)
}

// distinguish formats two unequal numbers with the fewest digits that differ, at least six.
func distinguish(a, b float64) (string, string) {
	for n := 6; n < 17; n++ {
		x, y := strconv.FormatFloat(a, 'g', n, 64), strconv.FormatFloat(b, 'g', n, 64)
		if x != y {
			return x, y
		}
	}
	return strconv.FormatFloat(a, 'g', 17, 64), strconv.FormatFloat(b, 'g', 17, 64)
}

func (m *Metric) limit() string {
	low, high := m.Limit.Low, m.Limit.High
	switch {
	case m.Verdict == New, m.Verdict == Missing:
		return tableprint.None
	case m.Rule == "exact":
		return "equal"
	case low != nil && high != nil:
		return short(*low) + " … " + short(*high)
	case low != nil:
		return "≥ " + short(*low)
	case high != nil:
		return "≤ " + short(*high)
	}
	return tableprint.None
}

func (m *Metric) change() string {
	switch {
	case (m.Baseline == nil) != (m.Value == nil), m.Baseline == nil && m.Differ == 0:
		return ""
	case m.Baseline == nil:
		return seedsText(m.Differ)
	case *m.Baseline == *m.Value && m.Differ > 0:
		return seedsText(m.Differ)
	case *m.Baseline == *m.Value:
		return "0"
	case *m.Baseline == 0:
		return signed(*m.Value)
	}
	return signedPercent((*m.Value - *m.Baseline) / math.Abs(*m.Baseline))
}

// seedsText describes a metric whose medians are equal although single seeds differ.
func seedsText(n int) string {
	return text.CountOf(n, "seed differs", "seeds differ")
}

func signed(v float64) string {
	if v > 0 {
		return "+" + short(v)
	}
	return short(v)
}

// noShare stands for any share that rounds to zero.
const noShare = "0%"

func signedPercent(v float64) string {
	text := strconv.FormatFloat(v*100, 'f', 1, 64)
	if text == "0.0" || text == "-0.0" {
		return noShare
	}
	if v > 0 {
		text = "+" + text
	}
	return text + "%"
}

func (c *Change) text() string {
	if c.Low == 0 && c.High == 0 {
		return ""
	}
	return boundText(c.Low) + " … " + boundText(c.High)
}

func boundText(v float64) string {
	switch {
	case math.IsInf(v, -1):
		return "-∞"
	case math.IsInf(v, 1):
		return "+∞"
	}
	return signed(v)
}

func (p *Divergence) write(out medium) {
	out.difference(fmt.Sprintf("first difference, seed %d", p.Seed), p.text())
}

func (p *Divergence) text() string {
	var b strings.Builder
	p.difference.WriteDivergence(&tableprint.Printer{W: &b}, baselineLabel, nowLabel)
	return b.String()
}
