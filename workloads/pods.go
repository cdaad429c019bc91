package workloads

import (
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// PodSelector matches pods in Namespaces whose labels meet every requirement. An empty Namespaces
// means the namespace of the pod that has the selector.
type PodSelector struct {
	Namespaces []string               `json:",omitempty"`
	Match      []topology.Requirement `json:",omitempty"`
	None       bool                   `json:",omitempty"` // matches no pod, like a nil selector in Kubernetes
}

// AllNamespaces is the wildcard in PodSelector.Namespaces.
const AllNamespaces = "*"

// Selects reports whether the selector, declared in namespace, matches the pods of j.
func (s *PodSelector) Selects(j *Job, namespace string) bool {
	if len(s.Namespaces) > 0 {
		if !slices.Contains(s.Namespaces, j.Namespace) && !slices.Contains(s.Namespaces, AllNamespaces) {
			return false
		}
	} else if j.Namespace != namespace {
		return false
	}
	return !s.None && topology.MatchAll(s.Match, j.Labels)
}

// PodTerm is a pod affinity or anti-affinity term over the domains of Level. Weight 0 makes it
// required. A nil Of selects the job's own pods.
type PodTerm struct {
	Level  string
	Weight int32
	Of     *PodSelector `json:",omitempty"`
}

// SpreadConstraint bounds the skew of matching pods across the domains of Level. Of selects pods in
// the job's namespace; nil selects the job's own pods. Soft means ScheduleAnyway.
type SpreadConstraint struct {
	Level      string
	MaxSkew    int32
	Soft       bool
	MinDomains int32        `json:",omitempty"` // with fewer domains, the global minimum is 0
	Taints     bool         `json:",omitempty"` // nodeTaintsPolicy Honor: exclude nodes with untolerated taints
	AllNodes   bool         `json:",omitempty"` // nodeAffinityPolicy Ignore: include nodes that fail selector or affinity
	Default    bool         `json:",omitempty"` // a kube-scheduler default, dropped if the cluster lacks the level
	Of         *PodSelector `json:",omitempty"`
}

// Budget is a PodDisruptionBudget. Preemption honours it on a best-effort basis.
type Budget struct {
	Name      string
	Namespace string
	Of        PodSelector
	N         int32 // minAvailable
	Percent   bool  // N is a percentage of the expected pods
	UseMax    bool  // N is maxUnavailable instead
}

// Allowed returns the disruptions allowed for the given numbers of expected and ready pods.
func (b *Budget) Allowed(expected, ready int32) int32 {
	n := b.N
	if b.Percent { // rounded up, as Kubernetes does for both
		n = int32((int64(n)*int64(expected) + 99) / 100)
	}
	if b.UseMax {
		n = max(0, expected-n)
	}
	return max(0, ready-n)
}
