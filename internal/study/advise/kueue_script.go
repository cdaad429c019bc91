package advise

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
)

// riskOptions has the option of the script that accepts each kind of risk.
var riskOptions = map[levers.RiskKind]kueuescript.Option{levers.Irreversible: kueuescript.AllowIrreversible, levers.Evicts: kueuescript.AllowEvictions}

const importAdvice = "run `gangplan cluster dump --out dump` and `gangplan cluster import dump --out today`, " +
	"and ask for advice on today/scenario.yaml."

// kueuePlan returns the patches of the advised changes to Kueue. If there are such changes and no script
// can make them, it returns a sentence that says why.
func (a *Answer) kueuePlan() (plan *kueuescript.Plan, whyNone string) {
	edits := slices.DeleteFunc(slices.Clone(a.edits), func(e *levers.Edit) bool { return !e.WritesTo(levers.KueueFile) })
	if len(edits) == 0 || a.InstallsKueue() {
		return nil, ""
	}
	seen := a.advised.Seen()
	isUnseen := func(q file.Queue) bool { return a.advised.SeenQueue(q.Name).Name == "" }
	switch {
	case seen == nil || len(seen.ClusterQueues) == 0:
		return nil, "This scenario does not record the cluster's objects, so the advice is in words. For a script, " + importAdvice
	case len(seen.ClusterQueues) != len(a.advised.File.Queues) || slices.ContainsFunc(a.advised.File.Queues, isUnseen):
		return nil, "The queues of this scenario are not those that the import saw, so the advice is in words. For a script, " + importAdvice
	}

	edits = lists.Filter(edits, func(e *levers.Edit) bool { return e.Patch != nil })
	raisesOthers := a.advised.QuotaGap != nil && slices.ContainsFunc(a.advised.QuotaGap.Amounts(), levers.IsBeyondKueueScript)
	if edits == nil && raisesOthers {
		return nil, "The script cannot change the quota of a Cohort or a borrowingLimit, so the advice is in words."
	}
	if edits == nil {
		return nil, "This scenario does not record where the ClusterQueues have their GPU quotas, so the advice is in words. For a script, " + importAdvice
	}

	plan = &kueuescript.Plan{ClusterUID: seen.ClusterUID}
	for _, e := range edits {
		e.Patch(plan, seen)
		plan.ExpectsNoPreemption = plan.ExpectsNoPreemption || e.ExpectsNoPreemption
		for _, r := range e.Risks {
			plan.Risks = lists.AppendNew(plan.Risks, kueuescript.Risk{Option: riskOptions[r.Kind], Text: r.Text})
		}
	}
	if slices.ContainsFunc(plan.Risks, func(r kueuescript.Risk) bool { return r.Option == kueuescript.AllowEvictions }) {
		plan.ExpectsNoPreemption = false // the script needs that option anyway
	}
	return plan, ""
}

// scriptSentences say what it takes to run the script.
func (a *Answer) scriptSentences() []string {
	plan, whyNone := a.kueuePlan()
	if whyNone != "" {
		return []string{whyNone}
	}
	if plan == nil {
		return nil
	}
	options := ""
	for _, option := range []kueuescript.Option{kueuescript.AllowIrreversible, kueuescript.AllowEvictions} {
		if slices.ContainsFunc(plan.Risks, func(r kueuescript.Risk) bool { return r.Option == option }) {
			options += " " + string(option)
		}
	}
	if a.advised.ManagedAmong(plan.Targets()) != nil {
		options += " --allow-managed"
	}
	if options == "" {
		return nil
	}
	return []string{"The script " + levers.KueueFile + " changes nothing unless it is run with" + options + "."}
}

// kueueScripts returns the script and its undo, or nil for one that does not apply.
func (a *Answer) kueueScripts(comments string) (script, undo []byte) {
	plan, whyNone := a.kueuePlan()
	if plan == nil {
		return kueuescript.Refusal(comments, "This script changes nothing. "+whyNone), nil
	}
	return plan.Script(comments), plan.UndoScript()
}
