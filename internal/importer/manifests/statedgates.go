package manifests

import (
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
)

// statedGates are the feature gates of Kueue in one flag or one Configuration.
type statedGates struct {
	key    objectKey
	isFlag bool
	values map[string]bool
}

func (s statedGates) isOn(g kueueversion.Gate, release string) bool {
	on, isStated := s.values[g.Name]
	return on || !isStated && g.IsOnIn(release)
}

// statedGates reads the objects once, since each feature gate has rules of its own.
func (s *Set) statedGates() []statedGates {
	if s.gates != nil {
		return s.gates
	}
	s.gates = []statedGates{}
	for _, key := range s.keys() {
		body := s.objects[key].body
		for _, configuration := range possibleConfigurationsOfKueue(body) {
			values := gatesOfConfiguration(configuration)
			if values != nil {
				s.gates = append(s.gates, statedGates{key: key, values: values})
			}
		}

		values := gatesOfFlag(body)
		if len(values) > 0 {
			s.gates = append(s.gates, statedGates{key: key, isFlag: true, values: values})
		}
	}
	return s.gates
}

// possibleConfigurationsOfKueue returns an object and its entries, or the configurations in the values of Kueue's chart.
func possibleConfigurationsOfKueue(body fields) []any {
	if chartVersion(body, kueueProgram.key()) != "" {
		return configurationsIn(body)
	}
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

// gatesOfFlag reads the flag of Kueue's manager, or the values from which its chart makes that flag.
func gatesOfFlag(body fields) map[string]bool {
	values := map[string]bool{}
	if chartVersion(body, kueueProgram.key()) != "" {
		listIn := func(v any) []any { return listAt(v, "controllerManager", "featureGates") }
		for _, chartValues := range mappingsIn(body, func(v any) bool { return listIn(v) != nil }) {
			for _, item := range listIn(chartValues) {
				values[textAt(item, "name")] = valueAt(item, "enabled") == true
			}
		}
	}

	flags := slices.Concat(flagValues(body, "-feature-gates"), flagValues(body, "--feature-gates"))
	if schedulerIn(body) != kueueProgram.key() || len(flags) == 0 {
		return values
	}
	for pair := range strings.SplitSeq(flags[len(flags)-1], ",") { // a repeated flag replaces the earlier one
		name, value, isPair := strings.Cut(pair, "=")
		if isPair {
			values[strings.TrimSpace(name)], _ = strconv.ParseBool(strings.TrimSpace(value))
		}
	}
	return values
}
