package check

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
)

func packedWith(policy string) string {
	return strings.Replace(limited, "[gang]", "["+policy+"]\npacking: true", 1)
}

func TestAnEditThatPackingHidesFails(t *testing.T) {
	const spread = "{name: gang, profile: spread}"
	const binpack = "gang; predicates, binpack(binpack.resources=nvidia.com/gpu binpack.weight=20)"
	for _, c := range []struct {
		before, after string
		hidden        []string
	}{
		{"gang", spread, []string{"profile"}},
		{"{name: gang, profile: fgd}", spread, []string{"profile"}},
		{spread, "{name: gang, profile: random}", []string{"profile"}},
		{"gang-topology", "{name: gang-topology, placement: spread}", []string{"placement"}},
		{"yunikorn", "{name: yunikorn, nodeSort: fair}", []string{"nodeSort"}},
		{spread, spread, nil},
		{spread, "gang", nil},
		{"gang", "{name: gang, profile: pack}", nil},
		{"{name: volcano, tiers: 'gang; predicates'}", "{name: volcano, tiers: 'priority, gang; predicates'}", nil},
		{"volcano", "{name: volcano, tiers: 'gang; overcommit, predicates, proportion'}", nil},
		{"{name: volcano, tiers: '" + binpack + "'}", "{name: volcano, tiers: 'gang; predicates'}", []string{"tiers"}},
	} {
		dir := withBaselines(t, map[string]string{"a.yaml": packedWith(c.before)})
		put(t, dir, "a.yaml", packedWith(c.after))
		for _, o := range []Options{{}, byOutcome} {
			g := run(t, dir, o)
			if got := g.Scenarios[0].Policies[0].Overruled; !slices.Equal(got, c.hidden) || g.Passed != (c.hidden == nil) {
				t.Errorf("%s to %s: hidden = %q and passed = %v, want %q", c.before, c.after, got, g.Passed, c.hidden)
			}
		}
	}
}

func TestAnOverruledParameterIsOnlyNamedIfTheBaselineDoesNotListThem(t *testing.T) {
	dir := withBaselines(t, map[string]string{"a.yaml": packedWith("{name: gang, profile: spread}")})
	put(t, dir, "a.baseline.yaml", regexp.MustCompile(`  overruled: .*\n`).ReplaceAllString(get(t, dir, "a.baseline.yaml"), ""))

	g := run(t, dir, byOutcome)
	s := g.Scenarios[0]
	if !g.Passed || !slices.Equal(s.Policies[0].Overruled, []string{"profile"}) || len(s.Notices) != 1 {
		t.Errorf("passed = %v, overruled = %q, notices = %v; want a pass that names profile", g.Passed, s.Policies[0].Overruled, s.Notices)
	}
}

func TestAReviewRefusesAnEditThatPackingHides(t *testing.T) {
	dir := folder(t, map[string]string{"before.yaml": packedWith("gang"), "after.yaml": packedWith("{name: gang, profile: spread}")})
	load := func(name string) *scenario.Scenario {
		s, err := scenario.Load(dir + "/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	before, after := load("before.yaml"), load("after.yaml")

	if _, err := Review(t.Context(), gate.Review{}, before, after, Options{}); err == nil {
		t.Error("the hidden edit was judged")
	}
	if _, err := Review(t.Context(), gate.Review{}, after, after, Options{}); err != nil {
		t.Errorf("without an edit: %v", err)
	}
}
