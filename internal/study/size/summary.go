package size

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/ranking"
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

// headline returns the answer, with the notes that a reader must know before acting on it.
func (f *PolicyResult) headline(q *Question) []string {
	if q.doubts != nil {
		sentences, _ := q.refusal()
		return sentences
	}
	quote := func(codes ...notice.Code) []string { return f.Notes.Only(codes...).Sentences() }
	list := append(f.todaySentences(q), quote(notice.GuessedQuotas, notice.QueuesPooled, f.Match.Code())...)
	offers := f.choiceSentences(q)
	if f.Mix != nil {
		list = slices.Concat(list, f.mixSentences(q), offers, quote(notice.Deadlocks, partialGang, notice.LateWork))
	} else {
		purchase := f.purchaseSentences(q)
		purchase = slices.Insert(purchase, min(1, len(purchase)), quote(notice.RisingLoad)...) // right after the recommendation
		list = slices.Concat(list, offers, []string{f.answerText(q)}, f.correctedSentences(q),
			quote(notice.OtherStart, notice.Deadlocks, partialGang, notice.GroupsMiss,
				notice.Overloaded, onlyOverloaded, notice.LateWork, waitsForQuota), purchase)
	}
	list = append(list, quote(notice.IgnoredSettings, notice.MixedNodes)...)
	return append(list, f.Notes.Where(notice.Note.InHeadline).NotIn(list...).Sentences()...)
}

// mixSentences answers for a cluster with pools, unless the record allows no answer.
func (f *PolicyResult) mixSentences(q *Question) []string {
	if f.Mix.Priced && f.saysUnexplained(q) {
		return append(f.Mix.sentences(), f.correctedSentences(q)...)
	}
	return f.Mix.sentences()
}

// details returns the sentences that follow the headline.
func (f *PolicyResult) details(q *Question) (all []string) {
	if f.answer >= 0 {
		all = append(all, f.exactlyMet(q)...)
	}
	light := f.Notes.Where(func(n notice.Note) bool { return !n.InHeadline() })
	all = slices.Concat(all, light.Only(onlyUnfit).Sentences(), f.undoneSentences(), f.basisSentences(), light.Only(notice.Chance).Sentences())
	if len(f.Curve) > 1 {
		for i := range f.Levels {
			all = append(all, f.levelText(&f.Levels[i]))
		}
	}
	return append(all, f.Notes.Only(valuesTried).Sentences()...)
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

// coverage describes which values were evaluated.
func (f *PolicyResult) coverage(q *Question) string {
	n := len(f.Curve)
	switch {
	case len(q.Values) == 1:
		return "the only value"
	case n == len(q.Values):
		return fmt.Sprintf("all %d values", n)
	case f.bisected:
		return fmt.Sprintf("%d of %d values, by bisection. Neighbouring sizes can differ by chance", n, len(q.Values))
	}
	return fmt.Sprintf("%d of %d values: %d evenly spaced, then by bisection and beside any answer", n, len(q.Values), scanPoints)
}
