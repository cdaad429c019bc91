package kube

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology"
)

const resourceQuotaKind = "ResourceQuota"

// What NotModelled says before and after TakeGPUQuotas.
const (
	allResourceQuotas   = "each ResourceQuota: pods may exceed it"
	otherResourceQuotas = "the limits of ResourceQuotas that have a scope, or are not on GPUs: pods may exceed them"
)

// namespaceQuota is a ResourceQuota of Kubernetes. The type ResourceQuota is a part of Kueue's ClusterQueue.
type namespaceQuota struct {
	namespace string
	hard      map[string]string // the limits on devices, CPU and memory
	isScoped  bool
}

// noteResourceQuota keeps a quota, which counts as not modelled until TakeGPUQuotas takes it.
func (d *Dump) noteResourceQuota(o *Object) {
	d.quotaLimits = append(d.quotaLimits, quotaLimitsOf(o)...)

	scopes := decode.Items(decode.Child(o.node, "spec", "scopes"))
	selectors := decode.Items(decode.Child(o.node, "spec", "scopeSelector", "matchExpressions"))
	if _, isEvaluated := priorityClassesOfQuota(o); !isEvaluated {
		d.scopedLimits = append(d.scopedLimits, limitsOf(o, []string{})...)
	}
	q := namespaceQuota{namespace: cmp.Or(o.Namespace, "default"), hard: map[string]string{}, isScoped: len(scopes)+len(selectors) > 0}
	for _, m := range decode.Members(decode.Child(o.node, "spec", "hard")) {
		if isComputeLimit(m.Key.Value) {
			q.hard[strings.Clone(m.Key.Value)] = strings.Clone(scalar(decode.Resolve(m.Value)))
		}
	}

	// Some providers put a quota on the number of objects into every namespace.
	if o.served && len(q.hard) == 0 {
		return
	}
	d.namespaceQuotas = append(d.namespaceQuotas, q)
	d.ignore(resourceQuotaKind)
	d.unknown.add(allResourceQuotas)
}

// isComputeLimit reports whether a key of spec.hard limits devices, CPU or memory.
func isComputeLimit(key string) bool {
	name := strings.TrimPrefix(strings.TrimPrefix(key, "requests."), "limits.")
	isOfStorage := strings.Contains(name, ".storageclass.storage.k8s.io/")
	return name == "cpu" || name == "memory" || isDevice(name) && !strings.HasPrefix(name, "count/") && !isOfStorage
}

// HasGPUQuota reports whether some ResourceQuota, with or without a scope, limits the requests of a GPU resource.
func (d *Dump) HasGPUQuota(resource string) bool {
	for _, q := range d.namespaceQuotas {
		if _, isLimited := q.hard["requests."+resource]; isLimited {
			return true
		}
	}
	return false
}

// GPUOfResourceQuotas returns a GPU resource whose requests some ResourceQuota limits, or "".
func (d *Dump) GPUOfResourceQuotas() (resource string) {
	for _, q := range d.namespaceQuotas {
		for key := range q.hard {
			name, isRequest := strings.CutPrefix(key, "requests.")
			if isRequest && labels.IsGPU(name) {
				resource = max(resource, name) // any choice that does not depend on the order
			}
		}
	}
	return resource
}

// TakeGPUQuotas returns, by namespace, the smallest limit that a ResourceQuota without a scope puts on the requests
// of a GPU resource, in milli-GPU. The caller models these limits, so NotModelled then names only the others.
func (d *Dump) TakeGPUQuotas(resource string) map[string]int64 {
	limits := map[string]int64{}
	hasOthers := false
	for _, q := range d.namespaceQuotas {
		milli, isNumber := Quantity(topology.GPU, q.hard["requests."+resource])
		if !isNumber || milli < 0 || q.isScoped {
			hasOthers = true
			continue
		}

		if earlier, isLimited := limits[q.namespace]; !isLimited || milli < earlier {
			limits[q.namespace] = milli
		}
		for key := range q.hard {
			// Kubernetes applies only the prefix requests. to an extended resource, so its other keys limit nothing.
			hasOthers = hasOthers || !strings.HasSuffix(key, resource)
		}
	}
	if len(limits) == 0 {
		return nil
	}

	// A copy of the dump shares these lists.
	d.Ignored = slices.DeleteFunc(slices.Clone(d.Ignored), func(k Kind) bool { return k.Name == resourceQuotaKind })
	d.unknown.list = slices.DeleteFunc(slices.Clone(d.unknown.list), func(subject string) bool { return subject == allResourceQuotas })
	if hasOthers {
		d.unknown.add(otherResourceQuotas)
	}
	return limits
}
