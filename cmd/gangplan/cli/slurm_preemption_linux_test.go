package cli

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// TestSlurmPreemption lets a partition preempt another, and finds that rule from the output of sacct alone. It takes three
// minutes, since the victims wait for Slurm's own requeue delay, by which gangplan recognises a log without --duplicates.
func TestSlurmPreemption(t *testing.T) {
	if os.Getenv("GANGPLAN_E2E") == "" {
		t.Skip("it starts a Slurm cluster: `make e2e` runs it")
	}
	c := startSlurm(t, withAccounting, withGPUNodes, func(*slurmCluster) string {
		return "PreemptType=preempt/partition_prio\nPreemptMode=REQUEUE\nPartitionName=scavenge Nodes=gpu[01-02] PriorityTier=0\n"
	})
	for _, node := range []string{"gpu01", "gpu02"} {
		c.daemon(c.path(node+".out"), "slurmd", "-D", "-N", node)
	}
	c.until("the GPU nodes are idle", func() bool { return c.run("sinfo", "-h", "-p", "gpu", "-o", "%T") == "idle" })

	preemptTwoWaves(c)
	c.shell(`set -e
fields=JobID,User,Account,Partition,QOS,Priority,State,Submit,Eligible,Start,End,Timelimit,ReqTRES,AllocTRES,NodeList
sacct -a -X -P -S now-1hour -o $fields --duplicates > all.txt
sacct -a -X -P -S now-1hour -o $fields > last.txt`)

	log := c.run("cat", "all.txt")
	found := c.run("gangplan", "run", "all.txt", "--nodes", "2x4", "--policy", "slurm", "-o", "json")
	var result struct{ Runs []metrics.Run }
	if err := json.Unmarshal([]byte(found), &result); err != nil {
		t.Fatal(err)
	}
	tiers := result.Runs[0].TierFigures
	if tiers == nil || tiers.Preemptions == 0 || !slices.Equal(tiers.List().Names(), []string{"gpu", "scavenge"}) {
		t.Fatalf("tiers = %+v, want gpu to preempt scavenge in:\n%s\n%s", tiers, log, c.run("gangplan", "run", "all.txt", "--nodes", "2x4", "--policy", "slurm"))
	}
	t.Logf("Slurm preempted %d jobs, and the replay %g", strings.Count(log, "|PREEMPTED|"), tiers.Preemptions)

	if out := c.run("gangplan", "run", "last.txt", "--nodes", "2x4", "--policy", "slurm", "-o", "json"); !strings.Contains(out, string(notice.LacksAttempts)) {
		t.Errorf("no note asks for the earlier attempts of:\n%s", c.run("cat", "last.txt"))
	}
}

// preemptTwoWaves twice fills the eight GPUs with jobs of the lower tier, and then asks for all of them in the higher one.
func preemptTwoWaves(c *slurmCluster) {
	const waves, scavengers, preemptors = 2, 8, 2
	count := func(state string) int { return len(strings.Fields(c.run("squeue", "-h", "-t", state, "-o", "%i"))) }

	for range waves {
		for range scavengers {
			c.run("sbatch", "-p", "scavenge", "--gres=gpu:1", "--mem=1G", "-t", "5", "--wrap", "exec sleep 25")
		}
		c.until("the lower tier has all GPUs", func() bool { return count("RUNNING") == scavengers })
		time.Sleep(5 * time.Second) // the work that the victims lose

		for range preemptors {
			c.run("sbatch", "-p", "gpu", "--gres=gpu:4", "--mem=1G", "-t", "5", "--wrap", "exec sleep 5")
		}
		c.until("the higher tier has run", func() bool { return c.run("squeue", "-h", "-p", "gpu") == "" })
	}

	c.until("the victims run again", func() bool {
		time.Sleep(time.Second)
		return count("RUNNING") > 0
	})
	c.until("all jobs are accounted for", func() bool {
		time.Sleep(time.Second)
		return strings.Count(c.run("sacct", "-a", "-X", "-S", "now-1hour", "-o", "State"), "COMPLETED") == waves*(scavengers+preemptors)
	})
}
