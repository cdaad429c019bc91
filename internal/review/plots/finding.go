package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// This file words the titles that compare one figure among some rows. Their values and texts are those of the answer's table.

// A row is one of the answer, as a sentence names it.
type row struct {
	*ranking.Candidate
	where string // such as "under Kueue" or "today"; may be "" for the only one
}

// todaysPlace is where the row of today's cluster holds.
const todaysPlace = "today"

// rowUnder returns the row of a policy among some.
func rowUnder(c *ranking.Candidate, all []*ranking.Candidate) row {
	return row{c, ranking.MarkedInChart(c.Under(), c, all)}
}

// verdicts names those under which a figure can look good only because work was never done, or is "".
func (r row) verdicts() string {
	return caveat(lists.Map(r.Runs, func(run *metrics.Run) metrics.Values { return run.Metrics })...)
}

// whereAll names two rows, and counts no more.
func whereAll(rows []row) string {
	isOther := func(r row) bool { return !isPolicy(strings.TrimSuffix(r.Name, ranking.PackingMark)) }
	switch {
	case len(rows) <= 2:
		return strings.Join(lists.Map(rows, func(r row) string { return r.where }), " and ")
	case slices.ContainsFunc(rows, isOther):
		return "in all setups"
	}
	return "under all policies"
}

// A reading is the figure of one row.
type reading struct {
	row
	text    string
	value   float64   // NaN if it is unknown, and +Inf if it is worse than any number
	replays []float64 // of which value is the mean; may be nil
}

func (r reading) isWord() bool { return !strings.ContainsFunc(r.text, unicode.IsDigit) }

// words follow a verb. "Is never under Kueue" would say something else than the cell of a table does.
func (r reading) words() string {
	switch {
	case r.text == waited(math.Inf(1)):
		return strings.TrimSpace("infinite "+r.where) + cmp.Or(r.verdicts(), " (some jobs never start or finish)")
	case r.isWord(): // such as undone or overload, which says why the cell has no figure
		return strings.TrimSpace("unknown "+r.where) + cmp.Or(r.verdicts(), " ("+r.text+")")
	}
	return strings.TrimSpace(r.text+" "+r.where) + r.verdicts()
}

// A quantity is a figure that titles compare.
type quantity struct {
	name    string // follows "the"
	verb    string // "" if the name may be singular or plural
	differs func(a, b reading) bool
	read    func(row) reading // nil for a measure of a sweep
	figure  *ranking.Figure   // nil unless it is a side effect
}

const p95Wait = "wait.p95_seconds"

var (
	idleHours = quantityOf(ranking.Idle, "are")
	heldHours = quantityOf(ranking.Held, "are")
	slowdowns = quantityOf(ranking.Slowdown, "is")
	requeued  = quantityOf(ranking.Requeues, "are")
	p95Waits  = quantity{name: ranking.WaitColumn.Heading, verb: "is", differs: timesDiffer, read: readWait}
)

var quantityOfFigure = map[*ranking.Figure]quantity{
	ranking.Idle:     idleHours,
	ranking.Held:     heldHours,
	ranking.Slowdown: slowdowns,
	ranking.Requeues: requeued,
}

func quantityOf(f *ranking.Figure, verb string) quantity {
	read := func(r row) reading {
		return reading{row: r, text: f.Text(r.Candidate), value: valueOf(f, r.Candidate), replays: f.Values(r.Candidate)}
	}
	differs := func(a, b reading) bool { return f.Differs(a.Candidate, b.Candidate) }
	return quantity{name: f.Title, verb: verb, differs: differs, read: read, figure: f}
}

// ruledOut says why the input keeps a quantity from showing among some rows, where the brief has dashes. It is nil otherwise.
func (q quantity) ruledOut(rows []row) []answer.SlideSentence {
	if q.figure == nil {
		return nil
	}
	why, isRuledOut := q.figure.RuledOut(lists.Map(rows, func(r row) *ranking.Candidate { return r.Candidate }))
	if !isRuledOut {
		return nil
	}
	return []answer.SlideSentence{{Text: why.Fact()}}
}

func readWait(r row) reading {
	side := ranking.SideOf("", r.Candidate)
	wait := reading{row: r, text: side.WaitText(), value: file.Or(side.P95WaitSeconds, math.Inf(1)), replays: r.Observations(p95Wait)}
	if wait.text == tableprint.None {
		wait.value = math.NaN()
	}
	return wait
}

func timesDiffer(a, b reading) bool { return ranking.FarApart(a.value, b.value) }

// A comparison has the readings that a title speaks of.
type comparison struct {
	quantity
	readings []reading // all if they are level, and otherwise one or two
	isLevel  bool
	isSequel bool // an earlier sentence has named its two rows
	drawn    int  // the number of rows, with those that have no figure to compare
}

