package upgrade

import (
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Document upgrades the nodes of a scenario, a study, a corpus or a baseline in place. It leaves any other document, and any
// field that is invalid, to the decoder.
func Document(root *yaml.Node) {
	version, kind := decode.Child(root, "apiVersion"), decode.Child(root, "kind")
	if version == nil || kind == nil {
		return
	}
	defer markGeneratedRules(root) // it needs the facts, which v1alpha1 has only after its upgrade
	renameQuotaFacts(root)
	if version.Value != alpha {
		return
	}
	version.Value = Current

	switch kind.Value {
	case "Scenario":
		scenario(root)
	case "Study":
		inlineScenarios(root)
		renameMetrics(decode.Child(root, "metrics"))
		renameMetrics(decode.Child(root, "targets"))
	case "Corpus":
		renameMetrics(root)
	case "Baseline":
		baseline(root)
	}
}

// inlineScenarios upgrades those of a study that have its version, because they state none.
func inlineScenarios(study *yaml.Node) {
	for _, key := range []string{"scenario", "today"} {
		inline := mappingAt(study, key)
		if inline != nil && decode.Child(inline, "apiVersion") == nil {
			scenario(inline)
		}
	}
}

func scenario(root *yaml.Node) {
	keepGuessingEncoding(root)
	typeSentences(root)
	parseLoggedFields(root)
	for _, ignored := range dropSwitches(nil, root) {
		appendTo(root, "facts", ignored)
	}
	keepDefaults(root)
	if states(root, "manifests") {
		take(root, "resourceQuotas") // which init wrote, and the manifests replaced
	}
}

// keepDefaults writes the former value of each omitted field whose default has changed.
func keepDefaults(root *yaml.Node) {
	workload := mappingAt(root, "workload")
	keep := func(parent *yaml.Node, field, value string) {
		key := strings.TrimPrefix(field, "workload.")
		if states(parent, key) {
			return
		}
		put(parent, key, &yaml.Node{Kind: yaml.ScalarNode, Value: value, Line: root.Line, Column: root.Column})
		appendTo(root, "facts", fact{code: "former-default", field: field, value: value}.node(root))
	}

	keep(root, "infer", "false")
	keep(root, "topologyMode", "preferred")
	if states(workload, "synthetic") || states(workload, "jobs") {
		keep(workload, "workload.fitRequests", "false")
	}
	if isMixAlone := states(workload, "synthetic") && !states(workload, "trace") && !states(workload, "jobs"); isMixAlone {
		keep(workload, "workload.start", "empty")
		keep(root, "window", "auto")
	}
}

func states(mapping *yaml.Node, key string) bool { return decode.Child(mapping, key) != nil }

// parseLoggedFields replaces the strings of YAML under workload.logged.fields by their nodes.
func parseLoggedFields(root *yaml.Node) {
	fields := mappingAt(root, "workload", "logged", "fields")
	if fields == nil {
		return
	}

	var kept []*yaml.Node
	for pair := range slices.Chunk(fields.Content, 2) {
		path, value := pair[0], pair[1]
		if IsSwitch(path.Value) {
			continue
		}
		var parsed yaml.Node
		isYAML := value.Kind == yaml.ScalarNode && yaml.Unmarshal([]byte(value.Value), &parsed) == nil && len(parsed.Content) == 1
		if isYAML {
			moveTo(&parsed, value)
			value = parsed.Content[0]
			dropSwitches(strings.Split(path.Value, "."), value)
		}
		kept = append(kept, path, value)
	}
	fields.Content = kept
}

// switches once turned a correction on. The corrections now always apply.
var switches = []string{
	"impliedNeeds", "keepHardQuotas", "cluster.from.readResources", "reference.cluster.from.readResources",
	"workload.trace.sortRows", "workload.trace.readRequests", "workload.trace.skipOtherNodes", "workload.trace.namespaceIsTenant",
	"workload.trace.findQueues", "workload.trace.readTiers", "workload.trace.keepPeriod",
}

// HashedSwitches has the names under which the switches of a trace entered the hashes of a scenario, if they had an effect.
var HashedSwitches = []string{"FindQueues", "KeepPeriod", "NamespaceIsTenant", "ReadRequests", "ReadTiers", "SkipOtherNodes", "SortRows"}

// IsSwitch reports whether the path of an override is that of a field which no longer exists, and which it may still name.
func IsSwitch(path string) bool { return slices.Contains(switches, path) }

// Override upgrades the value of a flag or an axis in place, and adds any facts on it to the scenario. Those have no version, so
// the switches of v1alpha1 stay accepted in them. The override itself is to be left out if its path IsSwitch.
func Override(scenario *yaml.Node, path string, value *yaml.Node) {
	facts := dropSwitches(strings.Split(path, "."), value)
	if IsSwitch(path) {
		facts = factsOnSwitch(path, value)
	}
	for _, entry := range facts {
		appendTo(scenario, "facts", entry)
	}
}

// dropSwitches removes the switches from the value at a path of keys. It returns the facts on them.
func dropSwitches(at []string, value *yaml.Node) (facts []*yaml.Node) {
	for _, path := range switches {
		keys := strings.Split(path, ".")
		isBelow := len(keys) > len(at) && slices.Equal(keys[:len(at)], at)
		if !isBelow {
			continue
		}
		if stated := take(value, keys[len(at):]...); stated != nil {
			facts = append(facts, factsOnSwitch(path, stated)...)
		}
	}
	return facts
}

// factsOnSwitch has a fact for a switch that is turned off, since its user expects other results.
func factsOnSwitch(path string, stated *yaml.Node) []*yaml.Node {
	if !strings.EqualFold(decode.Resolve(stated).Value, "false") {
		return nil
	}
	return []*yaml.Node{fact{code: "ignored-field", field: path, value: "false"}.node(stated)}
}

// The two spellings of the factor on a scenario's arrivals.
const (
	formerLoad = "workload.scale.load"
	load       = "scale.load"
)

// Path returns today's spelling of the path of a flag or an axis.
func Path(path string) string {
	if path == formerLoad {
		return load
	}
	return path
}

// MoveLoad moves workload.scale.load to scale.load, in a scenario of either version. If the scenario has both, or other
// fields beside the former, the decoder reports that.
func MoveLoad(root *yaml.Node) {
	former, scale := mappingAt(root, "workload", "scale"), decode.Child(root, "scale")
	factor := decode.Child(former, "load")
	hasRoom := scale == nil || scale.Kind == yaml.MappingNode && decode.Child(scale, "load") == nil
	switch {
	case former == nil:
	case len(former.Content) == 0:
		take(root, "workload", "scale")
	case len(former.Content) > 2 || factor == nil || !hasRoom:
	case scale == nil:
		put(root, "scale", take(root, "workload", "scale"))
	default:
		take(root, "workload", "scale")
		put(scale, "load", factor)
	}
}
