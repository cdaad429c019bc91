package cli

import (
	"strings"

	"github.com/gangplan/gangplan/internal/importer/input"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

// checkWaitsForNodes has a job on each GPU node, and one that waits for what those hold. Ending the named jobs must start it.
func checkWaitsForNodes(c *slurmCluster) {
	submit := func(options string) string {
		return c.run("sbatch", append(strings.Fields("--parsable -A lab -p gpu -t 5 "+options), "--wrap", "sleep 240")...)
	}
	await := func(job, state string) {
		c.until("job "+job+" is "+state, func() bool { return c.run("squeue", "-h", "-o", "%T %r", "-j", job) == state })
	}
	// The last job must end before the daemons do, or its slurmstepd would outlive the test.
	cancelAll := func() {
		c.run("scancel", "--partition=gpu")
		c.until("no job is left", func() bool { return c.run("squeue", "-h") == "" })
	}

	cancelAll()
	for _, scarce := range []struct {
		name, resource, occupant, waiting string
		flags                             []string
	}{
		{"scattered", "gres/gpu", "--gres=gpu:1 --mem=1G", "--gres=gpu:h100:4 --mem=1G --exclude=gpu01", nil},
		{"memory", "memory", "--gres=gpu:1 --mem=60G", "--gres=gpu:1 --mem=20G --nodes=2", []string{"--anonymize"}},
	} {
		for _, node := range []string{"gpu01", "gpu02"} {
			await(submit(scarce.occupant+" --nodelist="+node), "RUNNING None")
		}
		job, held := submit(scarce.waiting), submit("--gpus=1 --mem=1G --hold")
		await(job, "PENDING Resources")

		c.dumpAnHourLater(scarce.name, scarce.flags...)
		_, site, err := input.ImportSlurm(c.dir+"/"+scarce.name, "", "", 0)
		if err != nil {
			c.t.Fatal(err)
		}
		waits := site.Pending.Waits
		c.t.Log(site.Pending.Sentences())
		if len(waits) != 2 || waits[0].Name != job || waits[0].Shortage == nil || waits[0].Shortage.Resource != scarce.resource || waits[0].InTheWay == nil {
			c.t.Fatalf("%s: waits %+v, want job %s to lack %s, with the jobs in its way", scarce.name, waits, job, scarce.resource)
		}
		if w := waits[1]; w.Name != held || w.Cause != stuck.Held || w.Reason != "JobHeldUser" {
			c.t.Errorf("%s: the last wait is %+v, want job %s as held by its user", scarce.name, w, held)
		}

		c.run("scancel", waits[0].InTheWay...)
		await(job, "RUNNING None")
		cancelAll()
	}
}
