package slurm

import (
	"math"
	"strings"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/topology"
)

// Floating-point products are converted explicitly, as in accounts.

// largestFactors holds what Slurm divides the factors of a priority by.
type largestFactors struct{ qos, partition, association int64 }

func (a *admitter) findLargestFactors() (l largestFactors) {
	for i := range a.site.QOS {
		l.qos = max(l.qos, a.site.QOS[i].Priority)
	}
	for _, p := range a.partitions {
		l.partition = max(l.partition, p.JobFactor)
	}
	for i := range a.site.Associations {
		l.association = max(l.association, a.site.Associations[i].Priority)
	}
	return l
}

// share returns part / whole, and 0 if there is no whole.
func share(part, whole int64) float64 {
	if whole == 0 {
		return 0
	}
	return float64(part) / float64(whole)
}

// fixedFactors returns the weighted factors of a priority but for age and fair share.
func (a *admitter) fixedFactors(o *option) (sum float64) {
	w, service := &a.site.Priority, hardware.InService(a.view)
	add := func(weight, factor float64) { sum += float64(weight * factor) }

	add(float64(w.Assoc), share(o.association.Priority, a.largest.association))
	add(float64(w.Partition), share(o.partition.JobFactor, a.largest.partition))
	if o.qos != nil {
		add(float64(w.QOS), share(o.qos.Priority, a.largest.qos))
	}
	if w.JobSize > 0 {
		nodes := share(o.amounts[slurmsite.Nodes], int64(service.Count()))
		size := min(1, (nodes+share(o.amounts[slurmsite.CPU], service.Total()[topology.CPU]))/2)
		if w.FavorSmall {
			size = 1 - float64(size)
		}
		add(float64(w.JobSize), size)
	}
	p := o.partition
	add(w.TRES.CPU, share(o.amounts[slurmsite.CPU], p.capacity[topology.CPU]))
	add(w.TRES.Memory, share(o.amounts[slurmsite.Memory], p.capacity[topology.Memory]))
	add(w.TRES.GPU, share(o.amounts[slurmsite.GPU], p.capacity[topology.GPU]))
	add(w.TRES.Node, share(o.amounts[slurmsite.Nodes], p.inService))
	for _, typed := range w.GPUTypes {
		if strings.EqualFold(typed.GPUType, o.gpuType) {
			add(typed.Weight, share(o.amounts[slurmsite.GPU], a.capacityOfType(p, typed.GPUType)))
		}
	}
	return sum
}

func (a *admitter) capacityOfType(p *partition, gpuType string) (gpus int64) {
	for _, node := range p.Nodes {
		n := &a.view.Cluster().Nodes[node]
		if hardware.InService(a.view).Has(node) && strings.EqualFold(n.GPUModel, gpuType) {
			gpus += n.Allocatable[topology.GPU]
		}
	}
	return gpus
}

// billing returns the usage that a running job adds in a second.
func (a *admitter) billing(r *run) float64 {
	o := r.option
	if o.partition.Unbilled {
		return 0
	}
	w, byType := o.partition.Billing, o.partition.TypedBilling
	if w == (slurmsite.Weights{}) && len(byType) == 0 {
		w, byType = a.site.Priority.Billing, a.site.Priority.TypedBilling
	}
	if w == (slurmsite.Weights{}) && len(byType) == 0 {
		w.CPU = 1
	}
	cpu := float64(w.CPU * share(o.amounts[slurmsite.CPU], topology.Milli))
	memory := float64(w.Memory * share(o.amounts[slurmsite.Memory], topology.GiB))
	gpu := float64(w.GPU * share(o.amounts[slurmsite.GPU], topology.Milli))
	nodes := float64(w.Node * float64(o.amounts[slurmsite.Nodes]))
	billing, largest := cpu+memory+gpu+nodes, max(cpu, memory, gpu, nodes)
	for _, typed := range byType {
		ofType := float64(typed.Weight * share(a.gpusOfType(r, typed.GPUType), topology.Milli))
		billing, largest = billing+ofType, max(largest, ofType)
	}
	if a.site.Priority.MaxTRES {
		billing = largest
	}
	if o.qos != nil {
		billing *= o.qos.UsageFactor
	}
	return billing
}

// priorityOf returns an entry's priority as of the last calculation.
func (a *admitter) priorityOf(e *entry) int64 {
	w := &a.site.Priority
	age := share(min(max(0, a.calculated-e.job.eligible), w.MaxAge), w.MaxAge)
	sum := e.option.factors + float64(float64(w.Age)*age) + float64(float64(w.FairShare)*e.option.association.factor)
	return max(1, int64(min(sum, math.MaxUint32))-int64(e.job.nice))
}

// prioritiesChange reports whether the order of the queue can change with time.
func (a *admitter) prioritiesChange() bool { return a.site.Priority.Age+a.site.Priority.FairShare > 0 }

// calculate applies the last calculation of priorities that is due, if there is a new one. It must
// precede the starts and ends of an instant, so that usage is summed in the order of time.
func (a *admitter) calculate(now int64) {
	period := a.site.Priority.Period
	if !a.prioritiesChange() && !a.limitsRunMinutes || now < a.calculated+period {
		return
	}
	a.calculated += (now - a.calculated) / period * period
	if a.limitsRunMinutes {
		a.lowerRunMinutes()
	}
	if a.site.Priority.FairShare > 0 {
		a.accounts.sumUsage(a.calculated)
	}
	a.reprioritise()
}

func (a *admitter) reprioritise() {
	if a.site.Priority.FairShare > 0 {
		a.accounts.rank()
	}
	if a.queue.reorder(a.priorityOf) {
		a.reconsider()
	}
}
