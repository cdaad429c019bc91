package explain

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/sim"
)

// A jobFate has what the rankings read of a job. Its times are in ns.
type jobFate struct {
	state              sim.JobState
	wait               int64 // negative if the job has not started
	untilEnd           int64 // from when it became eligible to the end of the run
	requeues           int64
	carried, neverFits bool
}

// worst ranks the jobs of a run.
func (q *Question) worst(cfg *sim.Config, replay Replay) (jobs []int32, err error) {
	fates := q.storedFates(cfg)
	if fates == nil {
		r, err := replay(nil)
		if err != nil {
			return nil, err
		}
		fates = fatesOf(r)
	}
	return q.rank(fates), nil
}

// LongestWaits returns the positions of the jobs of a run that have the longest waits, as Question.Worst does.
func LongestWaits(r *sim.Result, top int) []int32 {
	return (&Question{Worst: "wait", Top: top}).rank(fatesOf(r))
}

func (q *Question) rank(fates []jobFate) (jobs []int32) {
	for j, f := range fates {
		hasNoWait := f.carried && q.Worst == "wait"
		if f.state != sim.Future && !hasNoWait {
			jobs = append(jobs, int32(j))
		}
	}
	slices.SortStableFunc(jobs, func(a, b int32) int { return cmp.Compare(q.score(&fates[b]), q.score(&fates[a])) })
	return jobs[:min(q.Top, len(jobs))]
}

// score takes a job that is still waiting to have waited to the end. Those that never fit come last, because their
// verdict already explains them.
func (q *Question) score(f *jobFate) int64 {
	switch {
	case q.Worst == "requeues":
		return f.requeues
	case f.wait >= 0:
		return f.wait
	case f.neverFits || f.state == sim.Failed || f.state == sim.Deactivated:
		return 1
	}
	return f.untilEnd + 1
}

func fatesOf(r *sim.Result) []jobFate {
	fates := make([]jobFate, r.NumJobs())
	for j, row := range r.Rows() {
		fates[j] = jobFate{state: row.State, wait: row.Wait(), untilEnd: r.End - row.Eligible(),
			requeues: int64(row.Requeues), carried: row.Carried, neverFits: row.NeverFits}
	}
	return fates
}

// storedFates returns nil if the run has no table with these columns for the jobs of cfg. A replay then has the same facts.
func (q *Question) storedFates(cfg *sim.Config) []jobFate {
	if q.Stored == nil {
		return nil
	}
	t, unusable := q.Stored.Jobs("state", "wait_ns", "submit_ns", "held_ns", "requeues", "carried", "never_fits")
	if unusable != nil || t.Rows() != cfg.NumJobs() {
		return nil
	}

	const waitColumn = 1
	state, wait, submit, held := t.Strings(0), t.Int64s(waitColumn), t.Int64s(2), t.Int64s(3)
	requeues, carried, neverFits := t.Int64s(4), t.Bools(5), t.Bools(6)
	end := int64(q.Stored.Summary.EndSeconds * 1e9)
	fates := make([]jobFate, t.Rows())
	for j := range fates {
		fates[j] = jobFate{state: rundir.StateNamed(state[j]), wait: wait[j], untilEnd: end - submit[j] - held[j],
			requeues: requeues[j], carried: carried[j], neverFits: neverFits[j]}
		if t.IsNull(waitColumn, j) {
			fates[j].wait = -1
		}
	}
	return fates
}
