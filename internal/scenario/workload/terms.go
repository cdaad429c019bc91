package workload

import (
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// maxWeight is Kubernetes' bound on the weight of a preferred term.
const maxWeight = 100

// setTerms reads a job's labels, pod affinity and spread constraints. Levels are checked here because
// they do not depend on the policy.
func setTerms(p decode.Path, j *file.Job, to *workloads.Job, cluster *clusters.Cluster, r *stage.Report) {
	to.Namespace, to.Labels = j.Namespace, j.Labels
	to.NoPreempt = stage.Enum(r, p.To("preemptionPolicy"), j.PreemptionPolicy, []string{"PreemptLowerPriority", "Never"}, false, true)
	to.Affinity = podTerms(p.To("podAffinity"), j.PodAffinity, cluster, r)
	to.AntiAffinity = podTerms(p.To("podAntiAffinity"), j.PodAntiAffinity, cluster, r)
	to.Spread = spreadsOf(p, j.Spread, cluster, r)
}

func spreadsOf(p decode.Path, given []file.Spread, cluster *clusters.Cluster, r *stage.Report) (list []workloads.SpreadConstraint) {
	for i := range given {
		list = append(list, spreadOf(p.To("topologySpreadConstraints", i), &given[i], cluster, r))
	}
	return list
}

func spreadOf(p decode.Path, s *file.Spread, cluster *clusters.Cluster, r *stage.Report) workloads.SpreadConstraint {
	cluster.CheckLevel(p.To("level"), s.Level, r)
	out := workloads.SpreadConstraint{Level: s.Level, MaxSkew: max(1, s.MaxSkew), MinDomains: s.MinDomains,
		Soft:     stage.Enum(r, p.To("whenUnsatisfiable"), s.WhenUnsatisfiable, []string{"DoNotSchedule", "ScheduleAnyway"}, false, true),
		AllNodes: stage.Enum(r, p.To("nodeAffinityPolicy"), s.NodeAffinityPolicy, []string{"Honor", "Ignore"}, false, true),
		Taints:   stage.Enum(r, p.To("nodeTaintsPolicy"), s.NodeTaintsPolicy, []string{"Ignore", "Honor"}, false, true)}
	if s.LabelSelector != nil {
		out.Of = &workloads.PodSelector{Match: labelSelector(p.To("labelSelector"), s.LabelSelector, r)}
	}
	if out.MinDomains > 0 && out.Soft {
		r.Fail(p.To("minDomains"), "expected DoNotSchedule beside it")
	}
	return out
}

func podTerms(p decode.Path, given []file.PodTerm, cluster *clusters.Cluster, r *stage.Report) (terms []workloads.PodTerm) {
	for i, t := range given {
		cluster.CheckLevel(p.To(i, "level"), t.Level, r)
		if t.Weight > maxWeight {
			r.Fail(p.To(i, "weight"), "%d: expected at most %d, or no weight for a term that is required", t.Weight, maxWeight)
		}
		out := workloads.PodTerm{Level: t.Level, Weight: t.Weight}
		switch {
		case t.LabelSelector != nil:
			out.Of = &workloads.PodSelector{Namespaces: t.Namespaces, Match: labelSelector(p.To(i, "labelSelector"), t.LabelSelector, r)}
		case t.Namespaces != nil:
			r.Fail(p.To(i, "namespaces"), "expected labelSelector beside it: without one the term selects the job's own pods")
		}
		terms = append(terms, out)
	}
	return terms
}

func labelSelector(p decode.Path, s *file.LabelSelector, r *stage.Report) []topology.Requirement {
	list := podsets.Equalities(s.MatchLabels)
	for i, e := range s.MatchExpressions {
		at := p.To("matchExpressions", i)
		if e.Operator == "Gt" || e.Operator == "Lt" {
			r.Fail(at.To("operator"), "%s: labels of pods are compared with In, NotIn, Exists or DoesNotExist only", e.Operator)
			continue
		}
		if q, ok := requirementOf(at, &e, r); ok {
			list = append(list, q)
		}
	}
	return list
}

// ResolveBudgets reads podDisruptionBudgets.
func ResolveBudgets(given []file.Budget, r *stage.Report) (budgets []workloads.Budget) {
	for i := range given {
		b, p := &given[i], decode.At("podDisruptionBudgets", i)
		kind, ok := r.OneOf(p, []string{"minAvailable", "maxUnavailable"}, b.MinAvailable != nil, b.MaxUnavailable != nil)
		if !ok {
			continue
		}
		out := workloads.Budget{Name: b.Name, Namespace: b.Namespace, UseMax: kind == "maxUnavailable",
			Of: workloads.PodSelector{Match: labelSelector(p.To("selector"), b.Selector, r)}}
		if n := int32(file.Or(b.MinAvailable, file.Or(b.MaxUnavailable, 0))); n < 0 {
			out.N, out.Percent = -n, true
		} else {
			out.N = n
		}
		budgets = append(budgets, out)
	}
	return budgets
}
