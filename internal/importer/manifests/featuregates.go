package manifests

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/upstream"
)

// stops returns an outage for which the program exits when it starts.
func (p *program) stops(key objectKey, cause string) outage {
	return outage{key: key, reason: "keeps " + p.name + " from starting, because " + cause}
}

// rulesOfSingleGates returns a rule for each period in which a program lacks a feature gate, or allows only its default.
// example names a removal.
func (p *program) rulesOfSingleGates(example string) (all []rule) {
	for _, g := range p.gates {
		for _, period := range g.Periods() {
			r := rule{program: p, since: period.Since, until: period.Until, source: featuresFile}
			switch {
			case period.IsAbsent && period.Until == "":
				r.summary = "A feature gate is stated that the release has removed, as " + example
				r.inVersion = p.rejectsGate(g.Name, "has been removed", true, false)
			case period.IsAbsent:
				r.summary = "A feature gate is stated that only other releases have, as after a rollback"
				r.inVersion = p.rejectsGate(g.Name, "does not exist", true, false)
				r.endsWithBackport = true
			case period.IsLocked:
				r.summary = "A feature gate is set against the default to which the release has locked it"
				r.inVersion = p.rejectsGate(g.Name, fmt.Sprintf("is locked to %t", period.IsOn), !period.IsOn)
			default:
				continue
			}
			all = append(all, r)
		}
	}
	return all
}

// rejectsGate finds the objects that give a feature gate one of some values.
func (p *program) rejectsGate(name, fault string, values ...bool) func(*Set) []outage {
	return func(s *Set) (all []outage) {
		for _, stated := range s.statedGates(p) {
			value, isStated := stated.values[name]
			if isStated && slices.Contains(values, value) {
				all = append(all, p.stops(stated.key, "the feature gate "+name+" "+fault))
			}
		}
		return all
	}
}

// gatesInTwoPlaces finds a manager of Kueue that has feature gates in its flag and in its Configuration.
func gatesInTwoPlaces(s *Set) (all []outage) {
	stated := s.statedGates(kueueProgram)
	for _, flag := range stated {
		isItsConfiguration := func(other statedGates) bool {
			isElsewhere := flag.key.namespace != "" && other.key.namespace != "" && flag.key.namespace != other.key.namespace
			return !other.isFlag && !isElsewhere
		}
		if flag.isFlag && slices.ContainsFunc(stated, isItsConfiguration) {
			all = append(all, kueueProgram.stops(flag.key, "both --feature-gates and the Configuration state feature gates"))
		}
	}
	return all
}

// An unmetNeed is one way in which a gate is on while one that it needs is off. Each is either stated so, or has that default.
type unmetNeed struct {
	gate, needed             string
	isStated, isNeededStated bool
	span                     upstream.Span
}

func (n unmetNeed) isIn(stated statedGates) bool {
	return stated.gives(n.gate, true, n.isStated) && stated.gives(n.needed, false, n.isNeededStated)
}

// rulesOfDependencies returns a rule for each span of releases in which some gates need others. It judges the flag and the
// Configuration apart, since Kueue takes its gates from only one.
func (p *program) rulesOfDependencies() []rule {
	var all []unmetNeed
	for _, g := range p.gates {
		for _, need := range g.Needs() {
			needed, _ := p.gates.Lookup(need.Name) // a test checks the tables
			add := func(isStated, isNeededStated bool, spans, others []upstream.Span) {
				for _, span := range upstream.Overlaps(spans, others) {
					all = append(all, unmetNeed{g.Name, need.Name, isStated, isNeededStated, span})
				}
			}
			add(true, true, need.Spans, []upstream.Span{{}})
			add(true, false, need.Spans, needed.SpansWithDefault(false))
			add(false, true, need.Spans, g.SpansWithDefault(true))
		}
	}
	bySpan := lists.GroupBy(all, func(n unmetNeed) upstream.Span { return n.span })
	return lists.Map(bySpan, func(needs []unmetNeed) rule {
		return rule{program: p, since: needs[0].span.Since, until: needs[0].span.Until, source: featuresFile,
			summary: "A feature gate is on, also by default, while one that it needs is off", inVersion: p.unmetNeeds(needs)}
	})
}

func (p *program) unmetNeeds(needs []unmetNeed) func(*Set) []outage {
	return func(s *Set) (all []outage) {
		for _, stated := range s.statedGates(p) {
			for _, n := range needs {
				if n.isIn(stated) {
					all = append(all, outage{key: stated.key, gate: n.gate, needed: n.needed})
				}
			}
		}
		return all
	}
}

