package manifests

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// An outage is a fault of an object that needs no simulation.
type outage struct {
	key     objectKey
	reason  string // follows the object's name
	missing string // the parent or ClusterQueue that the manifests lack, if that is the fault

	// gate is a feature gate that is on, although it needs the gate needed, which is off. Such an outage has no reason of its own,
	// since one report names all gates that need the same one.
	gate, needed string
}

// A finding is an outage with the rule that has found it.
type finding struct {
	outage
	rule *rule
}

// An update replaces one version of the manifests with another.
type update struct {
	from, to    *Set
	differences []difference
	releases    map[string]string // as Site.Releases
	imported    *pair             // nil if from is empty or invalid

	known   map[*Set]map[outage]bool // caches outagesOf
	assumed map[*program]release     // caches likeliestRelease of from
}

// releaseIn returns the release of a program that runs with a version. It is nil if none is known or assumed.
func (u *update) releaseIn(s *Set, p *program) (r release, isAssumed bool) {
	r = s.namedRelease(p)
	if r == nil {
		r = parseRelease(u.releases[p.key()])
	}
	if r != nil {
		return r, false
	}

	if u.assumed == nil {
		u.assumed = map[*program]release{}
	}
	if u.assumed[p] == nil {
		u.assumed[p] = u.from.likeliestRelease(p)
	}
	return u.assumed[p], true
}

func (u *update) holds(r *rule, s *Set) bool {
	if !r.dependsOnRelease() {
		return true
	}
	installed, _ := u.releaseIn(s, r.program)
	return r.holdsIn(installed)
}

// outagesOf returns the faults that a version has by itself, under its own releases.
func (u *update) outagesOf(s *Set) map[outage]bool {
	if u.known[s] != nil {
		return u.known[s]
	}
	found := map[outage]bool{}
	for i := range rules {
		if r := &rules[i]; r.inVersion != nil && u.holds(r, s) {
			for _, o := range r.inVersion(s) {
				found[o] = true
			}
		}
	}
	if u.known == nil {
		u.known = map[*Set]map[outage]bool{}
	}
	u.known[s] = found
	return found
}

// causedUnder returns the outages of a rule that are the update's doing.
func (u *update) causedUnder(r *rule) []outage {
	if r.inUpdate != nil {
		return r.inUpdate(u)
	}
	found := r.inVersion(u.to)
	if found == nil {
		return nil
	}

	earlier := r.inVersion(u.from)
	return lists.Filter(found, func(o outage) bool {
		isKeptElsewhere := o.missing != "" && slices.ContainsFunc(earlier, func(e outage) bool { return e.missing == o.missing })
		isOld := slices.Contains(earlier, o) || u.outagesOf(u.from)[o]
		switch {
		case isKeptElsewhere: // today's queues already rely on an object of another repository
			return false
		case !isOld:
			return true
		case !u.holds(r, u.to):
			return false
		case r.checkedBy == nil: // only an upgrade brings the rule
			return !u.outagesOf(u.from)[o]
		}

		// An object from before an upgrade is rejected once it is written. An assumed release is too weak a reason for that.
		_, isAssumed := u.releaseIn(u.to, r.program)
		return !isAssumed && r.checkedBy(u, o.key)
	})
}

// outages returns those that the update causes, in the order of the rules.
func (u *update) outages() []gate.Outage { return u.list(u.causedUnder) }

// list reports each outage under the first rule that finds it.
func (u *update) list(find func(*rule) []outage) []gate.Outage {
	var all []finding
	isListed := map[outage]bool{}
	for i := range rules {
		r := &rules[i]
		if !u.holds(r, u.to) {
			continue
		}
		for _, o := range find(r) {
			if !isListed[o] {
				all = append(all, finding{o, r})
			}
			isListed[o] = true
		}
	}
	return u.to.reports(all)
}

// AssumedReleases returns the likeliest release of each scheduler, as Site.Releases has them. Later versions of the manifests
// are to be judged under these, or each would excuse its own faults by pointing to an older release.
func (s *Set) AssumedReleases() map[string]string {
	releases := map[string]string{}
	for _, p := range schedulers {
		if r := s.likeliestRelease(p); r != nil {
			releases[p.key()] = r.String()
		}
	}
	return releases
}

// Outages returns those that the manifests show by themselves, in the order of the rules. releases is as Site.Releases, and may be nil.
func (s *Set) Outages(releases map[string]string) []gate.Outage {
	u := &update{from: s, to: s, releases: releases}
	return u.list(func(r *rule) []outage {
		if r.inVersion == nil {
			return nil
		}
		return r.inVersion(s)
	})
}

// repaired returns the outages that the update ends.
func (u *update) repaired() []gate.Outage {
	var all []finding
	for i := range rules {
		r := &rules[i]
		if r.inVersion == nil || !u.holds(r, u.from) {
			continue
		}
		for _, o := range r.inVersion(u.from) {
			wasHarmless := r.checkedBy != nil && slices.Contains(r.inVersion(u.to), o) // only the release has changed
			if !wasHarmless && !u.outagesOf(u.to)[o] {
				all = append(all, finding{o, r})
			}
		}
	}
	return lists.Distinct(u.from.reports(all))
}

// reports words some findings in these manifests.
func (s *Set) reports(all []finding) []gate.Outage {
	return lists.Map(joinUnmetNeeds(all), func(f finding) gate.Outage {
		at := s.objects[f.key]
		report := gate.Outage{Object: f.key.String(), Reason: f.reason, File: at.file, Line: at.line, Source: f.rule.source, LacksObject: f.missing != ""}
		if f.rule.dependsOnRelease() {
			report.Releases = f.rule.releases()
		}
		return report
	})
}

// releaseNotes says which release was assumed for the scheduler. That is a doubt if another release would
// judge the update otherwise.
func (u *update) releaseNotes(scheduler string) (notes notice.List) {
	for _, p := range schedulers {
		assumed, isAssumed := u.releaseIn(u.to, p)
		if !isAssumed {
			continue
		}
		rejecting, accepts := u.releasesThatReject(p, assumed)
		sentence := "the manifests name no release of " + p.name + ", so " + cmp.Or(assumed.String(), "one that reads them") + " is assumed"
		if accepts && rejecting != nil {
			sentence += ", but the change is rejected by " + text.List(rejecting)
		}
		switch {
		case rejecting != nil:
			notes.Add(notice.Doubt(gate.AssumedRelease, "%s", sentence).WithRemedy(". ", "State yours with --release %s=X.Y.Z", p.key()))
		case p.key() == scheduler && assumed != nil && len(u.differences) > 0:
			notes.Add(notice.Assumption(gate.AssumedRelease, "%s", sentence))
		}
	}
	return notes
}

// releasesThatReject names the releases of a program that have a rule of their own against the update. accepts says that
// the assumed one is not among them.
func (u *update) releasesThatReject(p *program, assumed release) (names []string, accepts bool) {
	accepts = true
	for i := range rules {
		r := &rules[i]
		// Every feature gate is missing from some old release, which says nothing about the change.
		if r.program != p || !r.dependsOnRelease() || r.endsWithBackport || u.causedUnder(r) == nil {
			continue
		}
		switch {
		case r.holdsIn(assumed):
			accepts = false
		case assumed != nil && r.holdsIn(parseRelease(p.assumed[0])):
			// The cluster may have been upgraded since today's objects were written.
		case r.inVersion != nil && (len(u.from.objects) == 0 || r.inVersion(u.from) != nil):
			continue // the manifests were written for a release without this rule
		}
		names = lists.AppendNew(names, r.releases())
	}
	return names, accepts
}
