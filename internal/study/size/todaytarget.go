package size

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// This file gives a target such as p95<=today its figure.

// todayWord stands for the value that today's cluster has. With its figure, as in today=17h, it is stored.
const todayWord = "today"

// WithTodaysFigures gives each target on today its figure, which is then the same for every row. That is the recorded one or, if the
// log lacks it, the one that today's cluster has in the simulation, before any what-if. label is the policy of that simulation, or ""
// for today's. It fails for a new cluster, and if the metric has no value.
func WithTodaysFigures(ctx context.Context, targets []Target, e *study.Evaluator, label string) ([]Target, error) {
	open := lists.Find(targets, (*Target).isOpen)
	if open == nil {
		return targets, nil
	}
	if e.Base.IsNewCluster() {
		return nil, fmt.Errorf("--target %s: a new cluster has no today: expected a figure, such as 1h", open)
	}

	p, need, err := todaysPoint(ctx, targets, e, label)
	if err != nil {
		return nil, err
	}
	targets = slices.Clone(targets)
	for i, t := range targets {
		if !t.isOpen() {
			continue
		}
		figure := p.figureFor(t, need)
		if notFinite(figure) {
			return nil, fmt.Errorf("--target %s: today's cluster has no value of it, as when jobs never start: expected a figure", t)
		}
		targets[i], err = ParseTarget(t.String() + "=" + t.writtenToHold(figure))
		if err != nil {
			return nil, err
		}
	}
	return targets, nil
}

func (t *Target) isOpen() bool { return t.text == todayWord }

// todaysPoint also returns the number of its seeds that must meet a target.
func todaysPoint(ctx context.Context, targets []Target, e *study.Evaluator, label string) (*Point, int, error) {
	today := e.On(e.Today())
	today.WhatIf = nil
	given, _, err := today.Resolve(nil)
	if err != nil {
		return nil, 0, err
	}
	label = cmp.Or(label, given.Today().Policy)
	by, err := NewEstimator(ctx, today, label, Terms{Targets: targets, AcceptLoad: true})
	if err != nil {
		return nil, 0, err
	}

	own, err := by.search.underPolicy(by.Resolve(nil))
	if err != nil {
		return nil, 0, err
	}
	s, err := by.judge(ctx, own, nil)
	if err != nil {
		return nil, 0, err
	}
	return s.points[0], s.need, nil
}

// figureFor returns the strictest bound of a target that some number of the seeds keep.
func (p *Point) figureFor(t Target, need int) float64 {
	figures := slices.Sorted(slices.Values(lists.Map(p.Seeds, func(s Seed) float64 { return s.ranges[t.Metric].High })))
	if strings.HasPrefix(t.Op, ">") {
		slices.Reverse(figures)
	}
	return figures[need-1]
}

// writtenToHold writes a figure so that today's cluster keeps the target. A time is in whole seconds.
func (t Target) writtenToHold(figure float64) string {
	if m, _ := metrics.Lookup(t.Metric); m.Unit != "s" {
		return strconv.FormatFloat(figure, 'f', -1, 64)
	}
	seconds := math.Floor(figure)
	if t.Op == "<=" && figure > 0 { // a corrected wait may exceed the recorded one by its rounding
		seconds = math.Ceil(figure + 0.001)
	}
	return file.Duration(seconds * 1e9).String()
}

// bound writes the value of a target for a sentence.
func (t Target) bound() string {
	figure, isOfToday := strings.CutPrefix(t.text, todayWord+"=")
	m, _ := metrics.Lookup(t.Metric)
	_, notNumber := strconv.ParseFloat(figure, 64)
	switch {
	case isOfToday:
		return "today's " + ranking.ShortValue(m, t.Value)
	case m.Unit == "s" && notNumber == nil: // its author may have meant minutes
		return figure + "s"
	}
	return figure
}

var boundWords = map[string]string{"<=": "at most", "<": "under", ">=": "at least", ">": "over", "==": "exactly"}

// TargetsInWords has a clause for each target, as in "the p95 wait must be at most 6h".
func TargetsInWords(targets []Target) string {
	return text.List(lists.Map(targets, func(t Target) string {
		return fmt.Sprintf("the %s must be %s %s", metrics.Title(t.Metric), boundWords[t.Op], t.bound())
	}))
}
