package cli

import (
	"fmt"
	"testing"
)

// batches are some jobs of one node and one hour that arrive together every 11 hours.
type batches struct {
	jobs, atOnce int
	heldHours    float64 // that the log adds to each wait
	more         string  // rows
}

// onNodes writes the log, and returns its scenario.
func (b batches) onNodes(t *testing.T, nodes int) string {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
	for batch := range 30 {
		for job := range b.jobs {
			log += fmt.Sprintf("%d,1,8,%g\n", 11*batch, float64(job/b.atOnce)+b.heldHours)
		}
	}
	write(t, "batches.csv", log+b.more)
	return fmt.Sprintf("cluster: {synthetic: {hosts: %d, gpus: 8}}\npolicies: [backfill]\nworkload: {start: empty, trace: batches.csv}\n", nodes)
}

// heldBatches run beside one long job, so that their hold is no outage.
var heldBatches = batches{jobs: 16, atOnce: 4, heldHours: 1, more: "0,320,8,0\n"}

const idleQuota = `cluster: {synthetic: {hosts: 4, gpus: 8}}
policies: [gang]
queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 24}}]
workload: {jobs: [{id: j, queue: a, count: 100, submitEvery: 1h, gpus: 8, duration: %s}]}`

func (c *catalogue) addPlans(t *testing.T) {
	c.section("The decision of plan")
	const plan = "plan -f s.yaml --target p95<=30m"
	var burst string
	for job := range 40 {
		burst += fmt.Sprintf("221,1,8,%d\n", job/4)
	}

	c.addCommand(t, "no answer", oneNodeOfEight+"workload: {trace: own.csv}", plan)
	c.addCommand(t, "the target is met", batches{jobs: 4, atOnce: 4}.onNodes(t, 4), plan)
	c.addCommand(t, "a change", fmt.Sprintf(idleQuota, "3h"), plan)
	c.addCommand(t, "a change and a purchase", fmt.Sprintf(idleQuota, "5h30m"), plan)

	short := batches{jobs: 6, atOnce: 4}.onNodes(t, 4)
	c.addCommand(t, "a purchase", short, plan)
	c.addCommand(t, "for a what-if", short, plan+" --set scale.cluster=1.25")
	c.addCommand(t, "for the default target", short, "plan -f s.yaml")
	c.addCommand(t, "for a narrow miss", short, "plan -f s.yaml --target p95<=55m")
	c.addCommand(t, "that would idle", batches{jobs: 10, atOnce: 4}.onNodes(t, 4), plan)
	c.addCommand(t, "for one burst", batches{jobs: 4, atOnce: 4, more: burst}.onNodes(t, 4), plan)

	held := heldBatches.onNodes(t, 5)
	c.addCommand(t, "no size is sure to do", held, "plan -f s.yaml --target p95<=2h50m")
	c.addCommand(t, "no size does", held, plan)
}

func (c *catalogue) addSizes(t *testing.T) {
	c.section("The answer of size")
	const size = "size -f s.yaml --target p95<=30m"
	c.addCommand(t, "enough nodes", batches{jobs: 4, atOnce: 4}.onNodes(t, 4), size)

	short := batches{jobs: 6, atOnce: 4}.onNodes(t, 4)
	c.addCommand(t, "too few", short, size)
	c.addCommand(t, "under several policies", short, size+" --policy backfill,gang")
}

func (c *catalogue) addBacktests(t *testing.T) {
	c.section("The answer of backtest")
	const backtest = "backtest -f s.yaml"
	c.addCommand(t, "a good match", batches{jobs: 16, atOnce: 4}.onNodes(t, 4), backtest)
	c.addCommand(t, "a fair one", heldBatches.onNodes(t, 5), backtest)
	c.addCommand(t, "a poor one", batches{jobs: 16, atOnce: 8}.onNodes(t, 4), backtest)
	c.addCommand(t, "one that proves nothing", batches{jobs: 4, atOnce: 4}.onNodes(t, 4), backtest)
}
