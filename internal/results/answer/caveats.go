package answer

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// mostCaveats is the number up to which a screen adds the findings that could only change its figures.
const mostCaveats = 3

// caveats returns the findings that the other parts of a screen do not state. It never omits one that stops or could reverse the
// answer, or that fails --strict.
func (a *Answer) caveats(word func(notice.Note) string) (shown, omitted []string) {
	// That fair share was not tried changes no figure, and so is left to the long formats.
	notes := a.unstated().Without(notice.HasFairShare)

	// Nearly every size has this one, so it comes last, and takes the room of no other.
	scope := lists.Map(notes.Only(notice.FitsLoggedJobs), word)
	notes = notes.Without(notice.FitsLoggedJobs)

	// Unknown quotas stop a plan, so the answers that lead up to one keep them too. Nor may a size seem checked if it is not.
	kept := []notice.Code{notice.QueuesPooled, notice.NoRecord}
	major := slices.Concat(notes.Where(notice.Note.InHeadline), notes.Only(kept...))
	minor := notes.OfWeight(notice.MayChange).Without(kept...)
	if a.Brief.ExplainsIgnored != nil {
		minor = minor.WithoutIgnored(a.Brief.ExplainsIgnored)
	}
	for _, n := range major.Only(notice.IgnoredQuotas) { // a policy that cannot win needs no second caveat
		minor = minor.WithoutIgnored(func(policy string, _ notice.Setting) bool { return slices.Contains(n.Policies, policy) })
	}
	strict, others := minorCaveats(minor, word)

	shown = lists.Distinct(slices.Concat(a.recordCaveats(), lists.Map(major, word), strict))
	room := min(len(others), max(0, mostCaveats-len(shown)))
	return slices.Concat(shown, others[:room], scope), others[room:]
}

// unstated leaves out the findings that the headline or a labelled line has.
func (a *Answer) unstated() notice.List {
	b := a.Brief
	notes := notice.List(a.Findings)
	if first := slices.IndexFunc(notes, func(n notice.Note) bool { return n.Weight == notice.StopsAnswer }); first >= 0 && !b.IsRefusal {
		notes = slices.Delete(slices.Clone(notes), first, first+1)
	}

	stated := slices.Concat(b.Stated, []notice.Code{notice.IncompleteGang, notice.WhatIfEffect, notice.CapCost, notice.PartOfModel, notice.CutOff, notice.UntestedCheckpoints, notice.ChangeInPlace, notice.ResizedKinds, notice.AddedRacks, notice.WhatIfTerms, notice.OtherRelease})
	if a.Lead() == OverloadLeads {
		stated = append(stated, notice.Overloaded)
	}
	if a.matchClauses() != nil {
		stated = append(stated, notice.GoodMatch, notice.FairMatch, notice.PoorMatch)
	}
	if waitingLine(b.Check) != "" {
		stated = append(stated, notice.UnexplainedWaits, notice.RecordedCause, notice.RealCause)
	}
	return notes.Without(stated...)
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
func minorCaveats(notes notice.List, word func(notice.Note) string) (strict, others []string) {
	var notModelled, ignored, notices []string
	for _, n := range withRowNames(notes.Notices()) {
		switch {
		case n.Kind == notice.KindNotModelled:
			notModelled = append(notModelled, n.Subject())
		case n.FailsStrict():
			ignored = append(ignored, n.String())
		default:
			notices = append(notices, n.Sentence())
		}
	}
	if notModelled != nil {
		strict = append(strict, "Not modelled: "+strings.Join(notModelled, "; ")+".")
	}
	if ignored != nil {
		strict = append(strict, strings.Join(ignored, "; ")+".")
	}

	for _, n := range notes {
		if n.IsNotice() { // the merged notices take the place of the first
			others = append(others, notices...)
			notices = nil
		} else {
			others = lists.AppendNew(others, word(n))
		}
	}
	return strict, others
}

// withRowNames words the notices on ignored settings with the names of their policies, since their texts have the labels.
func withRowNames(notes notice.List) (named notice.List) {
	for _, n := range notes {
		if n.Settings != nil {
			n = notice.Ignores(lists.Map(n.Policies, metrics.PolicyTitle), n.Settings)
		}
		named = append(named, n)
	}
	return named
}
