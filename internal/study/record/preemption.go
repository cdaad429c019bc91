package record

import (
	"maps"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/internal/model/tier"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file says what the recorded attempts of a log show of preemption.

const (
	// A log shows preemption from this number of preempted attempts, if they held this share of its GPU time. Fewer are strays.
	fewestPreemptions, leastPreemptedShare = 10, 0.005
	// leastVictimRate is how often the jobs of a lower tier are preempted at least, relative to the average job.
	leastVictimRate = 0.1
)

// Preemptions sums up the preempted attempts of a log.
type Preemptions struct {
	Count int
	Final int // those after which their job never ran again

	discarded, held, heldByAll float64 // milli-GPU x ns
}

// PreemptionsOf reads the attempts of a scenario's log.
func PreemptionsOf(s *scenario.Scenario) (p Preemptions) {
	if len(s.Recorded().Interrupted) == 0 {
		return p
	}

	for i := range s.Config.NumJobs() {
		j := s.Config.Job(i)
		var last recorded.Attempt
		for a := range s.Recorded().AttemptsOf(&j) {
			held := float64(float64(a.GPUs) * float64(a.Length))
			p.heldByAll += held
			last = a
			if a.IsPreempted {
				p.Count++
				p.held += held
				p.discarded += float64(float64(a.GPUs) * float64(a.Discarded))
			}
		}

		// The replay takes a last attempt as the job's work, but its preemption has discarded it like any other.
		if last.IsPreempted {
			p.Final++
			p.discarded += float64(float64(last.GPUs) * float64(s.Recorded().Unsaved(last.Length)))
		}
	}
	return p
}

// AreRegular reports whether the preemptions suggest a rule of the site.
func (p Preemptions) AreRegular() bool {
	return p.Count >= fewestPreemptions && p.held >= leastPreemptedShare*p.heldByAll
}

// DiscardedGPUHours is the work that the victims have lost.
func (p Preemptions) DiscardedGPUHours() float64 {
	return p.discarded / topology.Milli / float64(time.Hour)
}

// SparedTiers returns the tiers of which no job was preempted, the highest first. It is nil unless the log shows preemption.
func SparedTiers(s *scenario.Scenario) tier.List {
	if !PreemptionsOf(s).AreRegular() {
		return nil
	}

	hasVictims := map[int32]bool{}
	for j, attempt := range s.Attempts() {
		if attempt.IsPreempted {
			hasVictims[j.Priority] = true
		}
	}
	return lists.Filter(s.Tiers(), func(t tier.Tier) bool { return !hasVictims[t.Priority] })
}

// A LowerTier is the classes, QOS or partitions whose jobs a log shows to be preemptible.
type LowerTier struct {
	Column tier.Column
	Names  []string // sorted
	jobs   int
}

func (t *LowerTier) has(j *workloads.Job) bool { return slices.Contains(t.Names, t.Column.Of(j)) }

// LowerTierOf takes the column that confines the victims to the fewest jobs. It returns nil if none sets them apart, or if they are strays.
func LowerTierOf(s *scenario.Scenario) (lower *LowerTier) {
	if !PreemptionsOf(s).AreRegular() {
		return nil
	}

	fewest := s.Config.NumJobs()
	for _, column := range tier.Columns {
		own := victimsBy(column, s)
		if own.jobs < fewest && !slices.Contains(own.Names, "") {
			lower, fewest = own, own.jobs
		}
	}
	return lower
}

func victimsBy(column tier.Column, s *scenario.Scenario) *LowerTier {
	jobs := map[string]int{}
	for j := range s.Config.Templates() {
		jobs[column.Of(j)]++
	}

	victims, allVictims := map[string]float64{}, 0.0
	for j, attempt := range s.Attempts() {
		if attempt.IsPreempted {
			victims[column.Of(j)]++
			allVictims++
		}
	}

	lower := &LowerTier{Column: column}
	meanRate := allVictims / float64(s.Config.NumJobs())
	for _, name := range slices.Sorted(maps.Keys(jobs)) {
		if victims[name]/float64(jobs[name]) >= leastVictimRate*meanRate {
			lower.Names = append(lower.Names, name)
			lower.jobs += jobs[name]
		}
	}
	return lower
}

func recordedWaitsByPriority(s *scenario.Scenario) map[int32][]float64 {
	return recordedWaitsBy(s, func(job int) int32 { return s.Config.Template(job).Priority })
}

// recordedTiers is nil unless the jobs form tiers.
func recordedTiers(s *scenario.Scenario) *metrics.TierFigures {
	if s.Tiers() == nil {
		return nil
	}

	waits := recordedWaitsByPriority(s)
	if len(waits) < 2 { // the other tiers are those of added jobs
		return nil
	}

	p := PreemptionsOf(s)
	figures := &metrics.TierFigures{Preemptions: float64(p.Count), DiscardedGPUHours: p.DiscardedGPUHours()}
	for _, t := range s.Tiers() {
		if own := waits[t.Priority]; own != nil {
			figures.Waits = append(figures.Waits, metrics.TierWait{Tier: t, P95: new(Statistic("p95", own))})
		}
	}
	return figures
}
