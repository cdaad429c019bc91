package upgrade

import "encoding/json"

// Up to gangplan 0.17, native-gang ran Kubernetes 1.37 as 1.36, scored nodes as 1.34 does, and had no ResourceQuotas.

// KubernetesOfBaseline is the release of native-gang in a baseline that names none. It was the default up to gangplan 0.17.
const KubernetesOfBaseline = "1.36"

const lackedQuotas = "The run was made when native-gang still ignored ResourceQuotas, and took every job of a dump for a gang."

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
