package upgrade

import (
	"encoding/json"
	"reflect"
	"testing"

	"gopkg.in/yaml.v3"
)

func parsed(t *testing.T, text string) *yaml.Node {
	t.Helper()
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(text), &document); err != nil {
		t.Fatal(err)
	}
	return document.Content[0]
}

func expectNodes(t *testing.T, name string, got *yaml.Node, want string) {
	t.Helper()
	var gotValue, wantValue any
	if err := got.Decode(&gotValue); err != nil {
		t.Fatal(err)
	}
	if err := parsed(t, want).Decode(&wantValue); err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(gotValue, wantValue) {
		t.Errorf("%s:\n got %v\nwant %v", name, gotValue, wantValue)
	}
}

func TestScenario(t *testing.T) {
	for name, c := range map[string]struct{ stored, want string }{
		"a switch that is on": {
			`keepHardQuotas: true, workload: {trace: {file: a.csv, readTiers: true}}`,
			`workload: {trace: {file: a.csv}}, encoding: v1alpha1`,
		},
		"ResourceQuotas beside manifests": {`manifests: rendered, resourceQuotas: true`, `manifests: rendered`},
		"ResourceQuotas alone":            {`resourceQuotas: true`, `resourceQuotas: true`},
		"a switch that is off": {
			`cluster: {from: {file: n.csv, readResources: false}}`,
			`cluster: {from: {file: n.csv}}, encoding: v1alpha1, facts: [{code: ignored-field, field: cluster.from.readResources, value: "false"}]`,
		},
		"inferred quotas beside a remark": {
			`assumed: ["the quotas are the peaks at which jobs waited, as with --quotas 'a b=8,c=16'", ours]`,
			`assumed: [ours], facts: [{code: inferred-quotas, value: "a b=8,c=16"}]`,
		},
		"a guessed network": {
			`assumed: ["as generated, fabric h100-ndr with rack uplinks at 4:1 (fabric.levels.rack.oversubscription)"]`,
			`facts: [{code: guessed, field: fabric.profile, value: h100-ndr}, {code: guessed, field: fabric.levels.rack.oversubscription, value: "4"}]`,
		},
		"a fabric that did not fit is no guess": {
			`assumed: ["as generated, fabric h100-ndr does not fit the cluster"]`,
			`assumed: ["as generated, fabric h100-ndr does not fit the cluster"]`,
		},
		"a notice": {
			`assumed: ["not imported: two files"]`,
			`facts: [{code: not-imported, value: two files}]`,
		},
		"a hole in the log": {
			`workload: {}, assumed: ["not modelled: the jobs of other users, which PrivateData=jobs hides: ask"]`,
			`workload: {holes: [{lacks: other-users, detail: "the jobs of other users, which PrivateData=jobs hides: ask"}]}`,
		},
		"a forbidden list": {
			`notModelled: ["resourcequotas, which the dump was not allowed to list"]`,
			`notModelled: ["resourcequotas, which the dump was not allowed to list"], facts: [{code: unlisted, value: resourcequotas}]`,
		},
		"fields of the logged cluster": {
			`workload: {logged: {fields: {impliedNeeds: "true", notice: "null", cluster: "{from: {file: n.csv, readResources: true}}"}}}`,
			`workload: {logged: {fields: {notice: null, cluster: {from: {file: n.csv}}}}}`,
		},
	} {
		root := parsed(t, "{apiVersion: gangplan/v1alpha1, kind: Scenario, infer: false, topologyMode: required, "+c.stored+"}")
		Document(root)
		expectNodes(t, name, root, "{apiVersion: gangplan/v1, kind: Scenario, infer: false, topologyMode: required, "+c.want+"}")
	}
}

