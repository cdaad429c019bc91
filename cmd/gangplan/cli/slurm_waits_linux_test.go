package cli

import (
	"reflect"
	"strings"

	"github.com/gangplan/gangplan/internal/importer/input"
	"github.com/gangplan/gangplan/internal/importer/slurm"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

// checkWaitsForNodes has a job on each GPU node, and one that waits for what those hold. Ending the named jobs must start it.
func checkWaitsForNodes(c *slurmCluster) {
	c.cancelAll()
	for _, scarce := range []struct {
		name, resource, occupant, waiting string
		flags                             []string
	}{
		{"scattered", "gres/gpu", "--gres=gpu:1 --mem=1G", "--gres=gpu:h100:4 --mem=1G --exclude=gpu01", nil},
		{"memory", "memory", "--gres=gpu:1 --mem=60G", "--gres=gpu:1 --mem=20G --nodes=2", []string{"--anonymize"}},
		{"per-gpu", "memory", "--gres=gpu:1 --mem=50G", "--gres=gpu:2 --mem-per-gpu=10G", nil},
	} {
		for _, node := range []string{"gpu01", "gpu02"} {
			c.await(c.submit(scarce.occupant+" --nodelist="+node), "RUNNING None")
		}
		job, held := c.submit(scarce.waiting), c.submit("--gpus=1 --mem=1G --hold")
		c.await(job, "PENDING Resources")

		c.dumpAnHourLater(scarce.name, scarce.flags...)
		site := c.imported(scarce.name)
		waits := site.Pending.Waits
		c.t.Log(site.Pending.Sentences())
		if len(waits) != 2 || waits[0].Name != job || waits[0].Shortage == nil || waits[0].Shortage.Resource != scarce.resource || waits[0].InTheWay == nil {
			c.t.Fatalf("%s: waits %+v, want job %s to lack %s, with the jobs in its way", scarce.name, waits, job, scarce.resource)
		}
		if w := waits[1]; w.Name != held || w.Cause != stuck.Held || w.Reason != "JobHeldUser" {
			c.t.Errorf("%s: the last wait is %+v, want job %s as held by its user", scarce.name, w, held)
		}

		c.run("scancel", waits[0].InTheWay...)
		c.await(job, "RUNNING None")
		c.cancelAll()
	}
}

// checkBusyQueue has many jobs at their user's limit, and a later one beside scattered GPUs.
func checkBusyQueue(c *slurmCluster) {
	c.shell(`set -e
sacctmgr -i add qos single MaxTRESPerUser=gres/gpu=1
sacctmgr -i modify user "$(id -un)" set qos+=single`)
	const small = "--gres=gpu:1 --mem=1G "
	c.until("the controller knows the QOS", func() bool {
		return c.command("sbatch", strings.Fields("--test-only -A lab -p gpu -t 5 --qos=single "+small+"--wrap true")...).Run() == nil
	})
	c.await(c.submit(small+"--nodelist=gpu01 --qos=single"), "RUNNING None")
	c.await(c.submit(small+"--nodelist=gpu02"), "RUNNING None")

	var limited []string
	for range 22 {
		limited = append(limited, c.submit(small+"--qos=single"))
	}
	large := c.submit("--gres=gpu:4 --mem=1G")
	for _, job := range limited {
		c.await(job, "PENDING QOSMaxGRESPerUser")
	}
	c.await(large, "PENDING Resources")

	c.dumpAnHourLater("busy")
	report := c.imported("busy").Pending
	c.t.Log(report.Sentences())
	kinds := report.Kinds()
	if len(kinds) != 2 || kinds[0].Jobs != len(limited) || report.Waits[kinds[0].Told].Obstacles == nil || report.Waits[kinds[1].Told].InTheWay == nil {
		c.t.Errorf("kinds %+v, want %d jobs at a limit, and one with the jobs in its way", kinds, len(limited))
	}
	c.wantIn(c.run("gangplan", "cluster", "inspect", "busy", "--job", limited[21]), "Job "+limited[21], "MaxTRESPU")

	checkFormsOfNodes(c, "busy")
	c.cancelAll()
}

// checkFormsOfNodes puts both forms of scontrol show nodes into copies of a dump, while a node with a job is draining.
func checkFormsOfNodes(c *slurmCluster, dump string) {
	c.run("scontrol", "update", "NodeName=gpu02", "State=DRAIN", "Reason=bearing #12, count=3", "Comment=falcon")
	for dir, option := range map[string]string{"lines": "", "one-line": "-o"} {
		c.shell("set -e; cp -r " + dump + " " + dir + "; scontrol " + option + " show nodes > " + dir + "/nodes.txt")
		c.run("gangplan", "cluster", "import", dir, "--anonymize", "--out", dir+"-hidden")
		c.wantNotIn(c.readAll(dir+"-hidden/dump"), "gpu01", "gpu02", "bearing", "falcon", "127.0.0.1", "Linux")
	}

	for _, suffix := range []string{"", "-hidden/dump"} {
		lines, oneLine := c.imported("lines"+suffix), c.imported("one-line"+suffix)
		for i, want := range lines.Nodes {
			if got := oneLine.Nodes[i]; got.Name != want.Name || got.GPUs != want.GPUs || got.CPUs != want.CPUs || got.Memory != want.Memory {
				c.t.Errorf("one-line%s has the node %+v, want %+v", suffix, got, want)
			}
		}
		if len(lines.Pending.OutOfService) != 1 || !reflect.DeepEqual(lines.Pending, oneLine.Pending) {
			c.t.Errorf("one-line%s gives %v, want %v with a drained node", suffix, oneLine.Pending.Sentences(), lines.Pending.Sentences())
		}
	}
}

func (c *slurmCluster) imported(dump string) *slurm.Files {
	_, site, err := input.ImportSlurm(c.dir+"/"+dump, "", "", "", 0)
	if site == nil || err != nil {
		c.t.Fatalf("%s was not imported: %v", dump, err)
	}
	return site
}

func (c *slurmCluster) submit(options string) string {
	return c.run("sbatch", append(strings.Fields("--parsable -A lab -p gpu -t 5 "+options), "--wrap", "sleep 240")...)
}

func (c *slurmCluster) await(job, state string) {
	c.until("job "+job+" is "+state, func() bool { return c.run("squeue", "-h", "-o", "%T %r", "-j", job) == state })
}

// cancelAll must come before the daemons end, or the slurmstepd of a job would outlive the test. The pending jobs go
// first, so that none starts in the room of another.
func (c *slurmCluster) cancelAll() {
	c.run("scancel", "--partition=gpu", "--state=PENDING")
	c.run("scancel", "--partition=gpu")
	c.until("no job is left", func() bool { return c.run("squeue", "-h") == "" })
}
