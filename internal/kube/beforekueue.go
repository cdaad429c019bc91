package kube

import (
	"cmp"
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

// BeforeKueue has what a dump shows about the harm that a first Kueue could do, and no replay would show.
type BeforeKueue struct {
	// OtherScheduler is a schedulerName of pods with devices other than kube-scheduler's, or "".
	OtherScheduler string
	// WithClaims is a namespace in which pods get devices from DRA claims, or "".
	WithClaims string
	// LabelledUnfinished and LabelledFinished each name a job with Kueue's label for its queue, or are "". A CronJob never finishes.
	LabelledUnfinished, LabelledFinished string
	// LowestOutside has the lowest priority among the services with GPUs, and the jobs with GPUs that Kueue would not manage. It
	// is nil if there are none.
	LowestOutside *Prioritised
	// Limits has those of the ResourceQuotas. Used is what the pods that belong to no job request.
	Limits []stuck.QuotaLimit
}

// Prioritised is a job or a pod with the priority of its pods.
type Prioritised struct {
	Name     string
	Priority int32
}

// keepFirst keeps the name that sorts first, so that the order of the objects decides nothing.
func keepFirst(kept *string, name string) {
	if name = decode.Printable(name); *kept == "" || name < *kept {
		*kept = name
	}
}

func (b *BeforeKueue) noteOutside(name string, priority int32) {
	own := &Prioritised{decode.Printable(name), priority}
	if lowest := b.LowestOutside; lowest == nil || cmp.Or(cmp.Compare(priority, lowest.Priority), cmp.Compare(own.Name, lowest.Name)) < 0 {
		b.LowestOutside = own
	}
}

// noteQueueLabel records a job that names a queue of Kueue, if a first Kueue would manage its kind.
func (b *BeforeKueue) noteQueueLabel(o *Object) {
	isLabelled := cmp.Or(o.text("metadata", "labels", queueLabel), o.text("spec", "jobTemplate", "metadata", "labels", queueLabel)) != ""
	if !isLabelled || !AdmitsWhole(integrationOf(o)) {
		return
	}

	isFinal := func(condition *yaml.Node) bool {
		return stringField(condition, "status") == "True" && slices.Contains([]string{"Complete", "Completed", "Succeeded", "Failed"}, stringField(condition, "type"))
	}
	hasEnded := slices.ContainsFunc(decode.Items(decode.Child(o.node, "status", "conditions")), isFinal) ||
		slices.Contains([]string{"Complete", "Failed"}, o.text("status", "jobDeploymentStatus")) || !o.deleted.to.IsZero()
	if hasEnded {
		keepFirst(&b.LabelledFinished, o.String())
	} else {
		keepFirst(&b.LabelledUnfinished, o.String())
	}
}

// noteForeign records a running pod that belongs to no job.
func (m *Manifests) noteForeign(name, namespace string, priority *int32, requested stuck.Amounts) {
	if m.foreignUse == nil {
		m.foreignUse = map[[2]string]int64{}
	}
	m.foreignUse[[2]string{namespace, "pods"}]++
	for resource, n := range requested {
		if resource != "pods" {
			m.foreignUse[[2]string{namespace, resource}] += n
		}
		if labels.IsAccelerator(resource) && n > 0 {
			m.dump.beforeKueue.noteOutside("pod "+name, *cmp.Or(priority, new(int32)))
		}
	}
}

// beforeKueue returns Demand.BeforeKueue. The jobs must still be in the order of their conversion.
func (m *Manifests) beforeKueue() BeforeKueue {
	b := m.dump.beforeKueue
	for _, r := range m.allKinds {
		if r.count > 0 && !AdmitsWhole(r.integration) && neededGPUs(m.Jobs[r.first].PodSets) > 0 {
			j := &m.Jobs[r.first]
			b.noteOutside(r.kind+" "+j.ID, j.PriorityOfPods())
		}
	}
	for _, scheduler := range slices.Concat(sortedKeys(m.dump.pods.schedulers), m.dump.schedulers) {
		if scheduler != defaultScheduler {
			keepFirst(&b.OtherScheduler, scheduler)
		}
	}
	for _, limit := range slices.Concat(m.dump.quotaLimits, m.dump.scopedLimits) {
		if limit.Resource == "storage" { // of claims, and not of pods
			continue
		}
		limit.Used = new(m.foreignUse[[2]string{limit.Namespace, limit.Resource}])
		b.Limits = append(b.Limits, limit)
	}
	slices.SortFunc(b.Limits, func(x, y stuck.QuotaLimit) int {
		return cmp.Or(cmp.Compare(x.Namespace, y.Namespace), cmp.Compare(x.Name, y.Name), cmp.Compare(x.Key, y.Key))
	})
	return b
}
