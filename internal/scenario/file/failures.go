package file

// Event is an external action on nodes, on pods, on a job or on quota. An action on nodes takes node,
// or some of nodes, domain and selector, or job and pod for the node of that pod. Actions that no
// longer apply are skipped. [Examples](../guides/failures.md#capacity-over-time).
type Event struct {
	At   Moment `yaml:"at,required"` // from time 0, or a date (see startDate); in any order, after the job's submit
	Do   string `yaml:"do,required"` // the action
	Node string `yaml:"node"`        // the name of the node that the action concerns
	Job  string `yaml:"job"`         // the id of the job that the action concerns
	Pod  *int32 `yaml:"pod"`         // rank

	Nodes  string `yaml:"nodes"`  // a hostlist, whose names may end in `*`
	Domain string `yaml:"domain"` // its name, or its path as in `zone-0/rack-3`
	// label, level or `gpuModel`: the value that the nodes have
	Selector map[string]string `yaml:"selector"`

	// until the action is taken back. Such periods may overlap; default: until the opposite event
	For   *Duration `yaml:"for"`
	Drain Duration  `yaml:"drain,positive"` // the nodes are cordoned for this long before `at`
	Every Duration  `yaml:"every,positive"` // from one start to the next; default: once
	Times int       `yaml:"times,positive"` // with every; default: without end

	Tenant string `yaml:"tenant"` // for reserve
	Queue  string `yaml:"queue"`  // a ClusterQueue, for reserve and setQuota
	Flavor string `yaml:"flavor"` // for setQuota, among several flavors
	Quota  *Quota `yaml:"quota"`  // for setQuota: the nominal quotas that change
}

// Failures [take nodes down](../guides/failures.md) at a rate, or as a log has recorded. A node's
// outages are the same under every policy and at every size of the cluster.
type Failures struct {
	FailureRate `yaml:",inline"` // of each node
	// level name: failures of a whole domain, with all its nodes
	Levels map[string]FailureRate `yaml:"levels"`

	Trace  string `yaml:"trace"`  // a [log of outages](../guides/failures.md#use-a-log-of-outages), instead of meanUptime
	SHA256 string `yaml:"sha256"` // its expected checksum
	// how many nodes the log covers, with those that never failed; default: the cluster's, before scaling
	TraceNodes int `yaml:"traceNodes,positive"`
	// the time that the log covers; default: the whole days up to its last entry
	Period Duration `yaml:"period,positive"`
	// the date of time 0, for a log with dates; default: startDate, else the log's first day
	Start  string `yaml:"start"`
	Repeat bool   `yaml:"repeat"` // the log begins again when it ends
	// draws stretches of this length from the log at random, instead of following it
	Resample Duration `yaml:"resample,positive"`
}

// FailureRate makes nodes or domains fail independently, whether they are busy or not.
type FailureRate struct {
	MeanUptime Duration  `yaml:"meanUptime,positive"` // from a repair to the next failure, at least 1m
	MeanRepair *Duration `yaml:"meanRepair"`          // required with meanUptime. 0 only interrupts the jobs

	UptimeDistribution *Distribution `yaml:"uptimeDistribution"` // how the times between failures vary; default: exponential
	RepairDistribution *Distribution `yaml:"repairDistribution"` // how the times of repairs vary; default: exponential

	// how many repairs can be under way at once. meanRepair then leaves out the wait for a crew; default: unlimited
	Crews int32 `yaml:"crews,positive"`
}

// Distribution gives the spread of a random time around its mean.
type Distribution struct {
	Name string `yaml:"name,required,short"` // the kind of distribution; one of exponential, weibull, lognormal, fixed
	// 0.2 to 5. Weibull's k, which is required, or the standard deviation of the logarithm; default: 1
	Shape float64 `yaml:"shape,positive"`
}

// Spares are [further nodes](../guides/failures.md#spares) that take pods only in place of a node that
// is down. They count as capacity and cost.
type Spares struct {
	Count int    `yaml:"count,required,short"` // for each kind of GPU node, flavor and partition
	Per   string `yaml:"per"`                  // a level, each of whose domains gets that many; default: the cluster
}
