package site

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/manifests"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// settleScenario takes the fields of a scenario besides its nodes and its log.
func settleScenario(t *testing.T, version, fields, log string, o Options) *Site {
	t.Helper()
	f, err := file.Parse("own.yaml", []byte("{apiVersion: gangplan/"+version+", kind: Scenario, workload: {trace: log.csv}, "+fields+"}"))
	if err != nil {
		t.Fatal(err)
	}
	o.Scenario, o.Dir, o.Changes, o.Infers = f, t.TempDir(), &quickstart.Changes{}, true
	if err := os.WriteFile(filepath.Join(o.Dir, "log.csv"), []byte(log), 0o666); err != nil {
		t.Fatal(err)
	}

	settled, err := Settle(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	return settled
}

func TestALogShowsWhatAScenarioLeavesUnstated(t *testing.T) {
	const (
		own      = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}"
		imported = "cluster: {imported: true, synthetic: {racks: 2, hosts: 2, gpus: 8}}"
		small    = ", queues: [{name: a, quota: {gpu: 2}}, {name: b, quota: {gpu: 30}}]"
		inOrder  = ", queues: [{name: a, strategy: BestEffortFIFO}, {name: b}]"
	)
	for _, c := range []struct {
		name, version, fields, log, policy string
		want                               notice.Inferred
	}{
		{"quotas", "v1", own, limitedLog, "backfill", notice.Inferred{Quotas: "a=8,b=32", WaitedAt: "a=8"}},
		{"borrowing", "v1", own + small, packedLog, "backfill", notice.Inferred{Borrowing: true}},
		{"order", "v1", own, strictLog, "kueue", notice.Inferred{StrictOrder: true}},
		{"a stated order", "v1", own + inOrder, strictLog, "kueue", notice.Inferred{}},
		{"packing", "v1", own, packedLog, "per-pod", notice.Inferred{Packing: true}},
		{"stated spreading", "v1", own + ", packing: false", packedLog, "per-pod", notice.Inferred{}},
		{"no inference", "v1", own + ", infer: false", packedLog, "per-pod", notice.Inferred{}},
		{"the earlier version", "v1alpha1", own, packedLog, "per-pod", notice.Inferred{}},

		{"packing of a dump", "v1", imported, packedLog, "per-pod", notice.Inferred{Packing: true}},
		{"a dump that spreads", "v1", imported, spreadLog, "per-pod", notice.Inferred{}},
		{"a configured kube-scheduler", "v1", imported + ", seen: {schedulerName: default-scheduler}", packedLog, "per-pod", notice.Inferred{}},
		{"a dump without quotas", "v1", imported, limitedLog, "backfill", notice.Inferred{}},
		{"a dump without a cohort", "v1", imported + small, packedLog, "backfill", notice.Inferred{}},
	} {
		s := settleScenario(t, c.version, c.fields, c.log, Options{Policy: c.policy})
		if got := s.Base.Facts.Inferred(); got != c.want {
			t.Errorf("%s: inferred %+v, want %+v", c.name, got, c.want)
		}
	}
}

func TestOnlyInitWithoutASchedulerLeavesItsScenarioOpen(t *testing.T) {
	for _, c := range []struct {
		options Options
		isOpen  bool
	}{
		{Options{}, false},
		{Options{Purpose: Purpose{Use: ForInit}}, true},
		{Options{Purpose: Purpose{Use: ForInit}, Policy: "per-pod"}, false},
	} {
		if got := file.Or(settle(t.Context(), t, packedLog, c.options).Base.Infer, true); got != c.isOpen {
			t.Errorf("%+v: infer = %t, want %t", c.options, got, c.isOpen)
		}
	}
}

