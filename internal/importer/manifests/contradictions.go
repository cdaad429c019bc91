package manifests

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// amounts holds whole units by resource.
type amounts map[string]float64

func amountsAt(v any, path ...string) amounts {
	all := amounts{}
	for resource, quantity := range mappingOf(valueAt(v, path...)) {
		all[resource] = amountOf(resource, quantity)
	}
	return all
}

func (a amounts) add(other amounts) {
	for resource, amount := range other {
		a[resource] += amount
	}
}

// exceeding returns an outage for each resource that is above its bound. A resource without a bound has no limit.
func (a amounts) exceeding(bounds amounts, key objectKey, what string) (all []outage) {
	const rounding = 1e-6
	for _, resource := range slices.Sorted(maps.Keys(bounds)) {
		if a[resource] > bounds[resource]+rounding {
			all = append(all, outage{key, fmt.Sprintf("is rejected, because %s for %s", what, resource)})
		}
	}
	return all
}

// yunikornContradictions compares the limits of each queue with each other and with those of its ancestors.
func yunikornContradictions(key objectKey, partition any) (all []outage) {
	// visit returns what the children of a queue are guaranteed together.
	var visit func(prefix string, parent any, inherited amounts) amounts
	visit = func(prefix string, parent any, inherited amounts) amounts {
		sum := amounts{}
		for _, q := range listAt(parent, "queues") {
			name := prefix + textAt(q, "name")
			own := amountsAt(q, "resources", "max")
			guaranteed := amountsAt(q, "resources", "guaranteed")
			bounds := maps.Clone(inherited)
			maps.Copy(bounds, own)
			ofChildren := visit(name+".", q, bounds)
			all = append(all, slices.Concat(
				fractions(key, name, q),
				own.exceeding(inherited, key, "the max of "+name+" exceeds its parent's"),
				guaranteed.exceeding(own, key, "guaranteed of "+name+" exceeds its max"),
				ofChildren.exceeding(guaranteed, key, "the children of "+name+" are guaranteed more than it is"),
				ofChildren.exceeding(bounds, key, "the children of "+name+" are guaranteed more than its max"))...)
			if len(guaranteed) == 0 {
				guaranteed = ofChildren
			}
			sum.add(guaranteed)
		}
		return sum
	}
	visit("", partition, amounts{})
	return all
}

// fractions finds the limits that YuniKorn cannot parse: it takes 1500m, but not 1.5.
func fractions(key objectKey, name string, queue any) (all []outage) {
	for _, field := range []string{"max", "guaranteed"} {
		quantities := mappingOf(valueAt(queue, "resources", field))
		for _, resource := range slices.Sorted(maps.Keys(quantities)) {
			if strings.Contains(textAt(quantities, resource), ".") {
				all = append(all, outage{key, fmt.Sprintf("is rejected, because %s.%s of %s is no whole number", field, resource, name)})
			}
		}
	}
	return all
}

// volcanoContradictions checks that guarantee ≤ deserved ≤ capability in each Queue, and that children fit their parent.
// Volcano's webhook does not hold them to the limits of root.
func (s *Set) volcanoContradictions() (all []outage) {
	keys := slices.DeleteFunc(sortedKeys(s.objects), func(k objectKey) bool { return !k.isVolcanoQueue() })
	children := map[string][]objectKey{}
	for _, key := range keys {
		parent := textAt(s.objects[key].body, "spec", "parent")
		if parent == "" || parent == "root" {
			continue
		}
		children[parent] = append(children[parent], key)
		if s.objects[objectKey{group: key.group, kind: key.kind, name: parent}] == nil && parent != "default" { // Volcano creates that
			all = append(all, outage{key, "is rejected, because its parent " + parent + " does not exist"})
		}
	}
	limits := func(key objectKey) (guarantee, deserved, capability amounts) {
		spec := s.objects[key].body["spec"]
		return amountsAt(spec, "guarantee", "resource"), amountsAt(spec, "deserved"), amountsAt(spec, "capability")
	}
	for _, key := range keys {
		guarantee, deserved, capability := limits(key)
		bounds := s.inheritedCapability(key)
		guaranteedBelow, deservedBelow := amounts{}, amounts{}
		for _, child := range children[key.name] {
			childGuarantee, childDeserved, childCapability := limits(child)
			guaranteedBelow.add(childGuarantee)
			deservedBelow.add(childDeserved)
			all = append(all, childCapability.exceeding(bounds, child, "its capability exceeds its parent's")...)
		}
		backing := amounts{} // an absent deserved counts as zero here
		for resource := range guarantee {
			backing[resource] = deserved[resource]
		}
		all = append(all, slices.Concat(
			deserved.exceeding(capability, key, "deserved exceeds capability"),
			guarantee.exceeding(backing, key, "guarantee exceeds deserved"),
			guaranteedBelow.exceeding(guarantee, key, "its children are guaranteed more than it is"),
			deservedBelow.exceeding(deserved, key, "its children deserve more than it does"))...)
	}
	return all
}

// inheritedCapability returns for each resource the capability of a Queue, or else that of its nearest ancestor with one.
func (s *Set) inheritedCapability(key objectKey) amounts {
	nearest := amounts{}
	seen := map[string]bool{"root": true}
	for s.objects[key] != nil && !seen[key.name] {
		seen[key.name] = true
		spec := s.objects[key].body["spec"]
		farther := amountsAt(spec, "capability")
		maps.Copy(farther, nearest)
		nearest = farther
		key.name = textAt(spec, "parent")
	}
	return nearest
}
