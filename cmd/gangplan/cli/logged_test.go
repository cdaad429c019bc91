package cli

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/study/plan"
)

// logWithoutWaits draws ten days of jobs that all found room at once on eight nodes of eight GPUs. Whether pods of
// mixed sizes find room depends on their placement, so a log that does not record it has pods of one size.
func logWithoutWaits(r *rand.Rand, recordsWaits bool) string {
	var freeFrom [8][8]int // in seconds, by node and GPU
	log, wait := "id,submit_seconds,duration_seconds,pods,gpus_per_pod", ""
	if recordsWaits {
		log, wait = log+",recorded_wait_seconds", ",0"
	}
	gpus := 1 << r.IntN(4)
	for now := 0; now < 10*86400; now += 600 + r.IntN(3000) {
		if recordsWaits {
			gpus = 1 << r.IntN(4)
		}
		pods, duration := 1+r.IntN(8), 3600+r.IntN(20000)
		after, unplaced := freeFrom, pods
		for node := range after {
			slices.Sort(after[node][:])
			for first := 0; unplaced > 0 && first+gpus <= 8 && after[node][first+gpus-1] < now; first += gpus {
				copy(after[node][first:], slices.Repeat([]int{now + duration}, gpus))
				unplaced--
			}
		}
		if unplaced == 0 {
			freeFrom = after
			log += fmt.Sprintf("\nj%d,%[1]d,%d,%d,%d%s", now, duration, pods, gpus, wait)
		}
	}
	return log + "\n"
}

func TestAPlanBuysNothingForJobsThatNeverWaited(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	seeds := uint64(12)
	if !fulltest.IsOn() {
		seeds = 2
	}
	for seed := range seeds {
		r := rand.New(rand.NewPCG(seed, 0))
		pick := func(values ...string) string { return values[r.IntN(len(values))] }
		if err := os.WriteFile("jobs.csv", []byte(logWithoutWaits(r, seed%2 == 0)), 0o666); err != nil {
			t.Fatal(err)
		}
		command := fmt.Sprintf("plan jobs.csv --nodes %s --policy %s --set fabric.profile=%s --set workload.models=%s", pick("8x8", "4x2x8"),
			pick("kueue", "kube-scheduler", "volcano", "slurm"), pick("h100-ndr", "aws-p4d", "legacy-25g"), pick("llm", "deep-learning"))
		if p := answerOf[plan.Plan](t, command); p.Nodes.ToBuy == nil || *p.Nodes.ToBuy != 0 {
			t.Errorf("seed %d: %s: %s", seed, command, p.Decision)
		}
	}
}
