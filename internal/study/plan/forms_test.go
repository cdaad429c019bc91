package plan

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/study/size"
)

// twoPoolRows draws two weeks of jobs for two busy H100 nodes and four quiet A100 nodes. Each job takes a whole node, and they
// start in order. A row ends with the job's model after a prefix.
func twoPoolRows(seed uint64, prefix string) (rows string) {
	const day, meanRun = 86400, 4 * 3600
	random := rand.New(rand.NewPCG(seed, 0))
	freeAt := map[string][]int{"h100": make([]int, 2), "a100": make([]int, 4)}
	for submit := 0; submit < 14*day; submit += 1 + int(1.7*3600*random.ExpFloat64()) {
		model := []string{"h100", "h100", "a100"}[random.IntN(3)]
		nodes, run := freeAt[model], meanRun/2+random.IntN(meanRun)

		slices.Sort(nodes)
		start := max(submit, nodes[0])
		nodes[0] = start + run
		rows += fmt.Sprintf("%d,%d,%d,8,%s%s\n", submit, start-submit, run, prefix, model)
	}
	return rows
}

func TestAColumnSelectorsAndPartitionsGetOneAnswer(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const nodes = "cluster: {nodes: [{name: h, count: 2, gpus: 8, gpuModel: h100, labels: {pool: x-h100}}, " +
		"{name: a, count: 4, gpus: 8, gpuModel: a100, labels: {pool: x-a100}}]}\n"
	const partitions = "slurm: {partitions: [{name: x-a100, nodes: a}, {name: x-h100, nodes: h}], mapToQueues: true}\n"
	type result struct {
		p95ByModel map[string]float64
		forNodes   float64 // the share of the waiting
		bought     size.Lots
	}

	for seed := range uint64(2) {
		resultOf := func(column, prefix, more string) result {
			log := filepath.Join(t.TempDir(), "log.csv")
			if err := os.WriteFile(log, []byte("submit_s,recorded_wait_s,duration_s,gpus,"+column+"\n"+twoPoolRows(seed, prefix)), 0o600); err != nil {
				t.Fatal(err)
			}
			p := planUnder(t, "backfill", nodes+more+fmt.Sprintf("workload: {trace: %q}", log))
			return result{p.Check.P95ByModel, p.Check.Waiting.NodesShare, p.Choice.Owned.Bought()}
		}

		want := resultOf("gpu_model", "", "")
		if len(want.p95ByModel) != 2 || want.forNodes < 0.99 || len(want.bought) != 1 || want.bought[0].GPUModel != "h100" {
			t.Fatalf("seed %d, by a column: %+v, want two groups, a lack of nodes and a purchase of h100", seed, want)
		}
		for form, got := range map[string]result{
			"selectors":  resultOf("node_selector", "pool=x-", ""),
			"partitions": resultOf("partition", "x-", partitions),
		} {
			if !reflect.DeepEqual(got, want) {
				t.Errorf("seed %d, by %s: %+v, want %+v", seed, form, got, want)
			}
		}
	}
}
