package size

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

// brief presents the answer on one screen. An earlier release stored only sentences.
func (a *Answer) brief() *answer.Brief {
	first := &a.Policies[0]
	if a.Opening != nil {
		b := a.Opening.Brief()
		b.Check = a.Check
		b.TableLeads = len(a.Policies) == 1 && (first.Mix != nil || first.Offers != nil)
		return b
	}

	b := &answer.Brief{IsRefusal: a.Doubts != nil}
	sentences := first.Sentences[:first.Headline]
	if len(a.Policies) > 1 {
		sentences = lists.Map(a.Policies, func(f PolicyResult) string { return f.Policy + ": " + f.Sentences[0] })
	}
	b.Headline, b.Also = a.divide(sentences)
	b.Headline = lists.Map(b.Headline, metrics.InWords)
	b.Also = lists.Map(notice.List(a.Findings).WithoutRemedies(b.Also), metrics.InWords)
	return b
}

// divide returns the first two of some sentences and the rest. It leaves out later ones that are findings, which the caveats have.
func (a *Answer) divide(sentences []string) (headline, also []string) {
	findings := notice.List(a.Findings).Where(notice.Note.InHeadline).Sentences()
	rest := lists.Filter(sentences[1:], func(sentence string) bool { return !slices.Contains(findings, sentence) })
	second := min(1, len(rest))
	return slices.Concat(sentences[:1], rest[:second]), rest[second:]
}

// opening words the answer to its question.
func (a *Answer) opening() *answer.Opening {
	q, first := a.question, &a.Policies[0]
	o := &answer.Opening{Subject: a.subject()}
	switch {
	case q.doubts != nil:
		o.IsRefusal = true
		o.Headline = first.Sentences[:first.Headline]
		o.Stated = lists.Map(notice.List(a.Findings).OfWeight(notice.StopsAnswer), func(n notice.Note) notice.Code { return n.Code })
	case len(a.Policies) > 1:
		a.openWithPolicies(o)
	default:
		a.openWithValues(o)
	}
	return o
}

func (a *Answer) openWithPolicies(o *answer.Opening) {
	o.Headline, o.Also = a.divide(a.comparedAnswers())
	o.SetTable(a.policyTable())

	o.Legend = []string{"The figures on the right are those of " + a.comparedAt() + ".", ranking.IdleLegend}
	if a.eachPolicyIsTodays() {
		o.Legend[0] = "The figures on the right are simulated on " + a.comparedAt() + "."
	}
	if q := a.question; q.buysNodes() {
		o.Legend = append(o.Legend, "Plan for: the nodes needed, with "+PercentOf(q.Headroom)+" headroom.")
	}
}

func (a *Answer) openWithValues(o *answer.Opening) {
	q, f := a.question, &a.Policies[0]
	o.Headline, o.Also = a.divide(slices.Concat(f.shortAnswer(q), f.shortToday(q), f.shortMargins(q)))

	o.SetTable(f.hardwareTable(q))
	corrected := "The waits are adjusted by how far the simulation missed the real ones."
	if len(o.Rows) == 0 {
		o.SetTable(a.valueTable(f))
		corrected = "Corrected: estimated from the real waits. The high end must meet the target."
	}
	if f.Mix == nil {
		o.Legend = f.Offers.Sources()
	}
	if f.Curve[0].Corrected != nil {
		o.Legend = append(o.Legend, corrected)
	}
	if f.Curve[0].Corrected != nil && f.Record != nil {
		o.Legend = append(o.Legend, record.MonthsDiffer)
	}
}

// action says what to do for a result with a Purchase, before any headroom.
func (f *PolicyResult) action(q *Question) string {
	action := "buy no nodes"
	if more := f.sufficient.Nodes() - f.Purchase.Today; more > 0 {
		action = "add " + text.Count(more, "node")
		if q.given != nil && q.given.Parsed().Scale.GrowsQuotas() && record.HasRealLimits(q.given) {
			action = fmt.Sprintf("add %s, with quotas to match", text.Count(more, "node"))
		}
	}

	switch {
	case q.limits == record.LimitsUnknown:
		return fmt.Sprintf("If %s, %s.", ranking.OnePool, action)
	case q.isWhatIf():
		return fmt.Sprintf("On top of your changes, %s.", action)
	case len(q.changes) > 0:
		return fmt.Sprintf("With the advised changes, %s.", action)
	}
	return text.Sentence(action)
}

var boundWords = map[string]string{"<=": "at most", "<": "under", ">=": "at least", ">": "over", "==": "exactly"}

func (a *Answer) subject() string {
	var targets []string
	for _, t := range a.question.Targets {
		value := t.text
		_, notANumber := strconv.ParseFloat(value, 64)
		if notANumber == nil && strings.HasSuffix(t.Metric, "_seconds") { // its author may have meant minutes
			value += "s"
		}
		targets = append(targets, metrics.Title(t.Metric)+" "+boundWords[t.Op]+" "+value)
	}
	s := "Simulated " + text.Count(a.Policies[0].Curve[0].Seeds[0].demand.Jobs, "job")
	if len(a.Policies) == 1 {
		s += " under " + ranking.SchedulerOf(a.Policies[0].Policy)
	}
	return s + ". Target: " + text.List(targets) + "."
}

