package kubescheduler

import (
	"github.com/gangplan/gangplan/internal/engine/order"
	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/sim"
)

// Obstacles names the test of tryPreempt at which the last attempt of a job's first pending pod has ended.
func (k *binder) Obstacles(v sim.View, j int32) []obstacle.Obstacle {
	if k.isGroup(j) {
		return k.groups.Obstacles(v, j)
	}
	why := k.Why(v, j)
	if lacksNodes := why == sim.ReasonInsufficient || why == sim.ReasonShape; !k.preempts || !lacksNodes || v.NeverFits(j) {
		return nil
	}
	pod, _ := k.firstPending(v, j)
	if pod == order.None {
		return nil
	}

	onePod := func(set int32) int32 {
		if set == v.SetOf(pod) {
			return 1
		}
		return 0
	}
	return holders.Gang{Job: j, Level: -1, Pods: onePod}.SparedByPriority(v)
}
