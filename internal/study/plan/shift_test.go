package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// Each day of a week, some jobs that each need a node come to four nodes at once. Three tiny ones never wait.
func TestAPlanSizesForTheLaterDemand(t *testing.T) {
	for want, weekly := range map[string][]int{
		"Buy nothing unless the demand returns: it fell from 5 GPUs to 1 in the last 14d, and today's nodes meet the default target (p95 wait at most 30m) at that level. For the whole log, ":                   {8, 8, 2, 2},
		"Demand rose from 2 GPUs to 3 in the last 21d, and at that level the default target (p95 wait at most 30m) takes at least 5 nodes in all. The other figures are for the whole log, which takes 4 nodes.": {3, 3, 3, 3, 3, 3, 3, 3, 3, 5, 5, 5},
		"The p95 wait would be 2.0h on 4 nodes": {8, 8, 8, 8},
	} {
		log := "submit_hours,duration_hours,gpus\n"
		for day := range 7 * len(weekly) {
			log += strings.Repeat(fmt.Sprintf("%d,2,8\n", 24*day), weekly[day/7])
			log += strings.Repeat(fmt.Sprintf("%d,0.01,1\n", 24*day+12), 3)
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		t.Chdir(dir)
		p := planOf(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {start: empty, trace: {file: jobs.csv}}\n")
		if !strings.HasPrefix(p.Decision, want) {
			t.Errorf("%v: %s", weekly, p.Decision)
		}

		doubled := planOf(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {start: empty, trace: {file: jobs.csv}}\nscale: {demand: 2}\n")
		if strings.HasPrefix(doubled.Decision, "First cut the log") != (p.Shift != nil) {
			t.Errorf("%v with twice the demand: %s", weekly, doubled.Decision)
		}
	}
}

// Queue a needs the nodes of queue b and more for two weeks, and then only its own.
func TestAFallenDemandNeedsNoChange(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,queue\n"
	for day := range 28 {
		log += strings.Repeat(fmt.Sprintf("%d,2,8,a\n", 24*day), []int{8, 2}[day/14])
		log += strings.Repeat(fmt.Sprintf("%d,0.01,1,b\n", 24*day+12), 3)
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	p := planOf(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nqueues: [{name: a, quota: {gpu: 16}}, {name: b, quota: {gpu: 16}}]\n"+
		"workload: {start: empty, trace: {file: jobs.csv}}\n")
	if !p.MakesChanges() || !strings.HasPrefix(p.Decision, "Buy nothing unless the demand returns") {
		t.Error(p.Decision)
	}
}

func TestAPlanNamesARiseThatTakesNoNodesYet(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,queue\n"
	for day := range 28 {
		log += strings.Repeat(fmt.Sprintf("%d,2,8,a\n", 24*day), 2+2*(day/14))
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("jobs.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	p := planOf(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {start: empty, trace: {file: jobs.csv}}\n")
	if p.Kind != Keep || !strings.Contains(briefOf(t, p), "so plan again if it keeps rising") {
		t.Error(briefOf(t, p))
	}
}

// Each day, some jobs of one node and four hours arrive together, and run as nodes come free. Many tiny ones never wait.
func TestTheLastWeekAloneCanReverseAPlan(t *testing.T) {
	for _, c := range []struct {
		weekly     [3]int
		start, end string
	}{
		{[3]int{10, 10, 5}, "If last week's fall in demand", "today's nodes meet the target."},
		{[3]int{5, 5, 8}, "If last week's rise in demand", "takes at least 7 nodes in all (14,400 more a month)."},
		{[3]int{8, 8, 13}, "If last week's rise in demand (from 11 GPUs to 17) is temporary, buy about 1 node; the whole log", "a month)."},
		{[3]int{6, 6, 11}, "If last week's rise in demand (from 8 GPUs to 15) is temporary, buy nothing; the whole log", "a month)."},
		{[3]int{4, 4, 6}, "Change nothing", "buy nothing."},
		{[3]int{16, 16, 10}, "Loosen the target", "m."},
	} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
		for day := range 21 {
			log += strings.Repeat(fmt.Sprintf("%d,0.01,1,0\n", 24*day), 15)
			for i := range c.weekly[day/7] {
				log += fmt.Sprintf("%d,4,8,%d\n", 24*day+1, i/siteNodes*4)
			}
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		got := planSite(t, dir, "prices: {nodeHour: {default: 20}}", 0, "p95<=30m").Decision
		if !strings.HasPrefix(got, c.start) || !strings.HasSuffix(got, c.end) {
			t.Errorf("%v: %s", c.weekly, got)
		}
	}
}

func TestABurstGivesWayToWhatSparesMore(t *testing.T) {
	for name, c := range map[string]struct {
		plan       Plan
		keepsBurst bool
	}{
		"a fall":           {Plan{Shift: &Shift{Shift: record.Shift{BeforeGPUs: 1}, Nodes: new(4)}}, false},
		"a later rise":     {Plan{otherRise: &Shift{Shift: record.Shift{From: 1}, Nodes: new(9)}}, false},
		"a rise":           {Plan{Shift: &Shift{Nodes: new(9)}}, true},
		"a busy week":      {Plan{SlowClass: &SlowClass{}}, false},
		"an unsized class": {Plan{SlowClass: &SlowClass{IsUnsized: true}}, true},
	} {
		p := &c.plan
		p.Nodes.Today, p.Burst = 4, &size.Burst{ToBuy: 2}
		p.weighBurst()
		if hasOther := p.Shift != nil || p.SlowClass != nil; (p.Burst != nil) != c.keepsBurst || hasOther == c.keepsBurst || p.restsOnBurst() {
			t.Errorf("%s: the burst is %+v", name, p.Burst)
		}
	}
}

func TestABurstReplacesAFarLargerFirstStage(t *testing.T) {
	for toBuy, keepsStage := range map[int]bool{3: false, 9: true} {
		p := &Plan{Nodes: Nodes{Today: 4}, Burst: &size.Burst{ToBuy: toBuy}, FirstStage: &Option{Nodes: 14}}
		p.weighBurst()
		if (p.FirstStage != nil) != keepsStage {
			t.Errorf("with %d nodes to buy without the burst: %+v", toBuy, p.FirstStage)
		}
	}
}

func TestARiseThatReallyMetTheTargetGetsNoNodes(t *testing.T) {
	targets, err := size.ParseTargets([]string{"p95<=1h"})
	if err != nil {
		t.Fatal(err)
	}
	jobs := []audit.Job{{Start: 9000, End: 9100, GPUs: 1000}, {Submit: 10_000, Start: 10_060, End: 11_000, GPUs: 1000}}
	s := &steps{targets: targets, audit: audit.Of(audit.Log{GPUs: 8000, Jobs: jobs})}
	p := &Plan{Metric: targets[0].Metric, Targets: []string{"p95<=1h"}, Nodes: Nodes{Today: 4}}

	rise := &Shift{Shift: record.Shift{From: 5000}}
	if err := s.sizeRise(t.Context(), p, rise); err != nil || *rise.Nodes != 4 {
		t.Errorf("%+v, %v", rise, err)
	}
}

func TestARiseBeyondTheClusterIsNoAllClear(t *testing.T) {
	for load, want := range map[float64]string{0.9: "Change nothing", 1.1: "Buy nothing yet"} {
		p := &Plan{Kind: Keep, Decision: "Change nothing.", otherRise: &Shift{Shift: record.Shift{Load: load}}}
		if got := new(steps).withShift(p); !strings.HasPrefix(got, want) {
			t.Errorf("at a load of %v: %s", load, got)
		}
	}
}

func TestChangesAloneAreNoAllClearAfterARiseBeyondTheCluster(t *testing.T) {
	p := &Plan{Kind: Change, Changes: []advise.Advice{{Name: "packing", Action: "pack jobs"}}, otherRise: &Shift{Shift: record.Shift{Load: 1.1}}}
	if got := new(steps).withShift(p); !strings.HasPrefix(got, "Pack jobs, and buy nothing yet, but plan again") {
		t.Error(got)
	}
}

// Each day, 20 or 30 jobs that each need a node come to four nodes at once.
func TestAPlanWithOnlyOptionsNamesABusyLastWeek(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
	for day := range 21 {
		for i := range 20 + 10*(day/14) {
			log += fmt.Sprintf("%d,2,8,%d\n", 24*day, i/siteNodes*2+2)
		}
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	p := planSite(t, dir, "", 0, "p95<=30m")
	if !p.hasOnlyOptions() || !strings.Contains(fmt.Sprint(p.Findings), "longer waits than these if that lasts") {
		t.Error(p.Kind, p.Findings)
	}
}

func TestTheDaysAfterAGrowthAreSetAgainstTheWholeLog(t *testing.T) {
	target, err := size.ParseTarget("p95<=100m")
	if err != nil {
		t.Fatal(err)
	}
	for minutes, want := range map[[2]float64]string{{50, 50}: "no more nodes", {50, 240}: "would give 4.0h", {110, 240}: "only just", {240, 50}: "would meet it", {240, 240}: ""} {
		p := &Plan{steps: &steps{targets: []size.Target{target}}, Record: &record.Record{Simulated: map[string]float64{target.Metric: 60 * minutes[1]}}}
		p.Detail = &metrics.CauseDetail{RestP95Seconds: 60 * minutes[0], Held: &metrics.HeldJobs{Ceiling: &metrics.Ceiling{}}}
		if got := p.noPurchaseSinceRecovery(); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%v: %q", minutes, got)
		}
	}
}
