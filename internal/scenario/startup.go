package scenario

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// HopelessShare is the share of ready pods or gangs below which a readiness timeout lets next to nothing run.
const HopelessShare = 0.01

// manyRequeues is the number from which a run takes more than a moment.
const manyRequeues = 20_000

// HasHopelessTimeout reports whether nearly no gang can be ready in time, and their requeues would be so many that they stall a run.
func HasHopelessTimeout(c *sim.Config) bool {
	if !c.PodsReady.Enabled || c.PodsReady.BackoffLimit >= 0 || c.NumJobs() == 0 {
		return false
	}

	// 1. Count the jobs by the fewest pods with which they can run.
	jobsBySize := map[int32]float64{}
	for i := range c.NumJobs() {
		jobsBySize[fewestPods(c.Template(i))]++
	}

	// 2. Leave out the single pods if there are gangs. They start by luck, while the gangs are requeued all the same.
	sizes := slices.Sorted(maps.Keys(jobsBySize))
	if gangs := lists.Filter(sizes, func(pods int32) bool { return pods > 1 }); gangs != nil {
		sizes = gangs
	}

	// 3. Take the share of them that is ready in one attempt. Each is requeued until it is ready, or until the run ends.
	// The backoff soon reaches its longest value, which is an hour by default.
	timeout := time.Duration(c.PodsReady.Timeout)
	mostAttempts := leastRunTime(c) / float64(c.PodsReady.Timeout+c.PodsReady.BackoffMax)
	var ready, all, requeues float64
	for _, pods := range sizes {
		share := ShareReady(c.Timing.Start, pods, timeout)
		ready += float64(share * jobsBySize[pods])
		all += jobsBySize[pods]
		requeues += float64(min(1/share, mostAttempts) * jobsBySize[pods])
	}
	return ready < HopelessShare*all && requeues > manyRequeues
}

// OneAttempt keeps a hopeless timeout from stalling a run. It is Kueue's own limit on requeues, with which a job is deactivated at
// its first timeout. A run stores it with its scenario, so a repetition has it too.
func OneAttempt() file.Override {
	limit, _ := file.Set("the limit on requeues", file.RequeueLimitPath, "0") // a constant that is valid
	return limit
}

// StallsOnTimeout reports whether the timeout is hopeless, and one of the scenario's policies obeys it.
func (s *Scenario) StallsOnTimeout() bool {
	obeysTimeout := func(c PolicyChoice) bool { return c.Declaration.New(c.Params).Readiness }
	return slices.ContainsFunc(s.Policies, obeysTimeout) && HasHopelessTimeout(s.Config)
}

// LimitOfRequeues returns nil unless the timeout is hopeless. It then has OneAttempt and a fact that says so, which stops every
// answer if the scenario StallsOnTimeout. Other policies need the limit too, since their steps include Kueue.
func (s *Scenario) LimitOfRequeues() []file.Override {
	if !HasHopelessTimeout(s.Config) {
		return nil
	}
	fact := notice.Fact{Code: notice.FactOneAttempt, Value: file.Duration(s.Config.PodsReady.Timeout).String()}
	if s.StallsOnTimeout() {
		fact.Code = notice.FactHopelessTimeout
	}
	facts, _ := file.Set(file.Generated, "facts", file.BlockOrNull(s.Parsed().Facts.With(fact))) // generated YAML is valid
	return []file.Override{OneAttempt(), facts}
}

// leastRunTime returns the ns for which the jobs keep a run going, if each starts at once or the GPUs are never idle.
func leastRunTime(c *sim.Config) float64 {
	if c.Until > 0 {
		return float64(c.Until)
	}

	var lastEnd int64
	var work float64
	for i := range c.NumJobs() {
		job := c.Job(i)
		lastEnd = max(lastEnd, job.Submit+job.Duration)
		work += float64(float64(job.TotalGPUs()) * float64(job.Duration))
	}
	gpus := max(1, c.Cluster.Capacity()[topology.GPU])
	return max(float64(lastEnd-c.Job(0).Submit), work/float64(gpus))
}

func fewestPods(j *workloads.Job) (pods int32) {
	for _, set := range j.PodSets {
		if set.MinCount > 0 {
			pods += set.MinCount
		} else {
			pods += set.Count
		}
	}
	return pods
}

// ShareReady returns the share of the gangs with some number of pods in which all are ready after some time. It averages the
// log-normal starts of the pods over the uniform initialisation of their job.
func ShareReady(s sim.StartUp, pods int32, elapsed time.Duration) float64 {
	const (
		points    = 1000
		normalP99 = 2.3263478740408408 // in standard deviations
	)
	median := float64(s.Median)
	hasSpread := s.Median > 0 && s.P99 > s.Median

	var sum float64
	for i := range points {
		initialisation := float64(s.InitMin) + float64(s.InitMax-s.InitMin)*(float64(i)+0.5)/points
		left := float64(elapsed) - initialisation
		if hasSpread && left > 0 {
			deviations := normalP99 * math.Log(left/median) / math.Log(float64(s.P99)/median)
			ofOnePod := math.Erfc(-deviations/math.Sqrt2) / 2
			sum += math.Pow(ofOnePod, float64(pods))
		} else if left >= median {
			sum++
		}
	}
	return sum / points
}

// SlowestStartup returns the longest time that the pods of some job take from their binding to their start, as far as the jobs state that.
func (s *Scenario) SlowestStartup() (slowest time.Duration) {
	for i := range s.Config.NumJobs() {
		if s.Config.Template(i).Startup > 0 { // a template has only the sign
			slowest = max(slowest, time.Duration(s.Config.Job(i).Startup))
		}
	}
	return slowest
}
