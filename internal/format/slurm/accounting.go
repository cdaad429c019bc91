package slurm

import (
	"math"
	"unique"
)

// Accounting is what a log says about Slurm's own decisions. Its zero value stands for a log that says nothing.
type Accounting struct {
	Reasons map[int64]string // the column Reason, by the row of each job that has waited for more than its turn

	// These are the sums of a fit by least squares, over the records with a billing.
	cpuCPU, cpuGPU, gpuGPU, cpuBilling, gpuBilling float64
	billsMoreThanCPUs                              bool
}

// AddReason notes why the job of a row has waited. It copies the text.
func (a *Accounting) AddReason(row int64, reason string) {
	if reason == "" || reason == "None" || reason == "Priority" || reason == "Resources" {
		return
	}
	if a.Reasons == nil {
		a.Reasons = map[int64]string{}
	}
	a.Reasons[row] = unique.Make(reason).Value()
}

// AddCharge notes what Slurm has charged for an allocation.
func (a *Accounting) AddCharge(t TRES) {
	if t.Billing == 0 {
		return
	}
	cpus, gpus, billing := float64(t.CPUs), float64(t.GPUs), float64(t.Billing)
	a.cpuCPU += float64(cpus * cpus)
	a.cpuGPU += float64(cpus * gpus)
	a.gpuGPU += float64(gpus * gpus)
	a.cpuBilling += float64(cpus * billing)
	a.gpuBilling += float64(gpus * billing)
	a.billsMoreThanCPUs = a.billsMoreThanCPUs || t.Billing != t.CPUs
}

// BillingWeights returns the charges for a CPU and for a GPU that come closest to the log's. Both are 0 if Slurm has charged each job
// its CPUs, as it does by default.
func (a Accounting) BillingWeights() (cpu, gpu float64) {
	if !a.billsMoreThanCPUs || a.gpuGPU == 0 {
		return 0, 0
	}

	// If all jobs have the same CPUs for each GPU, either weight gives the same charges.
	squares := float64(a.cpuCPU * a.gpuGPU)
	if determinant := squares - float64(a.cpuGPU*a.cpuGPU); determinant > 1e-9*squares {
		cpu = (float64(a.cpuBilling*a.gpuGPU) - float64(a.gpuBilling*a.cpuGPU)) / determinant
		cpu = min(max(0, cpu), a.cpuBilling/a.cpuCPU)
	}
	gpu = max(0, a.gpuBilling-float64(cpu*a.cpuGPU)) / a.gpuGPU
	rounded := func(weight float64) float64 { return math.Round(1000*weight) / 1000 }
	return rounded(cpu), rounded(gpu)
}

// AccountingOf returns the Accounting of a *traces.Trace.
func AccountingOf(trace interface{ accounting() *Accounting }) *Accounting { return trace.accounting() }
