package verify

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

// uplinkJob is a job that repeats an all-reduce of 128 MiB on the testbed of MCCS.
type uplinkJob struct {
	setup string       // the jobs of a setup run at once
	pods  []fabric.Pod // in the order of the ring

	meanMillis, fastestMillis float64
}

func readUplinkJobs(t *testing.T) (hashed, pinned []uplinkJob) {
	for _, row := range sharedRows(t, "uplinks", "measured.csv") {
		job := uplinkJob{setup: row["setup"], meanMillis: cellNumber(t, row["mean_ms"]), fastestMillis: cellNumber(t, row["min_ms"])}
		gpus := int32(cellNumber(t, row["gpus_per_host"]))
		for host := range strings.SplitSeq(row["hosts_in_ring_order"], "|") {
			job.pods = append(job.pods, fabric.Pod{Node: int32(cellNumber(t, host)), GPUs: gpus * topology.Milli})
		}

		if strings.HasSuffix(job.setup, "-pinned") {
			pinned = append(pinned, job)
		} else {
			hashed = append(hashed, job)
		}
	}
	return hashed, pinned
}

// mccsFabric has two racks of two hosts, each with two GPUs and two NICs of 50 Gb/s. It has no latency, and the links
// within a host limit nothing.
func mccsFabric(t *testing.T, uplinks fabric.Level, flows int) *fabric.Fabric {
	var nodes []topology.Node
	for host := range 4 {
		nodes = append(nodes, topology.Node{Name: fmt.Sprint("host-", host), Path: []string{fmt.Sprint("rack-", host/2)},
			Allocatable: topology.DefaultAllocatable(2)})
	}
	cluster, err := topology.Build([]string{"rack", "host"}, nodes)
	if err != nil {
		t.Fatal(err)
	}

	none := fabric.Latency{B0: 1e-9}
	profile := fabric.Profile{DomainBusBW: 100, NICs: 2, NICGBps: 6.25, NetEfficiency: 0.92, Flows: flows, Intra: none, Inter: none}
	f, err := fabric.New(profile, cluster, map[string]fabric.Level{"rack": uplinks})
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// uplinkErrors returns the model's error in percent for each job, which contends with the others of its setup.
func uplinkErrors(f *fabric.Fabric, jobs []uplinkJob, measuredMillis func(uplinkJob) float64) (percents []float64) {
	for _, together := range lists.GroupBy(jobs, func(job uplinkJob) string { return job.setup }) {
		contention := fabric.NewContention(f, len(together))
		for i, job := range together {
			var load fabric.Load
			f.Load(fabric.NewScratch(f), job.pods, fabric.Traffic{Bytes: 128 << 20}, &load)
			contention.Add(int32(i), &load, fabric.Step{})
		}
		contention.Solve()

		for i, job := range together {
			millis := float64(contention.AllReduce(int32(i)).Nanos) / 1e6
			percents = append(percents, 100*(millis/measuredMillis(job)-1))
		}
	}
	return percents
}

// mccsFlows is the number of flows that each connection between two hosts had.
const mccsFlows = 2

func TestHashedRoutesMatchTheMeasuredUplinks(t *testing.T) {
	hashed, _ := readUplinkJobs(t)
	f := mccsFabric(t, fabric.Level{Oversubscription: 2, Efficiency: 1}, mccsFlows)
	percents := uplinkErrors(f, hashed, func(job uplinkJob) float64 { return job.meanMillis })
	if median := stats.Median(lists.Map(percents, math.Abs)); median > 10 {
		t.Errorf("the median error is %.1f %%, want at most 10 %%", median)
	}
}

func TestTheManualGivesTheErrorsOnMeasuredUplinks(t *testing.T) {
	hashed, pinned := readUplinkJobs(t)
	baseline := mccsFabric(t, fabric.Level{Oversubscription: 1, Efficiency: 1}, 0)
	plain := mccsFabric(t, fabric.Level{Oversubscription: 2, Efficiency: 1}, 0)
	colliding := mccsFabric(t, fabric.Level{Oversubscription: 2, Efficiency: 1}, mccsFlows)
	mean := func(job uplinkJob) float64 { return job.meanMillis }
	fastest := func(job uplinkJob) float64 { return job.fastestMillis }

	table := "|Routes|Measured time|Jobs|2:1 with `flows: 2`|2:1 without `flows`|Naive|\n|---|---|--:|--:|--:|--:|\n"
	for _, row := range []struct {
		routes, time string
		jobs         []uplinkJob
		millis       func(uplinkJob) float64
	}{
		{"hashed", "mean", hashed, mean},
		{"hashed", "fastest", hashed, fastest},
		{"assigned", "mean", pinned, mean},
	} {
		table += fmt.Sprintf("|%s|%s|%d|", row.routes, row.time, len(row.jobs))
		for _, f := range []*fabric.Fabric{colliding, plain, baseline} {
			percents := uplinkErrors(f, row.jobs, row.millis)
			median := stats.Median(lists.Map(percents, math.Abs))
			table += fmt.Sprintf("%.0f (%+.0f to %+.0f)|", median, slices.Min(percents), slices.Max(percents))
		}
		table += "\n"
	}
	sameSection(t, validationPage, "uplinks", table)
}
