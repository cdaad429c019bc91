package cli

import (
	"encoding/json"
	"maps"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/workloads"
)

// TestSlurmLogs runs jobs on a private cluster with accounting, and reads what Slurm's own
// commands print about the jobs and the nodes.
func TestSlurmLogs(t *testing.T) {
	if os.Getenv("GANGPLAN_E2E") == "" {
		t.Skip("it starts a Slurm cluster: `make e2e` runs it")
	}
	c := startSlurm(t, withAccounting, withGPUNodes)
	for _, node := range []string{"gpu01", "gpu02"} {
		c.daemon(c.path(node+".out"), "slurmd", "-D", "-N", node)
	}
	c.until("the GPU nodes are idle", func() bool { return c.run("sinfo", "-h", "-p", "gpu", "-o", "%T") == "idle" })
	runLoggedJobs(c)
	c.shell(`set -e
sacct -a -D -j 1,2,3,4,5,6,7 -P -o JobID,JobName,User,Account,State,Submit,Eligible,Start,End,Elapsed,Timelimit,AllocTRES > some.txt
sacct -a -D -S now-1hour -p -o ALL > all.txt
sacct -a -D -j 1,2,3,4,5,6,7 --json > all.json
mkdir scontrol oneline sinfo grouped
scontrol show nodes > scontrol/nodes.txt; scontrol show topology > scontrol/topology.txt
scontrol -o show nodes > oneline/nodes.txt
sinfo -N -o '%N|%c|%m|%G|%T' > sinfo/nodes.txt
sinfo -O NodeList:80,CPUs,Memory,Gres > grouped/nodes.txt
for d in oneline sinfo grouped; do cp ../topology.conf $d; done`)
	for _, file := range []string{"some.txt", "all.txt", "all.json"} {
		checkLoggedJobs(c, file)
	}
	for _, dir := range []string{"scontrol", "oneline", "sinfo", "grouped"} {
		c.shell("cp some.txt " + dir)
		out := c.run("gangplan", "cluster", "import", dir, "--out", dir+"-out", "-o", "table")
		if !strings.Contains(out, "3 nodes, 8 GPUs") || !strings.Contains(out, "2 leaf") {
			t.Errorf("%s was imported as:\n%s", dir, out)
		}
		if out := c.run("gangplan", "run", "-f", dir+"-out/scenario.yaml", "--policy", "gang", "--strict", "--set", "facts=[]"); !strings.Contains(out, "Match:") {
			t.Errorf("%s: no backtest in:\n%s", dir, out)
		}
	}
	checkDump(c)
	checkPools(c)
}

// runLoggedJobs runs a gang with steps, an array, a heterogeneous job and a requeued job, and
// cancels a job before its start.
func runLoggedJobs(c *slurmCluster) {
	submit := func(args ...string) string {
		return c.run("sbatch", append([]string{"--parsable", "-p", "gpu"}, args...)...)
	}
	submit("-J", "a|b \"c", "-N2", "--gres=gpu:h100:2", "-t", "1-02:03:00", "--wrap", "srun true |\ncat; sleep 1")
	submit("--array=0-1", "--gres=gpu:1", "-t", "5", "--wrap", "sleep 1")
	c.shell(`printf '#!/bin/sh\nsleep 1\n' > het.sh`)
	submit("--gres=gpu:1", "-t", "5", ":", "-p", "gpu", "--gres=gpu:4", "-t", "5", "het.sh")
	c.run("scancel", submit("--begin=now+1hour", "--gres=gpu:1", "--wrap", "true"))
	again := submit("--gres=gpu:3", "--wrap", `sleep 1; [ -n "$SLURM_RESTART_COUNT" ] || { scontrol requeue $SLURM_JOB_ID; sleep 60; }`)
	c.until("the job is requeued", func() bool {
		return c.run("squeue", "-h", "-t", "PENDING", "-o", "%r", "-j", again) == "BeginTime"
	})
	c.run("scontrol", "update", "JobId="+again, "StartTime=now+3")
	c.until("all jobs are accounted for", func() bool {
		return strings.Count(c.run("sacct", "-a", "-X", "-S", "now-1hour", "-o", "State"), "COMPLETED") == 6
	})
}

func checkLoggedJobs(c *slurmCluster, file string) {
	var got struct{ Jobs, Pods, GPUs, Requeues int }
	if err := json.Unmarshal([]byte(c.run("gangplan", "trace", "inspect", file, "-o", "json")), &got); err != nil {
		c.t.Fatal(err)
	}
	if got.Jobs != 5 || got.Pods != 7 || got.GPUs != 14 || got.Requeues != 1 {
		c.t.Errorf("%s: got %+v, want 5 jobs, 7 pods, 14 GPUs and 1 requeue", file, got)
	}
	limits := map[int]int{}
	for line := range strings.Lines(c.run("gangplan", "trace", "convert", file, "-o", "jsonl")) {
		var job struct {
			Limit int `json:"requested_time_seconds"`
		}
		if err := json.Unmarshal([]byte(line), &job); err != nil {
			c.t.Fatal(err)
		}
		limits[job.Limit]++
	}

	// A job without a limit gets one of a year if backfill starts it, and stays UNLIMITED if the main scheduler does.
	const yearSeconds = 365 * 24 * 3600
	want := map[int]int{93780: 1, 300: 3, int(workloads.Unlimited / 1e9): 1}
	wantAfterBackfill := map[int]int{93780: 1, 300: 3, yearSeconds: 1}
	if !maps.Equal(limits, want) && !maps.Equal(limits, wantAfterBackfill) {
		c.t.Errorf("%s: jobs by time limit %v, want %v or %v", file, limits, want, wantAfterBackfill)
	}
}

