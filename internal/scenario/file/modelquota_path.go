package file

import (
	"slices"
	"strconv"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
)

// This file finds the quota that a user calls TEAM/MODEL. It is a queue of its own in the scenario of a log, and a flavor of the
// team's queue in that of a dump.

// A modelQuota is the place of a team's quota for one GPU model.
type modelQuota struct {
	team  string
	model string   // as an error lists it
	names []string // by which a user may call the model
	steps []step   // from the list of queues to the mapping that has the field quota
}

// findModelQuota returns the steps of a path with queues[TEAM/MODEL] spelled out, or any other path as it is. It returns nil
// after an error.
func (l *overrider) findModelQuota(steps []step) []step {
	isOfQueue := len(steps) > 2 && steps[0].Name == "queues" && steps[1].bracket
	if !isOfQueue {
		return steps
	}
	if found, isFlavors := l.findOnlyFlavor(steps); isFlavors {
		return found
	}

	// 1. A queue of that very name wins.
	wanted, queues := steps[1].Name, entriesOf(l.File.root, "queues")
	isNamedSo := slices.ContainsFunc(queues, func(q *yaml.Node) bool { return EntryName(q) == wanted })
	all := l.modelQuotas(queues)
	if isNamedSo || !strings.Contains(wanted, "/") || all == nil {
		return steps
	}

	// 2. Otherwise the rest of the name must stand for one of the team's models.
	ofTeam := lists.Filter(all, func(q modelQuota) bool { return strings.HasPrefix(wanted, q.team+"/") })
	known := slices.Concat(lists.Map(ofTeam, func(q modelQuota) []string { return q.names })...)
	found := lists.Filter(ofTeam, func(q modelQuota) bool {
		same := hardware.SameModels(strings.TrimPrefix(wanted, q.team+"/"), known)
		return slices.ContainsFunc(q.names, func(name string) bool { return slices.Contains(same, name) })
	})
	if len(found) == 1 {
		return slices.Concat(steps[:1], found[0].steps, steps[2:])
	}

	if ofTeam != nil {
		all = ofTeam
	}
	expected := lists.Map(all, func(q modelQuota) string { return q.team + "/" + q.model })
	l.failPath("%s names no single quota: expected one of %s", decode.Quote(wanted), text.ListAndHint(wanted, expected))
	return nil
}

// findOnlyFlavor spells out queues[NAME].quota.gpu for a queue that has its GPU quota in resourceGroups. isFlavors is false for any
// other path, and found is nil after an error.
func (l *overrider) findOnlyFlavor(steps []step) (found []step, isFlavors bool) {
	if len(steps) != 4 || steps[2].Name != "quota" || steps[3].Name != "gpu" {
		return nil, false
	}
	isOfFlavor := func(q modelQuota) bool { return q.team == steps[1].Name && len(q.steps) > 1 }
	own := lists.Filter(l.modelQuotas(entriesOf(l.File.root, "queues")), isOfFlavor)

	switch len(own) {
	case 0:
		return nil, false
	case 1:
		return slices.Concat(steps[:1], own[0].steps, steps[2:]), true
	}
	expected := lists.Map(own, func(q modelQuota) string { return q.team + "/" + q.model })
	l.failPath("%s has a GPU quota in several flavors: expected one of %s", decode.Quote(steps[1].Name), strings.Join(expected, ", "))
	return nil, true
}

// modelQuotas lists the queues for one model, and the flavors of the other queues.
func (l *overrider) modelQuotas(queues []*yaml.Node) (all []modelQuota) {
	named := func(name string) step { return step{Name: name, bracket: true, quoted: true} }
	for _, q := range queues {
		name := EntryName(q)
		if team, model := childText(q, "partOf"), childText(q, "gpuModel"); team != "" {
			all = append(all, modelQuota{team, model, []string{model}, []step{named(name)}})
		}

		for g, group := range entriesOf(q, "resourceGroups") {
			for _, given := range entriesOf(group, "flavors") {
				flavor := EntryName(given)
				way := []step{named(name), {Name: "resourceGroups"}, {Name: strconv.Itoa(g), bracket: true}, {Name: "flavors"}, named(flavor)}
				if decode.Child(given, "quota", "gpu") != nil {
					all = append(all, modelQuota{name, flavor, l.namesOfFlavor(flavor), way})
				}
			}
		}
	}
	return all
}

// namesOfFlavor returns its own name, its GPU models, and the values of its labels, among which a model often is.
func (l *overrider) namesOfFlavor(name string) []string {
	names := []string{name}
	for _, flavor := range entriesOf(l.File.root, "flavors") {
		if EntryName(flavor) != name {
			continue
		}
		for _, model := range entriesOf(flavor, "gpuModels") {
			names = append(names, model.Value)
		}
		for pair := range slices.Chunk(entriesOf(flavor, "nodeLabels"), 2) {
			names = append(names, pair[len(pair)-1].Value)
		}
	}
	return names
}

// entriesOf returns the entries of a list, or the keys and values of a mapping, under a key. It is nil without that key.
func entriesOf(n *yaml.Node, key string) []*yaml.Node {
	child := decode.Child(n, key)
	if child == nil {
		return nil
	}
	return lists.Map(decode.Resolve(child).Content, decode.Resolve)
}

func childText(n *yaml.Node, key string) string { return Or(decode.Child(n, key), yaml.Node{}).Value }
