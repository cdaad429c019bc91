package sweep

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file words the refusal of package size. The table stays, since it describes the simulation.

// refuses reports whether the verdict on a dimension would name a size or a demand that the log cannot support.
func (sp *Space) refuses(d *Dimension) bool {
	return sp.grid.Refusal != nil && (d.Role == SizeRole || d.Role == DemandRole)
}

func (sp *Space) refusalWords() answer.Statement {
	what := "what to buy"
	if sp.sizeAxes() == nil {
		what = "which value meets the target"
	}

	// Without a target, the doubt on the load keeps its own caveat, which has the details.
	refusal := *sp.grid.Refusal
	givesReason := func(n notice.Note) bool { return n.InHeadline() && n.Code == refusal.Doubt }
	hasCaveat := slices.ContainsFunc(slices.Concat(sp.grid.Warnings, sp.grid.Assumptions), givesReason)
	if refusal.Doubt != "" && hasCaveat && !sp.isRefused() {
		refusal.Because = "its load is in doubt"
	}
	return refusal.Statement(what)
}

// isRefused reports whether the refusal is the whole answer. Without a target, the verdicts on the other axes still lead.
func (sp *Space) isRefused() bool {
	return len(sp.targets) > 0 && slices.ContainsFunc(sp.Dimensions, sp.refuses)
}

func (r caveats) refusalNotes() notice.List {
	if !r.isRefused() {
		return nil
	}
	return notice.List{r.grid.Refusal.Note()}
}

// addRefusal gives a brief the remedy, and lets the refusal of a target lead.
func (r briefing) addRefusal(b *answer.Brief) {
	if !slices.ContainsFunc(r.Dimensions, r.refuses) {
		return
	}
	refusal := r.grid.Refusal
	var remedy []string
	if refusal.Remedy != "" {
		remedy = []string{refusal.Remedy + "."}
	}
	if !r.isRefused() {
		// The remedy follows its reason, which is in the headline unless another answer leads.
		reason := slices.IndexFunc(b.Also, func(s answer.Statement) bool { return slices.Equal(s.Sentences, r.refusalWords().Sentences) })
		b.Also = slices.Insert(b.Also, reason+1, answer.Statement{Sentences: answer.Remedy.Of(remedy...)})
		return
	}

	words := r.refusalWords()
	others := lists.Filter(b.Sentences, func(s answer.Sentence) bool { return !slices.Contains(words.Sentences, s) })
	b.IsRefusal = true
	b.Sentences = slices.Concat(words.Sentences, answer.Remedy.Of(remedy...))
	b.Also = append(answer.Further(answer.Texts(others)...), b.Also...)
	b.Stated = append(b.Stated, refusal.Note().Code)
	if refusal.Obstacle == size.UnknownLimits {
		b.Stated = append(b.Stated, notice.QueuesPooled)
	}
}
