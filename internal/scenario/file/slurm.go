package file

import (
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
)

// Slurm is the rules of a Slurm site. The policy `slurm` obeys them, and every policy obeys the
// drains. Names and defaults are those of slurm.conf and sacctmgr. Times count from the first
// submission of the log, whichever part of it is simulated.
type Slurm struct {
	Scheduler  SlurmScheduler  `yaml:"scheduler"`  // how often the schedulers run, and how many jobs they try
	Priority   SlurmPriority   `yaml:"priority"`   // the order in which jobs are tried
	Preemption SlurmPreemption `yaml:"preemption"` // whether jobs evict others, and how
	Topology   SlurmTopology   `yaml:"topology"`   // how the switches decide the choice of nodes

	Partitions   []SlurmPartition   `yaml:"partitions"`   // the sets of nodes to which jobs are submitted; default: one with all nodes
	QOS          []SlurmQOS         `yaml:"qos"`          // the qualities of service, with their priorities and limits
	Accounts     []SlurmAccount     `yaml:"accounts"`     // accounts and users that only jobs name get one share and no limits
	Reservations []SlurmReservation `yaml:"reservations"` // nodes that are kept for certain jobs for a time
	Drains       []SlurmDrain       `yaml:"drains"`       // nodes that take no new jobs for a time
	NodeWeights  []SlurmNodeWeight  `yaml:"nodeWeights"`  // the order in which jobs take nodes; default: 1 for every node

	// gives the other policies [flavors, queues and priorities](../guides/slurm.md#what-if-we-move-to-kueue) for these rules
	MapToQueues bool `yaml:"mapToQueues"`

	Seen *SlurmSeen `yaml:"seen" json:",omitempty"` // written by `cluster import`
}

// DescribesSlurm reports whether the scenario has the rules of a Slurm site. A log alone may state only how Slurm treats its victims,
// or show fair share. Its partitions, limits and tiers are then as unknown as without that.
func (f *File) DescribesSlurm() bool {
	if f.Slurm == nil {
		return false
	}

	rules := *f.Slurm
	rules.Preemption = SlurmPreemption{Type: rules.Preemption.Type, Mode: rules.Preemption.Mode}
	infersFairShare := f.Facts.Has(notice.FactFairShare)
	if infersFairShare {
		rules.Priority.WeightFairShare, rules.Priority.WeightAge, rules.Priority.BillingWeights = 0, 0, SlurmWeights{}
	}
	hasNoRules := reflect.ValueOf(rules).IsZero() && (infersFairShare || f.Slurm.Preemption != SlurmPreemption{})
	isOfLog := Or(f.Workload.Logged, Logged{}).PolicyFromFlag
	return !isOfLog || !hasNoRules
}

// SlurmSeen holds settings of slurm.conf as `cluster import` saw them. No run reads them. `advise` needs
// them to keep the site's other settings, and to undo its changes.
type SlurmSeen struct {
	ClusterName           string `yaml:"clusterName"`
	AccountingStorageType string `yaml:"accountingStorageType"`
	PriorityType          string `yaml:"priorityType"`
	SchedulerType         string `yaml:"schedulerType"`
	SchedulerParameters   string `yaml:"schedulerParameters"`
	TopologyPlugin        string `yaml:"topologyPlugin"`
}

// SlurmScheduler holds SchedulerType and SchedulerParameters.
type SlurmScheduler struct {
	Type string `yaml:"type"` // builtin runs only the main scheduler, without backfill; one of backfill, builtin
	// between runs of the main scheduler over the whole queue; default: 1m
	SchedInterval Duration `yaml:"schedInterval,positive"`
	// least time from one run of the main scheduler to one for new jobs; default: 3s
	BatchSchedDelay *Duration `yaml:"batchSchedDelay"`
	// jobs that the main scheduler tries after an event; default: 100
	DefaultQueueDepth int  `yaml:"defaultQueueDepth,positive"`
	Defer             bool `yaml:"defer"` // the main scheduler does not run at once when a job ends

	BfInterval    Duration `yaml:"bfInterval,positive"`    // between backfill cycles; default: 30s
	BfWindow      Duration `yaml:"bfWindow,positive"`      // a job that would start later reserves nothing; default: 1d
	BfResolution  Duration `yaml:"bfResolution,positive"`  // to which reserved times are rounded down; default: 1m
	BfMaxJobTest  int      `yaml:"bfMaxJobTest,positive"`  // jobs that a cycle tries; default: 500
	BfMaxJobUser  int      `yaml:"bfMaxJobUser,positive"`  // the same for each user; default: unlimited
	BfMaxJobPart  int      `yaml:"bfMaxJobPart,positive"`  // the same for each partition; default: unlimited
	BfMaxJobStart int      `yaml:"bfMaxJobStart,positive"` // jobs that a cycle starts; default: unlimited

	MaxSwitchWait *Duration `yaml:"maxSwitchWait"` // longest wait for `--switches`; default: 5m

	// of a job on one node, without a topology plugin: jobs that give a number of tasks get the first, others the
	// fullest; one of first, fullest
	NodeChoice string `yaml:"nodeChoice" json:",omitzero"`
}

