package manifests

import (
	"slices"
	"strconv"
	"strings"
)

// statedGates are the feature gates of a program in one flag or one Configuration.
type statedGates struct {
	key    objectKey
	isFlag bool
	values map[string]bool
}

// groupsOfGates are the names that change the default of many gates.
var groupsOfGates = []string{"AllAlpha", "AllBeta"}

// gives reports whether a gate is stated with a value or, unless isStated, whether it keeps its default.
func (s statedGates) gives(name string, value, isStated bool) bool {
	got, has := s.values[name]
	if isStated {
		return has && got == value
	}
	overridesDefault := func(group string) bool {
		all, has := s.values[group]
		return has && all != value
	}
	return !has && !slices.ContainsFunc(groupsOfGates, overridesDefault)
}

// statedGates reads the objects once, since each feature gate has rules of its own.
func (s *Set) statedGates(p *program) []statedGates {
	if s.gates != nil {
		return s.gates[p]
	}
	s.gates = map[*program][]statedGates{}
	for _, key := range s.keys() {
		body := s.objects[key].body
		for _, configuration := range possibleConfigurationsOfKueue(body) {
			values := gatesOfConfiguration(configuration)
			if values != nil {
				s.gates[kueueProgram] = append(s.gates[kueueProgram], statedGates{key: key, values: values})
			}
		}
		for _, of := range []*program{kueueProgram, kubeSchedulerProgram} {
			if values := gatesOfFlag(body, of); len(values) > 0 {
				s.gates[of] = append(s.gates[of], statedGates{key: key, isFlag: true, values: values})
			}
		}
	}
	return s.gates[p]
}

// possibleConfigurationsOfKueue returns an object and its entries, or the configurations in the values of Kueue's chart.
func possibleConfigurationsOfKueue(body fields) []any {
	if chartVersion(body, kueueProgram.key()) != "" {
		return configurationsIn(body)
	}
	return objectAndEntries(body)
}

func objectAndEntries(body fields) []any {
	candidates := []any{body}
	for _, entry := range mappingOf(body["data"]) {
		candidates = append(candidates, entry)
	}
	return candidates
}

// gatesOfConfiguration returns nil unless a value is Kueue's Configuration and has featureGates, which may be empty.
func gatesOfConfiguration(v any) map[string]bool {
	stated := valueAt(v, "featureGates")
	if stated == nil || !strings.HasPrefix(textAt(v, "apiVersion"), kueueConfigGroup+"/") {
		return nil
	}
	values := map[string]bool{}
	for name, value := range mappingOf(stated) {
		values[name] = value == true
	}
	return values
}

// gatesOfFlag reads the flag of a program, or the values from which Kueue's chart makes that flag.
func gatesOfFlag(body fields, p *program) map[string]bool {
	values := map[string]bool{}
	if p == kueueProgram && chartVersion(body, kueueProgram.key()) != "" {
		listIn := func(v any) []any { return listAt(v, "controllerManager", "featureGates") }
		for _, chartValues := range mappingsIn(body, func(v any) bool { return listIn(v) != nil }) {
			for _, item := range listIn(chartValues) {
				values[textAt(item, "name")] = valueAt(item, "enabled") == true
			}
		}
	}

	flags := slices.Concat(flagValues(body, "-feature-gates"), flagValues(body, "--feature-gates"))
	if schedulerIn(body) != p.key() || len(flags) == 0 {
		return values
	}
	if p == kueueProgram { // its repeated flag replaces the earlier one, whereas those of kube-scheduler add up
		flags = flags[len(flags)-1:]
	}
	for pair := range strings.SplitSeq(strings.Join(flags, ","), ",") {
		name, value, isPair := strings.Cut(strings.TrimPrefix(pair, "kube:"), "=") // Kubernetes allows the name of the component
		if isPair {
			values[strings.TrimSpace(name)], _ = strconv.ParseBool(strings.TrimSpace(value))
		}
	}
	return values
}
