package size

import (
	"context"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/decide"
)

// This file finds the least size under another premise. premises.go lists those that qualify a purchase. None of them changes it.

// A Premise says how the jobs or the site might differ from those of the search.
type Premise struct {
	Sets          []string                                    // paths and values, as for record.Sets
	Edit          func(*scenario.Scenario) *scenario.Scenario // returns a copy with other jobs; may be nil
	IsUncorrected bool                                        // the simulated waits stand as they are

	choice *Choice   // whose kinds of node are bought; nil for those of the curve
	ladder *Question // nil for that of the search
}

// A doubt is a premise on which a purchase may hang, and the sizes among which the answer then lies.
type doubt struct {
	Premise
	Alternative // without its Nodes

	// The search begins with first, and goes down to least or up to most.
	least, first, most int
	isCostly           bool // the premise matters only if first is too small; otherwise only if some size suffices
	isFallback         bool // it is tried only if no earlier doubt of its kind matters
}

// An Alternative is the least size that meets the targets under a premise.
type Alternative struct {
	Code      notice.Code `json:"code"`    // of its finding
	Premise   string      `json:"premise"` // a clause that follows "if"
	Nodes     *int        `json:"nodes"`   // null if no tested size meets the targets
	InsteadOf int         `json:"instead_of"`

	finding string // a sentence that precedes the premise; may be ""
	isBound bool   // fewer nodes may do
	burst   *Burst // of which the premise speaks; may be nil
}

// findAlternatives fills in those of a result.
func (s *search) findAlternatives(f *PolicyResult) error {
	kinds := []func(*PolicyResult) []doubt{
		s.withoutOversizedJobs,
		s.withoutScarcity,
		s.atPeaks,
	}
	if !s.q.ForPlan {
		kinds = append(kinds, s.withoutAddedJobs)
	}
	for _, doubtsOf := range kinds {
		if err := s.weigh(f, doubtsOf(f)); err != nil {
			return err
		}
	}
	if s.q.ForPlan {
		return nil
	}
	return s.findBurst(f)
}

// weigh adds the alternative of at most one of some doubts. A later one has to save more nodes than the earlier ones.
func (s *search) weigh(f *PolicyResult, doubts []doubt) error {
	var found *Alternative
	for _, d := range doubts {
		if found != nil && d.isFallback {
			break
		}
		if found != nil {
			d.first, d.most = *found.Nodes-1, *found.Nodes-1
		}
		if d.first < d.least {
			break
		}

		p, hasTargets, err := WithPresentTargets(s.q.Targets, func(targets []Target) (*Point, error) {
			own := *s
			own.q = new(*s.q)
			own.q.Targets = targets
			return own.leastUnder(d.Premise, d.least, decide.Doubling(d.first, d.most))
		})
		if err != nil {
			return err
		}
		if !hasTargets {
			continue
		}
		suffices := p != nil && (!d.isCostly || p.Nodes() == d.first)
		if suffices != d.isCostly {
			found = &d.Alternative
			if p != nil {
				found.Nodes = new(p.Nodes())
			}
		}
	}
	if found != nil {
		f.Alternatives = append(f.Alternatives, *found)
	}
	return nil
}

// leastUnder is decide.LeastOf for numbers of nodes under a premise.
func (s *search) leastUnder(premise Premise, least int, probes []int) (*Point, error) {
	return decide.LeastOf(least, probes, func(nodes int) (*Point, error) { return s.probe(nodes, premise) })
}

// LeastUnder returns the smallest cluster from some nodes on that suffices for the first policy under a premise, or nil. All kinds of
// node and all quotas grow in proportion.
func (a *Answer) LeastUnder(ctx context.Context, premise Premise, least int) (*Point, error) {
	premise.ladder = a.question
	return a.resume(ctx).leastUnder(premise, least, decide.Doubling(least, a.question.lastNodes()))
}

func (f *PolicyResult) alternative(code notice.Code) *Alternative {
	return lists.Find(f.Alternatives, func(a *Alternative) bool { return a.Code == code })
}

// AlternativeNotes has a finding for each of the Alternatives.
func (f *PolicyResult) AlternativeNotes() notice.List {
	return lists.Map(f.Alternatives, func(a Alternative) notice.Note { return a.note(f.Today.Nodes) })
}

// ForPlan takes the weight off those of some notes that are only about a smaller cluster than today's, which a plan never recommends.
func (f *PolicyResult) ForPlan(notes notice.List) notice.List {
	if f.Today == nil || f.sufficient == nil || f.sufficient.Nodes() >= f.Today.Nodes {
		return notes
	}
	return lists.Map(notes, func(n notice.Note) notice.Note {
		a := f.alternative(n.Code)
		if a != nil && a.buysNothing(f.Today.Nodes) || n.Code == notice.ExcessQuotas && f.Today.point.Seeds[0].excessQuotas == nil {
			return n.Weighing(notice.Background)
		}
		return n
	})
}

func (a *Alternative) buysNothing(today int) bool {
	return a.Nodes != nil && max(*a.Nodes, a.InsteadOf) <= today
}

// note words the alternative for a site with some nodes.
func (a *Alternative) note(today int) notice.Note {
	var outcome string
	switch {
	case a.Nodes == nil:
		outcome = "no tested size meets the target"
	case *a.Nodes == a.InsteadOf:
		outcome = "the target still takes " + text.Count(a.InsteadOf, "node")
	case *a.Nodes == today && a.InsteadOf > today:
		outcome = "today's nodes would meet the target"
	case a.isBound:
		outcome = fmt.Sprintf("the target takes at most %s instead of %d", text.Count(*a.Nodes, "node"), a.InsteadOf)
	default:
		outcome = fmt.Sprintf("the target takes %s instead of %d", text.Count(*a.Nodes, "node"), a.InsteadOf)
	}

	n := notice.Doubt(a.Code, "%s", strings.TrimSpace(fmt.Sprintf("%s If %s, %s.", a.finding, a.Premise, outcome)))
	if a.buysNothing(today) {
		return n.Weighing(notice.MayChange)
	}
	return n
}
