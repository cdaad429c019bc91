package upgrade

import (
	"encoding/json"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Up to gangplan 0.17, native-gang ran Kubernetes 1.37 as 1.36, scored nodes as 1.34 does, and had no ResourceQuotas.

// KubernetesOfBaseline is the release of native-gang in a baseline that names none. It was the default up to gangplan 0.17.
const KubernetesOfBaseline = "1.36"

const lackedQuotas = "The run was made when native-gang still ignored ResourceQuotas."

// withRulesOfNativeGang gives a manifest the parameters by which its run of native-gang can be repeated. Only older runs lack
// the parameter balance.
func withRulesOfNativeGang(data []byte) ([]byte, error) {
	var run struct {
		Policy     string
		Parameters map[string]string
	}
	if json.Unmarshal(data, &run) != nil || run.Policy != "native-gang" || run.Parameters == nil || run.Parameters["balance"] != "" {
		return data, nil
	}
	return result(data, Current, func(root *object) {
		parameters := root.child("parameters")
		if parameters == nil {
			return
		}
		parameters.set("balance", "outcome")
		if parameters.text("kubernetes") != "1.35" {
			parameters.set("kubernetes", "1.36")
		}
		root.set("correction", lackedQuotas)
	})
}

// loggedNativeGang gives the same parameters to the logged policy in the scenario of a replay.json. Its run decides how much of
// each logged duration was a stall, and so the figures of every policy.
func loggedNativeGang(root *object) {
	var document yaml.Node
	if yaml.Unmarshal([]byte(root.text("scenario")), &document) != nil || len(document.Content) != 1 {
		return
	}
	logged := mappingAt(document.Content[0], "workload", "logged")
	policy := decode.Child(logged, "policy")
	if policy != nil && policy.Value == "native-gang" {
		policy = mappingOf(policy, "name", "native-gang")
		take(logged, "policy")
		put(logged, "policy", policy)
	}
	if name := decode.Child(policy, "name"); name == nil || name.Value != "native-gang" {
		return
	}

	release := scalar(policy, "1.36")
	if stated := take(policy, "kubernetes"); stated != nil && stated.Value == "1.35" {
		release.Value = stated.Value
	}
	release.Style = yaml.DoubleQuotedStyle
	put(policy, "kubernetes", release)
	put(policy, "balance", scalar(policy, "outcome"))
	if text, invalid := yaml.Marshal(document.Content[0]); invalid == nil {
		root.set("scenario", string(text))
	}
}
