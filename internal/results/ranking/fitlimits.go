package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file applies the limits of Slurm's accounts and QOS to the use that fit.go divides.

// withinLimits returns some uses as far as the limits allow them, and for each the last limit that has cut it, or nil.
//
// An inner limit applies before an outer one, and cuts all its uses by the same share. A limit that cuts across an earlier one is
// left out. The jobs outside it could fill what the earlier one leaves, and a share of work must not be too high.
func (s supply) withinLimits(uses []metrics.TeamUse) (allowed []metrics.TeamUse, boundBy []*metrics.LimitRoom) {
	allowed, boundBy = slices.Clone(uses), make([]*metrics.LimitRoom, len(uses))
	limits := slices.Clone(s.Limits)
	slices.SortStableFunc(limits, func(a, b metrics.LimitRoom) int { return len(a.Classes) - len(b.Classes) })

	var applied []metrics.LimitRoom
	for _, limit := range limits {
		wanted := gpusOf(lists.Filter(allowed, limit.Covers))
		cutsAcross := func(inner metrics.LimitRoom) bool {
			shared := lists.Filter(inner.Classes, func(class string) bool { return slices.Contains(limit.Classes, class) })
			return 0 < len(shared) && len(shared) < len(inner.Classes)
		}
		if wanted <= limit.GPUs || slices.ContainsFunc(applied, cutsAcross) {
			continue
		}

		applied = append(applied, limit)
		for i := range allowed {
			if limit.Covers(allowed[i]) {
				allowed[i].GPUs *= limit.GPUs / wanted
				boundBy[i] = &limit
			}
		}
	}
	return allowed, boundBy
}

func gpusOf(uses []metrics.TeamUse) float64 {
	return lists.Sum(lists.Map(uses, func(u metrics.TeamUse) float64 { return u.GPUs }))
}

// raises reports whether the jobs of an earlier limit may now use more GPUs.
func (s supply) raises(was metrics.LimitRoom) bool {
	keepsThemBelow := func(is metrics.LimitRoom) bool {
		isOutside := func(class string) bool { return !slices.Contains(is.Classes, class) }
		return is.GPUs <= was.GPUs && (is.HasOwnerOf(was) || !slices.ContainsFunc(was.Classes, isOutside))
	}
	return was.GPUs < s.GPUs && !slices.ContainsFunc(s.Limits, keepsThemBelow)
}

// shortfallOfLimit sums the uses within a limit. had and has are the GPUs of each use before and after the change, and replayed
// has the uses of the replay after it.
func shortfallOfLimit(limit *metrics.LimitRoom, uses, replayed []metrics.TeamUse, had, has []float64) answer.Shortfall {
	t := tallyOfFit{replayed: gpusOf(lists.Filter(replayed, limit.Covers))}
	for i, u := range uses {
		if limit.Covers(u) {
			t.used, t.had, t.has = t.used+u.GPUs, t.had+had[i], t.has+has[i]
		}
	}
	switch {
	case limit.Account == "":
		return t.shortfall(answer.OfQOS, limit.QOS)
	case limit.QOS == "":
		return t.shortfall(answer.OfAccount, limit.Account)
	}
	return t.shortfall(answer.OfAccount, limit.Account+" in QOS "+limit.QOS)
}
