package upgrade

import (
	"cmp"
	"encoding/json"

	"gopkg.in/yaml.v3"
)

// Up to gangplan 0.17, a minor release of Kueue stood for one fixed patch, and 0.19 was the default. It now stands for the newest
// patch. These steps name the patch with which a run was made, so that the run can be repeated.

var formerKueue = map[string]string{"": "0.19.2", "0.13": "0.13.4", "0.17": "0.17.0", "0.19": "0.19.2", "0.20": "0.20.0",
	"v0.13.4": "0.13.4", "v0.17.0": "0.17.0", "v0.19.2": "0.19.2", "v0.20.0": "0.20.0"}

const lackedScan = "The run was made without a rule of Kueue 0.19.2, by which a waiting job remembers the flavors that it has tried."

// kueueOfManifest names the release of a run under Kueue.
func kueueOfManifest(root *object) {
	minor := root.child("parameters").text("version")
	release := formerKueue[minor]
	if minor == "" || release == "" {
		return
	}
	root.set("kueue", release)
	if release == "0.19.2" {
		root.set("correction", lackedScan)
	}
}

// KueueOfBaseline returns the exact release for the parameter version of a baseline. Up to gangplan 0.17, that was a minor release,
// and it was "" for the default.
func KueueOfBaseline(version string) string { return cmp.Or(formerKueue[version], version) }

// kueueOfReplay names the release of a run's scenario.
func kueueOfReplay(root *object) {
	var scenario struct{ Kueue string }
	if yaml.Unmarshal([]byte(root.text("scenario")), &scenario) == nil && formerKueue[scenario.Kueue] != "" {
		root.set("kueue", formerKueue[scenario.Kueue])
	}
}

// namingKueue applies one of those steps to a file of the current version that names no release.
func namingKueue(data []byte, step func(*object)) ([]byte, error) {
	var named struct{ Kueue string }
	if json.Unmarshal(data, &named) != nil || named.Kueue != "" {
		return data, nil
	}
	isNamed := false
	upgraded, err := result(data, Current, func(root *object) {
		step(root)
		isNamed = root.has("kueue")
	})
	if !isNamed {
		return data, err
	}
	return upgraded, nil
}
