package sim

import "github.com/gangplan/gangplan/topology"

// budgetStatus counts the pods of admitted jobs that a disruption budget selects.
type budgetStatus struct{ expected, ready int32 }

// DisruptionsAllowed returns how many pods the budget with an index in Budgets may lose now.
func (v View) DisruptionsAllowed(budget int32) int32 {
	s := v.e.budgets[budget]
	return v.e.cfg.Budgets[budget].Allowed(s.expected, s.ready)
}

// BudgetsOf returns the indexes in Budgets of those that select a job's pods. As in kube-scheduler,
// an empty selector matches no pod, and a pod without labels matches no budget.
func (v View) BudgetsOf(j int32) []int32 {
	if v.State(j) == Admitted {
		return v.e.jobs[j].budgets
	}
	return v.e.matchBudgets(j)
}

func (w *clusterState) matchBudgets(j int32) (budgets []int32) {
	for i := range w.cfg.Budgets {
		b, job := &w.cfg.Budgets[i], w.template(j)
		if len(b.Of.Match) > 0 && len(job.Labels) > 0 && b.Namespace == job.Namespace && topology.MatchAll(b.Of.Match, job.Labels) {
			budgets = append(budgets, int32(i))
		}
	}
	return budgets
}

func (w *clusterState) countInBudgets(budgets []int32, expected, ready int32) {
	for _, b := range budgets {
		w.budgets[b].expected += expected
		w.budgets[b].ready += ready
	}
}
