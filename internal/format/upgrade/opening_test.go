package upgrade

import "testing"

func TestTheTargetAndTheFlagsLeaveTheWordsOfAStoredOpening(t *testing.T) {
	const stored = `{"apiVersion": "gangplan/v1", "opening": {
		"legend": ["Default target: p95 wait at most 30m.", "Busy: in use."],
		"assumed": ["Kueue (name yours with --policy)", "an operator (8 times)"]}}`
	upgraded, err := Answer([]byte(stored))
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		"opening.target":  `{"label":"Default target","bounds":"p95 wait at most 30m"}`,
		"opening.legend":  `["Busy: in use."]`,
		"opening.assumed": `["Kueue","an operator (8 times)"]`,
	} {
		if got := valueAt(upgraded, path); got != want {
			t.Errorf("%s = %s, want %s", path, got, want)
		}
	}
}
