package notice

import (
	"encoding/json"
	"reflect"
	"slices"
	"testing"
)

func TestCollectReplacesByCodeAndOrdersByWeight(t *testing.T) {
	own, minor := List{Warning(LateWork, "judged")}, List{Warning("m", "minor")}
	assumptions, warnings := List{Assumption("a", "assumed")}, List{Doubt(LateWork, "raw"), Warning("w", "warned"), Doubt("d", "doubted")}
	got := List(Collect(own, minor, assumptions, warnings)).Strings()
	if want := []string{"doubted", "judged", "warned", "minor", "assumed"}; !slices.Equal(got, want) {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestAStoredNoteKeepsEveryField(t *testing.T) {
	for _, joint := range []string{"; ", ": ", ". ", ", so "} {
		notes := List{Doubt("new", "no table knows these words").WithRemedy(joint, "give --flag"), Ignores([]string{"gang"}, []Setting{SiteRule("QOS")})}
		notes = append(notes, Fact{Code: FactQuotas, Value: "a=1"}.Note().WithShort("Short."))
		data, err := json.Marshal(notes)
		if err != nil {
			t.Fatal(err)
		}
		var stored List
		if err := json.Unmarshal(data, &stored); err != nil || !reflect.DeepEqual(stored, notes) {
			t.Errorf("read %#v (%v), want %#v", stored, err, notes)
		}
		if page := stored[0].ForPage(); page != "No table knows these words." {
			t.Errorf("a page has %q", page)
		}
	}
}

func TestAnUnknownWeightIsAnError(t *testing.T) {
	var stored Findings
	if err := json.Unmarshal([]byte(`[{"weight": "grave"}]`), &stored); err == nil {
		t.Errorf("read %v", stored)
	}
}
