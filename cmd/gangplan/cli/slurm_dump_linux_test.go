package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// checkDump gives a site with accounting some rules and jobs that depend on them, and takes it through
// cluster dump --slurm, the import and a run.
func checkDump(c *slurmCluster) {
	c.shell(`set -e
sacctmgr -i add account falcon GrpTRES=gres/gpu=6
sacctmgr -i add qos osprey Priority=7 MaxTRESPerUser=gres/gpu=4
scontrol create reservation ReservationName=kestrel StartTime=now+1day Duration=60 Nodes=gpu02 Users=root
scontrol create reservation ReservationName=heron StartTime=now Duration=60 Nodes=gpu02 Users=root
scontrol update NodeName=gpu02 State=DRAIN Reason='fan | bearing'
sleep 2
scontrol update NodeName=gpu02 State=RESUME
scontrol delete ReservationName=heron
first=$(sbatch --parsable -p gpu --gres=gpu:4 -t 5 --nice=3 --export=TOKEN=secret --wrap 'touch began; until [ -e cancelled ]; do sleep 1; done')
timeout 60 sh -c 'until [ -e began ]; do sleep 1; done' # so that the next job cannot go first
waiting=$(sbatch --parsable -p gpu -N2 --gres=gpu:4 -t 5 --wrap 'echo secret | cat')
sbatch -p gpu --gres=gpu:1 -t 5 -d afterok:$first --array=1-2%1 het.sh secret
sleep 2
scancel $waiting
touch cancelled`)
	c.until("the jobs are accounted for", func() bool {
		return strings.Count(c.run("sacct", "-a", "-X", "-S", "now-1hour", "-o", "State"), "COMPLETED") == 9
	})

	c.run("scontrol", "create", "reservation", "ReservationName=plover", "StartTime=now", "Duration=60", "Nodes=gpu01", "Users=root")
	defer c.run("scontrol", "delete", "ReservationName=plover")
	c.until("the node is reserved", func() bool { return strings.Contains(c.run("scontrol", "show", "node", "gpu01"), "RESERVED") })

	if out := c.run("gangplan", "cluster", "dump", "--slurm", "--out", "dump"); strings.Contains(out, "refused") {
		c.t.Errorf("a command was refused:\n%s", out)
	}
	if c.version >= "23.02" { // an older node does not show its active reservation
		c.wantIn(c.read(filepath.Join(c.dir, "dump", "nodes.txt")), "ReservationName=plover")
	}
	c.run("gangplan", "cluster", "import", "dump", "--out", "site")
	c.wantIn(c.readAll("site"), "falcon", "osprey", "kestrel", "heron", "plover", "drains:", "mapToQueues: true")
	c.wantIn(c.run("gangplan", "trace", "convert", "dump/sacct.txt", "-o", "jsonl"),
		`"slurm_nice":3`, `"after_jobs":["afterok:`, `"array_limit":1`, `"cancel_after_seconds"`, `"partition":"gpu"`)
	c.wantNotIn(c.readAll("dump"), "secret", "sleep")

	c.run("gangplan", "cluster", "dump", "--slurm", "--anonymize", "--out", "hidden")
	c.run("gangplan", "cluster", "import", "hidden", "--out", "hidden-site")
	host, _ := os.Hostname()
	c.wantNotIn(c.readAll("hidden"), "falcon", "osprey", "kestrel", "heron", "plover", "bearing", "gpu01", "127.0.0.1", "="+host, c.path(""))
	for _, dir := range []string{"site", "hidden-site"} {
		c.wantIn(c.run("gangplan", "run", "-f", dir+"/scenario.yaml", "--policy", "slurm", "-o", "table"), "8 of 9", "jobs cancelled")
	}
}

// readAll joins the files of a folder.
func (c *slurmCluster) readAll(dir string) (text string) {
	files, _ := filepath.Glob(filepath.Join(c.dir, dir, "*"))
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			c.t.Fatal(err)
		}
		text += string(data)
	}
	return text
}

func (c *slurmCluster) wantIn(text string, parts ...string) {
	c.t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			c.t.Errorf("no %s in:\n%s", part, text)
		}
	}
}

func (c *slurmCluster) wantNotIn(text string, parts ...string) {
	c.t.Helper()
	for _, part := range parts {
		if at := strings.Index(text, part); at >= 0 {
			c.t.Errorf("%s is given away in: %s", part, text[max(0, at-60):min(len(text), at+60)])
		}
	}
}