// shortValue writes a metric of a point or of the record.
func shortValue(vs report.Values, metric string) string {
	m, _ := report.LookupMetric(metric)
	if v, ok := vs.Get(metric); ok {
		return ranking.ShortValue(m, v)
	}
	return m.TextIn(vs)
}

// todaysSubject begins a sentence on today's nodes.
func (q *Question) todaysSubject(nodes int) string {
	if q.isWhatIf() {
		return "With your changes, " + text.Count(nodes, "node")
	}
	if len(q.changes) > 0 {
		return fmt.Sprintf("With the advice (%s), today's %s", strings.Join(q.changes, ", then "), text.Count(nodes, "node"))
	}
	if nodes == 0 {
		return "Today's rented nodes"
	}
	if q.rents {
		return "With the rented ones, today's " + text.Count(nodes, "node")
	}
	return "Today's " + text.Count(nodes, "node")
}

func meetOrMiss(nodes int, met bool) string {
	if met {
		return text.Plural(nodes, "meets", "meet")
	}
	return text.Plural(nodes, "misses", "miss")
}

// hasOwnRecord reports whether the record covers a target, and is that of the setup in today's row.
func (f *PolicyResult) hasOwnRecord(q *Question) bool {
	if f.Today == nil || f.Today.RecordedMet == nil || f.poolsAreNew {
		return false
	}
	return q.difference.With(f.Record, f.Today.Nodes, f.Policy).Allows(record.ForSimulation)
}

// recordedFigure gives the recorded value of the first target that the record misses, or else of the first.
func (t *Today) recordedFigure(q *Question) string {
	name := t.Recorded[0].Name
	missed := slices.IndexFunc(q.Targets, func(target Target) bool { return t.Recorded.Has(target.Metric) && !target.Meets(t.Recorded) })
	if missed >= 0 {
		name = q.Targets[missed].Metric
	}
	return "the " + metrics.Title(name) + " was " + shortValue(t.Recorded, name)
}

// shortToday judges today's nodes by the record where that is theirs, and else by the simulation.
func (f *PolicyResult) shortToday(q *Question) []string {
	t := f.Today
	if t == nil {
		return nil
	}
	subject := q.todaysSubject(t.Nodes)
	if f.hasOwnRecord(q) {
		s := fmt.Sprintf("%s %s the target: %s.", subject, meetOrMiss(t.Nodes, *t.RecordedMet), t.recordedFigure(q))
		switch {
		case t.suffices() == *t.RecordedMet: // the sizes that follow are corrected, and agree with the record
		case t.point.Overloaded:
			s += t.overloadSentence()
		case t.Met && !*t.RecordedMet:
			s += " The simulation meets it, so its sizes are too small."
		case !t.Met && *t.RecordedMet:
			s += " The simulation misses it, so its sizes are too large."
		}
		return []string{s}
	}
	s := fmt.Sprintf("%s %s the target", subject, meetOrMiss(t.Nodes, t.Met))
	switch {
	case t.Met && !t.suffices():
		s += " in the simulation, but not with corrected waits"
	case !t.Met && t.suffices():
		s += " in the simulation, though not with corrected waits"
	case t.point.onlyOverloaded:
		s += ", because more work arrives than " + cmp.Or(t.point.OverloadedPart(), "they") + " can do"
	case t.Met && f.Match == record.Poor:
		s += " in the simulation"
	case t.Met && q.limits == record.LimitsUnknown:
		s += " if all queues share one pool"
	}
	if t.missedInRecord() {
		return []string{s + ". As recorded, without this scenario's changes, " + t.recordedFigure(q) + "."}
	}
	return []string{s + "."}
}

// shortAnswer says what to have, and gives the first value that meets the targets.
func (f *PolicyResult) shortAnswer(q *Question) []string {
	c := f.Corrected
	if f.saysUnexplained(q) {
		t := c.unreachable(q)
		return []string{fmt.Sprintf("No %s is shown to meet the target: %s of the recorded %s is not explained by the simulation.",
			q.valueNoun(), shortValue(c.Unexplained, t.Metric), metrics.Title(t.Metric))}
	}
	offers := f.choiceSentences(q)
	switch {
	case f.Mix != nil:
		return append(f.Mix.sentences(), offers...)
	case f.buysOffer() && (f.Purchase != nil || q.byKind):
		return offers
	}
	sentences := []string{f.firstValueSentence(q)}
	switch {
	case f.Purchase != nil && f.Purchase.Basis == ByRecord: // it overrules the fewest nodes
		sentences = slices.Insert(sentences, 0, f.Purchase.shortSentence(f.headroomBase(q), q.isWhatIf()))
	case f.Purchase != nil && offers == nil:
		sentences = slices.Insert(sentences, 0, f.action(q))
	case f.Purchase != nil:
	case f.answer >= 0 && q.buysNodes() && (c == nil || c.Answer != nil):
		sentences = append(sentences, "No size is recommended, because larger clusters miss a target.")
	case f.answer >= 0 && q.buysNodes():
		sentences = append(sentences, "No size is recommended.")
	}
	return append(offers, sentences...)
}

