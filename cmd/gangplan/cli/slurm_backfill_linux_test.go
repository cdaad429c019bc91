package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/sim"
)

// batchJob asks for hours but runs for seconds, so the speed of the machine changes no decision.
type batchJob struct{ nodes, cpus, hours, seconds int }

// TestSlurmBackfill compares start orders on four nodes of two CPUs.
func TestSlurmBackfill(t *testing.T) {
	if os.Getenv("GANGPLAN_E2E") == "" {
		t.Skip("it starts a Slurm cluster: `make e2e` runs it")
	}
	c := startFourNodes(t)
	for _, set := range []struct {
		name               string
		jobs               []batchJob
		conservative, easy bool // whether the mode starts them as Slurm does
	}{
		{"a short job passes and a long one waits", []batchJob{{3, 2, 4, 10}, {4, 2, 4, 10}, {1, 2, 8, 10}, {1, 2, 2, 3}}, true, true},
		{"a long job takes a spare node", []batchJob{{2, 2, 4, 10}, {3, 2, 4, 10}, {1, 2, 12, 30}, {1, 2, 12, 5}}, true, true},
		{"the second waiting job has a reservation", []batchJob{{3, 2, 4, 10}, {2, 2, 4, 10}, {4, 2, 4, 10}, {1, 2, 12, 50}}, true, false},
		{"Slurm reserves whole nodes", []batchJob{{1, 2, 4, 10}, {4, 1, 4, 10}, {1, 1, 12, 50}}, false, false},
	} {
		real := c.startOrder(set.jobs)
		for mode, equal := range map[string]bool{"conservative": set.conservative, "easy": set.easy} {
			if got := simulatedOrder(t, set.jobs, mode); slices.Equal(got, real) != equal {
				t.Errorf("%s: Slurm starts the jobs at %v and %s at %v; equality should be %v", set.name, real, mode, got, equal)
			}
		}
	}
}

func startFourNodes(t *testing.T) *slurmCluster {
	c := startSlurm(t, func(c *slurmCluster) string {
		base := filepath.Dir(c.dir)
		conf := fmt.Sprintf("SlurmdSpoolDir=%s/spool/%%n\nSlurmdPidFile=%[1]s/%%n.pid\n", base)
		for i, port := range freePorts(t, 4) {
			conf += fmt.Sprintf("NodeName=n%d NodeAddr=127.0.0.1 Port=%s CPUs=2\n", i, port)
		}
		return conf + "PartitionName=four Nodes=n[0-3] MaxTime=INFINITE\n"
	})
	for i := range 4 {
		name := fmt.Sprint("n", i)
		c.daemon(filepath.Join(c.dir, name+".out"), "slurmd", "-D", "-N", name)
	}
	c.until("four nodes are idle", func() bool { return c.run("sinfo", "-h", "-p", "four", "-o", "%D %T") == "4 idle" })
	return c
}

// startOrder returns each job's start on a clock that moves only from one end to the next.
func (c *slurmCluster) startOrder(jobs []batchJob) []int {
	var ids []string
	for _, j := range jobs {
		ids = append(ids, c.run("sbatch", "--parsable", "-p", "four", "-N", strconv.Itoa(j.nodes), "-c", strconv.Itoa(j.cpus),
			"-t", strconv.Itoa(60*j.hours), "--wrap", "exec sleep 600"))
	}
	starts, now := slices.Repeat([]int{-1}, len(jobs)), 0
	for range jobs {
		c.awaitBackfill()
		running, next := strings.Fields(c.run("squeue", "-h", "-t", "RUNNING", "-o", "%i")), -1
		for i, id := range ids {
			if !slices.Contains(running, id) {
				continue
			}
			if starts[i] < 0 {
				starts[i] = now
			}
			if next < 0 || starts[i]+jobs[i].seconds < starts[next]+jobs[next].seconds {
				next = i
			}
		}
		if next < 0 {
			c.t.Fatalf("no job runs:\n%s", c.run("squeue"))
		}
		now = starts[next] + jobs[next].seconds
		c.run("scancel", ids[next])
		c.until("the job has left its nodes", func() bool { return c.state(ids[next]) == "CANCELLED" })
	}
	return starts
}

// awaitBackfill waits for a whole backfill cycle. Slurm runs one only after a change.
func (c *slurmCluster) awaitBackfill() {
	counter := regexp.MustCompile(`(?s)Backfilling stats.*?Total cycles: (\d+)`)
	cycles := func() int {
		n, err := strconv.Atoi(counter.FindStringSubmatch(c.run("sdiag"))[1])
		if err != nil {
			c.t.Fatal(err)
		}
		return n
	}
	before := cycles()
	c.until("backfill has run", func() bool {
		c.run("scontrol", "update", "PartitionName=all", "State=UP")
		return cycles() >= before+2 || c.run("squeue", "-h", "-t", "PENDING") == ""
	})
}

func simulatedOrder(t *testing.T, jobs []batchJob, mode string) (starts []int) {
	text := "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {nodes: [{name: n, count: 4, gpus: 2}]}\n" +
		"policies: [{name: backfill, reservations: " + mode + "}]\nworkload:\n  jobs:\n"
	for i, j := range jobs {
		// Memory keeps a job to one pod per node, as -N does.
		text += fmt.Sprintf("  - {id: j%d, pods: %d, gpusPerPod: %d, memoryPerPod: %dGi, timeLimit: %dh, duration: %ds}\n",
			i, j.nodes, j.cpus, min(j.nodes, 2)*80, j.hours, j.seconds)
	}
	s, err := parse("jobs.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	e, err := sim.New(s.Config, s.Policies[0].Declaration.New(s.Policies[0].Params), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, j := range e.Run().Rows() {
		starts = append(starts, int(j.FirstStart/1e9))
	}
	return starts
}