func manifestsOf(t *testing.T, text string) *manifests.Set {
	t.Helper()
	path := filepath.Join(t.TempDir(), "manifests.yaml")
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	set, err := manifests.Read(path)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

const (
	twoQuotas = `{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: a}, spec: {hard: {requests.nvidia.com/gpu: 32}}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: b}, spec: {hard: {requests.nvidia.com/gpu: 32}}}`
	withConfiguration = twoQuotas + "\n---\n{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration}"
)

func TestALogShowsThePackingUnderTheManifestsThatAScenarioNames(t *testing.T) {
	for _, c := range []struct {
		name, log, manifests, more string
		packs                      bool
	}{
		{"packed pods", packedLog, twoQuotas, "", true},
		{"spread pods", spreadLog, twoQuotas, "", false},
		{"a configuration", packedLog, withConfiguration, "", false},
		{"no inference", packedLog, twoQuotas, ", infer: false", false},
	} {
		fields := fmt.Sprintf("cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}, manifests: %q%s", manifestsOf(t, c.manifests).Path, c.more)
		if got := settleScenario(t, "v1", fields, c.log, Options{}).Base.Packing; got != c.packs {
			t.Errorf("%s: packing = %t, want %t", c.name, got, c.packs)
		}
	}
}

func TestAScenarioDeclinesSingleDefaultsOfItsLog(t *testing.T) {
	const nodes = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}"
	if f := settleScenario(t, "v1", nodes, packedLog, Options{}).Base; f.Fabric == nil || f.Notice == nil || f.WaitForPodsReady == nil {
		t.Errorf("fabric = %v, notice = %v, waitForPodsReady = %v, want the defaults of a log", f.Fabric, f.Notice, f.WaitForPodsReady)
	}
	f := settleScenario(t, "v1", nodes+", fabric: null, waitForPodsReady: null", packedLog, Options{}).Base
	if f.Fabric != nil || f.WaitForPodsReady != nil || f.Notice == nil {
		t.Errorf("fabric = %v, waitForPodsReady = %v, notice = %v, want only the last", f.Fabric, f.WaitForPodsReady, f.Notice)
	}
}

func TestKubeSchedulerObeysTheQueuesOfAScenarioWithALog(t *testing.T) {
	const fields = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}, queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 32}}]"
	for more, want := range map[string]bool{"": true, ", resourceQuotas: false": false, ", infer: false": false} {
		if got := file.Or(settleScenario(t, "v1", fields+more, limitedLog, Options{}).Base.ResourceQuotas, false); got != want {
			t.Errorf("with %q: resourceQuotas = %t, want %t", more, got, want)
		}
	}
}

func TestOnlyAStoppedQueueOfADumpWhoseJobsRanAdmitsThem(t *testing.T) {
	const fields = `cluster: {imported: true, synthetic: {racks: 2, hosts: 2, gpus: 8}},
		queues: [{name: a, stopPolicy: Hold, quota: {gpu: 8}}, {name: b, stopPolicy: Hold, quota: {gpu: 32}},
		{name: unused, stopPolicy: Hold, quota: {gpu: 8}}], seen: {stopped: [a, unused]}`
	queues := settleScenario(t, "v1", fields, limitedLog, Options{Policy: "kueue"}).Base.Queues
	for i, want := range []string{"", "Hold", "Hold"} { // the user has stopped b
		if got := queues[i].StopPolicy; got != want {
			t.Errorf("the stopPolicy of %s is %q, want %q", queues[i].Name, got, want)
		}
	}
}

func TestBothSidesOfAChangeGetThePackingThatTheLogShows(t *testing.T) {
	const queues, configured = twoQuotas, withConfiguration
	for _, c := range []struct {
		name, log, before, after string
		packs                    bool
	}{
		{"packed pods", packedLog, queues, queues, true},
		{"spread pods", spreadLog, queues, queues, false},
		{"a configuration before", packedLog, configured, queues, false},
		{"a configuration after", packedLog, queues, configured, false},
	} {
		o := Options{Manifests: &Manifests{Set: manifestsOf(t, c.before)}, Dir: ".", Stdin: strings.NewReader(c.log), Changes: &quickstart.Changes{}}
		o.Infers = true
		o.Changes.SetTrace([]string{"-"}, o.Dir)
		o.Changes.SetNodes("2x2x8", o.Dir)

		s, err := ForChange(t.Context(), o, manifestsOf(t, c.after))
		if err != nil {
			t.Fatal(err)
		}
		if s.Base.Packing != c.packs || s.Base.Workload.Start != "" {
			t.Errorf("%s: packing = %t with the start %q, want %t and none", c.name, s.Base.Packing, s.Base.Workload.Start, c.packs)
		}
	}
}

func TestABacktestScoresASiteThatOnlyEarlierJobsHaveShown(t *testing.T) {
	// In lateLog, the small jobs that show the placement come only in the last third.
	lateLog := repeated(20, batch{1, 8, 1, 4, 0, "b"})
	for day := 20; day < 30; day++ {
		lateLog += strings.Repeat(fmt.Sprintf("%d,6,1,0,a\n", 24*day), 4) + fmt.Sprintf("%d,4,8,0,b\n", 24*day+1)
	}
	for log, scoresPacking := range map[string]bool{packedLog: true, lateLog: false} {
		s := settle(t.Context(), t, log, Options{Policy: "per-pod", Purpose: Purpose{Use: ForBacktest}})
		if !s.Purchase.Base.Packing || s.Scored.Base.Packing != scoresPacking {
			t.Errorf("packing = %t for the whole log and %t for the score, want true and %t", s.Purchase.Base.Packing, s.Scored.Base.Packing, scoresPacking)
		}
	}
}
