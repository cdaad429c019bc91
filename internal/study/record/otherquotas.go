package record

import (
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// LeavesModelsUnlimited reports whether the queues of StateQuotas have quotas by GPU model, but not for each team and model.
func LeavesModelsUnlimited(queues []file.Queue) bool {
	return slices.ContainsFunc(queues, func(q file.Queue) bool { return q.GPUModel != "" && q.Unlimited })
}

// CompleteQuotas joins the queues of StateQuotas with the quotas that a log shows. A stated quota wins. The result has the whole
// list in Quotas. It is the zero value if the log adds no quota of a model, or if no shown quota at which jobs waited is left.
func CompleteQuotas(queues []file.Queue, shown notice.Inferred) notice.Inferred {
	found, _ := parseQuotas(shown.Quotas) // nil without any
	evident, _ := parseQuotas(shown.EvidentQuotas())

	var all, waitedAt []string
	addsModel := false
	for _, q := range queues {
		own := lists.Find(found, func(f *Quota) bool { return f.Name == q.Name })
		switch {
		case q.Quota != nil:
			own = &Quota{Name: q.Name, GPUs: float64(*q.Quota.GPU) / topology.Milli}
		case own == nil:
			continue
		case q.GPUModel != "":
			addsModel = true
		}

		entry := groupQuota{name: own.Name, milli: int64(math.Round(own.GPUs * topology.Milli))}
		all = append(all, entry.pair())
		if slices.Contains(evident, *own) {
			waitedAt = append(waitedAt, entry.pair())
		}
	}
	if !addsModel || waitedAt == nil {
		return notice.Inferred{}
	}

	// The order of the queues breaks ties, so it must not depend on which quotas were stated.
	slices.Sort(all)
	slices.Sort(waitedAt)
	complete := notice.Inferred{Quotas: strings.Join(all, ",")}
	if len(waitedAt) < len(all) {
		complete.WaitedAt = strings.Join(waitedAt, ",")
	}
	return complete
}