func (c *slurmCluster) path(name string) string { return filepath.Join(filepath.Dir(c.dir), name) }

// withAccounting starts MariaDB and slurmdbd.
func withAccounting(c *slurmCluster) string { return startDatabase(c, "") }

// withDatabase is withAccounting with further lines for slurmdbd.conf.
func withDatabase(settings string) func(*slurmCluster) string {
	return func(c *slurmCluster) string { return startDatabase(c, settings) }
}

func startDatabase(c *slurmCluster, settings string) string {
	for _, program := range []string{"slurmdbd", "mariadbd"} {
		if _, err := exec.LookPath(program); err != nil {
			c.t.Fatalf("there is no %s: Debian has it in slurmdbd and mariadb-server", program)
		}
	}
	me, err := user.Current()
	if err != nil {
		c.t.Fatal(err)
	}
	ports := freePorts(c.t, 2)
	fill := strings.NewReplacer("BASE", c.path(""), "USER", me.Username, "PORT0", ports[0], "PORT1", ports[1]).Replace
	database := strings.Fields(fill("--no-defaults --user=USER --datadir=BASE/db --innodb-flush-log-at-trx-commit=0"))
	c.run("mariadb-install-db", append(database, "--auth-root-authentication-method=normal", "--skip-name-resolve")...)
	c.daemon(c.path("db.out"), "mariadbd", append(database, strings.Fields(fill("--bind-address=127.0.0.1 --port=PORT0 --socket=BASE/db.socket"))...)...)
	c.untilListening(ports[0])
	// With MariaDB 11.8, slurmdbd fails to create its database.
	c.run("mariadb", "--no-defaults", "--user=root", "--socket="+c.path("db.socket"), "-e", "create database slurm_acct_db")
	c.file(c.path("slurmdbd.conf"), []byte(fill(`
AuthType=auth/munge
AuthInfo=socket=BASE/munge.socket
DbdHost=localhost
DbdAddr=127.0.0.1
DbdPort=PORT1
SlurmUser=USER
PidFile=BASE/slurmdbd.pid
StorageType=accounting_storage/mysql
StorageHost=127.0.0.1
StoragePort=PORT0
StorageUser=root
`)+settings), 0o600)
	c.daemon(c.path("slurmdbd.out"), "slurmdbd", "-D")
	c.untilListening(ports[1])
	return fill(`
AccountingStorageType=accounting_storage/slurmdbd
AccountingStorageHost=127.0.0.1
AccountingStoragePort=PORT1
AccountingStoragePass=BASE/munge.socket
AccountingStorageTRES=gres/gpu,gres/gpu:h100
`)
}

func (c *slurmCluster) untilListening(port string) {
	c.until("port "+port+" is open", func() bool {
		conn, err := net.Dial("tcp", "127.0.0.1:"+port)
		return err == nil && conn.Close() == nil
	})
}

// withGPUNodes declares the partition gpu: two nodes under two switches, each with four empty
// files for GPUs. The caller starts their slurmd.
func withGPUNodes(c *slurmCluster) string {
	for i := range 4 {
		c.file(c.path("gpu"+strconv.Itoa(i)), nil, 0o644)
	}
	ports := freePorts(c.t, 2)
	fill := strings.NewReplacer("BASE", c.path(""), "PORT0", ports[0], "PORT1", ports[1]).Replace
	c.file(c.path("gres.conf"), []byte(fill("NodeName=gpu[01-02] Name=gpu Type=h100 File=BASE/gpu[0-3]\n")), 0o644)
	c.file(c.path("topology.conf"), []byte("SwitchName=s1 Nodes=gpu01\nSwitchName=s2 Nodes=gpu02\nSwitchName=top Switches=s[1-2]\n"), 0o644)
	return fill(`
GresTypes=gpu
TopologyPlugin=topology/tree
SlurmdSpoolDir=BASE/spool/%n
SlurmdPidFile=BASE/slurmd-%n.pid
NodeName=gpu01 NodeAddr=127.0.0.1 Port=PORT0 CPUs=8 RealMemory=64000 Gres=gpu:h100:4
NodeName=gpu02 NodeAddr=127.0.0.1 Port=PORT1 CPUs=8 RealMemory=64000 Gres=gpu:h100:4
PartitionName=gpu Nodes=gpu[01-02] MaxTime=INFINITE State=UP
`)
}