// SlurmPriority configures priority/multifactor. Without weights, jobs go in order of submission.
type SlurmPriority struct {
	WeightAge       uint32       `yaml:"weightAge"`       // the weight of the time that a job has waited
	WeightAssoc     uint32       `yaml:"weightAssoc"`     // the weight of the priority of the job's user or account
	WeightFairShare uint32       `yaml:"weightFairShare"` // of the fair tree
	WeightJobSize   uint32       `yaml:"weightJobSize"`   // the weight of the job's size
	WeightPartition uint32       `yaml:"weightPartition"` // the weight of the partition's priorityJobFactor
	WeightQOS       uint32       `yaml:"weightQOS"`       // the weight of the priority of the job's QOS
	WeightTRES      SlurmWeights `yaml:"weightTRES"`      // of the job's share of each resource of its partition

	BillingWeights SlurmWeights `yaml:"billingWeights" json:",omitzero"` // for each partition without its own; default: 1 for each CPU

	FavorSmall    bool      `yaml:"favorSmall"`          // weightJobSize favours small jobs instead of large jobs
	MaxTRES       bool      `yaml:"maxTRES"`             // billing is the largest weighted resource, not their sum
	MaxAge        Duration  `yaml:"maxAge,positive"`     // wait that earns the full age weight; default: 7d
	DecayHalfLife *Duration `yaml:"decayHalfLife"`       // of usage, 0 disables decay; default: 7d
	CalcPeriod    Duration  `yaml:"calcPeriod,positive"` // between calculations of priorities; default: 5m
	CalcOffset    Duration  `yaml:"calcOffset"`          // time of one calculation; default: 0
}

// SlurmWeights has a factor for each trackable resource. In billing, that of memory is per GiB, and none is negative.
type SlurmWeights struct {
	CPU    float64 `yaml:"cpu,signed"`    // the factor of the CPUs
	Memory float64 `yaml:"memory,signed"` // the factor of the memory
	Node   float64 `yaml:"node,signed"`   // the factor of the nodes
	GPU    float64 `yaml:"gpu,signed"`    // the factor of the GPUs

	GPUTypes map[string]float64 `yaml:"gpuTypes" json:",omitzero"` // GPU model: its factor, which adds to gpu
}

// SlurmPreemption holds the settings of the whole cluster.
type SlurmPreemption struct {
	Type       string   `yaml:"type"`       // whether the QOS or the partition's priorityTier decides who may evict whom; one of none, qos, partition_prio
	Mode       string   `yaml:"mode"`       // what happens to a victim; one of requeue, cancel, off
	ExemptTime Duration `yaml:"exemptTime"` // a job that has run for less is no victim; default: 0
	// for which a requeued job is not eligible: cred_expire and a second; default: 2m1s
	RequeueDelay *Duration `yaml:"requeueDelay"`
	// if false, a victim that did not ask for `--requeue` is cancelled; default: true
	JobRequeue    *bool `yaml:"jobRequeue"`
	YoungestFirst *bool `yaml:"youngestFirst"` // order victims by start, not by priority and size; default: false
}

// SlurmTopology says how the levels of the cluster decide the choice of nodes. The lowest level
// above the host holds the leaf switches or base blocks.
type SlurmTopology struct {
	Plugin string `yaml:"plugin,short"` // as TopologyPlugin in slurm.conf; one of none, tree, block
	Within string `yaml:"within"`       // level whose domains no switch joins, so that no job spans them
	// nodes of a base block and of each larger one, under block; default: the largest domain of each level
	BlockSizes []int `yaml:"blockSizes" json:",omitzero"`
}