func byValue(a, b reading) int { return cmp.Compare(a.value, b.value) }

// compare keeps two readings in their order, and of more it takes the lowest and the highest. It has none unless some has a number.
func (q quantity) compare(all []reading) comparison {
	c := comparison{quantity: q, drawn: len(all)}
	all = lists.Filter(all, func(r reading) bool { return !math.IsNaN(r.value) })
	if !slices.ContainsFunc(all, func(r reading) bool { return isNumber(r.value) }) {
		return c
	}

	lowest, highest := slices.MinFunc(all, byValue), slices.MaxFunc(all, byValue)
	areClose := isNumber(highest.value) && !q.differs(lowest, highest)
	other := slices.IndexFunc(all, func(r reading) bool { return r.verdicts() != all[0].verdicts() })
	switch {
	case len(all) > 1 && areClose && other < 0:
		c.readings, c.isLevel = all, true
	case len(all) <= 2:
		c.readings = all
	case areClose: // only a verdict tells them apart
		c.readings = []reading{all[0], all[other]}
	default:
		c.readings = []reading{lowest, highest}
	}
	return c
}

const mayBeChance = "The replays overlap, so that may be chance."

// sentences may begin with the setting that the rows share. They are nil without readings.
func (c comparison) sentences(setting string) []answer.SlideSentence {
	if c.readings == nil {
		return nil
	}
	lowest, highest := slices.MinFunc(c.readings, byValue), slices.MaxFunc(c.readings, byValue)
	each := lists.Map(c.readings, reading.words)
	rows := lists.Map(c.readings, func(r reading) row { return r.row })
	where := whereAll(rows)
	if isCounted := len(rows) > 2; isCounted && len(rows) < c.drawn {
		where = fmt.Sprintf("in %d of %d setups", len(rows), c.drawn)
	}

	var clause string
	switch {
	case c.isLevel && lowest.text == highest.text:
		clause = "there is no difference in the " + c.name + ": " + lowest.text + " " + where + lowest.verdicts()
	case c.isLevel && len(rows) > 2:
		clause = "there is little difference in the " + c.name + ": " + lowest.text + " to " + highest.text + " " + where + lowest.verdicts()
	case c.isLevel:
		clause = "there is little difference in the " + c.name + ": " + strings.Join(each, ", and ")
	case c.hasDirection():
		clause = c.change()
	case c.verb == "":
		clause = "the simulation puts the " + c.name + " at " + strings.Join(each, ", against ")
	default:
		clause = "the " + c.name + " " + c.verb + " " + strings.Join(each, ", against ")
	}
	if setting != "" {
		clause = setting + ", " + clause
	}
	finding := []answer.SlideSentence{{Text: text.Sentence(clause)}}

	hasReplays := len(c.readings) == 2 && len(lowest.replays) > 1 && len(highest.replays) > 1
	if hasReplays && c.differs(lowest, highest) && slices.Max(lowest.replays) >= slices.Min(highest.replays) {
		finding = append(finding, answer.SlideSentence{Text: mayBeChance, Qualifies: true})
	}
	return finding
}

// hasDirection reports whether two plain numbers differ. A word or a verdict needs a sentence of its own.
func (c comparison) hasDirection() bool {
	needsWords := func(r reading) bool { return !isNumber(r.value) || r.isWord() || r.verdicts() != "" || r.where == "" }
	return c.verb != "" && !c.isLevel && len(c.readings) == 2 && !slices.ContainsFunc(c.readings, needsWords)
}

// change words how far the figure rises or falls from the second reading to the first, or from today's to the other.
func (c comparison) change() string {
	after, before := c.readings[0], c.readings[1]
	if after.where == todaysPlace {
		after, before = before, after
	}
	setting, origin := after.where+", ", before.text+" "+before.where
	if c.isSequel {
		setting, origin = "", before.text
	}

	verb, amount := "fall", "fewer"
	if after.value > before.value {
		verb, amount = "rise", "more"
	}
	if c.verb == "is" || c.verb == "averages" {
		verb += "s"
	}

	// A share says little of a time or a factor, and is hard to read once a count has more than doubled.
	share := math.Abs(after.value-before.value) / before.value
	hasShare := c.figure != nil && c.figure != ranking.Slowdown && share < 1
	switch {
	case c.figure == ranking.Idle && hasShare:
		return fmt.Sprintf("%sthe cluster has %s %s idle GPU-hours while jobs wait: %s, against %s", setting, FormatPercent(share), amount, after.text, origin)
	case c.figure == ranking.Idle:
		return fmt.Sprintf("%sthe cluster has %s idle GPU-hours while jobs wait: %s, against %s", setting, amount, after.text, origin)
	case hasShare:
		return fmt.Sprintf("%sthe %s %s by %s, from %s to %s", setting, c.name, verb, FormatPercent(share), origin, after.text)
	}
	return fmt.Sprintf("%sthe %s %s from %s to %s", setting, c.name, verb, origin, after.text)
}

