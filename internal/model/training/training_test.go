package training_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
)

func resolve(t *testing.T, text string) *scenario.Scenario {
	t.Helper()
	f, err := file.Parse("s.yaml", []byte("apiVersion: gangplan/v1\nkind: Scenario\n"+text))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.Resolve(f, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// simulate runs jobs on a synthetic cluster. Equally good nodes are chosen at random if scatter is set.
func simulate(t *testing.T, cluster, fabric, jobs string, scatter bool) *sim.Result {
	t.Helper()
	policy := "gang"
	if scatter {
		policy = "{name: gang, ties: random}"
	}
	s := resolve(t, fmt.Sprintf("cluster: {synthetic: {%s}}\nfabric: %s\nworkload: {jobs: [%s]}\npolicies: [%s]",
		cluster, fabric, jobs, policy))
	d, _ := policies.Lookup("gang")
	e, err := sim.New(s.Config, d.New(s.Policies[0].Params), nil)
	if err != nil {
		t.Fatal(err)
	}
	return e.Run()
}

func TestRunTimes(t *testing.T) {
	const (
		hosts     = "hosts: 16, gpus: 8"
		racks     = "racks: 16, hosts: 1, gpus: 8"
		tcp       = "{profile: h100-ndr, nics: 1, nicGBps: 3.19, netEfficiency: 1}"
		reference = "\nreference: {fabric: h100-ndr}"
		sharded   = "gpus: 32, model: {gradientGB: 15.2, compute: 502ms, fsdp: true}"
		tensor    = "steps: 1, pods: 8, gpusPerPod: 1, model: {name: llama-3-8b, tensor: 8, tokens: 8192}"
	)
	rack := func(s string) string { return "{profile: h100-ndr, levels: {rack: {" + s + "}}}" }
	for _, tt := range []struct {
		name, cluster, fabric, job string
		seconds                    float64
	}{
		{"published 8B", hosts, "h100-ndr", "steps: 1, gpus: 8, model: llama-3-8b", 0.567},
		{"published 70B", hosts, "h100-ndr", "steps: 1, gpus: 64, model: llama-3-70b", 10.23},
		{"published 405B", "hosts: 128, gpus: 8", "h100-ndr", "steps: 1, gpus: 1024, model: llama-3-405b", 14},
		{"published experts", "hosts: 18, gpus: 4, nvlinkHosts: 18", "gb200-nvl72", "steps: 1, gpus: 64, model: gpt-oss-120b", 5.19},
		// 71 ms of compute, and 15 GB in 256 calls.
		{"tensor in a host", "hosts: 1, gpus: 8", "h100-ndr", tensor, 0.071 + 15.03/480 + 256*69e-6},
		{"tensor over hosts", hosts, "h100-ndr", tensor, 0.071 + 15.03/46.5 + 256*250e-6},
		// Eight ranks send 64 x 5 x 33.5 MB both ways over 0.372 GB/s, of which 4.4 s are hidden.
		{"pipeline over racks", racks, rack("oversubscription: 1000"), "steps: 1, gpus: 64, model: llama-3-70b", 10.23 + 461.8 - 4.4},
		// Gradients take 2.37 s, of which 0.3 s are hidden, and the pipeline 23.1 s.
		{"gradient window", racks, rack("oversubscription: 50"), "steps: 1, gpus: 128, model: llama-3-70b", 10.23 + 2.07 + 23.1 - 4.4},
		{"MPI without bandwidth", racks, rack("oversubscription: 1000"), "steps: 1, gpus: 16, model: mpi-latency", 0.05 + 100*60e-6},
		{"MPI with latency", racks, rack("latency: 50us"), "steps: 1, gpus: 16, model: mpi-latency", 0.05 + 100*160e-6},
		{"duration without a reference", hosts, tcp, "duration: 502s, " + sharded, 502},
		{"duration on a slower fabric", hosts, tcp + reference, "duration: 502s, " + sharded, 14183},
		{"steps on a slower fabric", hosts, tcp + reference, "steps: 1000, " + sharded, 14183},
		{"duration on a faster fabric", hosts, "h100-ndr\nreference: {fabric: " + tcp + "}", "duration: 14183s, " + sharded, 502},
		{"steps on a faster fabric", hosts, "h100-ndr\nreference: {fabric: " + tcp + "}", "steps: 1000, " + sharded, 502},
		{"measured on NVL72", "hosts: 8, gpus: 8", "b200-400g\nreference: {fabric: gb200-nvl72, cluster: {synthetic: {hosts: 18, gpus: 4, nvlinkHosts: 18}}}",
			"duration: 5190ms, gpus: 64, model: gpt-oss-120b", 4.8 + 271.8*7/8/47 + 720*310e-6},
		{"share at half the bandwidth", hosts, "{profile: h100-ndr, nicGBps: 25}" + reference, "duration: 100s, gpus: 32, model: {communication: 0.3}", 130},
		{"share with compute", hosts, "h100-ndr", "steps: 1, gpus: 32, model: {communication: 0.2, compute: 4s}", 5},
		{"share of a named model", hosts, "h100-ndr", "steps: 1, gpus: 32, model: {name: mpi-latency, communication: 0.5}", 0.012},
		{"compute from parameters", hosts, "h100-ndr", "steps: 1, gpus: 1, model: {billionParameters: 11.3}", 1.404},
	} {
		r := simulate(t, tt.cluster, tt.fabric, "{id: a, "+tt.job+"}", false)
		if got := float64(r.Row(0).Finish) / 1e9; math.Abs(got/tt.seconds-1) > 0.01 {
			t.Errorf("%s: %.4g s, want %.4g", tt.name, got, tt.seconds)
		}
	}
}

// Q is 4 GB, half of it in experts. A is 1 MB, m is 10 and L/p is 5.
func TestBytesAndGroupsOfEachKind(t *testing.T) {
	c := resolve(t, `cluster: {synthetic: {hosts: 8, gpus: 8}}
fabric: h100-ndr
workload: {jobs: [{id: a, steps: 1, gpus: 64, model: {billionParameters: 8, compute: 1s, layers: 10,
  hidden: 1000, kvHidden: 100, tokens: 1000, microBatches: 10, tensor: 2, pipeline: 2, interleave: 5,
  context: 2, expert: 4, topK: 3, expertShare: 0.5, shard: 4, windows: {tensor: 0.1}}}]}`).Config
	var got []string
	for _, x := range training.NewPlanner(c.Fabric, nil).Plan(c.Template(0).Model, c.Template(0).GPUsByPod()).Exchanges {
		got = append(got, fmt.Sprintf("%s: %d MB, %d ranks %d apart, %.0f ms", training.Kinds[x.Kind],
			x.Traffic.Bytes/1e6, x.Traffic.Group, x.Traffic.Stride, float64(x.Window)/1e6))
	}
	want := []string{"fsdp: 5000 MB, 4 ranks 8 apart, 100 ms", "fsdp: 20000 MB, 4 ranks 2 apart, 400 ms",
		"data: 500 MB, 4 ranks 8 apart, 60 ms", "tensor: 400 MB, 2 ranks 1 apart, 100 ms",
		"pipeline: 25 MB, 2 ranks 32 apart, 500 ms", "context: 30 MB, 2 ranks 2 apart, 1 ms",
		"expert: 300 MB, 4 ranks 2 apart, 0 ms"}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s", strings.Join(got, "\n"))
	}
}

var models = []string{"llama-3-8b", "llama-3-70b", "llama-3-405b", "gpt-oss-120b", "mpi-latency", "t5-11b",
	"{name: llama-3-8b, shard: 8}", "{name: llama-3-8b, context: 16}", "{name: gpt-oss-120b, expert: 8, pipeline: 2}"}

func randomGang(r *rand.Rand) string {
	return fmt.Sprintf("pods: %d, gpusPerPod: %d, model: %s", 1+r.IntN(16), 1<<r.IntN(4), models[r.IntN(len(models))])
}

func TestSlowerLinkNeverSpeedsUpAJobAlone(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	r := rand.New(rand.NewPCG(1, 1))
	for i := range 100 {
		job, reference := "{id: a, steps: 100, "+randomGang(r)+"}", ""
		if i%2 == 0 {
			job, reference = strings.Replace(job, "steps", "duration", 1), "\nreference: {fabric: a3-mega}"
		}
		cluster := fmt.Sprintf("racks: 4, hosts: 6, gpus: 8, nvlinkHosts: %d", 1+r.IntN(3))
		slow, last := [4]float64{1, 1, 1, 1}, int64(0)
		for range 5 {
			fabric := fmt.Sprintf("{profile: h100-ndr, domainBusGBps: %f, nicGBps: %f, levels: {rack: {oversubscription: %f, latency: %.0fus}}}",
				900/slow[0], 100/slow[1], slow[2], slow[3])
			got := simulate(t, cluster, fabric+reference, job, true).Row(0).Finish
			if got <= 0 || got < last-last/1e7 { // a speed has 32 bits
				t.Errorf("%s on %s: %d ns, %d before", job, fabric, got, last)
			}
			last = got
			slow[r.IntN(len(slow))] *= 1 + 4*r.Float64()
		}
	}
}

func TestStallsByKindSumToTheAccounts(t *testing.T) {
	r := rand.New(rand.NewPCG(2, 2))
	var jobs []string
	for i := range 200 {
		jobs = append(jobs, fmt.Sprintf("{id: j%d, submit: %dm, duration: %d, checkpoint: {interval: 7m, cost: 3s}, %s}",
			i, i, 1+r.IntN(900), randomGang(r)))
	}
	res := simulate(t, "racks: 8, hosts: 4, gpus: 8", "{profile: h100-ndr, levels: {rack: {oversubscription: 9}}}",
		strings.Join(jobs, ","), true)
	for account, kinds := range map[ledger.Account][training.NumKinds]ledger.Uint128{
		ledger.StallLocality: res.Stalls.LocalityByKind, ledger.StallContention: res.Stalls.ContentionByKind} {
		var sum ledger.Uint128
		for k, part := range kinds {
			sum.Add(part)
			// Messages of 8 bytes do not wait for bandwidth.
			if none := training.Kind(k) == training.MPI && account == ledger.StallContention; part.IsZero() != none {
				t.Errorf("%s of %s is %v", account, training.Kinds[k], part)
			}
		}
		if want := res.Books.Sum(0, account); sum != want {
			t.Errorf("%s: the kinds sum to %v of %v", account, sum, want)
		}
	}
}

func TestFlowAgreesWithFluid(t *testing.T) {
	for _, model := range models {
		for count, tolerance := range map[int]float64{1: 0.01, 2: 0.35} {
			finish := func(contention string) float64 {
				return float64(simulate(t, "racks: 4, hosts: 4, gpus: 8",
					"{profile: h100-ndr, levels: {rack: {oversubscription: 8}}, contention: "+contention+"}",
					fmt.Sprintf("{id: a, count: %d, steps: 100, gpus: 64, model: %s}", count, model), true).Row(0).Finish)
			}
			if ratio := finish("flow") / finish("fluid"); math.Abs(ratio-1) > tolerance {
				t.Errorf("%d of %s: flow takes %.3f times as long", count, model, ratio)
			}
		}
	}
}
