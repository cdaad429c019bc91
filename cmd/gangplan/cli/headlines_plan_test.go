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

	c.addCommand(t, "no answer", oneNodeOfEight+"workload: {trace: own.csv}", plan)
	c.addCommand(t, "the target is met", batches{jobs: 4, atOnce: 4}.onNodes(t, 4), plan)
	c.addCommand(t, "a change", fmt.Sprintf(idleQuota, "3h"), plan)
	c.addCommand(t, "a change and a purchase", fmt.Sprintf(idleQuota, "5h30m"), plan)

	short := batches{jobs: 6, atOnce: 4}.onNodes(t, 4)
	c.addCommand(t, "a purchase", short, plan)
	c.addCommand(t, "for a what-if", short, plan+" --set scale.cluster=1.25")
	c.addCommand(t, "for the default target", short, "plan -f s.yaml")

	held := heldBatches.onNodes(t, 5)
	c.addCommand(t, "no size is sure to do", held, "plan -f s.yaml --target p95<=2h50m")
	c.addCommand(t, "no size does", held, plan)

	write(t, "limited.csv", limitedLog("queue"))
	const inferred = " limited.csv --nodes 4x8 --policy backfill --target p95<=30m"
	c.addCommand(t, "on inferred quotas", "", "plan"+inferred)
	c.addCommand(t, "the same in size", "", "size"+inferred)
	c.addCommand(t, "the same in sweep", "", "sweep"+inferred+" --vary nodes=4,8 --plots=false --out inferred")

	const smallQuotas = " " + sampleSite + " --policy backfill --quotas llm=32,speech=16,vision=16 --target p95<=24h"
	c.addCommand(t, "quotas below the GPUs", "", "plan"+smallQuotas+" --forbid borrowing")
	c.addCommand(t, "the same in size", "", "size"+smallQuotas)
}

// dailyLog writes the rows of 28 days, in which %[1]d is the day's first hour, and returns their scenario on four nodes.
func dailyLog(t *testing.T, header, rows string) string {
	log := header + "\n"
	for day := range 28 {
		log += fmt.Sprintf(rows, 24*day)
	}
	write(t, "days.csv", log)
	return "cluster: {synthetic: {hosts: 4, gpus: 8}}\npolicies: [backfill]\nworkload: {start: empty, trace: days.csv}\n"
}

func (c *catalogue) addRefusals(t *testing.T) {
	c.section("A log that supports no purchase, in plan and size")
	const plan = "plan -f s.yaml --target p95<=30m"

	queues := dailyLog(t, "submit_hours,duration_hours,gpus,queue", "%[1]d,6,32,a\n%[1]d,6,32,b\n")
	c.addCommand(t, "unknown quotas", queues, plan)

	hours := "submit_minutes,duration_minutes,gpus\n"
	for job := range 120 {
		hours += fmt.Sprintf("%d,15,8\n", 10*job)
	}
	write(t, "hours.csv", hours)
	c.addCommand(t, "under a day", oneNodeOfEight+"policies: [backfill]\nworkload: {start: empty, trace: hours.csv}", plan)
}

func (c *catalogue) addHardware(t *testing.T) {
	c.section("Offers and rented pools")
	const (
		site = `cluster: {synthetic: {hosts: 2, gpus: 8, gpuModel: a100}}
policies: [backfill]
workload: {jobs: [{id: j, count: 60, submitEvery: 1h, gpus: 8, duration: 200m}]}
`
		prices = "prices: {currency: USD, nodeHour: {a100: 12}}\n"
		offer  = "{name: used, gpus: 8, gpuModel: a100, nodeHour: 9}"
	)
	for _, row := range []struct{ kind, fields string }{
		{"an offer", prices + "offers: [" + offer + "]"},
		{"one of unknown speed", prices + "offers: [" + offer + ", {name: new, gpus: 8, gpuModel: h100, nodeHour: 15}]"},
		{"a cheap pool", prices + "rented: [{name: cloud, max: 4, gpus: 8, nodeHour: 13}]"},
		{"a dear one", prices + "rented: [{name: cloud, max: 4, gpus: 8, nodeHour: 90}]"},
	} {
		for _, command := range []string{"size", "plan"} {
			c.addCommand(t, command+", with "+row.kind, site+row.fields, command+" -f s.yaml --target p95<=30m")
		}
	}
}

func (c *catalogue) addSizes(t *testing.T) {
	c.section("The answer of size")
	const size = "size -f s.yaml --target p95<=30m"
	c.addCommand(t, "enough nodes", batches{jobs: 4, atOnce: 4}.onNodes(t, 4), size)

	short := batches{jobs: 6, atOnce: 4}.onNodes(t, 4)
	c.addCommand(t, "too few", short, size)
	c.addCommand(t, "another field", fmt.Sprintf(idleQuota, "3h"), size+" --vary queues[a].quota.gpu=8,16,32")
	c.addWithExit(t, 1, "no value does", short, size+" --vary nodes=4,5")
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
