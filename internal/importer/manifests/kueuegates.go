package manifests

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
)

// stopsKueue begins the reason of each fault of the feature gates, since the manager exits for it.
const stopsKueue = "keeps Kueue from starting, because "

// rulesOfSingleGates returns a rule for each period in which Kueue lacks a feature gate, or allows only its default.
func rulesOfSingleGates() (all []rule) {
	for _, g := range kueueversion.Gates {
		for _, period := range g.Periods() {
			r := rule{program: kueueProgram, since: period.Since, until: period.Until, source: kueueFeatures}
			switch {
			case period.IsAbsent && period.Until == "":
				r.summary = "A feature gate is stated that the release has removed, as 0.19 did `LendingLimit`"
				r.inVersion = rejectsGate(g.Name, "has been removed", true, false)
			case period.IsAbsent:
				r.summary = "A feature gate is stated that only other releases have, as after a rollback"
				r.inVersion = rejectsGate(g.Name, "does not exist", true, false)
				r.endsWithBackport = true
			case period.IsLocked:
				r.summary = "A feature gate is set against the default to which the release has locked it"
				r.inVersion = rejectsGate(g.Name, fmt.Sprintf("is locked to %t", period.IsOn), !period.IsOn)
			default:
				continue
			}
			all = append(all, r)
		}
	}
	return all
}

// rejectsGate finds the objects that give a feature gate one of some values.
func rejectsGate(name, fault string, values ...bool) func(*Set) []outage {
	return func(s *Set) (all []outage) {
		for _, stated := range s.statedGates() {
			value, isStated := stated.values[name]
			if isStated && slices.Contains(values, value) {
				all = append(all, outage{key: stated.key, reason: stopsKueue + "the feature gate " + name + " " + fault})
			}
		}
		return all
	}
}

// gatesInTwoPlaces finds a manager that has feature gates in its flag and in its Configuration.
func gatesInTwoPlaces(s *Set) (all []outage) {
	for _, flag := range s.statedGates() {
		isItsConfiguration := func(other statedGates) bool {
			isElsewhere := flag.key.namespace != "" && other.key.namespace != "" && flag.key.namespace != other.key.namespace
			return !other.isFlag && !isElsewhere
		}
		if flag.isFlag && slices.ContainsFunc(s.statedGates(), isItsConfiguration) {
			all = append(all, outage{key: flag.key, reason: stopsKueue + "both --feature-gates and the Configuration state feature gates"})
		}
	}
	return all
}

// unmetDependencies finds the gates that are on without one that they need from a release on. It judges the flag and
// the Configuration apart, since Kueue takes its gates from only one.
func unmetDependencies(release string) func(*Set) []outage {
	newest := kueueversion.All[len(kueueversion.All)-1].Minor
	return func(s *Set) (all []outage) {
		for _, stated := range s.statedGates() {
			for _, needed := range kueueversion.Gates {
				// The rule also holds for later releases, which may turn the needed gate on by default.
				if stated.isOn(needed, release) || stated.isOn(needed, newest) {
					continue
				}

				isLeftOn := func(g kueueversion.Gate) bool {
					return slices.Contains(g.NewlyNeeds(release), needed.Name) && stated.isOn(g, release)
				}
				left := lists.Map(lists.Filter(kueueversion.Gates, isLeftOn), func(g kueueversion.Gate) string { return g.Name })
				if len(left) > 0 {
					reason := fmt.Sprintf("with the feature gate %s off, %s must be off too", needed.Name, text.List(left))
					all = append(all, outage{key: stated.key, reason: stopsKueue + reason})
				}
			}
		}
		return all
	}
}
