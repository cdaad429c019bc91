package verify

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/stats"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology"
)

var resourceQuotaSuite = Suite{
	Name: "resource-quota",
	Doc:  "repeated runs of gangs in a namespace with a ResourceQuota: starts, held GPU time and gangs that stay incomplete",
	Run:  recordedSuite(testdata.ResourceQuota, (*resourceQuotaCase).check),
}

const (
	resourceQuotaSeeds = 5

	nearStartSeconds   = 6   // from the start in some recorded run
	leastNearStarts    = 0.9 // as a share of a probe's starts
	mixTolerance       = 0.2 // by which the recorded range of a mix's figures is widened
	mostStuckDeviation = 0.5 // in the share of runs that leave a gang incomplete
)

// resourceQuotaCase is a probe of a few jobs, whose starts are compared, or a mix, of which only sums are.
type resourceQuotaCase struct {
	kubeSchedulerCase
	IsProbe bool `json:"probe"`
}

// quotaFigures are those of one run, in seconds. A job that has not started counts as starting at the end of the recording.
type quotaFigures struct {
	starts       []float64 // by job
	meanWait     float64
	heldGPUs     float64 // GPU-seconds
	hasStuckGang bool
}

func (c *resourceQuotaCase) check() (Outcome, error) {
	if c.RecordedUntil <= 0 {
		return Outcome{}, errors.New(`"recorded_until" is missing: expected the seconds up to which the runs are compared`)
	}
	cfg, runs, err := c.simulateSeeds(resourceQuotaSeeds)
	if err != nil {
		return Outcome{}, err
	}
	measure := func(r gangRun) quotaFigures { return r.quotaFigures(cfg, c.RecordedUntil) }
	simulated, recorded := lists.Map(runs, measure), lists.Map(c.Runs, measure)

	misses := missedStuckGangs(simulated, recorded)
	if c.IsProbe {
		misses = append(misses, missedStarts(simulated, recorded)...)
	} else {
		misses = append(misses, missedRange("mean wait", simulated, recorded, func(f quotaFigures) float64 { return f.meanWait })...)
		misses = append(misses, missedRange("held GPU-seconds", simulated, recorded, func(f quotaFigures) float64 { return f.heldGPUs })...)
	}

	return outcomeOfMisses(c.ID, Fitted, recordedFigures, misses), nil
}

func (r gangRun) quotaFigures(cfg *sim.Config, until float64) (f quotaFigures) {
	for j := range cfg.NumJobs() {
		job := cfg.Job(j)
		bound := lists.Filter(r.Pods, func(p boundPod) bool { return p.Job == job.ID })
		running := lists.Filter(bound, func(p boundPod) bool { return p.Running != nil })

		start := until
		if len(running) >= int(job.PodSets[0].Count) {
			start = min(until, slices.Max(lists.Map(running, func(p boundPod) float64 { return *p.Running })))
		} else if len(bound) > 0 {
			f.hasStuckGang = true
		}

		f.starts = append(f.starts, start)
		f.meanWait += (start - float64(job.Submit)/1e9) / float64(cfg.NumJobs())
		for _, p := range bound {
			f.heldGPUs += max(0, start-p.Bound) * float64(job.PodSets[0].Request[topology.GPU]) / topology.Milli
		}
	}
	return f
}

func missedStuckGangs(simulated, recorded []quotaFigures) []string {
	share := func(runs []quotaFigures) float64 {
		stuck := lists.Filter(runs, func(f quotaFigures) bool { return f.hasStuckGang })
		return float64(len(stuck)) / float64(len(runs))
	}
	got, want := share(simulated), share(recorded)
	if math.Abs(got-want) <= mostStuckDeviation {
		return nil
	}
	return []string{fmt.Sprintf("%.0f%% of the runs leave a gang incomplete, recorded %.0f%%", 100*got, 100*want)}
}

func missedStarts(simulated, recorded []quotaFigures) []string {
	near, all := 0, 0
	for _, run := range simulated {
		for j, start := range run.starts {
			all++
			if slices.ContainsFunc(recorded, func(r quotaFigures) bool { return math.Abs(start-r.starts[j]) <= nearStartSeconds }) {
				near++
			}
		}
	}
	if float64(near) >= leastNearStarts*float64(all) {
		return nil
	}
	return []string{fmt.Sprintf("%d of %d starts are within %d s of a recorded one", near, all, nearStartSeconds)}
}

func missedRange(name string, simulated, recorded []quotaFigures, figure func(quotaFigures) float64) []string {
	got := stats.Mean(lists.Map(simulated, figure))
	wanted := lists.Map(recorded, figure)
	least, most := slices.Min(wanted), slices.Max(wanted)
	if (1-mixTolerance)*least <= got && got <= (1+mixTolerance)*most {
		return nil
	}
	return []string{fmt.Sprintf("%s: %.0f, recorded %.0f to %.0f", name, got, least, most)}
}
