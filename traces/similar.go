package traces

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/text"
)

// similarJobs counts the jobs that may have been exported twice, but stay because their rows do not prove it.
type similarJobs struct {
	count     int64
	lacksIDs  bool // some stored row does
	isSettled bool // by inferRepeats
}

// countSimilar counts a job that resembles one of another file, or of a single file that may have been joined.
func (r *reading) countSimilar(j *job) {
	isOneFile := len(r.More) == 0
	mayBeJoined := r.similar.lacksIDs && r.trace.Reordered
	if r.similar.isSettled || isOneFile && !mayBeJoined {
		return
	}
	hash := r.similarityHash(j)
	isSimilar := !r.seen.add(hash)
	if !isOneFile {
		isFirstInFile := r.seen.add(rng.StableID(r.table.Name, int64(hash)))
		isSimilar = isSimilar && isFirstInFile
	}
	if isSimilar {
		r.similar.count++
	}
}

// similarityHash is equal for most copies of a job. With an id, the times need only be near, since an export may
// round them or have another zone.
func (r *reading) similarityHash(j *job) uint64 {
	name, submit, lengths := j.ID, j.Submit/day, uint64(j.Duration/(10*minute))
	if r.similar.lacksIDs {
		name, submit, lengths = j.Tenant, j.Submit, rng.ID2(uint64(j.Duration), uint64(j.RecordedWait))
	}
	return r.withParts(rng.ID2(rng.StableID(name, submit), rng.ID2(lengths, uint64(milliGPUs(j)))))
}

// noteSimilar warns of the similar jobs. Retries and batches explain a few; more in several files stop the answer.
func (r *reading) noteSimilar() {
	const code, fewest = "overlapping-files", 20
	count := r.similar.count
	areMany := count >= fewest && 50*count > r.jobs
	weight := notice.MayReverse
	if areMany {
		weight = notice.StopsAnswer
	}
	switch notes := &r.trace.warnings; {
	case len(r.More) == 0:
		if areMany && 10*count > r.jobs {
			notes.Add(notice.Doubt(code, "%d of %d jobs equal another, and count again for lack of an id", count, r.jobs).
				WithRemedy(": ", "if the file joins exports that overlap, give --columns id=COLUMN"))
		}
	case r.similar.lacksIDs && count > 0:
		notes.Add(notice.Doubt(code, "%s as in another file, and counted again for lack of an id", text.CountOf(int(count), "job is the same", "jobs are the same")).
			WithRemedy(": ", "if the exports overlap, give --columns id=COLUMN").Weighing(weight))
	case areMany:
		notes.Add(notice.Doubt(code, "at least %d of %d jobs count twice, since another file has their id with slightly different values", count, r.jobs).
			WithRemedy("; ", "export all files with the same time zone, precision and names").Weighing(weight))
	}
}
