package slurm

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/model/stuck"
	"github.com/gangplan/gangplan/topology"
)

const mebibyte = 1 << 20

// memoryOnNode returns the bytes that a pending job needs beside the CPUs and GPUs of one node, and the most that it
// may need. Its TRES are only Slurm's estimate, which may lack the CPUs for its GPUs, and the memory for either.
func (p *present) memoryOnNode(j *liveJob, partition *slurmsite.Partition, beside stuck.Amounts) (likely, most int64) {
	cpus, gpus := beside[cpu]/topology.Milli, beside[gpu]/topology.Milli
	if j.memoryPerGPU > 0 {
		return gpus * j.memoryPerGPU, gpus * j.memoryPerGPU
	}

	// The TRES have the memory for the fewest nodes. squeue does not show whether it is asked for each node or each CPU.
	perNode := j.Amounts[slurmsite.Memory] / max(1, j.Amounts[slurmsite.Nodes])
	perCPU := j.Amounts[slurmsite.Memory] / max(1, j.Amounts[slurmsite.CPU]/topology.Milli)
	forAllCPUs := max(perNode, perCPU*cpus)

	likely = perNode
	if perCPU == p.defaultMemory(partition, "DefMemPerCPU") {
		likely = forAllCPUs
	}
	return likely, max(forAllCPUs, gpus*p.defaultMemory(partition, "DefMemPerGPU"))
}

// defaultMemory returns the bytes of a setting of the partition, or else of the cluster, or 0.
func (p *present) defaultMemory(partition *slurmsite.Partition, key string) int64 {
	among := func(jobDefaults string) string {
		_, rest, _ := strings.Cut(jobDefaults, key+"=")
		value, _, _ := strings.Cut(rest, ",")
		return value
	}
	own, config := p.entryOf(partition), p.rules.Config
	return bytesOf(cmp.Or(get(own, key), among(get(own, "JobDefaults")),
		get(config[strings.ToLower(key)], key), among(get(config["jobdefaults"], "JobDefaults"))))
}

// bytesOf takes a value that it cannot read as 0.
func bytesOf(mebibytes string) int64 {
	n, _ := strconv.ParseUint(mebibytes, 10, 32)
	return int64(n) * mebibyte
}
