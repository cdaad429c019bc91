package verify

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/testdata"
)

func slurmCases(t *testing.T) (cases []*slurmCase) {
	t.Helper()
	err := eachLine("", testdata.Slurm, func(line []byte) error {
		cases = append(cases, &slurmCase{})
		return json.Unmarshal(line, cases[len(cases)-1])
	})
	if err != nil {
		t.Fatal(err)
	}
	return cases
}

// squeueName drops the description that squeue shows in place of a reason, or after it.
func squeueName(shown string) string {
	if strings.HasPrefix(shown, "Nodes required for job are DOWN") {
		return "Resources"
	}
	name, _, _ := strings.Cut(shown, ",")
	return name
}

// The suite compares starts. The recordings have the nodes and the reasons too.
func TestSlurmRecordings(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	var stable, sameNodes, withNodes, sameReasons, reasons int
	for _, c := range slurmCases(t) {
		simulated, err := c.simulate()
		if err != nil {
			t.Fatalf("%s: %v", c.ID, err)
		}
		if misses := c.misses(simulated); misses != nil {
			t.Errorf("%s: %v", c.ID, misses)
		}
		for _, want := range c.Jobs {
			got := simulated[want.ID]
			if !want.Stable || len(want.Starts) == 0 || got == nil || strings.HasSuffix(c.ID, "what-if") {
				continue
			}
			stable++
			if want.Nodes != nil {
				withNodes++
				if slices.EqualFunc(got.Nodes, want.Nodes, slices.Equal) {
					sameNodes++
				} else {
					t.Logf("%s: job %s runs on %v, and on %v under Slurm", c.ID, want.ID, got.Nodes, want.Nodes)
				}
			}
			for _, shown := range want.Reasons {
				reasons++
				if slices.Contains(got.Reasons, squeueName(shown)) {
					sameReasons++
				} else {
					t.Logf("%s: job %s has the reasons %v, and %v under Slurm", c.ID, want.ID, got.Reasons, want.Reasons)
				}
			}
		}
	}
	// docs/validation.md has these figures.
	got, want := [...]int{stable, sameNodes, withNodes, sameReasons, reasons}, [...]int{405, 400, 400, 374, 384}
	if got != want {
		t.Errorf("jobs, equal nodes of all, equal reasons of all: %v, want %v", got, want)
	}
}

// A suite that passed without a rule would not test it.
func TestSlurmRecordingsNeedTheRules(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	cases := slurmCases(t)
	for _, c := range []struct{ id, path, value string }{
		{"limits-2", "slurm.accounts[research].grpTRES", "null"},
		{"limits-3", "slurm.qos[over].flags", "null"},
		{"partition-2-a", "slurm.partitions[urgent].priorityTier", "1"},
		{"preempt-2", "slurm.preemption.requeueDelay", "12s"},
		{"preempt-3", "slurm.preemption.type", "none"},
		{"priority-2", "slurm.priority.weightJobSize", "0"},
		{"priority-3", "slurm.priority.weightFairShare", "0"},
		{"reserve-1", "slurm.reservations", "null"},
		{"reserve-2", "slurm.drains", "null"},
		{"shared-1-a", "slurm.scheduler.type", "builtin"},
		{"shared-1-a", "slurm.scheduler.bfInterval", "30s"},
		{"topology-2", "slurm.scheduler.maxSwitchWait", "0"},
	} {
		recorded := cases[slices.IndexFunc(cases, func(r *slurmCase) bool { return r.ID == c.id })]
		override, err := file.Set("the test", c.path, c.value)
		if err != nil {
			t.Fatal(err)
		}
		simulated, err := recorded.simulate(override)
		if err != nil {
			t.Fatalf("%s with %s: %v", c.id, c.path, err)
		}
		if recorded.misses(simulated) == nil {
			t.Errorf("%s agrees even with %s=%s", c.id, c.path, c.value)
		}
	}
}

func TestSlurmSites(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	if r := checkShipped(t, "slurm-sites", 1); r.Cases != 7 || r.Within != 7 {
		t.Errorf("want 7 cases within their bounds, got %+v", r.Results)
	}
}

func TestSlurmSitesNeedTheRules(t *testing.T) {
	err := eachLine("", testdata.SlurmSites, func(line []byte) error {
		var c slurmSiteCase
		if err := json.Unmarshal(line, &c); err != nil || c.ID != "typed-1" {
			return err
		}
		c.Dump["qos.txt"] = strings.ReplaceAll(c.Dump["qos.txt"], "gres/gpu:h100=16", "")
		c.Dump["assoc.txt"] = strings.ReplaceAll(c.Dump["assoc.txt"], "gres/gpu=4800", "")
		outcome, err := c.check()
		if outcome.Verdict != Outside {
			t.Errorf("%s agrees even without its limits", c.ID)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
