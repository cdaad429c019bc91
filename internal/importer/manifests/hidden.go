package manifests

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// withHidden returns an object, and then the earlier ones with its key. It accepts nil.
func (o *object) withHidden() (all []*object) {
	for ; o != nil; o = o.hides {
		all = append(all, o)
	}
	return all
}

// hiddenChanges returns the changes of objects that a later object with the same key hides from the simulation. The manifests of
// two teams have such objects if they leave the namespace to the command that applies them, so the changes can be real.
func (p *pair) hiddenChanges() (changes []gate.FieldChange) {
	for _, key := range sortedKeys(lists.Merged(p.before.objects, p.after.objects)) {
		before, after := p.before.objects[key].withHidden(), p.after.objects[key].withHidden()
		gone, added := hiddenOnlyIn(key, before, after), hiddenOnlyIn(key, after, before)
		for i := range max(len(gone), len(added)) {
			d := difference{key: key}
			var o *object
			if i < len(gone) {
				o, d.before = gone[i], gone[i].body
			} else if before != nil && len(before) == len(after) { // it was a copy of the one that hides it
				d.before = before[0].body
			}
			if i < len(added) {
				o, d.after = added[i], added[i].body
			} else if after != nil && len(before) == len(after) {
				d.after = after[0].body
			}

			parts := []difference{d}
			if d.before != nil && d.after != nil {
				parts = d.split()
			}
			for _, part := range parts {
				effect, reason := p.effectOfHidden(part, o)
				changes = append(changes, part.reported(o, effect, reason))
			}
		}
	}
	return changes
}

// hiddenOnlyIn returns the hidden objects of one side that equal no object of the other side. Each side is a result of withHidden.
func hiddenOnlyIn(key objectKey, side, other []*object) []*object {
	return lists.Filter(side[min(1, len(side)):], func(o *object) bool {
		isEqual := func(another *object) bool {
			return difference{key: key, before: o.body, after: another.body}.split() == nil
		}
		return !slices.ContainsFunc(other, isEqual)
	})
}

func (p *pair) effectOfHidden(d difference, o *object) (_ gate.Effect, reason string) {
	reason = "a later object has the same kind and name, so this one is not simulated; give each its namespace, or remove one"
	switch {
	case isUnrelatedKind(d.key) || !p.maySchedule(d) && !o.mentionsScheduling():
		return gate.Unrelated, ""
	case d.path.isWithin("metadata"):
		return gate.Routine, reason
	case d.key.isOfScheduler() || namespaceCeilings[d.key.kind] != nil || holdsConfiguration(o.body) || p.cutsUnknownKind(d):
		return gate.NotModelled, reason
	}
	return gate.Routine, reason
}