// joinUnmetNeeds makes one finding of the gates of an object that need the same gate. It holds for the releases that have all those needs.
func joinUnmetNeeds(all []finding) (joined []finding) {
	cause := func(f finding) finding {
		if f.needed == "" {
			return f
		}
		return finding{outage: outage{key: f.key, needed: f.needed}}
	}
	for _, same := range lists.GroupBy(all, cause) {
		f := same[0]
		if f.needed != "" {
			spans, names := []upstream.Span{{}}, []string{}
			for _, one := range same {
				spans = upstream.Overlaps(spans, []upstream.Span{{Since: one.rule.since, Until: one.rule.until}})
				names = lists.AppendNew(names, one.gate)
			}
			slices.Sort(names)

			f.rule = new(*f.rule)
			f.rule.since, f.rule.until = spans[0].Since, spans[0].Until // all hold in the installed release, so they overlap
			f.outage = f.rule.program.stops(f.key, fmt.Sprintf("with the feature gate %s off, %s must be off too", f.needed, text.List(names)))
		}
		joined = append(joined, f)
	}
	return joined
}

// gangsInPermit finds a configuration of kube-scheduler that enables GangScheduling at an extension point which it has left.
func gangsInPermit(s *Set) (all []outage) {
	isGangScheduling := func(plugin any) bool { return textAt(plugin, "name") == "GangScheduling" }
	hasIt := func(profile any) bool {
		return slices.ContainsFunc(listAt(profile, "plugins", "permit", "enabled"), isGangScheduling)
	}
	for _, key := range s.keys() {
		for _, configuration := range objectAndEntries(s.objects[key].body) {
			if slices.ContainsFunc(listAt(configuration, "profiles"), hasIt) {
				all = append(all, kubeSchedulerProgram.stops(key, "GangScheduling is no longer a plugin for the extension point permit"))
			}
		}
	}
	return all
}

// untestedGates returns the stated feature gates of which gangplan cannot tell whether the program still accepts them after an
// update to another minor release. isUnread says that the release is newer than the table, which then vouches for none.
func (u *update) untestedGates(p *program) (names []string, installed release, isUnread bool) {
	before, _ := u.releaseIn(u.from, p)
	after, isAssumed := u.releaseIn(u.to, p)
	if p.gates == nil || isAssumed || before != nil && slices.Equal(before[:2], after[:2]) {
		return nil, nil, false
	}
	isUnread = upstream.IsNewer(after.String(), p.gatesReadUpTo)
	for _, stated := range u.to.statedGates(p) {
		for _, name := range slices.Sorted(maps.Keys(stated.values)) {
			if _, isKnown := p.gates.Lookup(name); (isUnread || !isKnown) && !slices.Contains(groupsOfGates, name) {
				names = lists.AppendNew(names, name)
			}
		}
	}
	return names, after[:2], isUnread
}

func untestedGatesSentence(p *program, installed release, names []string) string {
	n := len(names)
	return fmt.Sprintf("the %s %s %s untested, because gangplan does not know whether %s %s starts with %s", text.Plural(n, "feature gate", "feature gates"),
		text.Few(names, maxListed), text.Plural(n, "is", "are"), p.name, installed, text.Plural(n, "it", "them"))
}

// whyMayNotStart returns the reason not to judge a difference that brings a release which is newer than the table of its feature
// gates, if the manifests state one. Otherwise it returns "".
func (u *update) whyMayNotStart(d difference) string {
	for _, p := range schedulers {
		names, installed, isUnread := u.untestedGates(p)
		o := u.to.objects[d.key]
		if !isUnread || names == nil || o == nil || schedulerIn(o.body) != p.key() && chartVersion(o.body, p.key()) == "" {
			continue
		}
		if len(d.path) == 0 || strings.Contains(fmt.Sprint(d.after), installed.String()) {
			return untestedGatesSentence(p, installed, names)
		}
	}
	return ""
}

// untestedGateNotes names the gates that an update keeps, although the table of their program lacks them.
func (u *update) untestedGateNotes() (notes notice.List) {
	for _, p := range schedulers {
		if names, installed, isUnread := u.untestedGates(p); names != nil && !isUnread {
			doubt := notice.Doubt("untested-feature-gates", "%s", untestedGatesSentence(p, installed, names))
			notes.Add(doubt.WithRemedy(". ", "Check the notes of that release").Weighing(notice.MayReverse))
		}
	}
	return notes
}
