package file

import (
	"strconv"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// Beside a log, the limits of a dump lack the GPUs that its services hold. A fact records each such amount, so that advice can name
// the limit as the cluster has it.

// A GPULimit is one amount of GPUs in a queue or a cohort.
type GPULimit struct {
	Owner    string // the name of the queue or cohort
	Flavor   string // "" unless the amount is in a resource group
	IsCohort bool
	Borrows  bool // it is a borrowingLimit
}

// FieldOf returns the field of the fact on a limit, which its note prints. It names a flavor only if there is a choice of them.
func (f *File) FieldOf(limit GPULimit) string {
	field := limit.Owner
	if limit.IsCohort {
		field = "the cohort " + field
	}
	if limit.Borrows {
		field = "the borrowingLimit of " + field
	}
	if limit.Flavor != "" && len(f.Flavors) > 1 {
		field += " in the flavor " + limit.Flavor
	}
	return field
}

// HeldByServices returns the GPUs that a limit lacks.
func (f *File) HeldByServices(limit GPULimit) float64 { return f.HeldOfField(f.FieldOf(limit)) }

// HeldOfField is HeldByServices for the field of a limit's fact.
func (f *File) HeldOfField(field string) float64 {
	for _, fact := range f.Facts.Only(notice.FactServiceQuota) {
		if gpus, notNumber := strconv.ParseFloat(fact.Value, 64); notNumber == nil && fact.Field == field {
			return gpus
		}
	}
	return 0
}

// ServiceQuota returns the GPUs that the quota of a queue lacks, in all flavors together.
func (f *File) ServiceQuota(queue string) float64 {
	gpus := f.HeldByServices(GPULimit{Owner: queue})
	if len(f.Flavors) > 1 {
		for _, flavor := range f.Flavors {
			gpus += f.HeldByServices(GPULimit{Owner: queue, Flavor: flavor.Name})
		}
	}
	return gpus
}
