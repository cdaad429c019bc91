package size

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/report"
)

// A corrected wait is the recorded wait, plus the simulated wait at a value, less the simulated wait on the
// recorded cluster. Both simulations have feedback. What the simulation does not explain thus stays at every
// value. Without a record of a metric, the factors that a backtest has stored apply.

// Corrected is the answer with corrected waits.
type Corrected struct {
	Policy      string   `json:"fitted_under"`
	Answer      []string `json:"answer"`      // null if no evaluated value meets the corrected targets
	Recommended []string `json:"recommended"` // as that of the raw answer, but not simulated

	// Unexplained has, for each target that the record covers, the part of the recorded wait that the
	// simulation lacks. It is negative if the simulation has more.
	Unexplained report.Values `json:"unexplained,omitempty"`

	last int // position in Curve of the answer, or else of the last value
}

// isRecorded reports whether the record corrects a target.
func (s *search) isRecorded(t Target) bool {
	if s.record == nil || !t.BoundsTime() {
		return false
	}
	_, ok := s.record.Unexplained(t.Metric)
	return ok
}

// correct gives a seed the corrected values of the targets on waits and delays. own is its scenario, and
// values are those of its run.
func (s *search) correct(ctx context.Context, seed *Seed, own *scenario.Scenario, values report.Values, trial study.Trial) (err error) {
	reacting := values
	if slices.ContainsFunc(s.q.Targets, s.isRecorded) && s.record.Feedback != own.Config.Feedback {
		reacting, err = s.valuesWithFeedback(ctx, own, trial)
		if err != nil {
			return err
		}
	}
	byFactors := s.q.correction != nil && (s.record == nil || s.record.Stated)
	seed.metCorrected = true
	for i, t := range s.q.Targets {
		var seconds float64
		switch {
		case s.isRecorded(t):
			seconds, _ = s.record.Correct(t.Metric, number(reacting, t.Metric))
		case byFactors && t.BoundsTime():
			seconds = backtest.Correct(s.q.correction, t.Metric, number(values, t.Metric))
		default:
			seed.metCorrected = seed.metCorrected && seed.each[i]
			continue
		}
		seed.corrected = seed.corrected.With(report.Values{valueOf(t.Metric, seconds)})
		rejectedAnyway := t.Meets(values) && !seed.each[i] // as a delay that hides undone work is
		seed.metCorrected = seed.metCorrected && t.Meets(seed.corrected) && !rejectedAnyway
	}
	return nil
}

// valuesWithFeedback repeats the trial of a scenario with the feedback that the record's baseline has.
func (s *search) valuesWithFeedback(ctx context.Context, own *scenario.Scenario, trial study.Trial) (report.Values, error) {
	reacting, config := *own, *own.Config
	reacting.Config, config.Feedback = &config, s.record.Feedback
	trial.Variant = &study.Variant{Load: func() (*scenario.Scenario, error) { return &reacting, nil }}
	trial.Seed, trial.Progress = nil, nil
	outcome, _, err := s.q.evaluator.Evaluate(ctx, trial)
	if err != nil {
		return nil, err
	}
	run, err := s.q.judgedRun(ctx, trial, outcome, &reacting)
	return followed(run.Metrics), err
}

// sumCorrected aggregates the corrected values of the seeds.
func (p *Point) sumCorrected(need int) {
	p.metCorrected = p.count(func(s *Seed) bool { return s.metCorrected }) >= need
	for _, v := range p.Seeds[0].corrected {
		median := p.median(func(s *Seed) float64 { return number(s.corrected, v.Name) })
		p.Corrected = append(p.Corrected, valueOf(v.Name, median))
	}
}

func (p *Point) meetsCorrected() bool {
	return p.Corrected != nil && p.metCorrected && !p.Excluded && !p.Overloaded
}

// firstCorrected returns the position of the corrected answer, or -1. Users who react submit less on a small
// cluster, so its waits can look mild by chance: a number of nodes counts only if all larger ones meet the
// targets too.
func (s *search) firstCorrected() int {
	if s.q.buysNodes() {
		return s.holdsFrom((*Point).meetsCorrected)
	}
	return s.firstWith((*Point).meetsCorrected)
}

