package size

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/report"
)

// Corrected is the answer when waits are corrected by the factors of a backtest.
type Corrected struct {
	Policy      string   `json:"fitted_under"`
	Answer      []string `json:"answer"`      // null if no evaluated value meets the corrected targets
	Recommended []string `json:"recommended"` // as that of the raw answer, but not simulated

	last int // position in Curve of the answer, or else of the last value
}

// correct returns the corrected values of the targets on waits and delays, or nil if there is no
// correction or no such target. met reports whether all targets hold with them.
func (q *Question) correct(values report.Values, each []bool) (corrected report.Values, met bool) {
	if q.correction == nil {
		return nil, false
	}
	met = true
	for i, t := range q.Targets {
		if !t.boundsTime() {
			met = met && each[i]
			continue
		}
		value := valueOf(t.Metric, backtest.Correct(q.correction, t.Metric, number(values, t.Metric)))
		corrected = corrected.With(report.Values{value})
		rejectedAnyway := t.Meets(values) && !each[i] // as a delay that hides undone work is
		met = met && t.Meets(corrected) && !rejectedAnyway
	}
	return corrected, met
}

// sumCorrected aggregates the corrected values of the seeds.
func (p *Point) sumCorrected(need int) {
	p.metCorrected = p.count(func(s *Seed) bool { return s.metCorrected }) >= need
	for _, v := range p.Seeds[0].corrected {
		median := p.median(func(s *Seed) float64 { return number(s.corrected, v.Name) })
		p.Corrected = append(p.Corrected, valueOf(v.Name, median))
	}
}

func (p *Point) meetsCorrected() bool { return p.metCorrected && !p.Excluded && !p.Overloaded }

// correctedAnswer returns nil if no target is corrected.
func (f *PolicyResult) correctedAnswer(q *Question) *Corrected {
	if f.Curve[0].Corrected == nil {
		return nil
	}
	c := &Corrected{Policy: q.correction.Policy, last: len(f.Curve) - 1}
	at := slices.IndexFunc(f.Curve, func(p Point) bool { return p.meetsCorrected() })
	if at < 0 {
		return c
	}
	c.Answer, c.last = f.Curve[at].Values, at
	if q.buysNodes() {
		nodes, _ := strconv.Atoi(c.Answer[0]) // Build has checked it
		c.Recommended = []string{strconv.Itoa(q.withHeadroom(nodes))}
	}
	return c
}

func (f *PolicyResult) correctedSentences() []string {
	c := f.Corrected
	if c == nil {
		return nil
	}
	opening := "With the waits corrected by a backtest under " + c.Policy
	if c.Answer == nil {
		p := &f.Curve[c.last]
		metric := p.Corrected[0].Name
		return []string{fmt.Sprintf("%s, no evaluated value meets the targets: at %s %s is %s. "+
			"Part of the recorded waiting may have a cause that no value removes.",
			opening, label(p.Values), metric, metricText(p.Corrected, metric))}
	}
	if slices.Equal(c.Answer, f.Answer) {
		return []string{opening + ", the answer is the same."}
	}
	sentence := fmt.Sprintf("%s, the answer is %s", opening, label(c.Answer))
	if f.Answer != nil {
		sentence += fmt.Sprintf(", so the range from raw to corrected is %s to %s", label(f.Answer), label(c.Answer))
	}
	if c.Recommended != nil && f.Recommended != nil {
		sentence += fmt.Sprintf(", or %s to %s with headroom", label(f.Recommended), label(c.Recommended))
	}
	return []string{sentence + ". The correction was measured only on the cluster that the log came from."}
}

// correctedColumns show each corrected target beside the raw values.
func (a *Answer) correctedColumns(metric string) []column {
	if !a.Policies[0].Curve[0].Corrected.Has(metric) {
		return nil
	}
	return []column{{"corrected", func(p *Point) string { return metricText(p.Corrected, metric) }}}
}
