package sim

import (
	"math/bits"

	"github.com/gangplan/gangplan/sim/ledger"
)

// WaitCause is why a submitted job does not run: one of the constants, or a converted Reason.
type WaitCause uint8

// The causes that are no Reason.
const (
	WaitStarting    = WaitCause(ReasonNone) // its pods are bound and not all ready
	WaitNeverFits   = WaitCause(len(reasonNames))
	WaitDeactivated = WaitNeverFits + 1
	WaitLoop        = WaitDeactivated + 1 // the engine skips the rounds of its loop of evictions
	WaitUserLimit   = WaitLoop + 1        // see View.IsAtUserLimit; the job may lack nodes too
	NumWaitCauses   = WaitUserLimit + 1
)

// String returns the name of the cause, which for a Reason is that of the Reason.
func (c WaitCause) String() string {
	switch c {
	case WaitStarting:
		return "starting"
	case WaitNeverFits:
		return "never_fits"
	case WaitDeactivated:
		return "deactivated"
	case WaitLoop:
		return "loop"
	case WaitUserLimit:
		return "user_limit"
	}
	return Reason(c).String()
}

// Asking every waiting job at every instant is quadratic in a backlog. The meter does so for
// exactQuestions questions. It then asks one job per step of waiting job-time, where the step is the
// total so far over samplesPerTotal, so the questions grow with the logarithm of the total.
const exactQuestions, samplesPerTotal = 50_000, 4096

// A waitSampler decides which waits are asked about.
type waitSampler struct {
	questions int
	samples   uint64
	total     float64 // job-ns so far
	unsampled float64 // job-ns since the last sample
}

// pass covers a period of some ns in which some jobs wait. Either all their time is counted, or it takes the samples
// that are due, each of which stands for a step of job-ns.
func (s *waitSampler) pass(length int64, jobs int) (step float64, isCounted bool) {
	waited := float64(float64(length) * float64(jobs))
	s.total += waited
	step = s.total / samplesPerTotal
	if s.questions < exactQuestions || float64(length) >= step {
		s.questions += jobs
		return 0, true
	}

	step = min(step, 1<<62)
	for s.unsampled += waited; s.unsampled >= step; s.unsampled -= step {
		s.samples++
	}
	return step, false
}

// waitMeter attributes the waiting time of the window's jobs to causes.
type waitMeter struct {
	jobs    []int32 // that wait
	changed []int32 // jobs that may have begun or ceased to wait in this instant

	waitSampler

	// tentative is the time since the last transition. It is taken back if the run ends there.
	tentative []waitCharge
}

type waitCharge struct {
	sum   *ledger.Uint128
	nanos int64
}

// mayChangeWait makes the meter look at a job at the end of the instant.
func (e *Engine) mayChangeWait(j int32) {
	if e.usage == nil {
		return
	}
	m := &e.usage.waits
	if n := len(m.changed); n == 0 || m.changed[n-1] != j {
		m.changed = append(m.changed, j)
	}
}

// updateWaits ends an instant. It runs before jobs are retired, so every waiting job is live.
func (e *Engine) updateWaits() {
	if e.usage == nil {
		return
	}
	m := &e.usage.waits
	for _, j := range m.changed {
		jb := &e.jobs[j]
		switch waits := e.countsAsWaiting(j); {
		case waits && !jb.usage.waits:
			jb.usage.waits, jb.usage.afterStart = true, jb.firstStart >= 0
			jb.usage.position, jb.usage.since = int32(len(m.jobs)), e.now
			m.jobs = append(m.jobs, j)
		case !waits && jb.usage.waits:
			e.endWait(j)
			last := m.jobs[len(m.jobs)-1]
			m.jobs[jb.usage.position] = last
			e.jobs[last].usage.position = jb.usage.position
			m.jobs = m.jobs[:len(m.jobs)-1]
		case waits && !jb.usage.afterStart && jb.firstStart >= 0: // started and evicted in one instant
			e.endWait(j)
			jb.usage.waits, jb.usage.afterStart, jb.usage.since = true, true, e.now
		}
	}
	m.changed = m.changed[:0]
}

