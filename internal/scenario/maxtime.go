package scenario

import (
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/slurm"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
)

// assumedRestart is a round guess, which the answer names.
const assumedRestart = file.Duration(10 * time.Minute)

// resolveCap returns nil without maxTime. It ignores a lone restartTime, as in the cell maxTime=none of a sweep.
func resolveCap(f *file.File, r *stage.Report) *hardware.RunCap {
	if f.MaxTime == 0 {
		return nil
	}

	// A run must work for longer than it restarts. Runs of seconds would also take millions of events for a long job.
	restart := file.Or(f.RestartTime, assumedRestart)
	if f.MaxTime < file.ShortestCycle {
		r.Fail(decode.At("maxTime"), "%s: expected at least %s; a number without a unit is seconds", f.MaxTime, file.ShortestCycle)
		return nil
	}
	if f.MaxTime-restart <= restart {
		r.Fail(decode.At("maxTime"), "%s leaves a run less time to work than to restart: expected over twice the restartTime of %s", f.MaxTime, restart)
		return nil
	}

	r.Caveat(notice.WhatIfTerms, "a job that reaches the time limit goes to the back of the queue at once, and loses %s (restartTime). If your users resubmit by hand, the work delay is longer", restart)
	return &hardware.RunCap{Limit: int64(f.MaxTime), Restart: int64(restart)}
}

// noteRefusedTimes points to maxTime if the time limit of a partition refuses jobs, whose users would split them instead.
func noteRefusedTimes(f *file.File, c *sim.Config, r *stage.Report) {
	if f.Slurm == nil || r.Errors.Len() > 0 || !slurm.RefusesLongJobs(f.Slurm, c.DistinctTemplates()) {
		return
	}
	note := notice.Doubt("partition-refuses-long-jobs", "Slurm refuses the jobs that request more than the maxTime of their partition")
	r.Warnings.Add(note.WithRemedy("; ", "to split them instead, give --set maxTime=TIME, and lift that limit with --set 'slurm.partitions[NAME].maxTime=null'"))
}
