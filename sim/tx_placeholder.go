package sim

import (
	"slices"

	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// The operations in this file take effect at once. Rollback does not undo them.

// AddPlaceholder binds a pod that does nothing and has the requests of an admitted job's PodSet.
// The PodSet's own pods need not exist yet. The ledger counts the GPUs as held. A placeholder that
// ends with its node or its job's admission is signalled as HoldEnded with Pod -1.
func (tx *Tx) AddPlaceholder(set, node int32) {
	e, st := tx.e, &tx.e.sets[set]
	e.must(e.jobs[st.job].state == Admitted && st.bound+st.held < st.count,
		"a placeholder for a PodSet that lacks no node")
	tx.placeholders++
	e.claimChanged(st.job)
	st.placeholders = append(st.placeholders, pod{job: st.job, set: set})
	e.occupy(&st.placeholders[len(st.placeholders)-1], node, 0)
	e.allocate(st.job, node, st.request[topology.GPU], ledger.Held)
	st.held++
}

// RemovePlaceholder deletes the oldest placeholder of a PodSet and returns its node.
func (tx *Tx) RemovePlaceholder(set int32) (node int32) {
	tx.e.must(tx.Placeholders(set) > 0, "remove a placeholder that does not exist")
	st := &tx.e.sets[set]
	node = tx.PlaceholderNode(set, 0)
	tx.e.endPlaceholder(&st.placeholders[0])
	if st.placeholders = st.placeholders[1:]; len(st.placeholders) == 0 {
		st.placeholders = nil
	}
	return node
}

// RemovePlaceholderOn deletes the oldest placeholder of a PodSet on a node.
func (tx *Tx) RemovePlaceholderOn(set, node int32) {
	st := &tx.e.sets[set]
	i := slices.IndexFunc(st.placeholders, func(pd pod) bool { return pd.node == node })
	tx.e.must(i >= 0, "remove a placeholder that does not exist")
	tx.e.endPlaceholder(&st.placeholders[i])
	st.placeholders = slices.Delete(st.placeholders, i, i+1)
}

// Placeholders counts the placeholders of a PodSet.
func (v View) Placeholders(set int32) int32 {
	return int32(len(v.e.sets[set].placeholders))
}

// PlaceholderNode returns the node of a PodSet's i-th placeholder, oldest first.
func (v View) PlaceholderNode(set, i int32) int32 { return v.e.sets[set].placeholders[i].node }

func (e *Engine) endPlaceholder(pd *pod) {
	st := &e.sets[pd.set]
	e.claimChanged(pd.job)
	st.held--
	e.tx.placeholders--
	e.allocate(st.job, pd.node, -st.request[topology.GPU], ledger.Held)
	e.signalFreed(pd.node)
	e.vacate(pd)
}

// dropPlaceholders ends the placeholders of jobs on a node, or on all nodes if node is -1.
func (e *Engine) dropPlaceholders(node int32, jobs ...int32) {
	if e.tx.placeholders == 0 {
		return
	}
	for _, j := range jobs {
		for set, last := e.tx.SetsOf(j); set < last; set++ {
			e.sets[set].placeholders = slices.DeleteFunc(e.sets[set].placeholders, func(pd pod) bool {
				if node >= 0 && pd.node != node {
					return false
				}
				e.signal(HoldEnded, j, -1, 0, pd.node)
				e.endPlaceholder(&pd)
				return true
			})
		}
	}
}

// Fail ends an admitted job for good, as a scheduler's own gang timeout can.
func (tx *Tx) Fail(j int32, c Cause) {
	tx.e.must(tx.e.jobs[j].state == Admitted, "fail a job that is not admitted")
	tx.e.fail(j, c)
}