// SlurmPartition is a set of nodes with the rules for its jobs.
type SlurmPartition struct {
	Name string `yaml:"name,required"` // by which jobs choose the partition
	// a hostlist such as `gpu[01-04]`, which includes the copies that `count` and `scale.cluster` make; default: all
	Nodes   string `yaml:"nodes"`
	Default bool   `yaml:"default"` // takes the jobs that name none; default: the first
	Down    bool   `yaml:"down"`    // starts no jobs

	PriorityTier      *uint16 `yaml:"priorityTier"`      // the jobs of a higher tier are tried first, whatever their priority; default: 1
	PriorityJobFactor *uint16 `yaml:"priorityJobFactor"` // its part in a job's priority, for weightPartition; default: 1
	QOS               string  `yaml:"qos"`               // whose limits its jobs have too

	DefaultTime Duration `yaml:"defaultTime,positive"` // of a job that requests none; default: maxTime
	MaxTime     Duration `yaml:"maxTime,positive"`     // the longest time that a job may request; default: unlimited
	MinNodes    int64    `yaml:"minNodes"`             // the fewest nodes that a job may request
	MaxNodes    int64    `yaml:"maxNodes,positive"`    // the most nodes that a job may request; default: unlimited

	AllowAccounts []string `yaml:"allowAccounts"` // with the accounts below them; default: all
	DenyAccounts  []string `yaml:"denyAccounts"`  // the accounts whose jobs may not run here
	AllowQOS      []string `yaml:"allowQOS"`      // only jobs with one of these QOS may run here; default: all
	DenyQOS       []string `yaml:"denyQOS"`       // jobs with one of these QOS may not run here

	PreemptMode    string       `yaml:"preemptMode"`               // under partition_prio; one of cluster, requeue, cancel, off
	GraceTime      Duration     `yaml:"graceTime"`                 // for which a victim runs on, under partition_prio
	BillingWeights SlurmWeights `yaml:"billingWeights"`            // for fair share; default: those of priority
	Unbilled       bool         `yaml:"unbilled" json:",omitzero"` // its jobs add no usage, as if all weights were 0
}

// SlurmQOS is a quality of service. Limits that are not given do not apply. A job that names no QOS
// gets its user's default, else the one called normal.
type SlurmQOS struct {
	Name     string `yaml:"name,required"` // by which jobs choose the QOS
	Priority uint32 `yaml:"priority"`      // its part in a job's priority, for weightQOS
	// some of OverPartQOS, NoReserve, PartitionTimeLimit, PartitionMaxNodes and PartitionMinNodes
	Flags       []string `yaml:"flags"`
	UsageFactor *float64 `yaml:"usageFactor"` // multiplies the usage of its jobs; default: 1

	Preempt           []string  `yaml:"preempt"`           // the QOS whose jobs may be its victims
	PreemptMode       string    `yaml:"preemptMode"`       // of its own jobs; one of cluster, requeue, cancel, off
	PreemptExemptTime *Duration `yaml:"preemptExemptTime"` // a job that has run for less is no victim; default: the cluster's
	GraceTime         Duration  `yaml:"graceTime"`         // for which a victim runs on

	SlurmLimits       `yaml:",inline"`
	MaxTRESPerUser    SlurmTRES `yaml:"maxTRESPerUser"`    // the most resources that one user's running jobs may have
	MaxJobsPerUser    *int64    `yaml:"maxJobsPerUser"`    // the most running jobs of one user
	MaxTRESPerAccount SlurmTRES `yaml:"maxTRESPerAccount"` // the most resources that one account's running jobs may have
	MaxJobsPerAccount *int64    `yaml:"maxJobsPerAccount"` // the most running jobs of one account

	MaxTRESRunMinsPerUser    SlurmTRES `yaml:"maxTRESRunMinsPerUser" json:",omitzero"`    // as grpTRESRunMins, for each user
	MaxTRESRunMinsPerAccount SlurmTRES `yaml:"maxTRESRunMinsPerAccount" json:",omitzero"` // as grpTRESRunMins, for each account
}

// SlurmLimits holds the limits that both a QOS and an association can have.
type SlurmLimits struct {
	GrpTRES        SlurmTRES `yaml:"grpTRES"`          // of all its running jobs together
	GrpJobs        *int64    `yaml:"grpJobs"`          // running jobs
	MaxTRES        SlurmTRES `yaml:"maxTRES"`          // of one job
	MaxTRESPerNode SlurmTRES `yaml:"maxTRESPerNode"`   // the most resources that a job may have on one node
	MaxWall        Duration  `yaml:"maxWall,positive"` // longest requested time
	// of its running jobs together, each resource times the minutes that are left of the job's time limit
	GrpTRESRunMins SlurmTRES `yaml:"grpTRESRunMins" json:",omitzero"`
}

