package sweep

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// loopNotes returns the notes on loops of evictions. A lasting loop stops the answer if an advised setup has it. So does a loop of
// the base if the answer buys nodes, because a setting ends that loop for free.
func (r caveats) loopNotes() notice.List {
	base, advised := &r.Base.Candidate, r.Answer()
	switch {
	case base.Loop().IsLasting() && r.Chosen.CostsMoreThan(base) && r.recommended() == nil:
		advised = base
	case r.named != nil && r.named.Loop().IsLasting() && !advised.Loop().IsLasting():
		advised = &r.named.Candidate
	}

	// The cells have no remedies. The recommendation has one for today's cluster.
	var remedy *metrics.LoopRemedy
	if recommendation := r.recommendation(); recommendation != nil && r.recommendsForBase() {
		isRecommended := advised.Runs[0] == base.Runs[0]
		if recommended := r.recommended(); recommended != nil {
			isRecommended = advised.Runs[0] == recommended.Runs[0]
		}
		if isRecommended {
			remedy = recommendation.LoopRemedy
		}
	}
	return ranking.LoopNotesAmong(candidatesOf(r.Shown()), advised, base, remedy)
}
