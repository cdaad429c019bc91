package answer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// mostCaveats is the number up to which a screen adds the findings that could only change its figures.
const mostCaveats = 3

// A caveat is one line of a screen.
type caveat struct {
	text  string
	tells notice.List // the notes that it gives in full
}

// caveatOf words a note. A page leaves out the remedies, which are flags.
func caveatOf(n notice.Note, medium Medium) caveat {
	c, isInFull := caveat{text: n.Brief()}, n.Short == ""
	if medium == Page {
		c.text = n.ForPage()
		isInFull = isInFull || n.Remedy != ""
	}
	if isInFull {
		c.tells = notice.List{n}
	}
	return c
}

// wordsOf returns the distinct texts of some caveats, and the notes that they give in full.
func wordsOf(caveats []caveat) (texts []string, told notice.List) {
	for _, c := range caveats {
		texts = lists.AppendNew(texts, c.text)
		told = append(told, c.tells...)
	}
	return texts, told
}

// caveats returns the findings that the other parts of a screen do not state. It never omits one that stops or could reverse the
// answer, or that fails --strict.
func (a *Answer) caveats(medium Medium) (shown, omitted []caveat) {
	word := func(n notice.Note) caveat { return caveatOf(n, medium) }

	// That fair share was not tried changes no figure, and so is left to the long formats.
	notes := a.unstated().Without(notice.HasFairShare)

	// Nearly every size has this one, so it comes last, and takes the room of no other.
	scope := lists.Map(notes.Only(notice.FitsLoggedJobs), word)
	notes = notes.Without(notice.FitsLoggedJobs)

	// Unknown quotas stop a plan, so the answers that lead up to one keep them too. Nor may a size seem checked if it is not.
	// Nor may it seem to follow rules that the user has given, and that were left out.
	kept := []notice.Code{notice.QueuesPooled, notice.NoRecord, notice.RulesLeftOut}
	if a.Brief.Misses != nil && notes.OfWeight(notice.MayChange).Has(notice.GroupsMiss) { // nor may much of the work seem to meet a target that it misses
		kept = append(kept, notice.GroupsMiss)
	}
	major := slices.Concat(notes.Where(notice.Note.InHeadline), notes.Only(kept...))
	minor := notes.OfWeight(notice.MayChange).Without(kept...)
	if a.Brief.ExplainsIgnored != nil {
		minor = minor.WithoutIgnored(a.Brief.ExplainsIgnored)
	}
	for _, n := range major.Only(notice.IgnoredQuotas) { // a policy that cannot win needs no second caveat
		minor = minor.WithoutIgnored(func(policy string, _ notice.Setting) bool { return slices.Contains(n.Policies, policy) })
	}
	strict, others := minorCaveats(minor.Where(a.Brief.concernsChoice), word)
	_, ofOtherRows := minorCaveats(minor.Where(func(n notice.Note) bool { return !a.Brief.concernsChoice(n) }), word)

	ofRecord := lists.Map(a.recordCaveats(), func(text string) caveat { return caveat{text: text} })
	shown = slices.Concat(ofRecord, lists.Map(major, word), strict)

	lines, _ := wordsOf(shown)
	room := min(len(others), max(0, mostCaveats-len(lines)))
	return slices.Concat(shown, others[:room], scope), slices.Concat(others[room:], ofOtherRows)
}

// concernsChoice is false for a note that is only about policies which are neither today's nor recommended. It is true for
// every note if no row is recommended, and for one that fails --strict.
func (b *Brief) concernsChoice(n notice.Note) bool {
	recommends := slices.ContainsFunc(b.Rows, func(r Row) bool { return r.Advised })
	if !recommends || n.FailsStrict() {
		return true
	}

	isOfNote := func(r Row) bool { return slices.Contains(n.Policies, r.Policy) }
	rows := lists.Filter(b.Rows, isOfNote)
	return rows == nil || slices.ContainsFunc(rows, func(r Row) bool { return r.Advised || r.IsBase || r.IsToday })
}

// These findings have their place in the headline or a labelled line of every answer.
var (
	inHeadline = []notice.Code{notice.WhatIfEffect, notice.CapCost, notice.AddedJobsWait, notice.PartOfModel, notice.CutOff, notice.UntestedCheckpoints,
		notice.LastingLoop, notice.ShortLoop, notice.LoopRemedy, notice.CopiesOverstate}
	inAssumed = []notice.Code{notice.ResizedKinds, notice.AddedRacks, notice.WhatIfTerms, notice.OtherRelease}
	inLines   = append([]notice.Code{notice.IncompleteGang, notice.ChangeInPlace, notice.ChangedSite}, inAssumed...)
)

