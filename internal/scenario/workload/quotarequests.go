package workload

import (
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// RequestsWithin returns the default requests per GPU, lowered so that no queue runs out of CPU or memory before
// it runs out of GPUs. Otherwise a guess would make jobs wait at a real quota.
func RequestsWithin(queues []quota.Queue) topology.Resources {
	perGPU := workloads.PerGPU()
	for i := range queues {
		var nominal topology.Resources
		for _, group := range queues[i].Resolved() {
			for _, flavor := range group.Flavors {
				hasOnlyCPUs := group.Covers[topology.GPU] && flavor.Quota[topology.GPU].Nominal == 0
				for _, r := range []topology.Resource{topology.GPU, topology.CPU, topology.Memory} {
					if group.Covers[r] && !hasOnlyCPUs {
						nominal[r] += flavor.Quota[r].Nominal
					}
				}
			}
		}
		gpus := nominal[topology.GPU] / topology.Milli
		for _, r := range []topology.Resource{topology.CPU, topology.Memory} {
			if gpus > 0 && nominal[r] >= gpus {
				perGPU[r] = min(perGPU[r], nominal[r]/gpus)
			}
		}
	}
	return perGPU
}
