package sim

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/workloads"
)

// A logged run time already contains the job's network stalls. This file keeps them from counting twice; see
// hardware.Calibration.

// calibration is the part of an engine that applies a calibration, or records one. At most one of the two is set.
type calibration struct {
	applied, recording *hardware.Calibration
	further            furtherInstants
}

func calibrationOf(cfg *Config) (c calibration, err error) {
	spec := hardware.Of(cfg)
	c.recording = spec.Recording
	if spec.Logged != nil && c.recording == nil {
		c.applied, err = spec.Logged.Calibration(cfg.Seed)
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
		jb.recorded = &recordedProgress{}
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
	jb := &e.jobs[j]
	if jb.recorded == nil {
		return
	}
	e.calibration.recording.Record(jb.stableID, jb.template, jb.recorded.Progress)

	hasLostRate := jb.recorded.rates != nil && jb.recorded.Nanos == 0 && jb.duration > 0 // it gets the mean of its shape
	if hasLostRate {
		e.recordingDiffers()
	}
	if jb.recorded.varies && !e.calibration.recording.DiffersFromRun {
		e.addFurtherInstants(j)
	}
}

// finishRecording gives the rows of the logged jobs the work that the calibration has found for them.
func (e *Engine) finishRecording() {
	recording := e.calibration.recording
	if recording == nil {
		return
	}
	// The jobs that are followed past Until need the calibration, and speeds convert the work of those that have not run.
	differs := recording.DiffersFromRun || e.cfg.Until > 0 || e.pace != nil
	if differs || !e.applyFurtherInstants() {
		e.recordingDiffers()
		return
	}

	e.calibration = calibration{applied: recording}
	written := &Result{Config: e.cfg, rows: e.slots.rows}
	for j := range len(e.jobs) {
		template := e.cfg.Template(j)
		if !hardware.IsLogged(template) {
			continue
		}
		_, logged := e.cfg.times(j)
		_, ideal := e.idealWork(int32(j), logged)
		if ideal == logged {
			continue
		}
		row := written.Row(j)
		row.Work = work(template, ideal)
		bounds, _ := written.BoundsOf(j) // only a run with a fabric has logged jobs
		e.slots.rows.write(int32(j), &row, &bounds)
	}
}
