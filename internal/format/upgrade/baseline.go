package upgrade

import (
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

func baseline(root *yaml.Node) {
	unmeasuredLabels(root)
	for _, policy := range decode.Items(decode.Child(root, "policies")) {
		metrics := mappingAt(policy, "metrics")
		renameMetrics(metrics)
		idleOfBaseline(metrics)
		keepMode(policy)
	}
}

// keepMode states the former default of gang-topology, since a baseline omits the parameters that have theirs.
func keepMode(policy *yaml.Node) {
	name := decode.Child(policy, "policy")
	if name == nil || !strings.HasSuffix("@"+name.Value, "@gang-topology") {
		return
	}
	if !states(policy, "parameters") {
		put(policy, "parameters", mappingOf(policy))
	}
	if parameters := mappingAt(policy, "parameters"); parameters != nil && !states(parameters, "mode") {
		put(parameters, "mode", scalar(parameters, "preferred"))
	}
}

// unmeasuredLabels says that the empty labels of some manifests are not measured if it lacks their checksum, as those of release 0.6
// do. The gate would otherwise take them for new ones.
func unmeasuredLabels(root *yaml.Node) {
	const emptyLabels = "the labels that are empty"
	untested := mappingAt(root, "untested")
	if untested != nil && decode.Child(untested, emptyLabels) == nil {
		put(untested, emptyLabels, scalar(untested, "none"))
	}
}
