package verify

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/testdata"
)

var slurmSitesSuite = Suite{
	Name: "slurm-sites",
	Doc:  "hours of a busy real Slurm with the rules of GPU sites: mean and p90 waits, those of each group, and the effect of a change",
	Run:  recordedSuite(testdata.SlurmSites, (*slurmSiteCase).check),
}

// slurmSiteCase is several recordings of the same jobs. Slurm does not repeat itself, so a figure is compared
// with the range of the recordings. Times are seconds.
type slurmSiteCase struct {
	ID    string            `json:"id"`
	About string            `json:"about"`
	Dump  map[string]string `json:"dump"` // of the first recording, by file name
	Jobs  []slurmSiteJob    `json:"jobs"`
	// Changes are those that were recorded too, with the same jobs.
	Changes []slurmSiteChange `json:"changes"`
}

type slurmSiteJob struct {
	ID      string    `json:"id"`
	Account string    `json:"account"`
	GPUs    int       `json:"gpus"`
	Submit  float64   `json:"submit"` // from the first submission
	Waits   []float64 `json:"waits"`  // from the submission to the first start, in each recording
}

type slurmSiteChange struct {
	Set       map[string]string `json:"set"`        // as for --set
	MeanWaits []float64         `json:"mean_waits"` // of each recording
}

// waitTolerance widens the range of the recordings by a factor, or by some seconds if that is more.
type waitTolerance struct{ factor, seconds float64 }

var (
	meanTolerance  = waitTolerance{1.15, 5}
	p90Tolerance   = waitTolerance{1.25, 5}
	groupTolerance = waitTolerance{1.5, 300}
)

// changeTolerance applies to the relative change of the mean wait.
const changeTolerance = 0.1

func (c *slurmSiteCase) check() (Outcome, error) {
	uneven := func(j slurmSiteJob) bool { return len(j.Waits) == 0 || len(j.Waits) != len(c.Jobs[0].Waits) }
	unrecorded := func(change slurmSiteChange) bool { return len(change.MeanWaits) == 0 }
	if len(c.Jobs) == 0 || slices.ContainsFunc(c.Jobs, uneven) || slices.ContainsFunc(c.Changes, unrecorded) {
		return Outcome{}, errors.New(`expected "jobs" with equally many "waits", and "mean_waits" for each change`)
	}
	simulated, err := c.waits(nil)
	if err != nil {
		return Outcome{}, err
	}

	var misses []string
	compare := func(name string, jobs []int, figure func([]float64) float64, t waitTolerance) []float64 {
		of := func(wait func(job int) float64) float64 { return figure(lists.Map(jobs, wait)) }
		var recorded []float64
		for k := range c.Jobs[0].Waits {
			recorded = append(recorded, of(func(j int) float64 { return c.Jobs[j].Waits[k] }))
		}
		got, least, most := of(func(j int) float64 { return simulated[j] }), slices.Min(recorded), slices.Max(recorded)
		if got < min(least/t.factor, least-t.seconds) || got > max(most*t.factor, most+t.seconds) {
			misses = append(misses, fmt.Sprintf("%s is %.0f s, and %.0f to %.0f s under Slurm", name, got, least, most))
		}
		return recorded
	}
	all, groups := c.groups()
	recordedMeans := compare("the mean wait", all, stats.Mean, meanTolerance)
	compare("the p90 wait", all, p90Wait, p90Tolerance)
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		compare("the mean wait of "+name, groups[name], stats.Mean, groupTolerance)
	}

	for _, change := range c.Changes {
		after, err := c.waits(change.Set)
		if err != nil {
			return Outcome{}, err
		}
		got := stats.Mean(after)/stats.Mean(simulated) - 1
		least := slices.Min(change.MeanWaits)/slices.Max(recordedMeans) - 1
		most := slices.Max(change.MeanWaits)/slices.Min(recordedMeans) - 1
		if !(got >= least-changeTolerance && got <= most+changeTolerance) {
			misses = append(misses, fmt.Sprintf("%v changes the mean wait by %+.0f %%, and by %+.0f to %+.0f %% under Slurm",
				change.Set, 100*got, 100*least, 100*most))
		}
	}
	return outcomeOfMisses(c.ID, Fitted, c.Jobs, misses), nil
}

// groups returns the positions of all jobs, and those of each account and size class.
func (c *slurmSiteCase) groups() (all []int, groups map[string][]int) {
	groups = map[string][]int{}
	for i, j := range c.Jobs {
		size := "more than 8 GPUs"
		switch {
		case j.GPUs <= 1:
			size = "1 GPU"
		case j.GPUs < 8:
			size = "2 to 7 GPUs"
		case j.GPUs == 8:
			size = "8 GPUs"
		}
		account := "the account " + j.Account
		all, groups[size], groups[account] = append(all, i), append(groups[size], i), append(groups[account], i)
	}
	return all, groups
}

// waits returns the simulated wait of each job after some changes. That of a job which never starts is infinite.
func (c *slurmSiteCase) waits(set map[string]string) (waits []float64, err error) {
	var overrides []file.Override
	for _, path := range slices.Sorted(maps.Keys(set)) {
		o, err := file.Set(`"set"`, path, set[path])
		if err != nil {
			return nil, err
		}
		overrides = append(overrides, o)
	}
	simulated, err := (&slurmCase{Dump: c.Dump}).simulate(overrides...)
	if err != nil {
		return nil, err
	}
	for _, j := range c.Jobs {
		wait := math.Inf(1)
		if got := simulated[j.ID]; got != nil && len(got.Starts) > 0 {
			wait = got.Starts[0] - j.Submit
		}
		waits = append(waits, wait)
	}
	return waits, nil
}

func p90Wait(waits []float64) float64 {
	return slices.Sorted(slices.Values(waits))[(9*len(waits)+9)/10-1]
}
