package manifests

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/obstacle"
)

// A volcanoQueue is a Queue as Volcano's webhook sees it. Each method is a rule. No rule holds the children of root to
// the limits of root.
type volcanoQueue struct {
	key                             objectKey
	guarantee, deserved, capability amounts

	parentName                    string        // "" for a child of root
	parent                        *volcanoQueue // nil also if the manifests lack it
	guaranteeBelow, deservedBelow amounts       // of the children together
}

// eachVolcanoQueue returns a rule that checks every Queue.
func eachVolcanoQueue(check func(*volcanoQueue) []outage) func(*Set) []outage {
	return func(s *Set) []outage { return slices.Concat(lists.Map(s.volcanoQueues(), check)...) }
}

func (s *Set) volcanoQueues() (queues []*volcanoQueue) {
	byName := map[string]*volcanoQueue{}
	for _, key := range lists.Filter(s.keys(), objectKey.isVolcanoQueue) {
		spec := s.objects[key].body["spec"]
		q := &volcanoQueue{
			key:            key,
			guarantee:      amountsAt(spec, "guarantee", "resource"),
			deserved:       amountsAt(spec, "deserved"),
			capability:     amountsAt(spec, "capability"),
			guaranteeBelow: amounts{},
			deservedBelow:  amounts{},
		}
		if textAt(spec, "parent") != "root" {
			q.parentName = textAt(spec, "parent")
		}
		byName[key.name] = q
		queues = append(queues, q)
	}

	for _, q := range queues {
		q.parent = byName[q.parentName]
		if q.parent != nil {
			q.parent.guaranteeBelow.add(q.guarantee)
			q.parent.deservedBelow.add(q.deserved)
		}
	}
	return queues
}

// writesAny reports whether an update creates an object, or changes one of some of its fields.
func (u *update) writesAny(key objectKey, fields ...string) bool {
	return slices.ContainsFunc(u.differences, func(d difference) bool {
		return d.key == key && (len(d.path) == 0 || slices.ContainsFunc(fields, d.path.isWithin))
	})
}

func (u *update) writes(key objectKey) bool { return u.writesAny(key, "metadata", "spec") }

func (u *update) writesParent(key objectKey) bool { return u.writesAny(key, "spec.parent") }

// writesLimits reports whether the webhook compares a Queue with its relatives.
func (u *update) writesLimits(key objectKey) bool {
	return u.writesAny(key, "spec.parent", "spec.capability", "spec.deserved", "spec.guarantee")
}

// writesLimitsOfFamily is writesLimits for a Queue or any of its children.
func (u *update) writesLimitsOfFamily(key objectKey) bool {
	return slices.ContainsFunc(u.to.volcanoQueues(), func(q *volcanoQueue) bool {
		return (q.key == key || q.parentName == key.name) && u.writesLimits(q.key)
	})
}

func (q *volcanoQueue) lacksParent() []outage {
	if q.parent != nil || q.parentName == "" || q.parentName == "default" { // Volcano creates that
		return nil
	}
	return []outage{{key: q.key, reason: "is rejected, because its parent " + q.parentName + " does not exist", missing: q.parentName}}
}

const (
	deservesTooMuch         = "deserved exceeds capability"
	guaranteesTooMuch       = "guarantee exceeds deserved"
	childrenGuaranteedMore  = "its children are guaranteed more than it is"
	childrenDeserveMore     = "its children deserve more than it does"
	exceedsParentCapability = "its capability exceeds its parent's"
)

func (q *volcanoQueue) ownLimits() []outage {
	return slices.Concat(
		q.deserved.exceeding(q.capability, q.key, deservesTooMuch),
		q.guarantee.exceedingStated(q.deserved, q.key, guaranteesTooMuch))
}

func (q *volcanoQueue) withinWholeCapability() []outage {
	return slices.Concat(
		q.deserved.exceedingStated(q.capability, q.key, deservesTooMuch),
		q.guarantee.exceedingStated(q.capability, q.key, "guarantee exceeds capability"))
}

func (q *volcanoQueue) guaranteeAlone() []outage {
	if len(q.deserved) > 0 {
		return nil
	}
	return q.guarantee.exceedingWhole(nil, q.key, guaranteesTooMuch)
}

func (q *volcanoQueue) capabilityOfParent() []outage {
	if q.parent == nil {
		return nil
	}
	return q.capability.exceedingWhole(q.parent.capability, q.key, exceedsParentCapability)
}

func (q *volcanoQueue) capabilityOfAncestors() []outage {
	bounds := amounts{}
	isSeen := map[*volcanoQueue]bool{} // parents can form a cycle
	for ancestor := q.parent; ancestor != nil && !isSeen[ancestor]; ancestor = ancestor.parent {
		isSeen[ancestor] = true
		bounds = lists.Merged(ancestor.capability.nonZero(), bounds)
	}
	return q.capability.exceeding(bounds, q.key, exceedsParentCapability)
}

func (q *volcanoQueue) childrenOrCapability() []outage {
	check := func(ofChildren, own amounts, what string) []outage {
		if len(own) > 0 {
			return ofChildren.exceedingWhole(own, q.key, what)
		}
		return ofChildren.exceedingStated(q.capability, q.key, "its children together exceed its capability")
	}
	return slices.Concat(
		check(q.guaranteeBelow, q.guarantee, childrenGuaranteedMore),
		check(q.deservedBelow, q.deserved, childrenDeserveMore))
}

func (q *volcanoQueue) childrenWithinParent() []outage {
	return slices.Concat(
		q.guaranteeBelow.exceedingWhole(q.guarantee, q.key, childrenGuaranteedMore),
		q.deservedBelow.exceedingWhole(q.deserved, q.key, childrenDeserveMore))
}

// editedRootQueue finds a change of the root's resources. Volcano creates that Queue without any, so its first manifest in a
// running cluster is an update too.
func (u *update) editedRootQueue() []outage {
	rootIn := func(s *Set) *volcanoQueue {
		for _, q := range s.volcanoQueues() {
			if q.key.name == "root" {
				return q
			}
		}
		return nil
	}
	was := cmp.Or(rootIn(u.from), &volcanoQueue{})
	is := rootIn(u.to)
	isFirstInstallation := u.from.volcanoQueues() == nil
	if is == nil || isFirstInstallation || !u.to.protectsRootQueue() {
		return nil
	}

	if maps.Equal(was.capability, is.capability) && maps.Equal(was.deserved, is.deserved) && maps.Equal(was.guarantee, is.guarantee) {
		return nil
	}
	return []outage{{key: is.key, reason: "cannot change its capability, deserved or guarantee, unless the webhook has " + obstacle.UnprotectedRoot}}
}

func (s *Set) protectsRootQueue() bool {
	for _, o := range s.objects {
		for _, value := range flagValues(o.body, "--enable-root-queue-protection") {
			if isOn, err := strconv.ParseBool(value); err == nil && !isOn {
				return false
			}
		}
	}
	return true
}
