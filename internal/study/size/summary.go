package size

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/report"
)

func label(values []string) string { return strings.Join(values, " / ") }

func (q *Question) condition() string {
	return strings.Join(lists.Map(q.Targets, Target.String), " and ")
}

func (p *Point) text(metric string) string { return metricText(p.Metrics, metric) }

// metricText writes a metric, with a dash if the run has nothing for it to measure.
func metricText(vs report.Values, metric string) string {
	m, _ := report.LookupMetric(metric)
	return m.TextIn(vs)
}

// at describes the target metrics at a point, with pass count and range if it has several seeds.
func (q *Question) at(p *Point) string {
	var parts []string
	if n := len(p.Seeds); p.differs() {
		parts = append(parts, fmt.Sprintf("%d of %d seeds meet it", p.SeedsMet, n))
	}
	for _, name := range q.targetMetrics() {
		text := name + " is " + p.text(name)
		if p.differs() {
			text += " at the median, " + p.ends(name)
		}
		parts = append(parts, text)
	}
	if p.passedOver {
		parts = append(parts, text.Count(p.Undone.NeverFits.Jobs, "job")+" can never fit")
	}
	if p.onlyOverloaded {
		parts = append(parts, "the cluster is overloaded")
	}
	return strings.Join(parts, "; ")
}

// ends formats a metric's range over the seeds.
func (p *Point) ends(metric string) string {
	return metricText(p.Low, metric) + "–" + metricText(p.High, metric)
}

// headline returns the answer, and what a reader must know before acting on it.
func (f *PolicyResult) headline(q *Question) []string {
	if q.doubts != nil {
		return record.DoubtSentences("No answer is given", q.doubts)
	}
	var basis []string // what the whole answer rests on
	if q.limitsSentence != "" {
		basis = append(basis, q.limitsSentence)
	}
	if f.Record != nil {
		basis = append(basis, f.Record.Sentence())
	}
	if f.Mix != nil {
		return slices.Concat(f.todaySentences(q), basis, f.mixSentences(q), f.Offers.Sentences(q.currency), f.deadlockSentences(q),
			f.emptyStartSentences(), f.ignoredSentences(), q.mixedSentences(), f.failureSentences())
	}
	purchase := f.purchaseSentences(q)
	purchase = slices.Insert(purchase, min(1, len(purchase)), f.lateLoadSentences(q)...) // right after the recommendation
	return slices.Concat(f.todaySentences(q), basis, f.Offers.Sentences(q.currency), []string{f.answerText(q)},
		f.correctedSentences(q), f.overrideSentences(q), f.otherStartSentences(),
		f.deadlockSentences(q), f.missSentences(), f.overloadSentences(), f.emptyStartSentences(), f.quotaSentences(q),
		purchase, f.ignoredSentences(), q.mixedSentences(), f.failureSentences())
}

// mixSentences answers for a cluster with pools, unless the record allows no answer.
func (f *PolicyResult) mixSentences(q *Question) []string {
	switch {
	case f.Mix.Priced && f.saysUnexplained(q):
		return append(f.Mix.sentences(), f.correctedSentences(q)...)
	case f.unconfirmed && f.Met:
		return append(f.Mix.sentences(), unconfirmedSentence)
	}
	return f.Mix.sentences()
}

// ignoredSentences repeats beside an answer what its policy ignores. Among several policies, the one
// that ignores a limit may be the only one with an answer.
func (f *PolicyResult) ignoredSentences() []string {
	if f.answer < 0 {
		return nil
	}
	ignored := f.Curve[f.answer].Seeds[0].notices.IgnoredSettings()
	if len(ignored) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("This answer holds only for a cluster without what %s ignores: %s.", f.Policy, strings.Join(ignored, ", "))}
}

func (q *Question) mixedSentences() []string {
	if !q.mixedNodes {
		return nil
	}
	return []string{"The nodes are of several kinds, and their list is repeated or cut in its order, whichever kind the jobs need. " +
		"To size one kind, vary its count, as in --vary 'cluster.nodes[0].count=4..16'."}
}

// details returns the sentences that follow the headline.
func (f *PolicyResult) details(q *Question) (all []string) {
	if f.answer >= 0 {
		all = append(all, f.exactlyMet(q)...)
	}
	if !f.Monotone {
		all = append(all, f.nonMonotoneText(q))
	}
	all = append(all, f.undoneSentences()...)
	all = append(all, f.basisSentences(q)...)
	if len(f.Curve) > 1 {
		for i := range f.Levels {
			all = append(all, f.levelText(&f.Levels[i]))
		}
	}
	return append(all, fmt.Sprintf("Evaluated %s.", f.coverage(q)))
}