// unstated leaves out the findings that the headline or a labelled line has.
func (a *Answer) unstated() notice.List {
	b := a.Brief
	notes := notice.List(a.Findings).Without(notice.LastingLoop)
	if first := slices.IndexFunc(notes, func(n notice.Note) bool { return n.Weight == notice.StopsAnswer }); first >= 0 && !b.IsRefusal {
		notes = slices.Delete(slices.Clone(notes), first, first+1)
	}

	stated := slices.Concat(b.Stated, inHeadline, inLines)
	if a.Lead() == OverloadLeads {
		stated = append(stated, notice.Overloaded)
	}
	if slices.Contains(b.Premises, metrics.PodsAreSpread) && len(b.Sentences) > 0 && a.Lead() == DecisionLeads && !b.EffectLeads {
		stated = append(stated, notice.MayPack)
	}
	if a.hasMatch() {
		stated = append(stated, notice.GoodMatch, notice.FairMatch, notice.PoorMatch)
	}
	if b.Check != nil && b.Check.Waiting != nil {
		stated = append(stated, notice.UnexplainedWaits, notice.RecordedCause, notice.RealCause)
	}
	holds := a.Holds()
	return notes.Without(stated...).Where(func(n notice.Note) bool { return !holds.tells(n) })
}

// recordCaveats says what follows from the check against the log, beside what leads.
func (a *Answer) recordCaveats() (caveats []string) {
	check := a.Brief.Check
	if check == nil {
		return nil
	}

	var leading *metrics.Cause
	if a.Lead() == CauseLeads {
		leading = LeadingCause(check)
	}
	if warning := check.Waiting.LimitWarning(); warning != "" {
		caveats = append(caveats, warning)
	}
	for _, cause := range check.Waiting.Named() {
		if leading == nil || cause != *leading {
			caveats = append(caveats, cause.Sentence())
		}
	}
	return caveats
}

// minorCaveats words the findings that could change the figures. Notices that fail --strict share a caveat for each kind, since
// an imported cluster can have many.
func minorCaveats(notes notice.List, word func(notice.Note) caveat) (strict, others []caveat) {
	var notModelled, ignored, notices notice.List
	for _, n := range WithRowNames(notes.Notices()) {
		switch {
		case n.Kind == notice.KindNotModelled:
			notModelled = append(notModelled, n)
		case n.FailsStrict():
			ignored = append(ignored, n)
		default:
			notices = append(notices, n.WithShort(""))
		}
	}
	if notModelled != nil {
		subjects := lists.Map(notModelled, notice.Note.Subject)
		strict = append(strict, caveat{notice.KindNotModelled.Opening() + strings.Join(subjects, "; ") + ".", notModelled})
	}
	if ignored != nil {
		strict = append(strict, caveat{strings.Join(ignored.Strings(), "; ") + ".", ignored})
	}

	for _, n := range notes {
		if n.IsNotice() { // the merged notices take the place of the first
			others = append(others, lists.Map(notices, word)...)
			notices = nil
			continue
		}
		own := word(n)
		if !slices.ContainsFunc(others, func(c caveat) bool { return c.text == own.text }) {
			others = append(others, own)
		}
	}
	return strict, others
}

// WithRowNames words the notices on ignored settings with the names of their policies, since their texts have the labels.
func WithRowNames(notes notice.List) (named notice.List) {
	for _, n := range notes {
		if n.Settings != nil {
			n = notice.Ignores(lists.Map(n.Policies, metrics.PolicyTitle), n.Settings)
		}
		named = append(named, n)
	}
	return named
}

// Doubts returns the findings that stop the answer, could reverse it or could change its figures, in that order. It leaves out
// those that the headline or the line Match states.
func (a *Answer) Doubts() notice.List {
	doubts := WithRowNames(a.unstated().Without(notice.HasFairShare).Where(func(n notice.Note) bool { return n.Weight >= notice.MayChange }))
	if a.Brief.ExplainsIgnored != nil {
		doubts = doubts.WithoutIgnored(a.Brief.ExplainsIgnored)
	}
	slices.SortStableFunc(doubts, func(a, b notice.Note) int { return cmp.Compare(b.Weight, a.Weight) })
	return doubts
}
