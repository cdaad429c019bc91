package workload_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// The rows of a table of nodes with 8 GPUs. The guess is 128 CPUs and 1,024 GiB.
const realNodes, guessedNodes = "64,384GiB", ","

// onNodes resolves jobs of the form gpus,cpus,memory. more follows the trace in the scenario.
func onNodes(t *testing.T, nodes, jobs string, more string) *scenario.Scenario {
	t.Helper()
	f, err := file.Parse("s", fmt.Appendf(nil, "apiVersion: gangplan/v1\nkind: Scenario\npolicies: [gang]\n"+
		"cluster: {from: {file: nodes}}\nworkload:\n  trace: {file: jobs}\n%s", more))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveFS(f, fstest.MapFS{
		"nodes": {Data: []byte("name,gpus,cpus,memory\nn[1-2],8," + nodes)},
		"jobs":  {Data: []byte("submit_s,duration_s,gpus,cpus,memory\n0,60," + strings.ReplaceAll(jobs, " ", "\n0,60,"))},
	}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestAResourceBindsOnlyIfBothSidesAreKnown(t *testing.T) {
	for name, c := range map[string]struct {
		nodes, jobs, more string
		want              string // CPUs/GiB of each PodSet
		doubt             notice.Code
	}{
		"both are known":       {realNodes, "1,32,64G", "", "32/64", ""},
		"divided by GPUs":      {realNodes, "12,24,120G", "", "16/80 8/40", ""},
		"among stated pods":    {realNodes, "4,24,120G", "  gang: {gpusPerPod: 1}", "6/30", ""},
		"guessed requests":     {realNodes, "8,, 0,,", "", "64/384 0/0", ""},
		"guessed beside real":  {realNodes, "1,32, 1,,", "", "32/48 0/48", ""},
		"larger than any node": {realNodes, "1,9999,8G", "", "8/8", "requests-exceed-nodes"},
		"within guessed nodes": {guessedNodes, "2,8,64G", "", "8/64", ""},
		"beyond guessed nodes": {guessedNodes, "1,200,64G 0,8,8G", "", "16/64 0/0", "unknown-node-shape"},
		"only memory is known": {",384GiB", "1,32,300G", "", "16/300", "unknown-node-shape"},
		"one small CPU job":    {guessedNodes, "8,8,8G 0,1,1G", "", "8/8 0/0", "unknown-node-shape"},
	} {
		s := onNodes(t, c.nodes, c.jobs, c.more)
		var pods []string
		for i := range s.Config.NumJobs() {
			for _, set := range s.Config.Job(i).PodSets {
				pods = append(pods, fmt.Sprint(set.Request[topology.CPU]/topology.Milli, "/", set.Request[topology.Memory]/topology.GiB))
			}
		}
		var doubt notice.Code
		for _, n := range s.Warnings.OfWeight(notice.MayReverse) {
			doubt += n.Code
		}
		if got := strings.Join(pods, " "); got != c.want || doubt != c.doubt {
			t.Errorf("%s: got %s and %q, want %s and %q", name, got, doubt, c.want, c.doubt)
		}
	}
}

func TestOnlyAStatedQuotaCountsTheRealRequest(t *testing.T) {
	for queues, want := range map[string]int64{
		"queues: [{name: q, quota: {cpu: 64}}]":                                             32,
		"queues: [{name: q}]\nevents: [{at: 1h, do: setQuota, queue: q, quota: {cpu: 64}}]": 32,
		"queues: [{name: q}]":                                                   16,
		"queues: [{name: q, strategy: StrictFIFO}]":                             16,
		"queues: [{name: q, unlimited: true}, {name: other, quota: {cpu: 64}}]": 16,
	} {
		set := onNodes(t, guessedNodes, "1,32,", queues).Config.Job(0).PodSets[0]
		if got := set.Charged().Request[topology.CPU] / topology.Milli; got != want {
			t.Errorf("%s: booked CPUs = %d, want %d", queues, got, want)
		}
	}
}

func TestAJobKeepsTheTotalOfLoweredRequests(t *testing.T) {
	if j := onNodes(t, guessedNodes, "16,400,", "").Config.Job(0); j.CPU != 400*topology.Milli {
		t.Errorf("%d milli-cores", j.CPU)
	}
}
