package scenario

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/topology"
)

const twoModelSite = `apiVersion: gangplan/v1
kind: Scenario
cluster:
  nodes:
  - {name: h1, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, rack: r1}
  - {name: h2, gpus: 8, gpuModel: NVIDIA-H100-80GB-HBM3, rack: r1}
  - {name: a1, gpus: 8, gpuModel: a100, rack: r2}
queues: [{name: llm}]
workload:
  jobs:
  - {id: h, tenant: llm, count: 4, gpus: 1, duration: 2d, gpuModels: [h100]}
  - {id: a, tenant: vision, count: 2, gpus: 1, duration: 2d, gpuModels: [a100]}
  - {id: both, tenant: llm, gpus: 1, duration: 2d, gpuModels: [a100, h100]}
`

// twoModelsWith applies changes of the form FIELD=VALUE, with short names.
func twoModelsWith(t *testing.T, changes ...string) (*Scenario, error) {
	t.Helper()
	f, err := file.Parse("test", []byte(twoModelSite))
	if err != nil {
		t.Fatal(err)
	}
	for _, change := range changes {
		path, value, _ := strings.Cut(file.SpellOut(change), "=")
		o, err := file.Set("--set", path, value)
		if err != nil {
			t.Fatal(err)
		}
		f, err = f.With(o)
		if err != nil {
			return nil, err
		}
	}
	return Resolve(f, ".")
}

func mustHaveTwoModels(t *testing.T, changes ...string) *Scenario {
	t.Helper()
	s, err := twoModelsWith(t, changes...)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestTheNodesOfAModelAreCountedByAnyOfItsNames(t *testing.T) {
	s := mustHaveTwoModels(t, "nodes.H100=5")
	if nodes, _ := s.NodesOf("h100"); nodes != 5 || s.Nodes() != 6 {
		t.Errorf("%d of %d nodes have the model, want 5 of 6", nodes, s.Nodes())
	}
}

func TestDemandAndRulesSelectTheJobsThatAcceptOnlyAModel(t *testing.T) {
	for changes, want := range map[string]map[string]int{
		"demand.h100=2":              {fullH100: 8, "a100": 2, "": 1},
		"demand.a100=0 demand=2":     {fullH100: 8, "": 2},
		"demand.h100=2 demand.llm=3": {fullH100: 24, "a100": 2, "": 3},

		"workload.jobs[1].tenant=h100 demand.h100=2": {fullH100: 4, "a100": 4, "": 1}, // a team of that name wins

		`workload.rules=[{"when":{"gpuModel":"A100"},"set":{"gpuModels":["h100"]}}]`: {fullH100: 6, "": 1},
	} {
		got := map[string]int{}
		for j := range mustHaveTwoModels(t, strings.Fields(changes)...).Config.Templates() {
			got[needs.NamedModel(j)]++
		}
		if !maps.Equal(got, want) {
			t.Errorf("%s: jobs by model = %v, want %v", changes, got, want)
		}
	}
}

func TestAQuotaOfATeamAndModelIsAQueueOrAFlavor(t *testing.T) {
	const ofQueues = "queues=[{name: llm, unlimited: true}, {name: new, partOf: llm, gpuModel: " + fullH100 + ", quota: {gpu: 8}}]"
	s := mustHaveTwoModels(t, ofQueues, "quota.llm/h100=3")
	if got := quotas.GPUsOf(&s.Config.Queues[1]); got != 3*topology.Milli {
		t.Errorf("quota of the queue = %d milli-GPU, want 3 GPUs", got)
	}

	const flavors = "flavors=[{name: old, gpuModels: [a100]}, {name: new, gpuModels: [" + fullH100 + "]}]"
	const ofFlavors = "queues=[{name: llm, resourceGroups: [{flavors: [{name: old, quota: {gpu: 8}}, {name: new, quota: {gpu: 8}}]}]}]"
	s = mustHaveTwoModels(t, flavors, ofFlavors, "quota.llm/h100=3")
	if got := s.Config.Queues[0].Groups[0].Flavors[1].Quota[topology.GPU].Nominal; got != 3*topology.Milli {
		t.Errorf("quota of the flavor = %d milli-GPU, want 3 GPUs", got)
	}
}

func TestAnOutageTakesAHostlistAndNamesTheNodesThatItChooses(t *testing.T) {
	for outage, want := range map[string]struct {
		hosts    []string
		isChosen bool
	}{
		"h[1-2]@1d+1d": {[]string{"h1", "h2"}, false},
		"a1,h2@1d+1d":  {[]string{"a1", "h2"}, false},
		"r2@1d+1d":     {[]string{"a1"}, false},
		"1@1d+1d":      {[]string{"h1"}, true},
		"3@1d+1d":      {[]string{"a1", "h1", "h2"}, false},
	} {
		s := mustHaveTwoModels(t, "outage="+outage)
		var hosts []string
		for _, node := range s.Config.Calendar[0].Nodes {
			hosts = append(hosts, s.Config.Cluster.Nodes[node].Name)
		}
		slices.Sort(hosts)

		isChosen := s.Assumptions.Has(notice.WhatIfTerms)
		if !slices.Equal(hosts, want.hosts) || isChosen != want.isChosen || s.OutageNodes() == "" {
			t.Errorf("%s: nodes = %v (%q), named as a choice %t, want %v", outage, hosts, s.OutageNodes(), isChosen, want)
		}
	}
}

func TestBorrowingNamesTheCohortThatItChooses(t *testing.T) {
	for queues, want := range map[string]bool{
		"[{name: a, quota: {gpu: 8}, cohort: x}, {name: b, quota: {gpu: 8}, cohort: y}, {name: c, quota: {gpu: 8}}]": true,
		"[{name: a, quota: {gpu: 8}, cohort: x}, {name: b, quota: {gpu: 8}, cohort: x}, {name: c, quota: {gpu: 8}}]": false,
		"[{name: a, quota: {gpu: 8}, cohort: x}, {name: b, quota: {gpu: 8}, cohort: y}]":                             false,
	} {
		s := mustHaveTwoModels(t, "queues="+queues, "borrowing=on")
		if got := s.Assumptions.Has(notice.WhatIfTerms); got != want {
			t.Errorf("%s: names the cohort = %t, want %t", queues, got, want)
		}
	}
}

func TestAnUnknownModelIsRefusedWithTheRealOnes(t *testing.T) {
	const part = "queues=[{name: llm, unlimited: true}, {name: llm/a100, partOf: llm, gpuModel: a100, quota: {gpu: 8}}]"
	for _, change := range []string{
		"nodes.t4=1", "demand.t4=2", "quota.llm/t4=8",
		"workload.rules=[{when: {gpuModel: t4}, set: {gpuModels: [a100]}}]",
		"workload.rules=[{when: {gpuModel: h100}, set: {gpuModels: [t4]}}]",
	} {
		_, err := twoModelsWith(t, part, change)
		refusals, _ := errors.AsType[decode.Errors](err)
		if len(refusals) != 1 || !strings.Contains(refusals[0].Msg, "a100") {
			t.Errorf("%s: error = %v, want one that lists a100", change, err)
		}
	}
}

func TestAModelOfSeveralKindsOfNodeIsNoCount(t *testing.T) {
	if _, err := twoModelsWith(t, "cluster.nodes[h2].gpus=4", "nodes.h100=3"); err == nil {
		t.Error("the nodes of 4 and of 8 GPUs have one number")
	}
	if _, err := twoModelsWith(t, "nodes.h100=3", "nodes.H100=4"); err == nil {
		t.Error("one kind of node has two numbers")
	}
}
