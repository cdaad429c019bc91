package size

import (
	"cmp"
	"fmt"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A quantile over all jobs can meet its target while a few long gangs, which hold most of the work, wait for days.

// Large jobs nearly always wait somewhat longer than the others, so only a wait beyond both of these belongs in a headline.
const (
	farFactor  = 3 // times the target
	farSeconds = 12 * 3600
)

// MostWork is a team or size class that has over half of the work, and misses a target by far.
type MostWork struct {
	Miss
	Seconds       *float64 `json:"simulated_seconds"` // null if the metric falls on a job that never starts
	TargetSeconds float64  `json:"target_seconds"`
}

func (m Miss) isMostWork() bool {
	isFar := m.seconds > max(farFactor*m.bound, farSeconds)
	return m.Share > 0.5 && isFar && m.Name != ""
}

// MostWork returns nil if the point has no such group. p may be nil.
func (p *Point) MostWork() *MostWork {
	if p == nil {
		return nil
	}
	for _, m := range p.Misses {
		if m.isMostWork() {
			return &MostWork{Miss: m, Seconds: tableprint.Finite(m.seconds), TargetSeconds: m.bound}
		}
	}
	return nil
}

// hasMuchWork reports whether a group is so large that a reader must not take the target as met for all jobs.
func (m Miss) hasMuchWork() bool { return m.Share > 0.25 && m.Name != "" }

// LargeMisses returns the groups that have over a quarter of the work and miss a target, the largest first. p may be nil.
func (p *Point) LargeMisses() []answer.Miss {
	if p == nil {
		return nil
	}
	return lists.Map(p.largeMisses, Miss.inAnswer)
}

func (m Miss) inAnswer() answer.Miss {
	if m.Kind == metrics.ByQueue { // a queue has a Miss only if the queues are the teams
		m.Kind = metrics.ByTenant
	}
	return answer.Miss{Jobs: text.OneLine(m.label()), Share: m.Share, Metric: m.Metric, Seconds: tableprint.Finite(m.seconds)}
}

// Sentences follows the figures of a size. It is nil for nil.
func (m *MostWork) Sentences() []answer.Sentence {
	if m == nil {
		return nil
	}
	own := m.inAnswer()
	own.Seconds = m.Seconds // a stored result has only those
	return answer.Reservation.Of(own.InHeadline())
}

// Target returns the value of --target that holds the group to the target which it misses.
func (m *MostWork) Target() string {
	return fmt.Sprintf("%s.%s.%s<=%s", m.Kind, m.Name, m.Metric, file.Duration(m.TargetSeconds*1e9))
}

// headlinePoint returns the size which the result proposes, or nil.
func (f *PolicyResult) headlinePoint() *Point { return cmp.Or(f.chosenHardware(), f.sufficient) }

func (f *PolicyResult) mostWork() *MostWork { return f.headlinePoint().MostWork() }

// MostWork is that of the size in the headline of an answer of Find, or nil.
func (a *Answer) MostWork() *MostWork {
	if leader := a.leader(); leader != nil {
		return leader.mostWork()
	}
	return nil
}
