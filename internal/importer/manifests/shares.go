package manifests

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/topology"
)

// No replay shows what a quota of CPUs or memory does if the log states no requests, or if it is a ResourceQuota. But a slip
// in its unit stops every job. So this file judges a cut by what it leaves for each GPU of the queue.

// rounding is the part of a share that a cut in proportion to the GPUs may lose.
const rounding = 0.01

// whyTooSmall words the shares if a difference cuts an untested quota below both today's share and that of the assumed pod.
// Otherwise it returns "".
func (p *pair) whyTooSmall(d difference) string {
	was, is := p.from.objects[d.key], p.to.objects[d.key]
	isOfNamespace := d.key.kind == "ResourceQuota"
	isOfQuota := isOfNamespace || d.key.kind == "Namespace" || resourceOfQuota(d) != "" || d.path.isWithin("spec.resourceGroups")
	if was == nil || is == nil || !isOfQuota {
		return ""
	}
	before, after := quotasIn(d.key, was.body), quotasIn(d.key, is.body)
	undone := quotasIn(d.key, mappingOf(replaced(is.body, d.path, d.before)))

	for _, l := range after {
		isTested := p.stated[l.resource] && !isOfNamespace
		isZero := l.amount() == 0 // the replay or cutsNamespace judges that
		if ampleQuota[l.resource] == "" || isTested || isZero || l.field == "lendingLimit" || slices.ContainsFunc(undone, l.equals) {
			continue
		}
		if !hasGPUsIn(before, l) || !hasGPUsIn(after, l) {
			l.flavor = ""
		}
		old, now := p.shareOf(before, l), p.shareOf(after, l)
		needed := p.assumedPerGPU(l.resource)
		mayBorrowEnough := now.amount+p.spareInCohort(d.key, l, needed) >= needed*now.gpus
		if now.gpus > 0 && now.amount < old.amount && !mayBorrowEnough && now.perGPU() < min(needed, old.perGPU()*(1-rounding)) {
			return fmt.Sprintf("it leaves %s for each GPU, down from %s, and a pod is assumed to need %s",
				amountText(l.resource, now.perGPU()), amountText(l.resource, old.perGPU()), amountText(l.resource, needed))
		}
	}
	return ""
}

// spareInCohort returns how much of a resource a ClusterQueue may borrow on top of a nominalQuota after the change, while the
// other queues of its cohort keep what their own GPUs need.
func (p *pair) spareInCohort(queue objectKey, l limit, neededPerGPU float64) (spare float64) {
	cohort := cohortOf(p.to.objects[queue].body)
	if cohort == "" || l.field != "nominalQuota" {
		return 0
	}
	for _, key := range p.to.keys() {
		body := p.to.objects[key].body
		if key == queue || key.kind != queue.kind || cohortOf(body) != cohort {
			continue
		}
		limits := limitsOf(key, body)
		own := p.shareOf(limits, limit{queue: key.name, flavor: l.flavor, field: l.field, resource: l.resource, key: l.key})
		spare += min(own.amount-float64(neededPerGPU*own.gpus), leastOf(limits, "lendingLimit", l.resource))
	}
	return min(max(0, spare), leastOf(limitsOf(queue, p.to.objects[queue].body), "borrowingLimit", l.resource))
}

func cohortOf(clusterQueue fields) string {
	return cmp.Or(textAt(clusterQueue, "spec", "cohortName"), textAt(clusterQueue, "spec", "cohort"))
}

// leastOf returns the least amount of a field in any flavor, or +Inf.
func leastOf(limits []limit, field, resource string) float64 {
	least := math.Inf(1)
	for _, l := range limits {
		if l.field == field && l.resource == resource {
			least = min(least, l.amount())
		}
	}
	return least
}

// quotasIn is limitsOf with the limits of a ResourceQuota, in a fixed order. The queue of those is their namespace.
func quotasIn(key objectKey, body fields) []limit {
	limits := limitsOf(key, body)
	if key.kind == "ResourceQuota" {
		hard := mappingOf(valueAt(body, "spec", "hard"))
		for name := range hard {
			resource := strings.TrimPrefix(strings.TrimPrefix(name, "requests."), "limits.")
			limits = append(limits, limit{queue: namespaceOf(key), field: "hard", resource: resource, holder: hard, key: name})
		}
	}
	slices.SortStableFunc(limits, func(a, b limit) int { return strings.Compare(a.key, b.key) })
	return limits
}

func (l limit) equals(other limit) bool {
	isSamePlace := l.queue == other.queue && l.flavor == other.flavor && l.field == other.field && l.resource == other.resource && l.key == other.key
	return isSamePlace && l.amount() == other.amount()
}

// hasGPUsIn reports whether the flavor of a limit has GPUs of its own. Otherwise it serves those of the whole queue.
func hasGPUsIn(limits []limit, l limit) bool {
	return slices.ContainsFunc(limits, func(other limit) bool {
		return other.flavor == l.flavor && labels.IsGPU(other.resource) && other.amount() > 0
	})
}

// A share is an amount of CPUs or memory, with the GPUs that it has to serve.
type share struct{ amount, gpus float64 }

func (s share) perGPU() float64 { return s.amount / s.gpus }

// shareOf sums the limits of a version that are like l, over all flavors if l has none. A borrowingLimit comes on top of the
// nominalQuota. A ceiling that leaves the GPUs unlimited must at least serve the largest job.
func (p *pair) shareOf(limits []limit, l limit) (s share) {
	var limitsAmount, limitsGPUs bool
	for _, other := range limits {
		isBelow := l.field == "borrowingLimit" && other.field == "nominalQuota"
		switch {
		case other.queue != l.queue, l.flavor != "" && other.flavor != l.flavor, other.field != l.field && !isBelow:
		case labels.IsGPU(other.resource):
			s.gpus += other.amount()
			limitsGPUs = limitsGPUs || !isBelow
		case other.resource == l.resource && (other.key == l.key || isBelow):
			s.amount += other.amount()
			limitsAmount = limitsAmount || !isBelow
		}
	}
	isCeiling := slices.Contains([]string{"capability", "max", "hard", "borrowingLimit"}, l.field)
	if isCeiling && !limitsGPUs {
		s.gpus = max(s.gpus, p.largestJobOf(l))
	}
	if isCeiling && !limitsAmount {
		s.amount = math.Inf(1)
	}
	return s
}

// largestJobOf returns the most GPUs of a logged job under a limit. Any job may be under that of a parent queue.
func (p *pair) largestJobOf(l limit) (gpus float64) {
	isParent := l.field != "hard" && p.before.clusterQueueOf(l.queue) == ""
	for j := range p.pooled.Config.DistinctTemplates() {
		name := workload.SubmittedTo(j)
		route := p.before.routes[name]
		isInNamespace := strings.HasPrefix(name+"/", l.queue+"/") || strings.HasPrefix(route, l.queue+"/")
		if isParent || p.before.clusterQueueOf(route) == l.queue || l.field == "hard" && isInNamespace {
			gpus = max(gpus, float64(j.TotalGPUs())/topology.Milli)
		}
	}
	return gpus
}

func (p *pair) assumedPerGPU(resource string) float64 {
	guess := scenario.GuessPerGPU(p.pooled)
	if resource == "memory" {
		return float64(guess[topology.Memory])
	}
	return float64(guess[topology.CPU]) / topology.Milli
}

func amountText(resource string, amount float64) string {
	switch {
	case math.IsInf(amount, 1):
		return "no limit"
	case resource == "memory":
		return text.Trimmed(amount/float64(topology.GiB), 2) + " GiB"
	}
	return text.Trimmed(amount, 2) + " CPUs"
}
