package workload

import (
	"strings"

	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/sim"
)

// firstCopy ends the ID of a job's copy in the first layer of more demand.
const firstCopy = "~2"

// MoveCopied returns the jobs of a log, of which those with a copy among some grown jobs come some ns later, wrapped around within a
// period. If all jobs moved, they would keep their order, so at most half of them do. It returns nil if no job has a copy.
func MoveCopied(logged, grown sim.JobSource, period demand.Arrivals, by int64) *joblist.List {
	isCopied := map[string]bool{}
	for i := range grown.Len() {
		if original, isCopy := strings.CutSuffix(grown.Job(i).ID, firstCopy); isCopy {
			isCopied[original] = true
		}
	}
	movesEverySecond := 2*len(isCopied) > logged.Len()
	length := min(period.Period(), period.SpanIn(demand.Week))

	jobs, copied := &joblist.List{}, 0
	for i := range logged.Len() {
		j := new(logged.Job(i))
		isInPeriod := j.Submit >= period.First && j.Submit-period.First < length
		if isCopied[j.ID] && demand.Arrives(j) && isInPeriod {
			copied++
			if !movesEverySecond || copied%2 == 1 {
				j = movedCopy(j, j.ID, period.First+(j.Submit-period.First+by)%length)
			}
		}
		jobs.Append(j)
	}
	if copied == 0 {
		return nil
	}
	jobs.Sort()
	return jobs
}