func TestAScenarioGetsTheFormerDefaultsThatItOmits(t *testing.T) {
	const (
		ofAll = "infer: false, topologyMode: preferred, facts: [{code: former-default, field: infer, value: 'false'}, " +
			"{code: former-default, field: topologyMode, value: preferred}"
		ofFit    = ", {code: former-default, field: workload.fitRequests, value: 'false'}"
		ofStart  = ", {code: former-default, field: workload.start, value: empty}"
		ofWindow = ", {code: former-default, field: window, value: auto}"
	)
	for stored, want := range map[string]string{
		"workload: {trace: a.csv}":                            "workload: {trace: a.csv}, encoding: v1alpha1, " + ofAll + "]",
		"workload: {synthetic: {}, jobs: []}":                 "workload: {synthetic: {}, jobs: [], fitRequests: false}, " + ofAll + ofFit + "]",
		"workload: {synthetic: {}}":                           "workload: {synthetic: {}, fitRequests: false, start: empty}, window: auto, " + ofAll + ofFit + ofStart + ofWindow + "]",
		"workload: {synthetic: {}, start: warm}, window: own": "workload: {synthetic: {}, start: warm, fitRequests: false}, window: own, " + ofAll + ofFit + "]",
	} {
		root := parsed(t, "{apiVersion: gangplan/v1alpha1, kind: Scenario, "+stored+"}")
		Document(root)
		expectNodes(t, stored, root, "{apiVersion: gangplan/v1, kind: Scenario, "+want+"}")
	}
}

func TestTheSentencesOfV1AreOnlyText(t *testing.T) {
	const current = `{apiVersion: gangplan/v1, kind: Scenario, assumed: ["not imported: two files"], keepHardQuotas: true}`
	root := parsed(t, current)
	Document(root)
	expectNodes(t, "v1", root, current)
}

func TestAnInlineScenarioHasTheVersionOfItsStudy(t *testing.T) {
	root := parsed(t, `{apiVersion: gangplan/v1alpha1, kind: Study, scenario: {impliedNeeds: true, infer: false, topologyMode: required},
		today: {apiVersion: gangplan/v1, impliedNeeds: true}}`)
	Document(root)
	expectNodes(t, "study", root, `{apiVersion: gangplan/v1, kind: Study, scenario: {infer: false, topologyMode: required},
		today: {apiVersion: gangplan/v1, impliedNeeds: true}}`)
}

func TestAnOverrideMayNameASwitch(t *testing.T) {
	const ignored = `{facts: [{code: ignored-field, field: workload.trace.sortRows, value: "false"}]}`
	for _, c := range []struct{ path, value, wantValue, wantScenario string }{
		{"workload.trace.sortRows", "true", "true", "{}"},
		{"workload.trace.sortRows", "false", "false", ignored},
		{"workload.trace", "{file: a.csv, sortRows: false}", "{file: a.csv}", ignored},
		{"slurm", "{sortRows: false}", "{sortRows: false}", "{}"},
	} {
		root, value := parsed(t, "{}"), parsed(t, c.value)
		Override(root, c.path, value)
		expectNodes(t, c.path+"="+c.value, value, c.wantValue)
		expectNodes(t, c.path+"="+c.value, root, c.wantScenario)
	}
}

func TestMoveLoad(t *testing.T) {
	for stored, want := range map[string]string{
		`{workload: {scale: {load: 2}}}`:                      `{workload: {}, scale: {load: 2}}`,
		`{workload: {scale: {load: 2}}, scale: {cluster: 3}}`: `{workload: {}, scale: {load: 2, cluster: 3}}`,
		`{workload: {scale: {load: 2}}, scale: {load: 3}}`:    `{workload: {scale: {load: 2}}, scale: {load: 3}}`,
		`{workload: {scale: {load: 2, unknown: 1}}}`:          `{workload: {scale: {load: 2, unknown: 1}}}`,
	} {
		root := parsed(t, stored)
		MoveLoad(root)
		expectNodes(t, stored, root, want)
	}
}

func TestOnlyALaterVersionIsRefusedAsSuch(t *testing.T) {
	for version, want := range map[string]bool{"gangplan/v2": true, "gangplan/v10beta1": true, Current: false, alpha: false, "v2": false} {
		if got := RefuseLater(version) != nil; got != want {
			t.Errorf("%s: refused = %v, want %v", version, got, want)
		}
	}
}

func TestTheScenarioOfARunIsNotOpenToItsLog(t *testing.T) {
	upgraded, err := Replay([]byte(`{"apiVersion":"gangplan/v1alpha1","scenario":"apiVersion: gangplan/v1alpha1\nkind: Scenario\ntopologyMode: required\n"}`), nil)
	if err != nil {
		t.Fatal(err)
	}
	var replay struct{ Scenario string }
	if err := json.Unmarshal(upgraded, &replay); err != nil {
		t.Fatal(err)
	}
	root := parsed(t, replay.Scenario)
	Document(root)
	expectNodes(t, "without a fact on infer", root, "{apiVersion: gangplan/v1, kind: Scenario, infer: false, topologyMode: required, facts: [{code: eager-fabric}]}")
}
