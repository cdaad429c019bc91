package upgrade

import (
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// This file upgrades the JSON files of a run directory.

// Manifest upgrades a manifest.json.
func Manifest(data []byte) ([]byte, error) {
	data, err := result(data, alpha, manifest)
	if err != nil {
		return data, err
	}
	if data, err = withRulesOfNativeGang(data); err != nil {
		return data, err
	}
	return namingKueue(data, kueueOfManifest)
}

// Summary upgrades a summary.json.
func Summary(data []byte) ([]byte, error) { return withHolds(result(data, unversioned, summary)) }

// Brief upgrades a brief.json.
func Brief(data []byte) ([]byte, error) {
	return withHolds(result(data, alpha, func(root *object) {
		for _, run := range root.children("runs") {
			if run.child("manifest") != nil && run.child("summary") != nil {
				manifest(run.child("manifest"))
				summary(run.child("summary"))
			}
		}
	}))
}

// Replay upgrades a replay.json, given the assumptions in the manifest of its run. The text of its scenario has a version of its own.
func Replay(data []byte, assumptions []string) ([]byte, error) {
	data, err := result(data, alpha, func(root *object) {
		settled := "infer: false\n" + root.text("scenario") // the site of a run is final in every version
		root.set("scenario", withFactsOfRun(settled, assumptions))
	})
	if err != nil {
		return data, err
	}
	return namingKueue(data, func(root *object) { // only an older file names no release
		loggedNativeGang(root)
		kueueOfReplay(root)
	})
}

// manifest gives every sentence a finding. Only those that could change an answer had one.
func manifest(root *object) {
	completeFindings(root)
	notes := slices.Concat(notesAt(root, "assumptions", background), notesAt(root, "notices", background), notesAt(root, "doubts", background))
	if !root.has("notices") {
		notes = append(notes, newNote("not-stored", mayChange, "a run was stored without the settings that its policy ignores: run it again to see those"))
	}
	root.set("findings", listOf(notes...))
}

// withFactsOfRun returns the text of a scenario with the facts that it lacked: how its fabric was solved, and that its uplinks
// are a guess, if some assumption says so. A run on a log kept that only in its manifest.
func withFactsOfRun(scenario string, assumptions []string) string {
	facts := []fact{{code: "eager-fabric"}}
	for _, sentence := range assumptions {
		if found := guessedUplinks.FindString(sentence); found != "" {
			facts = append(facts, guessesIn(found)...)
		}
	}
	var document yaml.Node
	if yaml.Unmarshal([]byte(scenario), &document) != nil || len(document.Content) != 1 {
		return scenario
	}

	root := mappingAt(document.Content[0])
	if root == nil {
		return scenario
	}
	Document(root)
	for _, added := range facts {
		concernsField := func(entry *yaml.Node) bool {
			field := decode.Child(entry, "field")
			return field != nil && field.Value == added.field
		}
		if !slices.ContainsFunc(decode.Items(decode.Child(root, "facts")), concernsField) {
			appendTo(root, "facts", added.node(root))
		}
	}
	text, invalid := yaml.Marshal(root)
	if invalid != nil {
		return scenario
	}
	return string(text)
}

func summary(root *object) {
	gpusFromLedger(root)
	figures(root)
}

// gpusFromLedger gives a run its GPUs, and their models. Only its ledger had them, whose accounts hold every GPU.
func gpusFromLedger(summary *object) {
	const unnamedModel = "gpu"
	models := summary.children("gpu_models")
	byModel, all, hasNames := objectOf(), 0.0, false
	for _, model := range models {
		milli := model.number("running_milli_gpu")
		for _, account := range model.children("accounts") {
			milli += account.number("milli_gpu")
		}
		byModel.set(model.text("model"), milli/1000)
		all += milli / 1000
		hasNames = hasNames || model.text("model") != unnamedModel
	}

	if metrics := summary.child("metrics"); metrics.has("utilisation") && models != nil {
		metrics.fill("gpus.capacity", all)
	}
	if !hasNames {
		return
	}
	gpus := objectOf("by_model", byModel)
	if len(models) == 1 {
		gpus.set("measured_on", models[0].get("model"))
	}
	summary.fill("setup", objectOf())
	if setup := summary.child("setup"); setup != nil {
		setup.fill("gpus", gpus)
	}
}
