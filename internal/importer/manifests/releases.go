package manifests

import (
	"maps"
	"slices"
)

// releaseKinds are the objects of Flux, Argo CD and K3s that have a chart rendered in the cluster.
var releaseKinds = []string{"HelmRelease", "Application", "ApplicationSet", "HelmChart"}

// altersChartConfiguration reports whether a difference changes a scheduler's configuration in the values of a chart.
// The import does not read those, so no replay covers them.
func altersChartConfiguration(d difference) bool {
	if len(d.path) == 0 && d.before == nil { // a new release leaves today's jobs alone
		return false
	}
	before, after := configurationsIn(d.before), configurationsIn(d.after)
	decides := func(part difference) bool {
		field := part.path.String()
		extends := part.before == nil && extension.MatchString(field)
		return !extends && !processSetting.MatchString(field) && !operationalField.MatchString(field)
	}
	return !slices.EqualFunc(before, after, func(a, b any) bool {
		return !slices.ContainsFunc(difference{before: a, after: b}.split(), decides)
	})
}

func configurationsIn(value any) []any { return mappingsIn(value, isConfiguration) }

// mappingsIn returns the wanted mappings within a value, and within the YAML that its strings hold.
func mappingsIn(value any, isWanted func(any) bool) (found []any) {
	isParsed := map[string]bool{} // aliases can repeat a string very often
	var visit func(v any)
	visit = func(v any) {
		text, isText := v.(string)
		if isText && !isParsed[text] {
			isParsed[text] = true
			entries := fields{"": text}
			_ = parseEntries(entries) // a text that nests too deeply stays a text
			v = entries[""]
		}
		if isWanted(v) {
			found = append(found, canonical("", cloned(mappingOf(v)), nil))
			return
		}
		for _, item := range listAt(v) {
			visit(item)
		}
		for _, name := range slices.Sorted(maps.Keys(mappingOf(v))) {
			visit(valueAt(v, name))
		}
	}
	visit(value)
	return found
}
