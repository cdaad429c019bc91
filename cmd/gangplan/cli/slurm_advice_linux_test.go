package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// slurmAdviceCases have jobs for which one candidate wins on two nodes of four GPUs. Each case finds the
// changes of the earlier ones in place.
var slurmAdviceCases = []struct {
	candidate, jobs string
	sets            []string
}{
	{candidate: "borrowing", jobs: `{id: a, count: 2, account: falcon, pods: 1, gpusPerPod: 4, duration: 1h}`},
	{candidate: "user-limits", jobs: `{id: a, count: 2, user: bob, qos: tern, pods: 1, gpusPerPod: 4, duration: 1h}`},
	{candidate: "strategy", jobs: `{id: a, pods: 1, gpusPerPod: 4, duration: 10h, requestedTime: 10h},
		{id: b, submit: 1m, pods: 2, gpusPerPod: 4, duration: 1h, requestedTime: 1h},
		{id: c, submit: 2m, pods: 1, gpusPerPod: 4, duration: 5h, requestedTime: 5h}`},
	{candidate: "backfill-window", jobs: `{id: a, pods: 1, gpusPerPod: 4, duration: 3d, requestedTime: 3d},
		{id: b, count: 8, submit: 1m, pods: 2, gpusPerPod: 4, duration: 10h, requestedTime: 10h},
		{id: c, submit: 1h, pods: 1, gpusPerPod: 1, duration: 20d, requestedTime: 20d}`},
	{candidate: "fair-share", jobs: `{id: a, tenant: heavy, count: 4, pods: 2, gpusPerPod: 4, duration: 10h},
		{id: b, tenant: light, count: 20, submit: 1h, pods: 2, gpusPerPod: 4, duration: 1m}`},
	{candidate: "topology", jobs: `{id: a, pods: 1, gpusPerPod: 4, duration: 20h},
		{id: b, submit: 1m, pods: 2, gpusPerPod: 4, duration: 10h, model: {communication: 0.5}}`,
		sets: []string{"cluster={synthetic: {racks: 2, hosts: 2, gpus: 4}}", "slurm.drains=null",
			"fabric={profile: h100-ndr, levels: {rack: {oversubscription: 16}}}"}},
}

// TestSlurmAdvice applies the lines of every candidate to a private cluster, and then their undo. After
// each step a new import must show the advised rules, or the earlier ones.
func TestSlurmAdvice(t *testing.T) {
	if os.Getenv("GANGPLAN_E2E") == "" {
		t.Skip("it starts a Slurm cluster: `make e2e` runs it")
	}
	c := startSlurm(t, withAccounting, withGPUNodes, func(*slurmCluster) string {
		return "SchedulerType=sched/builtin\nPriorityType=priority/basic\nTopologyPlugin=topology/none\nAccountingStorageEnforce=limits\n" +
			"SchedulerParameters=batch_sched_delay=0,bf_continue,sched_interval=1\n"
	})
	for _, node := range []string{"gpu01", "gpu02"} {
		c.daemon(c.path(node+".out"), "slurmd", "-D", "-N", node)
	}
	c.until("the GPU nodes are idle", func() bool { return c.run("sinfo", "-h", "-p", "gpu", "-o", "%T") == "idle" })
	// The advice asks for a topology.conf that lists every node.
	c.shell(`set -e
sed -i "s/Nodes=gpu01/&,$(sinfo -h -p all -o %N)/" ../topology.conf
sacctmgr -i add cluster other
sacctmgr -i add account falcon cluster=gangplan,other GrpTRES=cpu=100,gres/gpu=4
sacctmgr -i add user "$(id -un)" account=falcon cluster=gangplan
sacctmgr -i add user alice account=falcon cluster=gangplan GrpTRES=gres/gpu=3
sacctmgr -i add qos osprey GrpTRES=node=2,gres/gpu=6,gres/gpu:h100=5
sacctmgr -i add qos tern MaxJobsPerUser=1 MaxTRESPerUser=cpu=100,mem=1G,gres/gpu=4`)
	held := c.run("sbatch", "--parsable", "-A", "falcon", "-p", "gpu", "-N2", "--gres=gpu:4", "--wrap", "true")
	c.until("the limit holds a job back", func() bool { return c.run("squeue", "-h", "-o", "%r", "-j", held) == "AssocGrpGRES" })

	rules, undos := []string{c.importRules()}, []string{}
	for _, change := range slurmAdviceCases {
		others := slices.DeleteFunc(levers.Names(), func(name string) bool { return name == change.candidate })
		args := []string{"advise", "-f", "site/scenario.yaml", "--accept-load", "--out", "advice", "--forbid", strings.Join(others, ","),
			"--set", "slurm.partitions=[{name: gpu}]", // the default partition has no GPUs
			"--set", "workload={jobs: [" + strings.ReplaceAll(change.jobs, "{id:", "{cpuPerPod: 1, memoryPerPod: 1Gi, id:") + "]}"}
		for _, set := range change.sets {
			args = append(args, "--set", set)
		}
		c.wantIn(c.run("gangplan", args...), "slurm-changes.txt")
		lines, undo, _ := strings.Cut(c.read(filepath.Join(c.dir, "advice", "slurm-changes.txt")), "# To undo")
		c.applyLines(lines)
		rules, undos = append(rules, c.importRules()), append(undos, "#"+strings.ReplaceAll(undo, "\n#   ", "\n"))
		if got, want := rules[len(rules)-1], c.rulesOf("advice"); got != want {
			t.Fatalf("after\n%sthe cluster has\n%sand the advice\n%s", lines, got, want)
		}
	}
	c.until("the job that the limit held back has run", func() bool { return c.state(held) == "COMPLETED" })
	c.wantIn(c.run("sacctmgr", "-nP", "show", "assoc", "cluster=other", "account=falcon", "format=GrpTRES"), "gres/gpu=4")

	for i, undo := range slices.Backward(undos) {
		c.applyLines(undo)
		if got := c.importRules(); got != rules[i] {
			t.Fatalf("after the undo\n%sthe cluster has\n%sand had\n%s", undo, got, rules[i])
		}
	}
}

