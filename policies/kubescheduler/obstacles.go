package kubescheduler

import (
	"strconv"

	"github.com/gangplan/gangplan/internal/model/obstacle"
	"github.com/gangplan/gangplan/policies/internal/holders"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/order"
)

// Obstacles names the test of tryPreempt at which the last attempt of a job's first pending pod has ended.
func (k *binder) Obstacles(v sim.View, j int32) []obstacle.Obstacle {
	why := k.Why(v, j)
	if lacksNodes := why == sim.ReasonInsufficient || why == sim.ReasonShape; !k.preempts || !lacksNodes || v.NeverFits(j) {
		return nil
	}
	pod, _ := k.firstPending(v, j)
	if pod == order.None {
		return nil
	}
	inTheWay := holders.Of(v, v.SetOf(pod))
	if len(inTheWay) == 0 {
		return nil
	}

	switch lowest := inTheWay[0]; {
	case !holders.IsLower(v, lowest, j) && v.Template(j).NoPreempt:
		return nil
	case !holders.IsLower(v, lowest, j):
		priority := strconv.Itoa(int(v.Template(j).PriorityOfPods()))
		return []obstacle.Obstacle{{Rule: obstacle.NoLowerPriority, Object: obstacle.OwnPriorityClass, Field: "value", Value: priority}}
	case v.Template(j).NoPreempt:
		return []obstacle.Obstacle{holders.Spared(v, lowest, j, holders.NeverPreempts())}
	default:
		return []obstacle.Obstacle{holders.Spared(v, lowest, j, obstacle.Obstacle{Rule: obstacle.TooFewVictims})}
	}
}
