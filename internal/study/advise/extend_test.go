package advise

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/study/advise/levers"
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
		weight := map[bool]int{true: 1000, false: 0}[isOn]
		const jobs = "workload: {jobs: [{id: a, tenant: x, gpus: 8, duration: 1h}, {id: b, tenant: y, gpus: 8, duration: 1h}]}\n"
		site := parse(t, fmt.Sprintf("cluster: {synthetic: {hosts: 2, gpus: 8}}\n%spolicies: [{name: backfill, fairShareWeight: %d}]", jobs, weight))
		e := levers.LookUp("fair-share", "backfill").Edit(siteOf(site, "").today)
		if got := adviceOf(&step{edits: []*levers.Edit{e}}, &trial{}, &trial{}, true).Action; got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
