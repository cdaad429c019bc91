package kueue

import (
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// NewPolicy builds a built-in policy. registry_test.go sets it, which avoids an import cycle.
var NewPolicy func(name string, params map[string]string) sim.Policy

const sec = int64(1e9)

func job(id string, submit int64, pods int32, gpus int64, duration int64) workloads.Job {
	return workloads.Job{ID: id, Submit: submit * sec, Duration: duration * sec, PodSets: []workloads.PodSet{{Count: pods,
		Request: topology.Resources{gpus * 1000, gpus * 12000, gpus * 96 << 30, 1}}}}
}

type transitionCounts [sim.Verdict + 1]int

func (n *transitionCounts) Record(t sim.Transition) { n[t.Kind]++ }
