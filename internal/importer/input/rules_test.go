package input

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// loadTwoModels loads a log whose team x names a100, y names nothing, and z names a model that no node has.
func loadTwoModels(t *testing.T, path, value string) *Input {
	t.Helper()
	t.Chdir(t.TempDir())
	for name, content := range map[string]string{
		"jobs.csv":  "id,tenant,submit_seconds,duration_seconds,gpus,gpu_models\na,x,0,60,1,a100\nb,y,0,60,1,\nc,z,0,60,1,hopper\n",
		"nodes.csv": "name,gpus,gpuModel\na,8,a100\nh,8,h100\n",
	} {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	r := Request{Changes: &quickstart.Changes{}, Dir: "."}
	r.Changes.SetTrace([]string{"jobs.csv"}, ".")
	r.Changes.SetNodes("nodes.csv", ".")
	r.Changes.Set("--set", path, value)
	return must(Load(r))
}

func TestARuleThatMovesJobsToAnotherModelIsNotTodays(t *testing.T) {
	for when, wantsToday := range map[string]bool{
		"{gpuModel: a100}":   false,
		"{tenant: x}":        false,
		"{tenant: y}":        true, // it states what the log does not
		"{gpuModel: hopper}": true, // it gives the log's model the name of the nodes
	} {
		in := loadTwoModels(t, file.RulesPath, "[{set: {priority: 1}}, {when: "+when+", set: {gpuModels: [h100]}}]")

		today, changed := must(in.Today(in.Site)).Workload.Rules, must(in.Changed(in.Site)).Workload.Rules
		if isToday := len(today) == 2; isToday != wantsToday || len(today) == 0 || len(changed) != 2 {
			t.Errorf("%s: %d rules today and %d with the what-ifs; the move is today's: want %t", when, len(today), len(changed), wantsToday)
		}
	}
}

func TestAPurchaseIsNotTodays(t *testing.T) {
	for _, name := range []string{"new", `"7"`} {
		in := loadTwoModels(t, "offers", "[{name: other, gpus: 4, nodeHour: 1}, {name: "+name+", gpus: 8, gpuModel: h100, nodeHour: 1, buy: 3}]")

		today, changed := must(in.Today(in.Site)).Offers, must(in.Changed(in.Site)).Offers
		if len(today) != 2 || len(changed) != 2 || today[1].Buy != 0 || changed[1].Buy != 3 {
			t.Errorf("offers = %+v today and %+v with the what-ifs, want a purchase of 3 only in the latter", today, changed)
		}
		if len(in.WhatIfs()) != 1 {
			t.Errorf("what-ifs = %q, want the purchase alone", in.WhatIfs())
		}
	}
}

func TestARuleOnRunTimesIsNotTodays(t *testing.T) {
	in := loadTwoModels(t, file.RulesPath, "[{set: {priority: 1}}, {when: {tenant: x}, set: {maxDuration: 8h}}]")

	today, changed := must(in.Today(in.Site)).Workload.Rules, must(in.Changed(in.Site)).Workload.Rules
	if len(today) != 1 || len(changed) != 2 || !changed[0].ChangesRunTimes() || len(in.WhatIfs()) != 1 {
		t.Errorf("rules = %+v today and %+v with the what-ifs %q", today, changed, in.WhatIfs())
	}
}

func TestAScenariosRuleOnRunTimesIsNotTodays(t *testing.T) {
	const scenario = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}},
workload: {jobs: [{id: a, gpus: 1, duration: 9h}], rules: [{set: {priority: 1}}%s]}}`
	const limit = "{set: {maxDuration: 8h}}"
	for name, c := range map[string]struct{ own, set string }{
		"in the file":        {own: ", " + limit},
		"beside its rules":   {set: "[" + limit + "]"},
		"with another rule":  {set: "[{set: {priority: 2}}, " + limit + "]"},
		"in place of others": {own: ", {set: {durationFactor: 2}}", set: "[" + limit + "]"},
	} {
		r := Request{Scenario: must(file.Parse("test", fmt.Appendf(nil, scenario, c.own))), Changes: &quickstart.Changes{}}
		if c.set != "" {
			r.Changes.Set("--set", file.RulesPath, c.set)
		}
		in := must(Load(r))

		today, changed := must(in.Today(in.Site)).Workload.Rules, must(in.Changed(in.Site)).Workload.Rules
		hasLimit := slices.ContainsFunc(changed, func(rule file.Rule) bool { return rule.Set.MaxDuration != 0 })
		if len(today) != 1 || today[0].ChangesRunTimes() || len(changed) != 2 || !hasLimit {
			t.Errorf("%s: rules = %+v today, and %+v with the what-if", name, today, changed)
		}
	}
}

func TestAWhatIfDoesNotNameTheValueThatAnAxisReplaces(t *testing.T) {
	in := loadTwoModels(t, file.RulesPath, "[{when: {tenant: x}, set: {maxDuration: 8h}}, {when: {tenant: y}, set: {maxDuration: 4h}}]")
	in.varied = []string{"workload.rules[1].set.maxDuration"}

	if words := in.WhatIfs(); !strings.Contains(words[0], "8h") || strings.Contains(words[1], "4h") {
		t.Errorf("what-ifs = %q, want only the first limit", words)
	}
}
