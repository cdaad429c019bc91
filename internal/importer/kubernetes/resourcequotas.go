package kubernetes

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
)

// readResourceQuotas makes a queue of each namespace with a ResourceQuota on GPUs, and an unlimited one for the other
// namespaces. A scenario has one set of queues, so ResourceQuotas beside those of a scheduler are not modelled.
func (im *importer) readResourceQuotas() {
	hasOtherQueues := len(im.file.Queues) > 0 || hasQueues(im.file.Policies[0].Name) || slices.Contains(unmodelledSchedulers, im.scheduler)
	countsWholeGPUs := im.vgpuMemory == 0
	if hasOtherQueues || !countsWholeGPUs {
		im.file.Seen.GPUResourceQuota = im.dump.HasGPUQuota(im.gpu)
		return
	}
	limits := im.dump.TakeGPUQuotas(im.gpu)
	if limits == nil {
		return
	}

	namespaces := sorted(limits)
	others := "others"
	for slices.Contains(namespaces, others) {
		others += "-too"
	}

	im.file.ResourceQuotas = new(true)
	im.file.Queues = []file.Queue{{Name: others, Unlimited: true}}
	for _, namespace := range namespaces {
		limit := &file.Quota{GPU: new(file.Milli(limits[namespace]))}
		im.file.Queues = append(im.file.Queues, file.Queue{Name: namespace, Quota: limit})
		im.addShare(namespace, limits[namespace])
	}
	if im.batchShares == nil {
		im.addShare(others, im.totalGPUs())
	}
	im.assume("each namespace with a ResourceQuota on GPUs is a queue with that quota, and the queue %s has the rest", others)
}

// totalGPUs returns the milli-GPU of all nodes.
func (im *importer) totalGPUs() (milli int64) {
	for _, n := range im.file.Cluster.Nodes {
		milli += im.supply[n.Name].named[im.gpu] * topology.Milli
	}
	return milli
}