func (e *Engine) countsAsWaiting(j int32) bool {
	jb := &e.jobs[j]
	switch jb.state {
	case Future, Finished, Failed, Cancelled, Held:
		return false
	case Admitted:
		if jb.running || jb.roles != nil && jb.roles.workDone {
			return false
		}
	}
	return !jb.template.Carried && e.window.From <= jb.submit && jb.submit <= e.window.To
}

func (e *Engine) endWait(j int32) {
	u, group := &e.jobs[j].usage, e.usageOf(j)
	waited := ledger.Uint128{Lo: uint64(max(0, e.now-u.since))}
	group.Waited.Add(waited)
	if u.afterStart {
		group.AfterStart.Add(waited)
	}
	u.waits = false
}

// attributeWaits covers the time from now to the next instant.
func (e *Engine) attributeWaits(to int64) {
	if e.usage == nil || to <= e.now {
		return
	}
	m := &e.usage.waits
	if e.lastTransition == e.now {
		m.tentative = m.tentative[:0]
	}
	if len(m.jobs) == 0 {
		return
	}

	samplesBefore := m.samples
	step, isCounted := m.pass(to-e.now, len(m.jobs))
	if isCounted {
		for _, j := range m.jobs {
			e.countWait(j, to)
		}
	}
	if e.calibration.further.waits != nil {
		e.logWaits(to, samplesBefore, step, isCounted)
		return
	}
	for sample := samplesBefore + 1; sample <= m.samples; sample++ {
		e.chargeWait(e.sumOfSample(sample), int64(step))
	}
}

// sumOfSample returns the sum for the present cause of the waiting job that a sample asks about.
func (e *Engine) sumOfSample(sample uint64) *ledger.Uint128 {
	// Multiples of the golden ratio spread the samples evenly over the list.
	jobs := e.usage.waits.jobs
	position, _ := bits.Mul64(sample*0x9e3779b97f4a7c15, uint64(len(jobs)))
	j := jobs[position]
	return &e.usageOf(j).Sampled[e.waitCause(j)]
}

// countWait attributes all of one job's time from now to the next instant.
func (e *Engine) countWait(j int32, to int64) {
	counted, cause := &e.usageOf(j).Counted, e.waitCause(j)
	end := e.jobs[j].requeueAt
	if cause == WaitCause(ReasonBackoff) && e.now < end && end < to { // no event marks the end of a backoff
		e.chargeWait(&counted[ReasonLatency], to-end)
		to = end
	}
	e.chargeWait(&counted[cause], to-e.now)
}

func (e *Engine) chargeWait(sum *ledger.Uint128, nanos int64) {
	sum.Add(ledger.Uint128{Lo: uint64(nanos)})
	if e.cfg.Until <= 0 && e.activity.arrived == len(e.jobs) {
		e.usage.waits.tentative = append(e.usage.waits.tentative, waitCharge{sum, nanos})
	}
}

func (e *Engine) waitCause(j int32) WaitCause {
	jb := &e.jobs[j]
	if jb.state == Deactivated {
		return WaitDeactivated
	}
	if e.standsStillInRest(j) {
		return WaitLoop
	}
	if jb.state == Queued && !jb.neverFits && e.tx.View.IsAtUserLimit(j) {
		return WaitUserLimit
	}
	switch reason := e.tx.View.Status(j).Reason; {
	case reason == ReasonLatency && e.loops.isResting: // such as a preemptor that the loop never admits
		return WaitLoop
	case reason == ReasonBackoff && e.now >= jb.requeueAt:
		return WaitCause(ReasonLatency)
	case jb.neverFits && reason != ReasonNone && reason != ReasonBackoff:
		return WaitNeverFits
	default:
		return WaitCause(reason)
	}
}

// closeWaits ends all waits at the run's own end.
func (e *Engine) closeWaits() {
	m := &e.usage.waits
	if e.atEnd.rewound {
		for _, charge := range m.tentative {
			charge.sum.Sub(ledger.Uint128{Lo: uint64(charge.nanos)})
		}
	}
	for _, j := range m.jobs {
		e.endWait(j)
	}
}
