package upgrade

import (
	"encoding/json"
	"testing"
)

func TestAStoredRunNamesItsKueue(t *testing.T) {
	replay := func(data []byte) ([]byte, error) { return Replay(data, nil) }
	for _, c := range []struct {
		upgrade     func([]byte) ([]byte, error)
		keys, want  string
		isCorrected bool
	}{
		{Manifest, `"policy": "gang", "parameters": {"version": "0.19"}`, "0.19.2", true},
		{Manifest, `"policy": "mine", "parameters": {"version": "0.20"}`, "0.20.0", false},
		{Manifest, `"policy": "gang", "parameters": {"version": "0.19"}, "kueue": "0.19.16"`, "0.19.16", false},
		{Manifest, `"policy": "volcano", "parameters": {}`, "", false},
		{replay, `"scenario": "name: a"`, "0.19.2", false},
		{replay, `"scenario": "kueue: 0.20"`, "0.20.0", false},
		{replay, `"scenario": "kueue: v0.17.0"`, "0.17.0", false},
		{replay, `"scenario": "name: a", "kueue": "0.21.2"`, "0.21.2", false},
	} {
		for _, version := range []string{alpha, Current} {
			upgraded, err := c.upgrade([]byte(`{"apiVersion": "` + version + `", ` + c.keys + `}`))
			if err != nil {
				t.Fatal(err)
			}
			var got struct{ Kueue, Correction string }
			if err := json.Unmarshal(upgraded, &got); err != nil {
				t.Fatal(err)
			}
			if got.Kueue != c.want || (got.Correction != "") != c.isCorrected {
				t.Errorf("%s, %s: got %+v, want the release %q, and a correction: %v", version, c.keys, got, c.want, c.isCorrected)
			}
		}
	}
}