// TestSlurmOrdinaryUser takes a dump as the user nobody, from whom the site hides a partition and the jobs of
// others, and whose queries it limits to a week.
func TestSlurmOrdinaryUser(t *testing.T) {
	if os.Getenv("GANGPLAN_E2E") == "" {
		t.Skip("it starts a Slurm cluster: `make e2e` runs it")
	}
	c := startSlurm(t, withDatabase("PrivateData=jobs\nMaxQueryTimeRange=7-0\n"), withGPUNodes, func(*slurmCluster) string {
		return "PartitionName=open Nodes=gpu01\n"
	})
	for _, node := range []string{"gpu01", "gpu02"} {
		c.daemon(c.path(node+".out"), "slurmd", "-D", "-N", node)
	}
	c.until("the GPU nodes are idle", func() bool { return c.run("sinfo", "-h", "-p", "gpu", "-o", "%T") == "idle" })
	c.shell(`set -e
scontrol update PartitionName=gpu Hidden=YES
sacctmgr -i add account lab
sacctmgr -i add user nobody account=lab
cp "$(command -v gangplan)" .
chmod a+rx .. ../.. gangplan
chmod a+rwx .
sbatch -p gpu --gres=gpu:4 -t 5 -J foreign --wrap 'sleep 1'`)
	asNobody := func(words ...string) string {
		command := append([]string{"setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups", "env", "SLURM_CONF=" + c.conf(), "USER=nobody"}, words...)
		if os.Getuid() != 0 {
			command = append([]string{"sudo", "-n"}, command...)
		}
		return c.run(command[0], command[1:]...)
	}
	// Only a slurmd of root could run the job of another user, so this one waits until it is cancelled.
	own := asNobody("sbatch", "--parsable", "-p", "open", "--gres=gpu:1", "-t", "5", "-J", "mine", "--begin=now+1hour", "--wrap", "true")
	c.run("scontrol", "update", "PartitionName=open", "State=DOWN")
	c.run("scontrol", "update", "JobId="+own, "StartTime=now")
	c.until("the job has been eligible for a while", func() bool {
		return strings.Count(c.run("sacct", "-a", "-X", "-S", "now-1hour", "-o", "State"), "COMPLETED") == 1 &&
			!strings.Contains(c.run("sacct", "-X", "-n", "-j", own, "-o", "Elapsed,Eligible"), "Unknown")
	})
	c.shell("sleep 2; scancel " + own)
	c.until("the job is accounted for", func() bool {
		return strings.Contains(c.run("sacct", "-a", "-X", "-S", "now-1hour", "-o", "State"), "CANCELLED")
	})
	c.wantNotIn(asNobody("scontrol", "show", "nodes"), "gpu02")

	t.Cleanup(func() { asNobody("rm", "-rf", "dump") })
	c.wantIn(asNobody("./gangplan", "cluster", "dump", "--slurm", "--since", "30d", "--out", "dump"), "PrivateData=jobs")
	asNobody("chmod", "-R", "a+rX", "dump")
	log := c.read(filepath.Join(c.dir, "dump", "sacct.txt"))
	if strings.Count(log, "|mine|") != 1 || strings.Contains(log, "foreign") {
		t.Errorf("want the user's own job once, got:\n%s", log)
	}
	c.wantIn(c.run("gangplan", "cluster", "import", "dump", "--out", "site", "-o", "table"), "3 nodes, 8 GPUs")
	out, err := c.command("gangplan", "run", "-f", "site/scenario.yaml", "--policy", "slurm", "--strict", "--set", "facts=[]").CombinedOutput()
	if err == nil || !strings.Contains(string(out), "the jobs of other users") {
		t.Errorf("--strict gave %v:\n%s", err, out)
	}

	c.run("sacctmgr", "-i", "modify", "user", "nobody", "set", "AdminLevel=Operator")
	c.wantNotIn(asNobody("./gangplan", "cluster", "dump", "--slurm", "--out", "dump"), "PrivateData")
	c.wantIn(asNobody("cat", "dump/sacct.txt"), "foreign")
}

// TestSlurmPending dumps a cluster while a job waits at the limit of its QOS, beside an idle node, and then for other causes.
func TestSlurmPending(t *testing.T) {
	if os.Getenv("GANGPLAN_E2E") == "" {
		t.Skip("it starts a Slurm cluster: `make e2e` runs it")
	}
	c := startSlurm(t, withAccounting, withGPUNodes, func(*slurmCluster) string {
		return "AccountingStorageEnforce=limits,qos\nSelectTypeParameters=CR_CPU_Memory\n"
	})
	for _, node := range []string{"gpu01", "gpu02"} {
		c.daemon(c.path(node+".out"), "slurmd", "-D", "-N", node)
	}
	c.until("the GPU nodes are idle", func() bool { return c.run("sinfo", "-h", "-p", "gpu", "-o", "%T") == "idle" })
	c.shell(`set -e
sacctmgr -i modify qos normal set MaxTRESPerUser=gres/gpu=6
sacctmgr -i add account lab
sacctmgr -i add user "$(id -un)" account=lab`)

	job := []string{"--parsable", "-A", "lab", "-p", "gpu", "--gres=gpu:4", "--mem=1G", "-t", "5", "--wrap", "sleep 240"}
	c.until("the first job is accepted", func() bool { return c.command("sbatch", job...).Run() == nil })
	second := c.run("sbatch", job...)
	c.until("the second is at the limit", func() bool { return c.run("squeue", "-h", "-o", "%r", "-j", second) == "QOSMaxGRESPerUser" })
	c.until("both are accounted for", func() bool {
		return c.run("sacct", "-a", "-X", "-n", "-P", "-S", "now-1hour", "-o", "State") == "RUNNING\nPENDING"
	})

	c.dumpAnHourLater("dump")
	answer := c.shell(`gangplan cluster inspect dump | tr -s '\n> ' ' '`)
	t.Log(answer)
	c.wantIn(answer, "Job "+second+" has waited for 1.0 hours.", "in QOS normal is at its limit: MaxTRESPU is 6 GPUs, 4 are in use, and the job needs 4.")

	c.run("sacctmgr", "-i", "modify", "qos", "normal", "set", "MaxTRESPerUser=gres/gpu=8")
	c.until("it runs under a larger limit", func() bool { return c.run("squeue", "-h", "-o", "%T", "-j", second) == "RUNNING" })

	c.run("sacctmgr", "-i", "modify", "qos", "normal", "set", "MaxTRESPerUser=gres/gpu=-1")
	checkWaitsForNodes(c)
	checkBusyQueue(c)
}

// dumpAnHourLater takes a dump in which no job is young.
func (c *slurmCluster) dumpAnHourLater(dir string, flags ...string) {
	c.run("gangplan", append([]string{"cluster", "dump", "--slurm", "--out", dir}, flags...)...)
	c.shell(`sed -i "1s/ to .*/ to $(date -u -d '1 hour' +%FT%TZ)/" ` + dir + "/sacct.txt")
}
