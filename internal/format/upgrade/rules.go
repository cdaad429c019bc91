package upgrade

import (
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// markGeneratedRules marks the rules that a release up to 0.18 wrote into the scenario of a log. Those releases had no mark, so the
// shape has to tell: such a rule sets only the queue, or sets only the GPU models of a pool or of a queue that is named after a model.
//
// It leaves a scenario alone if the user wrote it, or if one of its rules has the mark.
func markGeneratedRules(root *yaml.Node) {
	isOfCommand := decode.Child(root, "workload", "logged", "policyFromFlag")
	rules := decode.Child(root, "workload", "rules")
	if isOfCommand == nil || isOfCommand.Value != "true" || rules == nil || rules.Kind != yaml.SequenceNode {
		return
	}
	if slices.ContainsFunc(rules.Content, func(rule *yaml.Node) bool { return states(rule, "generated") }) {
		return
	}

	hasOwnNodes := false
	if facts := decode.Child(root, "facts"); facts != nil {
		hasOwnNodes = slices.ContainsFunc(facts.Content, func(fact *yaml.Node) bool {
			code := decode.Child(fact, "code")
			return code != nil && code.Value == "inferred-own-nodes"
		})
	}
	for _, rule := range rules.Content {
		set := mappingAt(rule, "set")
		if rule.Kind != yaml.MappingNode || len(decode.Members(set)) != 1 {
			continue
		}
		leadsToNodes := decode.Child(rule, "when", "class") != nil || hasOwnNodes && decode.Child(rule, "when", "gpuModel") == nil
		if states(set, "queue") || states(set, "gpuModels") && leadsToNodes {
			put(rule, "generated", &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!bool", Value: "true", Line: rule.Line, Column: rule.Column})
		}
	}
}
