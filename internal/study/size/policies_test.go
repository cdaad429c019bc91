package size

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
)

func TestOneKindOfNoteTakesOneLineOfAScreenUnderAllPolicies(t *testing.T) {
	rises := func(load string) notice.List {
		return notice.List{notice.Doubt(notice.RisingLoad, "The load is %s.", load)}
	}
	a := &Answer{question: &Question{}, Policies: []PolicyResult{
		{Policy: "a", Notes: rises("1.1")},
		{Policy: "b", Notes: rises("1.2")},
		{Policy: "c"},
	}}

	notes := a.ownNotes()
	lines := lists.Distinct(lists.Map(notes, notice.Note.Brief))
	if want := []string{"Under a, the load is 1.1. Likewise under b."}; len(notes) != 2 || !slices.Equal(lines, want) {
		t.Errorf("%d notes have the lines %q, want 2 with %q", len(notes), lines, want)
	}
}

func TestOnlyTodaysSchedulerOfKubernetesCountsAsAssumed(t *testing.T) {
	for _, c := range []struct {
		policies, label string
		want            bool
	}{
		{"[per-pod, gang]", "per-pod", true},
		{"[per-pod, gang]", "gang", false},
		{"[per-pod]", "per-pod", false},
		{"[slurm, gang]", "slurm", false},
		{"[{name: backfill, as: batch}, gang]", "batch", false},
	} {
		text := "cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {jobs: [{id: a, gpus: 1, duration: 1h}]}\npolicies: " + c.policies
		given, err := scenario.Resolve(parse(t, text), ".")
		if err != nil {
			t.Fatal(err)
		}

		s := &search{label: c.label, q: &Question{given: given, PolicyAssumed: !given.Today().IsKnown()}}
		if got := s.assumesKubernetes(); got != c.want {
			t.Errorf("%s among %s: assumed = %v, want %v", c.label, c.policies, got, c.want)
		}
	}
}

func TestAGuessedUnitKeepsItsCodeInARefusal(t *testing.T) {
	unit := notice.Doubt(notice.AssumedUnit, "the durations have no unit").WithRemedy(": ", "state it")
	if got := RefusalOfLoad(notice.List{unit}).Note().Code; got != notice.AssumedUnit {
		t.Errorf("code = %q, want %q", got, notice.AssumedUnit)
	}
}

func TestNoSmallerClusterLeadsForAnAssumedScheduler(t *testing.T) {
	for policies, wantsFewestInHeadline := range map[string]bool{"[backfill]": true, "[backfill, gang]": false} {
		a, f := sizeLog(t, 6, daily(2, "1,8,a"), "policies: "+policies, "p95<=1m")
		if got := slices.Contains(a.Opening.Headline, f.firstValue(a.question, f.sufficient).Sentences(answer.Figures)[0].Text); got != wantsFewestInHeadline {
			t.Errorf("%s: headline = %q", policies, a.Opening.Headline)
		}
	}
}
