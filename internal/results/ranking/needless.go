package ranking

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// This file decides which parts of a comparison the format brief leaves out.

// NeedlessIn returns what the reader of a table with some rows does not need. It spares the figures that the user has asked
// for, or that a sentence quotes.
func NeedlessIn(rows []*Candidate, wanted ...*Figure) answer.Omission {
	// 1. A figure that the input rules out has only dashes. A comparison of policies says under Assumed that it lacks the network.
	var needless answer.Omission
	figures := lists.Filter(Figures(), func(f *Figure) bool {
		_, isRuledOut := f.RuledOut(rows)
		return isRuledOut && !slices.Contains(wanted, f)
	})
	needless.Columns = lists.Map(figures, func(f *Figure) answer.ColumnID { return f.ID })
	if len(rows) == 0 || comparesPolicies(rows) {
		return needless
	}

	// 2. A batch scheduler has no pods, so it holds no GPUs for them, and requeues only the jobs that something interrupts.
	if rows[0].isBatch() {
		needless.Codes = append(needless.Codes, onWholeNodePods)
		if !slices.Contains(wanted, Idle) && !slices.Contains(wanted, Held) {
			needless.Columns = append(needless.Columns, Held.ID, Idle.ID)
		}
		hasRequeues := slices.ContainsFunc(rows, func(c *Candidate) bool { return c.Amount(metrics.Requeues) > 0 })
		if !hasRequeues && !slices.Contains(wanted, Requeues) {
			needless.Columns = append(needless.Columns, Requeues.ID)
		}
	}

	// 3. Whether the site packs already only matters beside a row that packs, as placement by topology does too.
	if !slices.ContainsFunc(rows, (*Candidate).packs) {
		needless.Codes = append(needless.Codes, notice.MayPack)
	}
	return needless
}

func comparesPolicies(rows []*Candidate) bool {
	return len(lists.GroupBy(rows, (*Candidate).Label)) > 1
}

// AdvisesPacking reports whether one of some notes tells the reader to try packing. A brief then says that pods may be packed already.
func AdvisesPacking(notes notice.List) bool { return notes.Has(packing) }

func (c *Candidate) isBatch() bool { return answer.IsBatch(c.Label()) }

// ownRows returns the rows that have the scheduler of the first step, with or without changes.
func (s *Steps) ownRows() []*Candidate {
	return lists.Filter(s.Rows(), func(c *Candidate) bool { return !s.isOtherScheduler(c) })
}

// BriefQuotesWhatIfs reports whether a sentence of the brief is about a what-if, so that each needs its own figures.
func (s *Steps) BriefQuotesWhatIfs() bool {
	need, _ := s.needOfKueue()
	return len(s.FasterWhatIfs()) > 0 || need != kueueIsNoQuestion
}

// omitFromBrief leaves out the schedulers that the site does not run, unless a sentence speaks for one of them.
func (s *Steps) omitFromBrief(b *answer.Brief) {
	b.MakeDetails(NeedlessIn(s.Rows()))
	if len(s.whatIfs()) == 0 || s.BriefQuotesWhatIfs() {
		return
	}

	own := s.ownRows()
	omitted := NeedlessIn(own)
	omitted.Codes = append(omitted.Codes, onFasterScheduler)
	if hasPlainMeans(own) { // only the omitted rows can have marks
		omitted.Codes = append(omitted.Codes, onMeans)
	}

	if !slices.Equal(QuotaLegend(own), QuotaLegend(s.Rows())) {
		omitted.Codes = append(omitted.Codes, onLooserRules)
	}
	ofOwn := s.Assumed(s.All)
	for _, clause := range s.Assumed(s.withAssumptions()) {
		if !slices.Contains(ofOwn, clause) && clause.Code != "" {
			omitted.Codes = append(omitted.Codes, clause.Code)
		}
	}

	// The figures of the omitted rows must leave no trace, since the command may not have found them.
	if !slices.ContainsFunc(own, (*Candidate).leavesJobsUndone) {
		omitted.Columns = append(omitted.Columns, answer.UndoneColumn)
	}
	if !HasPreemptions(own) {
		omitted.Columns = append(omitted.Columns, Preemptions.ID)
	}
	if s.topologyNeedsCohort(own) == "" {
		omitted.Codes = append(omitted.Codes, needsCohort)
	}

	omitted.Policies = lists.Map(own, (*Candidate).Label)
	b.OtherSchedulers = &omitted
}
