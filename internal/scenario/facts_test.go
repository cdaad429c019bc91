package scenario

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

const onTwoRacks = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\nworkload: {jobs: [{id: a, gpus: 32, duration: 1h}]}\n"

func TestOnlyAFactMarksAGuess(t *testing.T) {
	const (
		narrow   = "fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}}\n"
		edited   = "fabric: {profile: h100-ndr, levels: {rack: {oversubscription: 2}}}\n"
		fact     = "facts: [{code: guessed, field: fabric.levels.rack.oversubscription, value: 4}]\n"
		sentence = "assumed: ['as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)']\n"
	)
	for name, c := range map[string]struct {
		version, fields string
		want            bool
	}{
		"a fact":                    {"v1", narrow + fact, true},
		"an edited value":           {"v1", edited + fact, false},
		"a sentence":                {"v1", narrow + sentence, false},
		"a sentence of v1alpha1":    {"v1alpha1", narrow + sentence, true},
		"an edited value beside it": {"v1alpha1", edited + sentence, false},
	} {
		s := mustResolve(t, "apiVersion: gangplan/"+c.version+"\nkind: Scenario\n"+onTwoRacks+c.fields)
		hasGuess := c.want || c.version == "v1alpha1" // its sentence also guesses the profile
		if s.Racks.IsGuessed != c.want || s.Assumptions.Has(generatedFabric) != hasGuess {
			t.Errorf("%s: guessed = %v with the notes %v, want %v", name, s.Racks.IsGuessed, s.Assumptions, c.want)
		}
	}
}

func TestGuessedUplinksMatterOnlyIfAJobUsesTheNetwork(t *testing.T) {
	const site = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\nfabric: {profile: h100-ndr, levels: {rack: {oversubscription: 4}}}\n" +
		"facts: [{code: guessed, field: fabric.levels.rack.oversubscription, value: 4}]\n"
	for models, want := range map[string]bool{"llm": true, "null": false} {
		racks := mustResolve(t, site+"workload: {models: "+models+", jobs: [{id: a, gpus: 32, duration: 1h}]}").Racks
		if !racks.IsGuessed || racks.GuessMatters != want || racks.IsUnfounded != want {
			t.Errorf("models %s: racks = %+v, want a guess that matters: %t", models, racks, want)
		}
	}
}

func TestTheUpgradeNamesTheFieldsOfTodaysGuesses(t *testing.T) {
	f := mustResolve(t, `apiVersion: gangplan/v1alpha1
kind: Scenario
cluster: {synthetic: {racks: 2, hosts: 18, gpus: 4, nvlinkHosts: 18}}
workload: {jobs: [{id: a, gpus: 8, duration: 1h}], models: llm}
fabric: gb200-nvl72
assumed:
- "as generated, jobs of several GPUs train language models that suit their size (workload.models: llm)"
- as generated, fabric gb200-nvl72
- as generated, NVLink domains have 18 hosts (cluster.synthetic.nvlinkHosts)
`).Parsed()
	for _, field := range []decode.Path{file.ModelsField, file.ProfileField, f.DomainsField()} {
		if !f.Guesses(field) {
			t.Errorf("%s counts as stated, want a guess among %v", field, f.Facts)
		}
	}
}

func TestAFlagStatesAGuessedValue(t *testing.T) {
	f := mustResolve(t, onTwoRacks+"fabric: h100-ndr\nfacts: [{code: guessed, field: fabric.profile, value: h100-ndr}]").Parsed()
	if stated := overridden(t, f, "fabric", "h100-ndr"); !f.Guesses(file.ProfileField) || stated.Guesses(file.ProfileField) {
		t.Errorf("guessed = %v, and %v after the flag; want true and false", f.Guesses(file.ProfileField), stated.Guesses(file.ProfileField))
	}
}

func TestARemarkHasNoWeightWhateverItsWords(t *testing.T) {
	s := mustResolve(t, onTwoRacks+"assumed: ['not modelled: our remark', 'the site preempts, but the replay does not: who knows']")
	for _, n := range s.Assumptions.Only(notice.Stated) {
		if n.IsNotice() || n.Weight != notice.Background {
			t.Errorf("%q has the kind %q and the weight %d, want none", n.Text, n.Kind, n.Weight)
		}
	}
	if got := len(s.Assumptions.Only(notice.Stated)); got != 2 {
		t.Errorf("%d remarks are shown, want 2", got)
	}
}

func TestAFactThatTheScenarioOverrulesIsNotShown(t *testing.T) {
	const fact = "facts: [{code: overfilled-cluster, value: 1h to 5h}]\nworkload:\n  jobs: [{id: a, gpus: 8, duration: 1h}]\n"
	for fields, want := range map[string]bool{fact: true, fact + "  start: warm": false} {
		if got := mustResolve(t, fields).Assumptions.Has(notice.OverfilledQuotas); got != want {
			t.Errorf("%q: shown = %v, want %v", fields, got, want)
		}
	}
}

func TestAnUnknownFactIsRefused(t *testing.T) {
	if _, err := resolveText(onTwoRacks + "facts: [{code: our-own}]"); err == nil {
		t.Error("the scenario resolves")
	}
}