// shortMargins gives the headroom beside the fewest nodes, and how long they last.
func (f *PolicyResult) shortMargins(q *Question) (sentences []string) {
	p := f.Purchase
	if p == nil || f.buysOffer() {
		return nil
	}
	if p.Basis != ByRecord {
		sentences = append(sentences, p.shortSentence(f.headroomBase(q), q.isWhatIf()))
	}
	for _, l := range p.Lifetimes {
		repeatsHeadline := l.Nodes == p.Today && !f.Today.suffices()
		if !repeatsHeadline {
			sentences = append(sentences, l.sentence(q.Growth))
		}
	}
	return sentences
}

// hardwareTable compares the mixes of a cluster with pools, or else the offers. It may have no rows.
func (f *PolicyResult) hardwareTable(q *Question) tableprint.Grid {
	if f.Mix != nil {
		return f.Mix.Table(q.Targets[0].Metric)
	}
	return f.Offers.Table(q.Targets[0].Metric, q.currency)
}

func (q *Question) valueNoun() string {
	if q.buysNodes() {
		return "number of nodes"
	}
	return "value of " + q.Field
}

func (f *PolicyResult) firstValueSentence(q *Question) string {
	c := f.Corrected
	if f.answer < 0 {
		s := fmt.Sprintf("No %s from %s to %s meets the target", q.valueNoun(), label(q.Values[0]), label(q.Values[len(q.Values)-1]))
		if c != nil && c.Answer != nil {
			s += " as simulated; with corrected waits, " + label(c.Answer) + " does"
		}
		return s + "."
	}
	s := fmt.Sprintf("The %s %s that meets the target is %s", q.Extreme, q.valueNoun(), label(f.Answer))
	if q.buysNodes() {
		s = "The fewest nodes that meet the target are " + label(f.Answer)
	}
	switch p := f.decisive(); {
	case c != nil && c.Answer == nil && c.MostNodes > 0:
		s += fmt.Sprintf(" as simulated, but none up to %d does with corrected waits", c.MostNodes)
	case c != nil && c.Answer == nil:
		s += " as simulated, but none does with corrected waits"
	case c != nil && !slices.Equal(c.Answer, f.Answer):
		s = strings.TrimSuffix(s, label(f.Answer)) + label(c.Answer) + " (" + label(f.Answer) + " in the simulation alone)"
	case p.differs():
		s += fmt.Sprintf(", in %d of %d seeds", p.SeedsMet, len(p.Seeds))
	}
	return s + "."
}

// headroomBase names the number to which headroom is added, where that is not the only one of the headline or
// where the result is raised to a size that meets the targets.
func (f *PolicyResult) headroomBase(q *Question) string {
	fewest := f.sufficient.Nodes()
	base := ""
	if f.Corrected != nil && !slices.Equal(f.Corrected.Answer, f.Answer) {
		base = " on " + strconv.Itoa(fewest)
	}
	if f.Purchase.Today+f.Purchase.Difference > q.withHeadroom(fewest) {
		base += ", raised to a size that meets the target,"
	}
	return base
}

// shortSentence keeps headroom, which is the planner's choice, apart from what the targets need.
func (p *Purchase) shortSentence(base string, isWhatIf bool) string {
	change := againstToday(p.Difference)
	if isWhatIf { // which may have other nodes than today
		change = strings.Replace(change, "today", "the what-if", 1)
	}
	if p.Cost != nil && p.Difference != 0 {
		verb := map[bool]string{true: "saving", false: "for"}[*p.Cost < 0]
		change += fmt.Sprintf(", %s %s in 30 days", verb, tableprint.Money(math.Abs(*p.Cost), p.Currency))
	}
	if !p.simulated {
		change += "; not simulated"
	}
	nodes := fmt.Sprintf("%s (%s)", text.Count(p.Today+p.Difference, "node"), change)
	if p.Basis == ByRecord {
		return "Plan for " + nodes + ": " + noFewerByRecord + "."
	}
	if p.Headroom == 0 {
		return "Without headroom, plan for " + nodes + "."
	}
	return fmt.Sprintf("Headroom is your choice: %s%s makes it %s.", PercentOf(p.Headroom), base, nodes)
}

// againstToday words a difference in nodes.
func againstToday(more int) string {
	switch {
	case more > 0:
		return fmt.Sprintf("%d more than today", more)
	case more < 0:
		return fmt.Sprintf("%d fewer than today", -more)
	}
	return "as today"
}

// saysUnexplained reports whether shortAnswer already says that the simulation lacks the real waits.
func (f *PolicyResult) saysUnexplained(q *Question) bool {
	c := f.Corrected
	return c != nil && c.Answer == nil && f.Purchase == nil && c.unreachable(q) != nil
}
