package workloads

import (
	"math"
	"slices"
	"strings"
)

// SlurmOptions holds what a job asks of Slurm beyond its resources and its time limit.
type SlurmOptions struct {
	Reservation  string        `json:",omitzero"` // the only reservation in which it runs
	Nice         int32         `json:",omitzero"` // is subtracted from its priority
	Switches     int32         `json:",omitzero"` // the most leaf switches that it accepts; 0 means any number
	SwitchesWait int64         `json:",omitzero"` // how long it waits for them, in ns; 0 means the site's maximum
	Segment      int32         `json:",omitzero"` // nodes that must share a block; 0 means the whole job
	Exclusive    bool          `json:",omitzero"` // it shares its nodes with no other job
	Requeue      RequeueChoice `json:",omitzero"`

	// GPUType and Shards mean something only on the nodes of a site, so a scenario derives the
	// requests of the pods from them. GPUType may name a MIG profile. Shards counts those of all pods.
	GPUType string `json:",omitzero"`
	Shards  int32  `json:",omitzero"`
}

// RequeueChoice says whether Slurm may requeue a job that it preempts.
type RequeueChoice uint8

// The choices: the site's JobRequeue, --requeue and --no-requeue.
const (
	RequeueDefault RequeueChoice = iota
	RequeueYes
	RequeueNo
)

// Partitions returns the names in Partition, or nil if it is empty.
func (j *Job) Partitions() []string {
	if j.Partition == "" {
		return nil
	}
	return strings.Split(j.Partition, ",")
}

// InPartition reports whether the job names a partition.
func (j *Job) InPartition(name string) bool { return slices.Contains(j.Partitions(), name) }

func validateSlurm(o *SlurmOptions) error {
	if *o == (SlurmOptions{}) {
		return nil
	}
	return checkRanges(
		limit{"slurm.switches", int64(o.Switches), 0, math.MaxInt32, "switches"},
		limit{"slurm.switches_wait", o.SwitchesWait, 0, MaxTime, "ns"},
		limit{"slurm.segment", int64(o.Segment), 0, MaxPods, "nodes"},
		limit{"slurm.shards", int64(o.Shards), 0, math.MaxInt32, "shards"},
	)
}