// changesIn has a sentence for each of some comparisons of the same rows that is not level, or nil. Only the first names the
// rows and the setting that they share.
func changesIn(all []comparison, setting string) (finding []answer.SlideSentence) {
	for _, c := range all {
		if c.isLevel || c.readings == nil {
			continue
		}
		c.isSequel = finding != nil
		finding = followedBy(finding, c.sentences(setting))
		setting = ""
	}
	return finding
}

// followedBy adds the finding on a further figure. A slide shows all of that or none.
func followedBy(finding, further []answer.SlideSentence) []answer.SlideSentence {
	if finding == nil || further == nil {
		return append(finding, further...)
	}

	isDoubted := slices.ContainsFunc(finding, func(s answer.SlideSentence) bool { return strings.Contains(s.Text, mayBeChance) })
	texts := lists.Map(further, func(s answer.SlideSentence) string {
		if s.Text == mayBeChance && isDoubted {
			return "That may be chance too."
		}
		return s.Text
	})
	return append(finding, answer.SlideSentence{Text: JoinSentences(texts...)})
}

// among compares some rows. It returns nil if none has a number.
func (q quantity) among(rows []row) []answer.SlideSentence {
	return q.compare(lists.Map(rows, q.read)).sentences("")
}

// compareSetups is among for a measure of a sweep. It begins with the values that the named setups share.
func compareSetups(r *sweep.Review, m *sweep.Measure, setups []*sweep.Setup) []answer.SlideSentence {
	rows := lists.Map(setups, func(s *sweep.Setup) row { return row{Candidate: &s.Candidate} })
	if why := quantityOfFigure[m.Figure].ruledOut(rows); why != nil {
		return why
	}

	c, named := comparisonOfSetups(r, m, setups)
	if named == nil {
		return nil
	}
	return c.sentences(r.Shared(named))
}

// comparisonOfSetups also returns the setups of its readings.
func comparisonOfSetups(r *sweep.Review, m *sweep.Measure, setups []*sweep.Setup) (c comparison, named []*sweep.Setup) {
	q, isOfBrief := quantityOfFigure[m.Figure]
	switch {
	case isOfBrief:
	case m.IsTime:
		q = quantity{name: r.GridTitle(m), verb: "is", differs: timesDiffer}
	default:
		q = quantity{name: m.Title, differs: func(a, b reading) bool { return ranking.DifferByATenth(a.value, b.value) }}
		if m.Metric == nil { // the busy share or the cost
			q.verb = "is"
		}
	}

	// Among many, a setup that leaves work undone is not the best, and a word is no extreme.
	drawn := len(setups)
	isSound := func(s *sweep.Setup) bool { return s.Fault == "" && isNumber(r.GridValue(m, s)) }
	if sound := lists.Filter(setups, isSound); len(setups) > 2 && len(sound) > 1 {
		setups = sound
	}

	setupOf := map[*ranking.Candidate]*sweep.Setup{}
	read := func(s *sweep.Setup) reading {
		setupOf[&s.Candidate] = s
		own := reading{row: row{Candidate: &s.Candidate}, text: r.GridText(m, s), value: r.GridValue(m, s)}
		if m.Estimated == "" { // the two ends of an estimate are no replays
			own.replays = m.Values(s)
		}
		return own
	}
	c = q.compare(lists.Map(setups, read))
	if areExtremes := len(setups) > 2 && !c.isLevel && len(c.readings) == 2; areExtremes {
		if others := oneAxisFrom(r, setupOf[c.readings[1].Candidate], setups); len(others) > 1 {
			c = q.compare(lists.Map(others, read))
		}
	}
	c.drawn = drawn

	// A name needs no more than tells these setups apart.
	named = lists.Map(c.readings, func(own reading) *sweep.Setup { return setupOf[own.Candidate] })
	for i, s := range named {
		c.readings[i].where = r.Apart(s, named)
	}
	return c, named
}

// oneAxisFrom returns a setup and those that differ from it on a single axis. A title that set two policies at two loads against
// each other would credit the policy with the effect of the load.
func oneAxisFrom(r *sweep.Review, from *sweep.Setup, all []*sweep.Setup) []*sweep.Setup {
	return lists.Filter(all, func(s *sweep.Setup) bool {
		differs := func(d *sweep.Dimension) bool { return d.Label(s) != d.Label(from) }
		return len(lists.Filter(r.Dimensions, differs)) <= 1
	})
}
