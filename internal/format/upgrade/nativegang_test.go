package upgrade

import (
	"encoding/json"
	"maps"
	"testing"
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
