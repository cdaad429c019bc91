package slurm

import (
	"strings"
	"unique"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// SacctFields are the columns that a dump asks of every version of sacct, and that errors suggest for an export.
const SacctFields = "JobID,JobIDRaw,JobName,User,Account,Cluster,Partition,QOS,Priority,State,ExitCode,Reason," +
	"Submit,Eligible,Start,End,Elapsed,Suspended,Timelimit,ReqNodes,NNodes,ReqCPUS,ReqMem,ReqTRES,AllocTRES,NodeList," +
	"Constraints,Reservation,Flags"

// MostExpandedHosts bounds the time and the memory that the distinct hostlists of a log may take together.
const MostExpandedHosts = 5_000_000

// A Class is the jobs that ask for their nodes in the same way. Constraints is an opaque text.
type Class struct{ Partition, Constraints, GPUType string }

// A Placement is where a job with GPUs ran.
type Placement struct {
	Class
	NodeList      string // as sacct wrote it, so it may be invalid
	AllocatedType string // of its GPUs, or ""
}

// Placements is what the columns NodeList and Constraints of a log say. Its zero value stands for a log without hosts.
type Placements struct {
	Records     map[Placement]*int // how many have each placement
	Constraints map[int64]string   // by the row of each job that has any
	GivenTypes  map[int64]string   // the type of GPU in AllocTRES, by the row of each job that asked for none
	Partitions  map[int64][]string // those in which its attempts ran, by the row of each job that had several

	// These two have hostlists, also for a log of PBS, which has no Records.
	WithGPUs    map[string]bool  // on which a job with GPUs ran
	WithoutGPUs map[int64]string // by the row of each other job that ran
}

// AddHosts notes where the job of a row ran. It copies the hostlist.
func (p *Placements) AddHosts(row int64, hostlist string, hasGPUs bool) {
	if p.WithGPUs == nil {
		p.WithGPUs = map[string]bool{}
		p.WithoutGPUs = map[int64]string{}
	}

	shared := unique.Make(hostlist).Value()
	if hasGPUs {
		p.WithGPUs[shared] = true
	} else {
		p.WithoutGPUs[row] = shared
	}
}

// AddGivenType notes the type of GPU that the job of a row got. It copies the name.
func (p *Placements) AddGivenType(row int64, gpuType string) {
	if p.GivenTypes == nil {
		p.GivenTypes = map[int64]string{}
	}
	p.GivenTypes[row] = unique.Make(gpuType).Value()
}

// AddPartitions notes those of two attempts of the job of a row, unless they are the same or one is unknown.
func (p *Placements) AddPartitions(row int64, first, later string) {
	if first == later || first == "" || later == "" {
		return
	}
	if p.Partitions == nil {
		p.Partitions = map[int64][]string{}
	}
	p.Partitions[row] = lists.AppendNew(lists.AppendNew(p.Partitions[row], first), later)
}

// Add counts one record. It copies the texts that it keeps, since a reader reuses their memory.
func (p *Placements) Add(at Placement) {
	if p.Records == nil {
		p.Records = map[Placement]*int{}
	}
	if p.Records[at] == nil {
		at.NodeList = strings.Clone(at.NodeList)
		at.AllocatedType = strings.Clone(at.AllocatedType)
		p.Records[at] = new(int)
	}
	*p.Records[at]++
}

// InTrace is the part of a traces.Trace that has its Placements and its Accounting. It has no exported member.
type InTrace struct {
	ofJobs  Placements
	ofSlurm Accounting
}

func (t *InTrace) accounting() *Accounting { return &t.ofSlurm }

func (t *InTrace) placements() *Placements { return &t.ofJobs }

// PlacementsOf returns those of a *traces.Trace.
func PlacementsOf(trace interface{ placements() *Placements }) *Placements { return trace.placements() }