// SlurmTRES limits only the listed resources.
type SlurmTRES struct {
	CPU    *Milli `yaml:"cpu"`    // the number of CPUs
	Memory *Bytes `yaml:"memory"` // the amount of memory
	Node   *int64 `yaml:"node"`   // the number of nodes
	GPU    *Milli `yaml:"gpu"`    // the number of GPUs

	// GPU model: its limit, which holds back only the jobs that name the type
	GPUTypes map[string]Milli `yaml:"gpuTypes" json:",omitzero"`
}

// SlurmAccount is an account with its users.
type SlurmAccount struct {
	Name             string `yaml:"name,required"` // by which jobs choose the account
	Parent           string `yaml:"parent"`        // the account above it; default: root, which need not be listed
	SlurmAssociation `yaml:",inline"`
	SlurmLimits      `yaml:",inline"`
	Users            []SlurmUser `yaml:"users"` // the users that have their own shares or limits in it
}

// SlurmUser is the association of a user with an account.
type SlurmUser struct {
	Name             string `yaml:"name,required,short"` // the user's login
	Partition        string `yaml:"partition"`           // the only one in which it applies; default: all
	SlurmAssociation `yaml:",inline"`
	SlurmLimits      `yaml:",inline"`
}

// SlurmAssociation holds what accounts and users have in common. The priority, the default QOS and
// the limits that begin with max pass down to those that do not set them.
type SlurmAssociation struct {
	Shares       *uint32 `yaml:"shares"`       // its fair share, relative to the others under the same account; default: 1
	ParentShares bool    `yaml:"parentShares"` // Fairshare=parent
	Usage        float64 `yaml:"usage"`        // its own decayed billing-seconds at time 0
	Priority     *uint32 `yaml:"priority"`     // for weightAssoc; default: 0
	DefaultQOS   string  `yaml:"defaultQOS"`   // the QOS of a job that names none
	MaxJobs      *int64  `yaml:"maxJobs"`      // running jobs of each user
}

// SlurmReservation keeps whole nodes for the jobs that name it. A name may recur.
type SlurmReservation struct {
	Name  string   `yaml:"name,required"`         // by which jobs ask for the reservation
	Nodes string   `yaml:"nodes"`                 // a hostlist; default: all
	Start Duration `yaml:"start"`                 // when the reservation begins
	End   Duration `yaml:"end,required,positive"` // when the reservation ends
}

// SlurmDrain is a time in which nodes finish their jobs and take no others.
type SlurmDrain struct {
	Nodes string   `yaml:"nodes,required"` // a hostlist
	Start Duration `yaml:"start"`          // when the nodes stop taking jobs
	End   Duration `yaml:"end,positive"`   // when they take jobs again; default: never
}

// SlurmNodeWeight makes jobs take nodes only if those of lower weight do not suffice.
type SlurmNodeWeight struct {
	Nodes  string `yaml:"nodes,required"`  // a hostlist
	Weight uint32 `yaml:"weight,required"` // the Weight of these nodes in slurm.conf
}

// SlurmQOSFlags holds the flags that a QOS may have.
var SlurmQOSFlags = []string{"OverPartQOS", "NoReserve", "PartitionTimeLimit", "PartitionMaxNodes", "PartitionMinNodes"}

// HasGroupLimits reports whether some QOS, account or user has GrpTRES. s may be nil.
func (s *Slurm) HasGroupLimits() bool {
	if s == nil {
		return false
	}

	var all []SlurmLimits
	for _, qos := range s.QOS {
		all = append(all, qos.SlurmLimits)
	}
	for _, account := range s.Accounts {
		all = append(all, account.SlurmLimits)
		for _, user := range account.Users {
			all = append(all, user.SlurmLimits)
		}
	}
	return slices.ContainsFunc(all, func(l SlurmLimits) bool { return !reflect.ValueOf(l.GrpTRES).IsZero() })
}

// NamesNodes reports whether a partition or a reservation has a hostlist. s may be nil.
func (s *Slurm) NamesNodes() bool {
	if s == nil {
		return false
	}
	return slices.ContainsFunc(s.Partitions, func(p SlurmPartition) bool { return p.Nodes != "" }) ||
		slices.ContainsFunc(s.Reservations, func(r SlurmReservation) bool { return r.Nodes != "" })
}
