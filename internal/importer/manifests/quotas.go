package manifests

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A limit is one amount in the manifest of a queue.
type limit struct {
	queue, field, resource string
	flavor                 string // only under Kueue

	holder fields // holder[key] is the amount
	key    string
}

func (l limit) amount() float64 { return amountOf(l.resource, l.holder[l.key]) }

// amountOf returns a quantity in whole units, or 0 if it is absent or malformed.
func amountOf(resource string, quantity any) float64 {
	return kube.WholeUnits(resource, textAt(quantity))
}

func listAt(v any, path ...string) []any {
	list, _ := valueAt(v, path...).([]any)
	return list
}

// partitionsOf returns the partitions of YuniKorn in a ConfigMap or a bare queues.yaml.
func partitionsOf(body fields) []any {
	return listAt(orDefault(valueAt(body, "data", yunikornConfig), body), "partitions")
}

func (k objectKey) isVolcanoQueue() bool { return k.group == volcanoGroup && k.kind == "Queue" }

// limitsOf lists the quotas that an object of Kueue, Volcano or YuniKorn sets, in no fixed order.
func limitsOf(key objectKey, body fields) (limits []limit) {
	if key.group == kueueGroup {
		return kueueLimits(key, body)
	}
	add := func(queue, field string, amounts any) {
		for resource := range amountsAt(amounts) {
			limits = append(limits, limit{queue: queue, field: field, resource: resource, holder: mappingOf(amounts), key: resource})
		}
	}
	if key.isVolcanoQueue() {
		add(key.name, "capability", valueAt(body, "spec", "capability"))
		add(key.name, "deserved", valueAt(body, "spec", "deserved"))
		add(key.name, "guarantee", valueAt(body, "spec", "guarantee", "resource"))
	}
	if key.kind == "Namespace" {
		add(key.name, "max", annotatedQuota(body))
	}
	var addChildren func(prefix string, parent any)
	addChildren = func(prefix string, parent any) {
		for _, q := range listAt(parent, "queues") {
			name := strings.TrimPrefix(prefix+strings.ToLower(textAt(q, "name")), "root.")
			add(name, "max", valueAt(q, "resources", "max"))
			add(name, "guaranteed", valueAt(q, "resources", "guaranteed"))
			addChildren(name+".", q)
		}
	}
	for _, partition := range partitionsOf(body) {
		addChildren("", partition)
	}
	return limits
}

func kueueLimits(key objectKey, body fields) (limits []limit) {
	queue := strings.TrimPrefix(key.String(), "ClusterQueue/")
	for _, group := range listAt(body, "spec", "resourceGroups") {
		for _, flavor := range listAt(group, "flavors") {
			for _, r := range listAt(flavor, "resources") {
				for _, field := range []string{"nominalQuota", "borrowingLimit", "lendingLimit"} {
					if valueAt(r, field) != nil {
						limits = append(limits, limit{queue: queue, field: field, resource: textAt(r, "name"),
							flavor: textAt(flavor, "name"), holder: mappingOf(r), key: field})
					}
				}
			}
		}
	}
	return limits
}

func (s *Set) gpuLimits() (limits []limit) {
	for _, key := range s.keys() {
		limits = append(limits, limitsOf(key, s.objects[key].body)...)
	}
	return slices.DeleteFunc(limits, func(l limit) bool { return !labels.IsGPU(l.resource) })
}

// changedQuotas lists the GPU quotas that differ. It tells flavors apart only where a queue has several, so that a
// renamed flavor keeps its row.
func changedQuotas(before, after *Set) (changed []gate.Quota) {
	sides := [][]limit{before.gpuLimits(), after.gpuLimits()}
	hasSeveral := map[string]bool{}
	for _, limits := range sides {
		first := map[string]string{}
		for _, l := range limits {
			first[l.queue] = cmp.Or(first[l.queue], l.flavor)
			hasSeveral[l.queue] = hasSeveral[l.queue] || first[l.queue] != l.flavor
		}
	}
	amounts := map[gate.Quota][2]*float64{}
	for side, limits := range sides {
		for _, l := range limits {
			row := gate.Quota{Queue: l.queue, Field: l.field}
			if hasSeveral[l.queue] {
				row.Flavor = l.flavor
			}
			both := amounts[row]
			both[side] = new(file.Or(both[side], 0) + l.amount())
			amounts[row] = both
		}
	}
	byName := func(a, b gate.Quota) int {
		return cmp.Or(cmp.Compare(a.Queue, b.Queue), cmp.Compare(a.Flavor, b.Flavor), cmp.Compare(a.Field, b.Field))
	}
	for _, row := range slices.SortedFunc(maps.Keys(amounts), byName) {
		was, is := amounts[row][0], amounts[row][1]
		if was == nil || is == nil || *was != *is {
			row.GPUs = gate.Measure{Before: was, After: is}
			changed = append(changed, row)
		}
	}
	return changed
}

// unusedRecipients names the queues without jobs in the log that get the GPU quota which the others lose.
func (p *pair) unusedRecipients(changed []gate.Quota) (names []string) {
	var given, taken float64
	for _, q := range changed {
		wasQueue := p.before.clusterQueueOf(q.Queue) != ""
		isQueue := p.after.clusterQueueOf(q.Queue) != ""
		lacksAmount := wasQueue && q.GPUs.Before == nil || isQueue && q.GPUs.After == nil
		isUnlimited := lacksAmount && (q.Field == "capability" || q.Field == "max") // so no amount moves
		if !wasQueue && !isQueue || isUnlimited || strings.HasSuffix(q.Field, "Limit") {
			continue
		}
		gain := file.Or(q.GPUs.After, 0) - file.Or(q.GPUs.Before, 0)
		switch {
		case p.before.used[q.Queue] || p.after.used[q.Queue]:
			taken -= gain
		case gain > 0:
			given += gain
			names = append(names, q.Queue)
		}
	}
	if taken <= 0 || given < taken {
		return nil
	}
	return slices.Compact(names)
}
