package upgrade

import (
	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// renameQuotaFacts gives today's codes to the two facts that release 0.19 wrote into a what-if on a quota with dates. It takes a
// scenario, or a study that contains some.
func renameQuotaFacts(root *yaml.Node) {
	for _, scenario := range []*yaml.Node{root, decode.Child(root, "scenario"), decode.Child(root, "today")} {
		facts := decode.Child(scenario, "facts")
		if facts == nil {
			continue
		}
		for _, fact := range facts.Content {
			code, queue, value := decode.Child(fact, "code"), decode.Child(fact, "field"), decode.Child(fact, "value")
			if code == nil || queue == nil || value == nil {
				continue
			}
			switch code.Value {
			case "since-quota-change":
				code.Value, queue.Value = "since-change", "the quota of "+queue.Value+" last changed then"
			case "recent-quota-change":
				code.Value, value.Value = "recent-change", "the quota of "+queue.Value+" last changed "+value.Value
			}
		}
	}
}
