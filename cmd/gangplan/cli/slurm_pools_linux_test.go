package cli

import (
	"path/filepath"
	"strings"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/study/record"
)

// checkPools gives one of the two GPU nodes a partition of its own, and finds it again in the suggested export and in JSON.
// The waits are too short for a replay to need the pools.
func checkPools(c *slurmCluster) {
	c.run("scontrol", "create", "PartitionName=own", "Nodes=gpu02")
	array := c.run("sbatch", "--parsable", "-p", "own", "--array=1-20", "--gres=gpu:1", "--mem=100", "-t", "5", "--wrap", "true")
	c.until("the array is accounted for", func() bool {
		return strings.Count(c.run("sacct", "-a", "-X", "-j", array, "-o", "State"), "COMPLETED") == 20
	})
	c.shell("sacct -a -D -X -P -S now-1hour -o " + slurm.SacctFields + " > pools.txt; sacct -a -D -j 1," + array + " --json > pools.json")

	for _, name := range []string{"pools.txt", "pools.json"} {
		var changes quickstart.Changes
		changes.SetTrace([]string{filepath.Join(c.dir, name)}, c.dir)
		changes.SetNodes("2x4", c.dir)
		log, err := quickstart.New(&changes, c.dir, nil)
		if err != nil {
			c.t.Fatal(err)
		}

		pools, err := record.PoolsOf(log.Placements())
		if pools == nil {
			c.t.Fatalf("%s has no pools: %v", name, err)
		}
		nodes, err := pools.On(log.Scenario)
		if err != nil {
			c.t.Fatal(err)
		}
		if got, want := nodes.String(), "h100+gpu[01]=1,h100+gpu[02]=1"; got != want {
			c.t.Errorf("%s: pools = %s, want %s", name, got, want)
		}
	}
}
