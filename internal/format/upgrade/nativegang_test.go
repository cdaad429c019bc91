package upgrade

import (
	"encoding/json"
	"errors"
	"maps"
	"testing"

	"gopkg.in/yaml.v3"
)

func TestAnOlderRunOfNativeGangNamesItsRules(t *testing.T) {
	for stored, want := range map[string]map[string]string{
		`"policy": "native-gang", "parameters": {"kubernetes": "1.37"}`:                       {"kubernetes": "1.36", "balance": "outcome"},
		`"policy": "native-gang", "parameters": {"kubernetes": "1.35"}`:                       {"kubernetes": "1.35", "balance": "outcome"},
		`"policy": "native-gang", "parameters": {"kubernetes": "1.37", "balance": "version"}`: {"kubernetes": "1.37", "balance": "version"},
		`"policy": "per-pod", "parameters": {"kubernetes": "1.37"}`:                           {"kubernetes": "1.37"},
	} {
		data, err := Manifest([]byte(`{"apiVersion": "gangplan/v1", ` + stored + `}`))
		if err != nil {
			t.Fatal(err)
		}
		var got struct{ Parameters map[string]string }
		if err := json.Unmarshal(data, &got); err != nil || !maps.Equal(got.Parameters, want) {
			t.Errorf("%s: parameters = %v with the error %v, want %v", stored, got.Parameters, err, want)
		}
	}
}

func TestAnOlderReplayNamesTheRulesOfItsLoggedNativeGang(t *testing.T) {
	former := map[string]string{"name": "native-gang", "kubernetes": "1.36", "balance": "outcome"}
	for stored, want := range map[string]map[string]string{
		`"scenario": "workload: {logged: {policy: native-gang}}"`:                             former,
		`"scenario": "workload: {logged: {policy: {name: native-gang, kubernetes: '1.37'}}}"`: former,
		`"scenario": "workload: {logged: {policy: {name: native-gang}}}", "kueue": "0.21.2"`:  {"name": "native-gang"},
		`"scenario": "workload: {logged: {policy: {name: gang}}}"`:                            {"name": "gang"},
	} {
		data, err := Replay([]byte(`{"apiVersion": "gangplan/v1", `+stored+`}`), nil)
		if err != nil {
			t.Fatal(err)
		}
		var source struct{ Scenario string }
		var got struct {
			Workload struct {
				Logged struct{ Policy map[string]string }
			}
		}
		err = errors.Join(json.Unmarshal(data, &source), yaml.Unmarshal([]byte(source.Scenario), &got))
		if policy := got.Workload.Logged.Policy; err != nil || !maps.Equal(policy, want) {
			t.Errorf("%s: policy = %v with the error %v, want %v", stored, policy, err, want)
		}
	}
}