func (c *slurmCluster) read(path string) string {
	data, err := os.ReadFile(path)
	if err != nil {
		c.t.Fatal(err)
	}
	return string(data)
}

// applyLines runs the commands among some lines, and appends the settings to slurm.conf, where the last
// one of a name wins.
func (c *slurmCluster) applyLines(lines string) {
	var settings string
	for line := range strings.Lines(lines) {
		if strings.HasPrefix(line, "sacctmgr ") {
			c.shell(line)
		} else if line != "\n" && !strings.HasPrefix(line, "#") {
			settings += line
		}
	}
	if settings == "" {
		return
	}
	c.file(c.conf(), []byte(c.read(c.conf())+settings), 0o644)
	earlier := c.read(c.path("slurmctld.pid"))
	c.daemon(c.path("slurmctld-after-"+strings.TrimSpace(earlier)+".out"), "slurmctld", "-D") // it ends the earlier one
	c.until("the new slurmctld answers", func() bool {
		pid, _ := os.ReadFile(c.path("slurmctld.pid")) // absent between the two
		return len(pid) > 0 && string(pid) != earlier && c.command("scontrol", "show", "config").Run() == nil
	})
}

// importRules imports the cluster into the folder site, without its jobs, and with topology.conf, which
// scontrol shows only while the plugin is on.
func (c *slurmCluster) importRules() string {
	c.shell(`set -e
rm -rf dump
gangplan cluster dump --slurm --out dump
rm dump/sacct.txt dump/sshare.txt dump/topology.txt
cp ../topology.conf dump
gangplan cluster import dump --out site`)
	return c.rulesOf("site")
}

// rulesOf describes the rules in a folder's scenario that advice changes, and those beside them.
func (c *slurmCluster) rulesOf(dir string) string {
	f, err := file.Load(filepath.Join(c.dir, dir, "scenario.yaml"))
	if err != nil {
		c.t.Fatal(err)
	}
	s, p := f.Slurm, f.Slurm.Priority
	text := file.Block(file.Slurm{Scheduler: s.Scheduler, Topology: s.Topology, QOS: s.QOS, Accounts: s.Accounts, Seen: s.Seen})
	return fmt.Sprintln("weights:", p.WeightAge, p.WeightAssoc, p.WeightFairShare, p.WeightJobSize, p.WeightPartition, p.WeightQOS) + text
}
