package upgrade

import (
	"regexp"
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// markGeneratedRules marks the rules that a release up to 0.18 wrote into the scenario of a log. Those releases had no mark, so the
// shape has to tell: such a rule sets only a queue that gangplan would have chosen, or only the GPU models of a pool or of a queue
// that is named after a model.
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
		if leadsToOwnQueue(rule, root) || states(set, "gpuModels") && leadsToNodes {
			put(rule, "generated", &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!bool", Value: "true", Line: rule.Line, Column: rule.Column})
		}
	}
}

var queueOfOthers = regexp.MustCompile(`^others(-too)*$`)

// leadsToOwnQueue reports whether a rule sets a queue that gangplan makes: one with the name of the team that the rule selects, the
// one that all teams without a quota share, or that of a tier which runs on idle GPUs.
func leadsToOwnQueue(rule, scenario *yaml.Node) bool {
	queue := decode.Child(rule, "set", "queue")
	if queue == nil {
		return false
	}
	when := decode.Members(mappingAt(rule, "when"))
	if len(when) > 1 {
		return false
	}
	if len(when) == 1 && when[0].Value.Value == queue.Value || queueOfOthers.MatchString(queue.Value) {
		return true
	}

	queues := decode.Child(scenario, "queues")
	return queues != nil && slices.ContainsFunc(queues.Content, func(q *yaml.Node) bool {
		name, cohort := decode.Child(q, "name"), decode.Child(q, "cohort")
		return name != nil && cohort != nil && name.Value == queue.Value && cohort.Value == "idle GPUs"
	})
}
