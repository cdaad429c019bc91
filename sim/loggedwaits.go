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
//  3. Once no unknown further instant can lie in some periods, it splits them at the known ones, samples them again,
//     charges the logged causes, and forgets them.
//
// The runs differ if step 3 needs a cause that the log lacks, or samples a period that was counted.

type waitLog struct {
	sampler waitSampler // of the applying run, before the first period that is left

	periods periodList
	causes  []loggedCause // in the order of their periods

	resampledAt uint32 // the count of the periods then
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
		further.waits = &waitLog{sampler: e.usage.waits.waitSampler}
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

// periodsPerResampling spreads the cost of finding the periods that are ready for step 3.
const periodsPerResampling = 1024

// resampleKnownPeriods keeps the log short. It returns false if the runs differ.
func (e *Engine) resampleKnownPeriods() bool {
	further := &e.calibration.further
	log := further.waits
	if log == nil || log.periods.count < log.resampledAt+periodsPerResampling {
		return true
	}
	log.resampledAt = log.periods.count

	// The applying run expects no finish before a job could have done its work so far at its highest rate.
	known := e.now
	for _, j := range further.varied {
		jb := &e.jobs[j]
		p := jb.recorded
		if jb.running {
			p = jb.recordedUntil(e.now)
		}
		least, _ := p.Work.CeilDiv(p.highestRate) // it is less than the time that the job has run
		known = min(known, p.rates[0].from+least-1)
	}
	further.sortFinishes()
	return log.resample(further.finishes, known)
}

// sampleLead returns by how many steps the samples of a period may come earlier. The more periods a run has, the fewer
// samples each takes, and the less one further instant moves them.
func sampleLead(period uint32) float64 {
	const least, most = 1.0 / 32, 4
	return min(max(least, samplesPerTotal/float64(period+1)), most)
}

// resample is step 3 for periods that end by a time. The finishes are sorted by time. It returns false if the runs differ.
func (l *waitLog) resample(finishes []furtherFinish, until int64) bool {
	return l.periods.take(until, func(i uint32, p waitPeriod) bool {
		n := 0
		for n < len(l.causes) && l.causes[n].period == i {
			n++
		}
		own := l.causes[:n]
		l.causes = l.causes[n:]

		for ; len(finishes) > 0 && finishes[0].at < p.to; finishes = finishes[1:] {
			f := finishes[0]
			makesInstant := f.at > p.from && (!f.isStale || p.keepsStale)
			if !makesInstant {
				continue
			}
			head := p
			head.to, p.from = f.at, f.at
			if !l.sampler.chargeLogged(head, own) {
				return false
			}
		}
		return l.sampler.chargeLogged(p, own)
	})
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
