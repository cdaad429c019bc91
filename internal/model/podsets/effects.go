package podsets

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// TermEffects finds the inter-pod constraints that can neither exclude nor prefer a node in a run.
// A pod with constraints is retried on other events than one without, and waits for other reasons,
// so these must be dropped if they are to change no result.
type TermEffects struct {
	cluster  *topology.Cluster
	jobs     int
	template func(job int32) *workloads.Job

	pruned   map[*workloads.Job]*workloads.Job
	labelled []*workloads.Job    // see labelledPods
	largest  *topology.Resources // the most that a node has of each resource; nil until needed
	selects  map[string]bool     // by namespace and selector: whether it matches any pod
}

// NewTermEffects returns the TermEffects for a number of jobs, whose templates it reads on demand.
func NewTermEffects(c *topology.Cluster, jobs int, template func(job int32) *workloads.Job) *TermEffects {
	return &TermEffects{cluster: c, jobs: jobs, template: template,
		pruned: map[*workloads.Job]*workloads.Job{}, selects: map[string]bool{}}
}

// Prune returns a template without the constraints that have no effect, the same for each call.
func (e *TermEffects) Prune(j *workloads.Job) *workloads.Job {
	if !j.HasTerms() {
		return j
	}
	if known := e.pruned[j]; known != nil {
		return known
	}
	out, keepRequired := *j, e.affinityExcludes(j)
	all := e.prune(j, workloads.Terms{Affinity: j.Affinity, AntiAffinity: j.AntiAffinity, Spread: j.Spread}, keepRequired)
	out.Affinity, out.AntiAffinity, out.Spread = all.Affinity, all.AntiAffinity, all.Spread
	out.PodSets = slices.Clone(j.PodSets)
	for i := range out.PodSets {
		if t := out.PodSets[i].Terms; t != nil {
			out.PodSets[i].Terms = OrNil(e.prune(j, *t, keepRequired))
		}
	}
	e.pruned[j] = &out
	return &out
}

func (e *TermEffects) prune(j *workloads.Job, t workloads.Terms, keepRequiredAffinity bool) workloads.Terms {
	prefers := func(term *workloads.PodTerm) bool { return !e.hasOneDomain(term.Level) && e.selectsAny(term.Of, j) }
	t.Affinity = filter(t.Affinity, func(term *workloads.PodTerm) bool {
		if term.Weight == 0 {
			return keepRequiredAffinity
		}
		return prefers(term)
	})
	t.AntiAffinity = filter(t.AntiAffinity, func(term *workloads.PodTerm) bool {
		if term.Of == nil && e.cluster.Level(term.Level) == e.cluster.HostLevel() && !e.mayShareHost(j) {
			return false
		}
		if term.Weight == 0 {
			return e.selectsAny(term.Of, j)
		}
		return prefers(term)
	})
	t.Spread = filter(t.Spread, func(c *workloads.SpreadConstraint) bool {
		allowsAllPods := !c.Soft && c.Of == nil && c.MaxSkew >= j.Pods()
		hasNoSkew := e.hasOneDomain(c.Level) && c.MinDomains <= 1
		return !allowsAllPods && !hasNoSkew && e.selectsAny(c.Of, j)
	})
	return t
}

// affinityExcludes reports whether a job's required affinity can exclude a node. A pod must match all
// required terms to count for one of them, so they are kept or dropped together.
func (e *TermEffects) affinityExcludes(j *workloads.Job) bool {
	terms := j.Affinity
	for i := range j.PodSets {
		if t := j.PodSets[i].Terms; t != nil {
			terms = slices.Concat(terms, t.Affinity)
		}
	}
	return slices.ContainsFunc(terms, func(t workloads.PodTerm) bool {
		return t.Weight == 0 && (t.Of != nil || !e.hasOneDomain(t.Level))
	})
}

// mayShareHost reports whether the resources of some node could hold two pods of a job. Even a job of
// one pod can have two, while a replacement waits for the end of the first.
func (e *TermEffects) mayShareHost(j *workloads.Job) bool {
	if e.largest == nil {
		e.largest = new(topology.Resources)
		for i := range e.cluster.Nodes {
			for r, amount := range e.cluster.Nodes[i].Allocatable {
				e.largest[r] = max(e.largest[r], amount)
			}
		}
	}
	for r, most := range e.largest {
		isSmall := func(s workloads.PodSet) bool { return s.Request[r] <= most/2 }
		if !slices.ContainsFunc(j.PodSets, isSmall) {
			return false
		}
	}
	return true
}

func (e *TermEffects) hasOneDomain(level string) bool {
	first, last := e.cluster.DomainsAt(e.cluster.Level(level))
	return last-first == 1
}

// selectsAny reports whether a job's selector matches a pod of any job. nil selects its own pods.
func (e *TermEffects) selectsAny(s *workloads.PodSelector, owner *workloads.Job) bool {
	if s == nil || s.Selects(owner, owner.Namespace) && !hasOwnLabels(owner) {
		return true
	}
	key := fmt.Sprintf("%q %+v", owner.Namespace, *s)
	found, known := e.selects[key]
	if !known {
		found = slices.ContainsFunc(e.labelledPods(), func(pods *workloads.Job) bool { return s.Selects(pods, owner.Namespace) })
		e.selects[key] = found
	}
	return found
}

func hasOwnLabels(j *workloads.Job) bool {
	return slices.ContainsFunc(j.PodSets, func(s workloads.PodSet) bool { return s.Terms != nil && len(s.Terms.Labels) > 0 })
}

// labelledPods returns one job for each namespace and set of labels that pods have.
func (e *TermEffects) labelledPods() []*workloads.Job {
	if e.labelled != nil {
		return e.labelled
	}
	templates, texts := map[*workloads.Job]bool{}, map[string]bool{}
	for j := range int32(e.jobs) {
		job := e.template(j)
		if templates[job] {
			continue
		}
		templates[job] = true
		for i := range job.PodSets {
			labels := job.LabelsOf(i)
			text := fmt.Sprintf("%q %q", job.Namespace, labels) // fmt sorts the keys
			if !texts[text] {
				texts[text] = true
				e.labelled = append(e.labelled, &workloads.Job{Namespace: job.Namespace, Labels: labels})
			}
		}
	}
	return e.labelled
}
