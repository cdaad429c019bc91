package sim

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/workloads"
)

// A logged run time already contains the job's network stalls. This file keeps them from counting twice; see
// hardware.Calibration.

// calibration is the part of an engine that applies a calibration, or records one. At most one field is set.
type calibration struct{ applied, recording *hardware.Calibration }

func calibrationOf(cfg *Config) (c calibration, err error) {
	spec := hardware.Of(cfg)
	c.recording = spec.Recording
	if spec.Calibrate != nil && c.recording == nil {
		c.applied, err = spec.Calibrate(cfg.Seed, nil)
	}
	return c, err
}

// idealWork returns the work of a job with a duration of the Config, in 2^-32 ns and rounded up to ns.
func (e *Engine) idealWork(j int32, duration int64) (work ledger.Uint128, ns int64) {
	applied := e.calibration.applied
	if applied == nil || duration >= workloads.MaxTime || !hardware.IsLogged(e.template(j)) {
		return ledger.Shl32(duration), duration
	}
	work = applied.IdealWork(e.stableID(j), e.template(j), duration)
	ns, _ = work.CeilDiv(fullSpeed)
	return work, ns
}

// giveWork starts the progress of a job that arrives. The fraction of a ns matters: only with it does the logged
// cluster repeat the run that was recorded, tie by tie.
func (e *Engine) giveWork(j int32) {
	jb := &e.jobs[j]
	jb.remaining, jb.duration = e.idealWork(j, jb.duration)
	jb.safe = jb.remaining
	if e.calibration.recording != nil && hardware.IsLogged(jb.template) {
		jb.recorded = &hardware.Progress{}
	}
}

// workRate returns the rate at which a job's remaining work falls. A job that is being recorded takes its duration.
func (jb *job) workRate() uint64 {
	if jb.recorded != nil {
		return fullSpeed
	}
	return jb.rate
}

// recordProgress hands over what a job did, when it ends or the run does.
func (e *Engine) recordProgress(j int32) {
	if jb := &e.jobs[j]; jb.recorded != nil {
		e.calibration.recording.Record(jb.stableID, jb.template, *jb.recorded)
	}
}
