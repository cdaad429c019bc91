package quickstart

import "github.com/gangplan/gangplan/internal/scenario/file"

// A Switch is a boolean field for a correction that would change the digests of stored runs. Commands on a log turn it
// on, and a scenario without it keeps its results.
type Switch struct {
	Path string

	// IsOnIn reads the switch of a stored scenario, so that the runs which join its folder get the same. It is nil for a
	// switch that stays on beside such runs, and for one that IsSetBySite.
	IsOnIn func(stored *file.File) bool

	// IsSetBySite says that SetTrace leaves the switch to package site, which knows whether it matters for the cluster.
	IsSetBySite bool
}

// The paths of the switches for which package site has a further rule.
const (
	SkipOtherNodes = "workload.trace.skipOtherNodes"
	ReadTiers      = "workload.trace.readTiers"
	ImpliedNeeds   = "impliedNeeds"
)

// Switches lists all of them.
var Switches = []Switch{
	{Path: "workload.trace.sortRows"},
	{Path: "workload.trace.readRequests"},

	// Releases up to 0.10 kept the jobs of other nodes.
	{Path: SkipOtherNodes, IsOnIn: func(f *file.File) bool { return traceOf(f).SkipOtherNodes }},

	// Those up to 0.11 took a table's users for its teams, and put a log into the first queue of a dump.
	{Path: "workload.trace.namespaceIsTenant", IsOnIn: func(f *file.File) bool { return traceOf(f).NamespaceIsTenant }},
	{Path: "workload.trace.findQueues", IsOnIn: func(f *file.File) bool { return traceOf(f).FindQueues }},

	// Those up to 0.12 read no attempts or classes, let copies leave the period, cut every quota with the nodes, and
	// knew a job's GPU model only by its name.
	{Path: ReadTiers, IsOnIn: func(f *file.File) bool { return traceOf(f).ReadTiers }},
	{Path: "workload.trace.keepPeriod", IsOnIn: func(f *file.File) bool { return traceOf(f).KeepPeriod }},
	{Path: "keepHardQuotas", IsOnIn: func(f *file.File) bool { return f.KeepHardQuotas }},
	{Path: ImpliedNeeds, IsSetBySite: true},
}

func traceOf(f *file.File) file.Trace { return file.Or(f.Workload.Trace, file.Trace{}) }
