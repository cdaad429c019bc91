package file

import (
	"reflect"
	"testing"
)

// guessedSite has the network and the rules that a command writes for a log, and one rule of the user.
const guessedSite = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}
fabric: {profile: h100-ndr, flows: 16, levels: {rack: {oversubscription: 1}}}
facts:
- {code: guessed, field: fabric.profile, value: h100-ndr}
- {code: guessed, field: fabric.flows, value: "16"}
- {code: guessed, field: fabric.levels.rack.oversubscription, value: "1"}
queues: [{name: a}, {name: b}]
workload:
  trace: jobs.csv
  rules:
  - {when: {tenant: a}, set: {priority: 1}}
  - {when: {tenant: a}, set: {queue: a}, generated: true}
`

func parsedGuessedSite(t *testing.T) *File {
	t.Helper()
	f, err := Parse("site.yaml", []byte(guessedSite))
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func TestOnlyAFactOrAnotherNetworkEndsTheGuessedFlows(t *testing.T) {
	const ratio = "fabric.levels.rack.oversubscription=4"
	today := parsedGuessedSite(t)
	for _, c := range []struct {
		change    string
		apply     func(...Override) (*File, error)
		wantFlows bool
	}{
		{ratio, today.Vary, true},
		{ratio, today.With, false},
		{"fabric.profile=a100-hdr", today.Vary, false},
		{"fabric=h100-ndr", today.Vary, false},
	} {
		f, err := c.apply(flagOverrides(t, c.change)...)
		if err != nil {
			t.Fatal(err)
		}
		if hasFlows := f.Fabric.Flows != nil; hasFlows != c.wantFlows {
			t.Errorf("%s: has flows = %t, want %t", c.change, hasFlows, c.wantFlows)
		}
	}
}

func TestAWhatIfOfTheRulesKeepsTheGeneratedOnes(t *testing.T) {
	today := parsedGuessedSite(t)
	generated := today.Workload.Rules[1]
	shorter, moved := Rule{Set: JobChanges{DurationFactor: 0.5}}, Rule{Set: JobChanges{Queue: "b"}}
	for _, c := range []struct {
		changes []string
		want    []Rule
	}{
		{[]string{"workload.rules=[]"}, []Rule{generated}},
		{[]string{"workload.rules=null"}, []Rule{generated}},
		{[]string{"workload.rules=[{set: {queue: b}}, {set: {durationFactor: 0.5}}]"}, []Rule{shorter, generated, moved}},
		{[]string{"workload.rules=[{set: {queue: b}}]", "queues=[{name: b}]"}, []Rule{moved}},
		{[]string{"replays=2"}, today.Workload.Rules},
	} {
		f, err := today.Vary(flagOverrides(t, c.changes...)...)
		if err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(f.Workload.Rules, c.want) {
			t.Errorf("%v: rules = %+v, want %+v", c.changes, f.Workload.Rules, c.want)
		}
	}
}

func TestTheMarkOfARuleChangesNoFingerprint(t *testing.T) {
	marked := parsedGuessedSite(t)
	unmarked, err := marked.With(flagOverrides(t, "workload.rules[1].generated=null")...)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := marked.Fingerprint(), unmarked.Fingerprint(); got != want {
		t.Errorf("fingerprint = %s, want %s", got, want)
	}
	if got, want := marked.fieldText(RulesPath), unmarked.fieldText(RulesPath); got != want {
		t.Errorf("the logged rules are %s, want %s", got, want)
	}
}

func TestTheHintForAParameterIsAPathThatWorks(t *testing.T) {
	paths := parameterPaths("ties")
	if paths == nil {
		t.Fatal("no policy has the parameter ties")
	}
	for _, path := range paths {
		if _, err := parsedGuessedSite(t).With(flagOverrides(t, path+"=random")...); err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
}
