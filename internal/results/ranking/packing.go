package ranking

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Packing is a free setting of any scheduler, so no other scheduler or cluster should get the credit for it. If the best of a
// comparison beat a setup that spreads its pods, that setup also runs with packing. This file judges and words that run.

// PackingMark ends the label of the further row.
const PackingMark = " + packing"

// A PackingCheck sets a beaten setup with packing against the best.
type PackingCheck struct {
	Of         string         `json:"of"`           // the name of the beaten setup
	Delays     metrics.Delays `json:"delays"`       // with packing
	DoesAsMuch bool           `json:"does_as_much"` // it then ties with the best, or beats them

	winner, loser, packed *Candidate
}

// NewPackingCheck takes a loser that has a Packed row. The caller judges that row by the rule which has chosen the winner.
func NewPackingCheck(winner, loser *Candidate, doesAsMuch bool) *PackingCheck {
	packed := loser.Packed()
	delays := metrics.Delays{
		WorkSeconds:    packed.amount(metrics.WorkDelay),
		JobSeconds:     packed.amount(metrics.JobDelay),
		UndoneGPUHours: packed.amount(metrics.UndoneWork),
	}
	return &PackingCheck{Of: loser.key(), Delays: delays, DoesAsMuch: doesAsMuch, winner: winner, loser: loser, packed: packed}
}

// Packed returns the candidate's runs with packing as a row of their own. It is nil unless each seed has one that can be ranked.
func (c *Candidate) Packed() *Candidate {
	packed := c.derived(func(r *metrics.Run) *metrics.Run {
		lacksReplays := r.Packed != nil && r.Packed.RanOnce() && !r.RanOnce()
		if lacksReplays {
			return nil
		}
		return r.Packed
	})
	if packed == nil || !packed.rankable() {
		return nil
	}
	packed.Name += PackingMark
	return packed
}

// RivalsAmong returns the losers that should run with packing until one does as much as the winner. The first loser that spreads
// its pods always should. If the winner packs, that may be its whole lead over any policy, so each further one follows once.
func RivalsAmong(losers []*Candidate, winner *Candidate, all []*Candidate) []*Candidate {
	mayMatch := lists.Filter(losers, func(c *Candidate) bool {
		hasLooserRules := c.setup().IgnoresQuotas() && !winner.setup().IgnoresQuotas()
		return c.Spreads() && !hasLooserRules && !c.CostsMoreThan(winner) && !c.hasPackingTwin(all)
	})
	if !winner.packs() {
		return mayMatch[:min(1, len(mayMatch))]
	}
	return lists.Map(lists.GroupBy(mayMatch, (*Candidate).Label), func(same []*Candidate) *Candidate { return same[0] })
}

// RivalsToPack is RivalsAmong for the losers of a finding, beginning with the one that its headline names.
func RivalsToPack(f *Finding) []*Candidate {
	if f.beaten == nil || f.steps != nil {
		return nil
	}
	return RivalsAmong(slices.Concat(f.defeated(), f.beaten), f.best[0], f.all)
}

// hasPackingTwin reports whether one of some candidates has the same policy with packing. Packing is then the question of the
// comparison, and no hidden cause.
func (c *Candidate) hasPackingTwin(among []*Candidate) bool {
	return slices.ContainsFunc(among, func(other *Candidate) bool { return other.packs() && other.Label() == c.Label() })
}

// checkPacking returns the check of the rival that does as much with packing, or else of the first. It is nil if none has run so.
func (f *Finding) checkPacking() (first *PackingCheck) {
	for _, rival := range RivalsToPack(f) {
		packed := rival.Packed()
		if packed == nil {
			continue
		}

		isBehind := slices.ContainsFunc(f.best, func(best *Candidate) bool { return best.isAheadInSomeMeasure(packed) })
		check := NewPackingCheck(f.best[0], rival, !isBehind)
		if check.DoesAsMuch {
			return check
		}
		first = cmp.Or(first, check)
	}
	return first
}

// ExplainsLead is DoesAsMuch for a check that may be nil.
func (p *PackingCheck) ExplainsLead() bool { return p != nil && p.DoesAsMuch }

// Sentences is the headline if packing does as much.
func (p *PackingCheck) Sentences() []string {
	choice := fmt.Sprintf("The best is %s, but %s does as well with packing.", p.winner.Name, p.loser.Name)
	if p.packed.Beats(p.winner) {
		choice = fmt.Sprintf("The best is %s with packing, ahead of %s.", p.loser.Name, p.winner.Name)
	}

	job, otherJob := rounded(p.packed, metrics.JobDelay), rounded(p.winner, metrics.JobDelay)
	if !p.packed.hasWorkDelay() {
		return []string{choice, fmt.Sprintf("With packing, the average job finishes %s late against %s.", job, otherJob)}
	}
	work, otherWork := rounded(p.packed, metrics.WorkDelay), rounded(p.winner, metrics.WorkDelay)

	figures := fmt.Sprintf("With packing, work finishes %s late against %s, and the average job %s against %s.", work, otherWork, job, otherJob)
	switch {
	case job == otherJob && work == otherWork:
		figures = fmt.Sprintf("Either way, work finishes %s late.", work)
	case job == otherJob:
		figures = fmt.Sprintf("With packing, work finishes %s late, against %s under %s.", work, otherWork, p.winner.Name)
	}
	return []string{choice, figures}
}

// Settle returns the notes of a comparison as the check leaves them. Packing is no longer a suspicion, but a row that ties may
// rest on an operator. p may be nil.
func (p *PackingCheck) Settle(notes notice.List) notice.List {
	if p == nil {
		return notes
	}
	notes = notes.Without(packing)
	if p.DoesAsMuch && p.packed.Interventions() > p.winner.Interventions() {
		notes.Add(notice.Doubt(BlockedGangs, "Under %s with packing, %s, and an operator has to separate them.", p.loser.Name, p.packed.Blocking()))
	}
	return notes
}

// WithPackedRows returns some rows of a finding, and then its rivals with packing.
func WithPackedRows(f *Finding, rows []*Candidate) []*Candidate {
	packed := lists.Map(RivalsToPack(f), (*Candidate).Packed)
	return slices.Concat(rows, lists.Filter(packed, func(c *Candidate) bool { return c != nil }))
}
