package ranking

import (
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// BurstRemedy is an imperative clause that keeps a site from buying nodes for one day of one user.
func BurstRemedy(b *metrics.RecordedBurst) string {
	jobs, share := text.Count(b.Jobs, "job"), " had "+text.Number(100*b.Share, 0)+"% of the real waiting"
	if b.Limit == nil {
		return "do not buy nodes for one burst: " + jobs + " of user " + b.User + share + ", and the others' p95 wait was " + tableprint.Rounded(b.OthersP95Seconds)
	}
	return "limit user " + b.User + " to " + text.Trimmed(b.Limit.GPUs, 3) + " GPUs: their burst of " + jobs + share +
		". The others' p95 wait would be " + fromTo(b.OthersP95Seconds, b.Limit.OthersP95Seconds) + ", and the burst would take longer"
}

// fromTo continues a clause on what a wait would be. The waits are in seconds.
func fromTo(before, after float64) string {
	if tableprint.Rounded(before) == tableprint.Rounded(after) {
		return "still " + tableprint.Rounded(before)
	}
	return tableprint.Rounded(after) + " instead of " + tableprint.Rounded(before)
}
