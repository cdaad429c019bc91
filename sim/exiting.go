package sim

// ExitingPods returns the number of pods that are in the Assigned plane only because of Policy.KeepsExitingPods.
func (v View) ExitingPods() int { return v.e.terminating.kept }

// SimulateExits removes those pods from the Assigned plane, or restores them. The caller restores them before the cycle ends.
func (tx *Tx) SimulateExits(gone bool) {
	by := int64(1)
	if gone {
		by = -1
	}
	tx.simulatedRemovals -= by
	for i := range tx.e.terminating.all {
		if s := &tx.e.terminating.all[i]; s.isKept && s.node >= 0 {
			tx.e.takePod(Assigned, s.node, s.set, by)
		}
	}
}

// keepExitingPods follows the end of a job's topology assignment. A pod outside TAS is in the Assigned plane already.
func (e *Engine) keepExitingPods(j int32) {
	if !e.policy.KeepsExitingPods || e.terminating.live == e.terminating.kept {
		return
	}
	for i := range e.terminating.all {
		if s := &e.terminating.all[i]; s.job == j && s.node >= 0 && !s.isKept && !e.sets[s.set].outsideTAS {
			s.isKept = true
			e.terminating.kept++
			e.takePod(Assigned, s.node, s.set, 1)
		}
	}
}

func (e *Engine) endKeptPod(s *slot) {
	e.terminating.kept--
	e.takePod(Assigned, s.node, s.set, -1)
	e.signal(ExitingPodGone, s.job, -1, s.set, s.node)
}
