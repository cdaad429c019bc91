package traces

import (
	"cmp"
	"encoding/json"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/topology"
)

// phillyZone is the time zone of Microsoft's Philly cluster.
const phillyZone = "America/Los_Angeles"

type phillyAttempt struct {
	Start  string                    `json:"start_time"`
	End    string                    `json:"end_time"`
	Detail []struct{ GPUs []string } // by host
}

// readPhillyJSON reads cluster_job_log as the notebook of its authors does: a job has the GPUs of
// its first attempt, and runs from the first start to the last end.
func readPhillyJSON(r *reading) error {
	header := slices.Clone(r.table.Header)
	at, width := tableread.Column(header, "attempts"), len(header)
	widen := func() error {
		r.cells = append(r.cells[:width:width], "", "", "")
		return nil
	}
	return r.mapRewritten(append(header, "start_time", "end_time", "gpus"), widen, func(e *entry) error {
		var attempts []phillyAttempt
		if json.Unmarshal([]byte(cmp.Or(r.cells[at], "[]")), &attempts) != nil {
			return &fieldError{"attempts", "expected a list of objects with start_time, end_time and detail"}
		}
		attempts = slices.DeleteFunc(attempts, func(a phillyAttempt) bool { return tableread.IsMissing(a.Start) })
		if len(attempts) == 0 {
			return neverStarted
		}
		if e.sets = attempts[0].podSets(); e.sets == nil {
			return skip("unknown size")
		}
		r.cells = append(r.cells[:width:width], attempts[0].Start, attempts[len(attempts)-1].End, "")
		err := r.readJob(e)
		if err == nil {
			r.trace.Requeues += int64(len(attempts) - 1)
		}
		return err
	})
}

// podSets returns a pod per host, grouped by size.
func (a *phillyAttempt) podSets() (sets []podSet) {
	for _, host := range a.Detail {
		p := emptyPodSet()
		p.Request[topology.GPU] = int64(len(host.GPUs)) * topology.Milli
		i := slices.IndexFunc(sets, func(s podSet) bool { return s.Request == p.Request })
		if i < 0 {
			if i = len(sets); i > 0 {
				p.Name = "part-" + strconv.Itoa(i)
			}
			sets = append(sets, p)
		}
		sets[i].Count++
	}
	return sets
}
