package file

import (
	"fmt"
	"strings"
	"testing"
)

// borrowingOf returns the scenario of a log with some queues, and the overrides that put them into one cohort.
func borrowingOf(t *testing.T, queues int) (*File, []Override) {
	t.Helper()
	var scenario strings.Builder
	scenario.WriteString(`apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 4, gpus: 8}}
fabric: h100-ndr
workload: {trace: jobs.csv, logged: {}, rules: [{set: {model: bert-large}}]}
queues:
`)

	var overrides []Override
	for q := range queues {
		fmt.Fprintf(&scenario, "- {name: team%d, quota: {gpu: 16}}\n", q)
		o, err := Set("test", fmt.Sprintf("queues[team%d].cohort", q), "all")
		if err != nil {
			t.Fatal(err)
		}
		overrides = append(overrides, o)
	}

	f, err := Parse("s.yaml", []byte(scenario.String()))
	if err != nil {
		t.Fatal(err)
	}
	return f, overrides
}

func TestAChangeOfAllQueuesAllocatesInProportionToThem(t *testing.T) {
	allocations := func(queues int) float64 {
		f, overrides := borrowingOf(t, queues)
		return testing.AllocsPerRun(1, func() {
			changed, err := f.Vary(overrides...)
			if err != nil {
				t.Fatal(err)
			}
			if changed.Workload.Logged.Fields["queues"] == "" {
				t.Error("the what-if lacks today's queues")
			}
		})
	}

	few, many := allocations(10), allocations(100)
	if many > 11*few {
		t.Errorf("100 queues take %v allocations, want at most 11 times the %v of 10 queues", many, few)
	}
}

func TestACopyKeepsNoNodesOfItsOriginalAlive(t *testing.T) {
	f, overrides := borrowingOf(t, 3)
	original, err := f.With(overrides...)
	if err != nil {
		t.Fatal(err)
	}
	copied, err := original.With()
	if err != nil {
		t.Fatal(err)
	}

	if got, want := len(copied.foreign), len(original.foreign); got != want {
		t.Errorf("the copy has the origins of %d nodes, want %d", got, want)
	}
}
