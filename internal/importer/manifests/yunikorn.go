package manifests

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// A yunikornQueue is a queue as YuniKorn's validator sees it. Each method is a rule, and a queue that breaks one makes
// YuniKorn reject the whole configuration.
type yunikornQueue struct {
	key  objectKey // of the configuration
	name string    // with those of its ancestors
	spec any

	max, guaranteed amounts
	maxAbove        amounts // of the nearest ancestor that has one
	guaranteedBelow amounts // of the children together
}

var yunikornLimits = []string{"max", "guaranteed"}

// eachYuniKornQueue returns a rule that checks every queue of every partition.
func eachYuniKornQueue(check func(*yunikornQueue) []outage) func(*Set) []outage {
	return func(s *Set) []outage { return slices.Concat(lists.Map(s.yunikornQueues(), check)...) }
}

func (s *Set) yunikornQueues() (queues []*yunikornQueue) {
	// addChildren returns what the children of a queue are guaranteed together.
	var addChildren func(key objectKey, prefix string, parent any, maxAbove amounts) amounts
	addChildren = func(key objectKey, prefix string, parent any, maxAbove amounts) amounts {
		sum := amounts{}
		for _, spec := range listAt(parent, "queues") {
			q := &yunikornQueue{
				key:        key,
				name:       prefix + textAt(spec, "name"),
				spec:       spec,
				max:        amountsAt(spec, "resources", "max"),
				guaranteed: amountsAt(spec, "resources", "guaranteed"),
				maxAbove:   maxAbove,
			}
			q.guaranteedBelow = addChildren(key, q.name+".", spec, lists.Merged(maxAbove, q.max))
			queues = append(queues, q)

			if len(q.guaranteed.nonZero()) > 0 {
				sum.add(q.guaranteed)
			} else {
				sum.add(q.guaranteedBelow)
			}
		}
		return sum
	}
	for _, key := range s.keys() {
		for _, partition := range partitionsOf(s.objects[key].body) {
			addChildren(key, "", partition, nil)
		}
	}
	return queues
}

// wholeNumbers finds the limits that YuniKorn cannot parse. It takes 1500m, but neither 1.5 nor 8.0, nor the null that
// a template leaves for an unset value.
func (q *yunikornQueue) wholeNumbers() (all []outage) {
	for _, field := range yunikornLimits {
		quantities := mappingOf(valueAt(q.spec, "resources", field))
		for _, resource := range slices.Sorted(maps.Keys(quantities)) {
			_, isDecimal := quantities[resource].(float64)
			written := textAt(quantities, resource)
			if isDecimal || written == "" || strings.Contains(written, ".") {
				reason := fmt.Sprintf("is rejected, because %s.%s of %s is no whole number", field, resource, q.name)
				all = append(all, outage{key: q.key, reason: reason})
			}
		}
	}
	return all
}

func (q *yunikornQueue) withinMax() []outage {
	return slices.Concat(
		q.max.exceeding(q.maxAbove, q.key, "the max of "+q.name+" exceeds its parent's"),
		q.guaranteed.exceeding(q.max, q.key, "guaranteed of "+q.name+" exceeds its max"),
		q.guaranteedBelow.exceeding(lists.Merged(q.maxAbove, q.max), q.key, "the children of "+q.name+" are guaranteed more than its max"))
}

func (q *yunikornQueue) childrenWithinGuarantee() []outage {
	return q.guaranteedBelow.exceeding(q.guaranteed, q.key, "the children of "+q.name+" are guaranteed more than it is")
}

func (q *yunikornQueue) childrenWithinWholeGuarantee() []outage {
	return q.guaranteedBelow.exceedingStated(q.guaranteed.nonZero(), q.key, "the children of "+q.name+" are guaranteed more than it is")
}

// applicationsOfChildren takes a limit of zero for none, as YuniKorn does.
func (q *yunikornQueue) applicationsOfChildren() (all []outage) {
	limitOf := func(spec any) float64 { return amountOf("", valueAt(spec, "maxapplications")) }
	if limitOf(q.spec) == 0 {
		return nil
	}
	for _, child := range listAt(q.spec, "queues") {
		name := q.name + "." + textAt(child, "name")
		switch {
		case limitOf(child) == 0:
			all = append(all, outage{key: q.key, reason: "is rejected, because " + name + " has no maxapplications, although its parent has"})
		case limitOf(child) > limitOf(q.spec):
			all = append(all, outage{key: q.key, reason: "is rejected, because maxapplications of " + name + " exceeds its parent's"})
		}
	}
	return all
}

// limitsWithinQueue compares the limits of users and groups with those of the queue itself, and not of its ancestors.
func (q *yunikornQueue) limitsWithinQueue() (all []outage) {
	what := "a user or group limit of " + q.name + " exceeds the queue's "
	applications := amountOf("", valueAt(q.spec, "maxapplications"))
	for _, limit := range listAt(q.spec, "limits") {
		all = append(all, amountsAt(limit, "maxresources").exceeding(q.max, q.key, what+"max")...)
		if applications > 0 && amountOf("", valueAt(limit, "maxapplications")) > applications {
			all = append(all, outage{key: q.key, reason: "is rejected, because " + what + "maxapplications"})
		}
	}
	return all
}