// levelText describes a metric's flat ranges and plateau.
func (f *PolicyResult) levelText(l *Level) string {
	var parts []string
	for _, flat := range l.Flat {
		parts = append(parts, fmt.Sprintf("from %s to %s it stays %s", label(flat.From), label(flat.To), f.Curve[flat.from].text(l.Metric)))
	}
	last := &f.Curve[len(f.Curve)-1]
	if l.Plateau != nil {
		parts = append(parts, fmt.Sprintf("from %s on it stays %s", label(l.Plateau), last.text(l.Metric)))
	} else {
		parts = append(parts, fmt.Sprintf("it still changes at the last value, %s", label(last.Values)))
	}
	return l.Metric + ": " + strings.Join(parts, "; ") + "."
}

func (f *PolicyResult) answerText(q *Question) string {
	span := fmt.Sprintf("%s to %s", label(q.Values[0]), label(q.Values[len(q.Values)-1]))
	condition := q.condition()
	if slices.ContainsFunc(f.Curve, func(p Point) bool { return p.passedOver }) {
		condition += " and fits the jobs that other values fit"
	}
	if slices.ContainsFunc(f.Curve, func(p Point) bool { return p.onlyOverloaded }) {
		condition += " without overload"
	}
	if f.answer < 0 {
		last := &f.Curve[len(f.Curve)-1]
		at := label(last.Values)
		if last.differs() {
			at += "," // a number follows
		}
		return fmt.Sprintf("No value of %s from %s meets %s; at %s %s.", q.Field, span, condition, at, q.at(last))
	}
	best := &f.Curve[f.answer]
	extreme := q.Extreme
	if f.bisected {
		extreme += " evaluated"
	}
	sentence := fmt.Sprintf("%s = %s is the %s from %s that meets %s: %s.", q.Field, label(best.Values), extreme, span, condition, q.at(best))
	if best.differs() {
		sentence += fmt.Sprintf(" With confidence %s more than %s of all seeds meet it.", percent(f.Confidence), percent(q.Share))
	} else if n := len(best.Seeds); n > 1 {
		sentence += " " + ranking.NoConfidence(text.Count(n, "seed"))
	}
	return sentence
}

// percent formats a probability with enough digits that it does not round to 100%.
func percent(p float64) string {
	for digits := 1; digits < 9; digits++ {
		s := strconv.FormatFloat(100*p, 'f', digits, 64)
		if whole, fraction, _ := strings.Cut(s, "."); whole != "100" {
			return strings.TrimSuffix(whole+"."+strings.TrimRight(fraction, "0"), ".") + "%"
		}
	}
	return "100%"
}

// strict are the operators that exclude the bound.
var strict = map[string]string{"<=": "<", ">=": ">"}

// exactlyMet flags targets that hold only because the bound is inclusive.
func (f *PolicyResult) exactlyMet(q *Question) []string {
	var out []string
	for _, t := range q.Targets {
		v, ok := f.Curve[f.answer].Metrics.Get(t.Metric)
		if ok && len(f.Curve[f.answer].Seeds) == 1 && v == t.Value && t.Of == "" && strict[t.Op] != "" {
			out = append(out, fmt.Sprintf("%s is met exactly: with %s instead of %s it would not be.", t, strict[t.Op], t.Op))
		}
	}
	return out
}

// nonMonotoneText names the first failing value after the answer.
func (f *PolicyResult) nonMonotoneText(q *Question) string {
	for i := f.answer + 1; i < len(f.Curve); i++ {
		p := &f.Curve[i]
		if p.Met {
			continue
		}
		text := fmt.Sprintf("The result is not monotone: %s misses the targets (%s)", label(p.Values), q.at(p))
		if f.steady >= 0 {
			return fmt.Sprintf("%s; from %s on all evaluated values meet them.", text, label(f.Steady))
		}
		return text + "."
	}
	panic("size: no failing value on a non-monotone curve")
}

// coverage describes which values were evaluated.
func (f *PolicyResult) coverage(q *Question) string {
	n := len(f.Curve)
	switch {
	case len(q.Values) == 1:
		return "the only value"
	case n == len(q.Values):
		return fmt.Sprintf("all %d values", n)
	case f.bisected:
		return fmt.Sprintf("%d of %d values, by bisection. Neighbouring sizes can differ by chance; --vary with --all tries each", n, len(q.Values))
	}
	return fmt.Sprintf("%d of %d values: %d evenly spaced, then by bisection and beside any answer", n, len(q.Values), scanPoints)
}
