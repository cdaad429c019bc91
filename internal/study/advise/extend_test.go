package advise

import (
	"testing"
)

func TestARequiredChangeIsAddedToACopy(t *testing.T) {
	q := ask(parse(t, twoQueues+"workload:\n  jobs:\n"+pairs("p", 50, 0)), "", "gang", "topology")
	a := find(t, q)
	packed, err := a.With(t.Context(), q, "packing")
	if err != nil {
		t.Fatal(err)
	}
	want(t, a, Change, "borrowing")
	want(t, packed, Change, "borrowing", "packing")
	if packed.Changes[1].Confirmed || packed.Before != a.Before || a.Extension(q, "packing") == nil {
		t.Errorf("%+v", packed.Changes)
	}
	for _, name := range []string{"topology", "fair-share", "nothing"} {
		if _, err := a.With(t.Context(), q, name); err == nil || a.Extension(q, name) != nil {
			t.Errorf("%s can be added", name)
		}
	}
}

func TestFairShareNamesItsDirection(t *testing.T) {
	for isOn, want := range map[bool]string{true: "turn off fair share", false: "turn on fair share"} {
		e, _ := fairShare(1, isOn)
		if got := adviceOf(&step{edits: []*edit{e}}, &trial{}, &trial{}, true).Action; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
