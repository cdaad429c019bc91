package scenario

import (
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// maxWeight is Kubernetes' bound on the weight of a preferred term.
const maxWeight = 100

// terms reads a job's labels, pod affinity and spread constraints. Levels are checked here because
// they do not depend on the policy.
func (r *resolver) terms(p decode.Path, j *file.Job, to *workloads.Job) {
	to.Namespace, to.Labels = j.Namespace, j.Labels
	to.NoPreempt = enum(r, p.To("preemptionPolicy"), j.PreemptionPolicy, []string{"PreemptLowerPriority", "Never"}, false, true)
	to.Affinity = r.podTerms(p.To("podAffinity"), j.PodAffinity)
	to.AntiAffinity = r.podTerms(p.To("podAntiAffinity"), j.PodAntiAffinity)
	to.Spread = r.spreads(p, j.Spread)
}

func (r *resolver) spreads(p decode.Path, given []file.Spread) (list []workloads.SpreadConstraint) {
	for i := range given {
		list = append(list, r.spread(p.To("topologySpreadConstraints", i), &given[i]))
	}
	return list
}

func (r *resolver) spread(p decode.Path, s *file.Spread) workloads.SpreadConstraint {
	r.checkLevel(p.To("level"), s.Level)
	out := workloads.SpreadConstraint{Level: s.Level, MaxSkew: max(1, s.MaxSkew), MinDomains: s.MinDomains,
		Soft:     enum(r, p.To("whenUnsatisfiable"), s.WhenUnsatisfiable, []string{"DoNotSchedule", "ScheduleAnyway"}, false, true),
		AllNodes: enum(r, p.To("nodeAffinityPolicy"), s.NodeAffinityPolicy, []string{"Honor", "Ignore"}, false, true),
		Taints:   enum(r, p.To("nodeTaintsPolicy"), s.NodeTaintsPolicy, []string{"Ignore", "Honor"}, false, true)}
	if s.LabelSelector != nil {
		out.Of = &workloads.PodSelector{Match: r.labelSelector(p.To("labelSelector"), s.LabelSelector)}
	}
	if out.MinDomains > 0 && out.Soft {
		r.fail(p.To("minDomains"), "expected DoNotSchedule beside it")
	}
	return out
}

func (r *resolver) podTerms(p decode.Path, given []file.PodTerm) (terms []workloads.PodTerm) {
	for i, t := range given {
		r.checkLevel(p.To(i, "level"), t.Level)
		if t.Weight > maxWeight {
			r.fail(p.To(i, "weight"), "%d: expected at most %d, or no weight for a term that is required", t.Weight, maxWeight)
		}
		out := workloads.PodTerm{Level: t.Level, Weight: t.Weight}
		switch {
		case t.LabelSelector != nil:
			out.Of = &workloads.PodSelector{Namespaces: t.Namespaces, Match: r.labelSelector(p.To(i, "labelSelector"), t.LabelSelector)}
		case t.Namespaces != nil:
			r.fail(p.To(i, "namespaces"), "expected labelSelector beside it: without one the term selects the job's own pods")
		}
		terms = append(terms, out)
	}
	return terms
}

func (r *resolver) labelSelector(p decode.Path, s *file.LabelSelector) []topology.Requirement {
	list := selector(s.MatchLabels)
	for i, e := range s.MatchExpressions {
		at := p.To("matchExpressions", i)
		if e.Operator == "Gt" || e.Operator == "Lt" {
			r.fail(at.To("operator"), "%s: labels of pods are compared with In, NotIn, Exists or DoesNotExist only", e.Operator)
			continue
		}
		if q, ok := r.requirement(at, &e); ok {
			list = append(list, q)
		}
	}
	return list
}

func (r *resolver) resolveBudgets() {
	for i := range r.Budgets {
		b, p := &r.Budgets[i], decode.At("podDisruptionBudgets", i)
		kind, ok := r.oneOf(p, []string{"minAvailable", "maxUnavailable"}, b.MinAvailable != nil, b.MaxUnavailable != nil)
		if !ok {
			continue
		}
		out := workloads.Budget{Name: b.Name, Namespace: b.Namespace, UseMax: kind == "maxUnavailable",
			Of: workloads.PodSelector{Match: r.labelSelector(p.To("selector"), b.Selector)}}
		if n := int32(file.Or(b.MinAvailable, file.Or(b.MaxUnavailable, 0))); n < 0 {
			out.N, out.Percent = -n, true
		} else {
			out.N = n
		}
		r.out.Config.Budgets = append(r.out.Config.Budgets, out)
	}
}