func (s *search) findCorrected() error { return s.bisect(s.firstCorrected(), (*Point).meetsCorrected) }

// correctedAnswer returns nil if no target is corrected.
func (s *search) correctedAnswer(curve []Point) *Corrected {
	if curve[0].Corrected == nil {
		return nil
	}
	c := &Corrected{last: len(curve) - 1}
	if s.q.correction != nil {
		c.Policy = s.q.correction.Policy
	}
	for _, t := range s.q.Targets {
		if s.isRecorded(t) {
			seconds, _ := s.record.Unexplained(t.Metric)
			c.Policy, c.Unexplained = s.record.Policy, c.Unexplained.With(report.Values{valueOf(t.Metric, seconds)})
		}
	}
	at := s.firstCorrected()
	if at < 0 {
		return c
	}
	c.Answer = s.points[at].Values
	c.last = slices.IndexFunc(curve, func(p Point) bool { return slices.Equal(p.Values, c.Answer) })
	if s.q.buysNodes() && s.q.doubts == nil {
		c.Recommended = []string{strconv.Itoa(s.q.withHeadroom(s.q.nodesAt(at)))}
	}
	return c
}

// unreachable returns a target that the unexplained wait alone misses, or nil.
func (c *Corrected) unreachable(q *Question) *Target {
	return lists.Find(q.Targets, func(t *Target) bool {
		seconds, ok := c.Unexplained.Get(t.Metric)
		return ok && seconds > 0 && t.BoundsTime() && !t.Meets(c.Unexplained)
	})
}

func (f *PolicyResult) correctedSentences(q *Question) []string {
	c := f.Corrected
	if c == nil {
		return nil
	}
	remedy := "More nodes are"
	if !q.buysNodes() {
		remedy = "No value is"
	}
	negation := map[bool]string{true: " not", false: ""}[q.buysNodes()]
	if t := c.unreachable(q); t != nil && c.Answer == nil {
		return []string{fmt.Sprintf("%s%s shown to meet the target: the simulation does not explain %s of the recorded %s, and that part alone misses it. %s",
			remedy, negation, metricText(c.Unexplained, t.Metric), t.Metric, f.Record.Cause().Text)}
	}

	sentences := []string{f.correctedAnswerText()}
	for _, v := range c.Unexplained {
		recorded := f.Record.Recorded[v.Name]
		if v.Number > 0 && ranking.FarApart(max(recorded, v.Number), max(0, recorded-v.Number)) {
			sentences = append(sentences, fmt.Sprintf("%s%s shown to remove %s of %s, which the simulation does not explain. %s",
				remedy, negation, tableprint.Duration(v.Number), v.Name, f.Record.Cause().Text))
			break
		}
	}
	return sentences
}

func (f *PolicyResult) correctedAnswerText() string {
	c := f.Corrected
	opening, limit := "With the waits corrected by a backtest under "+c.Policy, " The correction was measured only on the cluster that the log came from."
	switch {
	case c.Unexplained == nil:
	case f.Record.Feedback:
		opening, limit = "With the waits corrected by the record, and users who submit sooner when they wait less", ""
	default:
		opening, limit = "With the waits corrected by the record", " Without the users and waits of the jobs there is no feedback, which overstates the change."
	}
	if c.Answer == nil {
		p := &f.Curve[c.last]
		metric := p.Corrected[0].Name
		return fmt.Sprintf("%s, no evaluated value meets the targets: at %s %s is %s. "+widerRange+".",
			opening, label(p.Values), metric, metricText(p.Corrected, metric))
	}
	if slices.Equal(c.Answer, f.Answer) {
		return opening + ", the answer is the same." + limit
	}
	sentence := fmt.Sprintf("%s, the answer is %s", opening, label(c.Answer))
	if f.Answer != nil {
		sentence += fmt.Sprintf(", so the range from raw to corrected is %s to %s", label(f.Answer), label(c.Answer))
	}
	return sentence + "." + limit
}

// correctedColumns show each corrected target beside the raw values.
func (a *Answer) correctedColumns(metric string) []column {
	if !a.Policies[0].Curve[0].Corrected.Has(metric) {
		return nil
	}
	return []column{{"corrected", func(p *Point) string { return metricText(p.Corrected, metric) }}}
}
