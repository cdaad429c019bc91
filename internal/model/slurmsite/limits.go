package slurmsite

import (
	"slices"
	"strings"
)

// Resource is something that a limit counts.
type Resource uint8

// The resources. CPU and GPU count thousandths, Memory bytes, and Wall the ns of a time limit.
const (
	Jobs Resource = iota
	CPU
	Memory
	Nodes
	GPU
	Wall
	NumResources
)

// Amounts has a number for each Resource.
type Amounts [NumResources]int64

// Unlimited is the amount of a limit that is not set.
const Unlimited = -1

// Scope says which jobs count against a limit together.
type Scope uint8

// The scopes. Slurm's names for their limits begin with Grp for Group, and with Max for the others.
const (
	Group Scope = iota
	PerAccount
	PerUser
	PerJob
	PerNode
	NumScopes
)

// Limits holds the limits of a QOS or an association.
type Limits [NumScopes]Amounts

// NoLimits returns limits that are all Unlimited.
func NoLimits() (l Limits) {
	for scope := range l {
		for r := range l[scope] {
			l[scope][r] = Unlimited
		}
	}
	return l
}

// Inherit fills the limits that an association does not set from those of its parent. Group limits
// are not inherited, because they bind at each level.
func (l *Limits) Inherit(parent *Limits) {
	for scope := Group + 1; scope < NumScopes; scope++ {
		for r, most := range l[scope] {
			if most == Unlimited {
				l[scope][r] = parent[scope][r]
			}
		}
	}
}

// Limit is a limit for which Limits has no place: one on the GPUs of a type, or on run minutes.
type Limit struct {
	Scope    Scope
	Resource Resource
	GPUType  string // "" counts all GPUs
	// RunMinutes makes each running job count its amount times the minutes that are left of its time limit.
	RunMinutes bool
	Most       int64
}

// SameKind reports whether two limits count the same, so that only one of them holds.
func (l *Limit) SameKind(other Limit) bool {
	return l.Scope == other.Scope && l.Resource == other.Resource && l.RunMinutes == other.RunMinutes && strings.EqualFold(l.GPUType, other.GPUType)
}

// LimitsRunMinutes reports whether any QOS or association has a limit on run minutes.
func (s *Site) LimitsRunMinutes() bool {
	has := func(limits []Limit) bool {
		return slices.ContainsFunc(limits, func(l Limit) bool { return l.RunMinutes })
	}
	return slices.ContainsFunc(s.QOS, func(q QOS) bool { return has(q.Further) }) ||
		slices.ContainsFunc(s.Associations, func(a Association) bool { return has(a.Further) })
}

// A Request is a job of a real cluster, as far as limits depend on it.
type Request struct {
	User, Account, QOS string
	Partition          string // a pending job may list several, separated by commas
	GPUType            string // "" unless all its GPUs are of one named type
	Amounts            Amounts
	Hosts              []string // of a running job, if the dump names them
}
