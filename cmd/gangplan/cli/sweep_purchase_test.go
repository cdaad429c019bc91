package cli

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

func sweepInto(t *testing.T, out, flags string) *sweep.Sweep {
	t.Helper()
	oneLineBrief(t, "sweep "+flags+" --plots=false --out "+out)
	s, err := sweep.Read(out)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestASweepGivesAnImportedClusterQuotaForItsNewNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const imported = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {imported: true, synthetic: {hosts: 2, gpus: 8}}, policies: [gang],
replays: 1, queues: [{name: a, quota: {gpu: 16}}], workload: {jobs: [{id: a, queue: a, count: 4, gpus: 8, duration: 1h}]}}`
	t.Chdir(t.TempDir())
	write(t, "site.yaml", imported)

	for _, c := range []struct {
		out, flags string
		waits      bool
	}{
		{"new", "", false},
		{"fixed", " --set scale.quotas=fixed", true},
		{"fixed", "", false}, // the stored cells decide nothing
	} {
		s := sweepInto(t, c.out, "-f site.yaml --vary nodes=2,3,4"+c.flags)
		delay, _ := s.Cells[2].Metrics.Get(metrics.JobDelay)
		if waits := delay > metrics.SlackSeconds; waits != c.waits {
			t.Errorf("%s%s: the job delay on 4 nodes is %gs, want jobs that wait: %v", c.out, c.flags, delay, c.waits)
		}
	}
}

func TestTodaysSchedulerHasCellsAfterTheReleasedOnes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	for flags, want := range map[string][]string{
		"--set today=backfill":                       append(defaultPolicies(), "backfill"),
		"--set today=gang":                           defaultPolicies(),
		"--set today=backfill --set policies=[gang]": {"gang"},
	} {
		s := sweepInto(t, t.TempDir(), "log.csv --nodes 4x8 --replays 1 --vary nodes=4,5 "+flags)
		if got := s.Axes[0].Values; !slices.Equal(got, want) {
			t.Errorf("%s: the first axis has %v, want %v", flags, got, want)
		}
	}
}

func TestASweepOfSizesWithoutChangesNamesACommandThatTriesThem(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	for _, c := range []struct{ flags, want string }{
		{"log.csv --nodes 4x8 --policy gang --replays 1 --vary nodes=4,5 --vary demand=1,1.1", ": gangplan plan log.csv --nodes 4x8 --policy gang"},
		{"-f out/study.yaml", ": gangplan run -f out/cells/"},
	} {
		if brief := oneLineBrief(t, "sweep "+c.flags+" --plots=false --out out"); !strings.Contains(brief, c.want) {
			t.Errorf("%s: the brief lacks %q:\n%s", c.flags, c.want, brief)
		}
	}
}

func TestATargetBesideASecondAxisTriesNoChangesWithoutSteps(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	const flags = "log.csv --nodes 4x8 --policy gang --replays 1 --vary nodes=4,5 --vary demand=1,1.1 --target p95<=1h"
	for more, want := range map[string]bool{"": true, " --steps=false": false} {
		if s := sweepInto(t, t.TempDir(), flags+more); (s.Recommended != nil) != want {
			t.Errorf("with %q, the sweep has tried changes: %v, want %v", more, !want, want)
		}
	}
}

func TestATargetOnALogTriesNoChangesWithoutSteps(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	if s := sweepInto(t, "out", "log.csv --nodes 4x8 --policy gang --replays 1 --vary nodes=4,5 --target p95<=1h --steps=false"); s.Recommended != nil {
		t.Error("the sweep has tried changes")
	}
	if s := sweepInto(t, "again", "-f out/study.yaml"); s.Recommended != nil {
		t.Error("the saved study has tried changes")
	}
}

func TestAStudyOfALogHasTheCellsOfItsFlags(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	write(t, "study.yaml", `{apiVersion: gangplan/v1, kind: Study, matrix: {nodes: [4, 5]},
scenario: {cluster: {synthetic: {hosts: 4, gpus: 8}}, workload: {trace: log.csv}, policies: [gang]}}`)
	ofFlags, ofStudy := sweepInto(t, "flags", "log.csv --nodes 4x8 --policy gang --vary nodes=4,5"), sweepInto(t, "study", "-f study.yaml")
	for i := range ofFlags.Cells {
		if got, want := ofStudy.Cells[i].Run().Replays, ofFlags.Cells[i].Run().Replays; len(got) != len(want) || len(got) == 0 {
			t.Errorf("cell %d has %d replays, want the %d of the flags", i, len(got), len(want))
		}
	}
}

func TestThePurchaseOfADumpRunsOnlyItsScheduler(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	const objects = `{apiVersion: v1, kind: Node, metadata: {name: a}, status: {allocatable: {cpu: 96, memory: 768Gi, pods: 110, nvidia.com/gpu: 8}}}
---
{apiVersion: kueue.x-k8s.io/v1beta1, kind: ResourceFlavor, metadata: {name: f}}
---
{apiVersion: kueue.x-k8s.io/v1beta1, kind: ClusterQueue, metadata: {name: q}, spec: {namespaceSelector: {},
  resourceGroups: [{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, nominalQuota: 8}]}]}]}}`
	if err := os.Mkdir("dump", 0o777); err != nil {
		t.Fatal(err)
	}
	write(t, "dump/objects.yaml", objects)
	write(t, "jobs.csv", "submit_minutes,duration_minutes,gpus,queue\n0,10,1,q\n5,10,2,q\n")

	for flags, want := range map[string][]string{
		"--target p95<=1h":                       {"per-pod"},
		"--target p95<=1h --policy per-pod,gang": {"per-pod", "gang"},
		"":                                       {"per-pod", "gang"},
	} {
		s := sweepInto(t, t.TempDir(), "dump --trace jobs.csv --replays 1 --vary scale.cluster=1,2 "+flags)
		if got := s.Axes[0].Values; !slices.Equal(got, want) {
			t.Errorf("%q: the policies are %v, want %v", flags, got, want)
		}
	}
}
