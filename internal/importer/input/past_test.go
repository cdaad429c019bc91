package input

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestWhichChangesAreThePastOfALog(t *testing.T) {
	t.Chdir(t.TempDir())
	const log = "submit_seconds,recorded_wait_seconds,duration_seconds,gpus\n0,0,60,1\n36000,0,3600,16\n"
	if err := os.WriteFile("jobs.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	for change, isPast := range map[string]bool{
		"events=[{at: 1h, do: down, domain: rack-0, for: 1h}]": true,
		"events=[{at: 1h, do: retire, domain: rack-0}]":        false,
		"failures={meanUptime: 9d, meanRepair: 1d}":            true,
		"outage=rack-0@1h+1h":                                  false,
		"mtbf=9d":                                              false,
		"waitForPodsReady.timeout=5m":                          true,
		"fabric.levels.rack.oversubscription=1":                true,
		"scale.demand=2":                                       false,
		"checkpoint=1h":                                        false,
	} {
		var changes quickstart.Changes
		changes.SetNodes("2x1x8", ".")
		changes.SetTrace([]string{"jobs.csv"}, ".")
		path, value, _ := strings.Cut(change, "=")
		changes.Set("--set", path, value)

		in := must(Load(Request{Changes: &changes, Dir: "."}))
		isNamed := in.Generated.Assumptions.Has(notice.WhatIfTerms)
		if isNamed != isPast || (len(in.WhatIfs()) == 0) != isPast {
			t.Errorf("%s: what-ifs = %v, named as the past: %v, want the past: %v", change, in.WhatIfs(), isNamed, isPast)
		}
	}
}

func TestAReservationForAddedJobsIsNoPartOfToday(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte("tenant,submit_seconds,duration_seconds,gpus\nold,0,60,1\nold,36000,60,1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	reserve := func(tenant string) string {
		return "{at: 1h, do: reserve, nodes: host-0, for: 1h, tenant: " + tenant + "}"
	}
	const outage = "{at: 5h, do: down, domain: rack-0, for: 1h}"

	for events, want := range map[string][2]int{
		reserve("new"):                 {0, 1},
		reserve("old"):                 {1, 1},
		reserve("new") + ", " + outage: {1, 2},
	} {
		var changes quickstart.Changes
		changes.SetNodes("2x1x8", ".")
		changes.SetTrace([]string{"jobs.csv"}, ".")
		changes.Set("--set", "workload.jobs", "[{id: big, tenant: new, submit: 1h, gpus: 8, duration: 1h}]")
		changes.Set("--set", "events", "["+events+"]")

		in := must(Load(Request{Changes: &changes, Dir: "."}))
		if got := [2]int{len(must(in.Today(in.Site)).Events), len(must(in.Changed(in.Site)).Events)}; got != want {
			t.Errorf("%s: the events today and in the what-if are %v, want %v", events, got, want)
		}
	}
}

func TestAShortNameInAScenarioIsAWhatIf(t *testing.T) {
	inFiles(t)
	f := must(file.Parse("site.yaml", []byte(site+"mtbf: 9d\n")))
	in := must(Load(Request{Scenario: f, Changes: &quickstart.Changes{}, Dir: "."}))
	if today, changed := must(in.Today(in.Site)), must(in.Changed(in.Site)); today.MTBF != 0 || changed.MTBF != f.MTBF {
		t.Errorf("mtbf = %s today and %s changed, want 0 and %s", today.MTBF, changed.MTBF, f.MTBF)
	}
}

func TestOnlyASetThatChangesTheClusterOfALogIsNamedAsAFact(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte("submit_seconds,duration_seconds,gpus\n0,60,1\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	var changes quickstart.Changes
	changes.SetNodes("2x1x8", ".")
	changes.SetTrace([]string{"jobs.csv"}, ".")
	changes.Set("--set", "seed", "3")
	changes.Set("--set", "workload.trace.timezone", "UTC")
	changes.Set("--set", "waitForPodsReady.timeout", "5m")

	got := must(Load(Request{Changes: &changes, Dir: "."})).Site.Facts.Only(notice.FactStatedToday)
	if want := (notice.Facts{{Code: notice.FactStatedToday, Value: "waitForPodsReady.timeout=5m"}}); !slices.Equal(got, want) {
		t.Errorf("facts = %+v, want %+v", got, want)
	}
}
