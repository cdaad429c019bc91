package sim

import (
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
)

// The samples of the waits depend on every instant of a run, and the run that records a calibration learns only
// afterwards which further instants the applying one has. It gets the samples of that run in three steps:
//
//  1. Once the rate of a job has changed, it logs the periods between its instants, and charges no more samples.
//  2. For each period it logs the causes of its own samples. A further instant shortens one step, which makes all later
//     samples a little earlier, so it also logs the causes of those that follow the period closely.
//  3. At the end it splits the periods at the further instants, samples them again, and charges the logged causes.
//
// The runs differ if step 3 needs a cause that the log lacks, or samples a period that was counted.

type waitLog struct {
	start waitSampler // as it was before the first period

	periods periodList
	causes  []loggedCause // in the order of their periods
}

// A loggedCause is the sum that a sample is charged to if it falls in a period.
type loggedCause struct {
	period, sample uint32
	sum            *ledger.Uint128
}

// startWaitLog is step 1.
func (e *Engine) startWaitLog() {
	further := &e.calibration.further
	if e.usage != nil && further.waits == nil {
		further.waits = &waitLog{start: e.usage.waits.waitSampler}
	}
}

// logWaits is step 2. The sampler has passed the period from now until to.
func (e *Engine) logWaits(to int64, samplesBefore uint64, step float64, isCounted bool) {
	further, after := &e.calibration.further, &e.usage.waits
	log := further.waits
	period := log.periods.count
	log.periods.add(waitPeriod{from: e.now, to: to, jobs: len(after.jobs), isCounted: isCounted, keepsStale: !e.arrivalIsDue()})
	if e.claimsUntil < to { // from then on, stale events make instants too
		further.latePeriods = append(further.latePeriods, [2]int64{e.claimsUntil, to})
	}
	if isCounted {
		return
	}

	last := after.samples + uint64(after.unsampled/step+sampleLead(period))
	for sample := samplesBefore + 1; sample <= last; sample++ {
		log.causes = append(log.causes, loggedCause{period, uint32(sample), e.sumOfSample(sample)})
	}
}

// sampleLead returns by how many steps the samples of a period may come earlier. The more periods a run has, the fewer
// samples each takes, and the less one further instant moves them.
func sampleLead(period uint32) float64 {
	const least, most = 1.0 / 32, 4
	return min(max(least, samplesPerTotal/float64(period+1)), most)
}

// resample is step 3. The finishes are sorted by time. It returns false if the runs differ.
func (l *waitLog) resample(finishes []furtherFinish) bool {
	sampler, causes := l.start, l.causes
	for i, p := range l.periods.all {
		n := 0
		for n < len(causes) && causes[n].period == i {
			n++
		}
		own := causes[:n]
		causes = causes[n:]

		for ; len(finishes) > 0 && finishes[0].at < p.to; finishes = finishes[1:] {
			f := finishes[0]
			makesInstant := f.at > p.from && (!f.isStale || p.keepsStale)
			if !makesInstant {
				continue
			}
			head := p
			head.to, p.from = f.at, f.at
			if !sampler.chargeLogged(head, own) {
				return false
			}
		}
		if !sampler.chargeLogged(p, own) {
			return false
		}
	}
	return true
}

// chargeLogged passes a period or a part of it. It returns false if the period's causes do not suffice for that.
func (s *waitSampler) chargeLogged(p waitPeriod, causes []loggedCause) bool {
	first := s.samples + 1
	step, isCounted := s.pass(p.to-p.from, p.jobs)
	for sample := first; sample <= s.samples; sample++ {
		at := slices.IndexFunc(causes, func(c loggedCause) bool { return uint64(c.sample) == sample })
		if at < 0 {
			return false
		}
		causes[at].sum.Add(ledger.Uint128{Lo: uint64(step)})
	}
	return isCounted == p.isCounted
}
