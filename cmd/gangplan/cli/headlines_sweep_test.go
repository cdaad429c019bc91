package cli

import (
	"regexp"
	"strings"
	"testing"
)

func (c *catalogue) addSweeps(t *testing.T) {
	c.section("The sentence for each axis of a sweep")
	const (
		steady = oneNodeOfEight + "policies: [gang]\nworkload: {jobs: [{id: j, count: 6, submitEvery: 1h, gpus: 8, duration: 90m}]}\n"
		spread = "cluster: {synthetic: {hosts: 2, gpus: 8}}\n" +
			"workload: {jobs: [{id: small, count: 2, gpus: 1, duration: 4h}, {id: large, submit: 1m, gpus: 8, duration: 4h}]}\n"
		racks = "cluster: {synthetic: {racks: 2, hosts: 2, gpus: 8}}\nfabric: h100-ndr\npolicies: [gang]\n" +
			"workload: {models: llm, jobs: [{id: j, gpus: 32, duration: 10h}]}\n"
		uplinks = "fabric.levels.rack.oversubscription="
	)
	for _, row := range []struct{ kind, scenario, axes string }{
		{"a choice that wins", spread + "policies: [gang]", "packing=false,true"},
		{"one whose lead packing explains", spread, "policy=gang,gang-topology"},
		{"a tie", spread, "policy=backfill,gang-topology"},
		{"a tie with today's value", steady, "policy=gang,backfill"},
		{"a setting that no run uses", steady, "queues[q].strategy=StrictFIFO,BestEffortFIFO"},
		{"a setting that changes the jobs", steady, "workload.jobs[0].count=6,8"},
		{"a timeout without the start-up time", steady, "waitForPodsReady.timeout=1m,5m"},
		{"a slower network that is enough", racks, uplinks + "1,2,16"},
		{"one that is not", racks, uplinks + "1,16"},
		{"sizes with prices", steady + "prices: {currency: USD, gpuHour: {default: 2}}", "nodes=1,2"},
		{"a size that is too small", racks, "nodes=2,4"},
		{"demand", steady, "scale.load=1,2"},
		{"sizes and demand", steady, "scale.load=1,2 --vary nodes=1,2,4"},
	} {
		c.addCommand(t, row.kind, row.scenario+"\nqueues: [{name: q}]", "sweep -f s.yaml --plots=false --out "+t.TempDir()+" --vary "+row.axes)
	}

	const growth = "sweep " + sampleSite + " --policy kueue --target p95<=6h --vary nodes=12,14,16,18 --vary demand.llm=1,2 --plots=false"
	c.addCommand(t, "sizes and demand with a target, as in the README", "", growth)
	c.addCommand(t, "the same without changes", "", growth+" --steps=false")
}

func TestANewClusterTakesTwoCommands(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	if _, hint := gangplan(t, 2, "sweep", "--nodes", "1x8"); !strings.Contains(hint, "gangplan init --nodes 1x8") {
		t.Error(hint)
	}

	gangplan(t, exitOK, "init", "--nodes", "1x8", "--set", "workload.synthetic.load=0.5")
	const line = "sweep -f scenario.yaml --policy gang --vary nodes=1,2 --plots=false --out s -o brief "
	for flags, hasSeeds := range map[string]bool{"": true, "--seed 4": false, "--vary seed=1,2": false} {
		brief, _ := gangplan(t, exitOK, strings.Fields(line+flags)...)
		isOfWeeks := regexp.MustCompile(`(?s)^Made-up jobs \(mix llm\) that ask for 4 GPUs.*over\s+\d\d\s+days`).MatchString(brief)
		if !isOfWeeks || strings.Contains(brief, "3 seeds") != hasSeeds {
			t.Errorf("%s:\n%s", flags, brief)
		}
	}
}
