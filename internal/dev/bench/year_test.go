package main

import (
	"math"
	"math/rand/v2"
	"testing"
)

// A log that overfills its nodes is refused or audited in another way, so the works would measure something else.
func TestTheMadeUpLogFitsItsNodesAndHasItsLoad(t *testing.T) {
	const days = 5
	random := rand.New(rand.NewPCG(1, 1))
	jobs := submitJobs(random, drawScripts(random), days)
	startJobs(jobs)

	gpuSeconds, waited := 0, 0
	for _, job := range jobs {
		if job.nodes == nil || job.start < job.submit {
			t.Fatalf("job %s, submitted at %d, starts at %d on the nodes %v", job.id, job.submit, job.start, job.nodes)
		}
		if job.duration > job.limitHours*3600 {
			t.Errorf("job %s runs for %d s, above its limit of %d hours", job.id, job.duration, job.limitHours)
		}
		gpuSeconds += job.gpus * job.duration
		if job.start > job.submit {
			waited++
		}

		used := make([]int, siteNodes)
		for _, other := range jobs {
			if other.start <= job.start && job.start < other.end() {
				other.addGPUs(used, +1)
			}
		}
		if node := job.nodes[0]; used[node] > gpusPerNode {
			t.Fatalf("node %d has %d GPUs in use when job %s starts", node, used[node], job.id)
		}
	}

	load := float64(gpuSeconds) / (days * secondsPerDay * siteNodes * gpusPerNode)
	if math.Abs(load-siteLoad) > 0.01 {
		t.Errorf("load = %.3f, want %.2f", load, siteLoad)
	}
	if waited == 0 {
		t.Error("no job waited, so the log would need no audit")
	}
}
