package stuck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// toldKinds divides the kinds into those that get a passage and the rest.
func (r *Report) toldKinds(most int) (told, rest []Kind) {
	kinds := r.Kinds()
	chosen := lists.Filter(r.Named, func(i int) bool { return slices.ContainsFunc(kinds, func(k Kind) bool { return k.Told == i }) })
	chosen = chosen[:min(most, len(chosen))]
	for _, k := range kinds {
		if slices.Contains(chosen, k.Told) {
			told = append(told, k)
		} else {
			rest = append(rest, k)
		}
	}
	return told, rest
}

// total returns the sentence that ends the passage of a kind, or nil for a single job.
func (r *Report) total(k Kind, rest []Kind) []string {
	if k.Jobs <= 1 {
		return nil
	}
	jobs := text.Count(k.Jobs, "job")
	if r.mayHaveMore(k, rest) {
		jobs = "At least " + jobs
	}
	if k.GPUs > 0 {
		jobs += " (" + r.Waits[k.Told].devices(k.GPUs) + ")"
	}
	return []string{jobs + " wait in this way."}
}

// mayHaveMore reports whether some jobs whose cause is still open may belong to a told kind.
func (r *Report) mayHaveMore(k Kind, rest []Kind) bool {
	told := r.Waits[k.Told]
	return slices.ContainsFunc(rest, func(other Kind) bool {
		g := r.Waits[other.first]
		switch {
		case g.Obstacles != nil || g.IsReasonUnmodelled:
			return false
		case g.UnderSlurm != nil:
			return g.Cause == Pending && g.Reason == told.Reason
		}
		return g.AwaitsScheduler() && !g.LacksRoom() && g.Demand.Queue == told.Demand.Queue
	})
}

// countByReason words the kinds that get no passage, the most frequent reason first.
func (r *Report) countByReason(rest []Kind) string {
	const mostReasons = 8
	reasonOf := func(k Kind) string { return r.Waits[k.first].shortReason() }
	jobsOf := func(kinds []Kind) int { return lists.Sum(lists.Map(kinds, func(k Kind) int { return k.Jobs })) }
	withCount := func(reason string, kinds []Kind) string {
		return reason + " (" + text.Number(float64(jobsOf(kinds)), 0) + ")"
	}

	groups := lists.GroupBy(rest, reasonOf)
	slices.SortStableFunc(groups, func(a, b []Kind) int { return cmp.Compare(jobsOf(b), jobsOf(a)) })
	counts := lists.Map(groups, func(same []Kind) string { return withCount(reasonOf(same[0]), same) })
	if len(groups) > mostReasons {
		counts = append(counts[:mostReasons], withCount("other reasons", slices.Concat(groups[mostReasons:]...)))
	}
	return fmt.Sprintf("%s waited for over %.0f minutes: %s.",
		text.CountOf(jobsOf(rest), "more job has", "more jobs have"), grace.Minutes(), text.OneLine(text.List(counts)))
}

// shortReason is Slurm's reason, or else the cause in a few words.
func (g Gang) shortReason() string {
	switch {
	case g.UnderSlurm != nil && g.Reason != "":
		reason, _, _ := strings.Cut(g.Reason, ",") // the names of nodes may follow
		return reason
	case g.isInRequeueLoop():
		return "requeued"
	case g.IsReasonUnmodelled:
		return "refused by the scheduler"
	case g.Never != nil:
		return "can never start"
	case g.Cause == unexplained: // the model of the scheduler may know more
		return string(Unscheduled)
	}
	return strings.ReplaceAll(string(g.Cause), "-", " ")
}
