package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// This file tells what a site has stated from what a scenario guesses.

// StatesNodes reports whether the nodes, and the partitions or flavors that divide them, are those of a dump.
func (s *Scenario) StatesNodes() bool {
	return s.file.Cluster.Imported || s.file.Slurm != nil && len(s.file.Slurm.Partitions) > 0
}

// StatesNodeSizes reports whether the scenario gives the CPUs, and the memory, of each node with GPUs.
func (s *Scenario) StatesNodeSizes() (cpus, memory bool) {
	nodes := s.file.Cluster.Nodes
	lacksCPUs := slices.ContainsFunc(nodes, func(n file.Node) bool { return n.GPUs > 0 && n.CPU == 0 })
	lacksMemory := slices.ContainsFunc(nodes, func(n file.Node) bool { return n.GPUs > 0 && n.Memory == 0 })
	return len(nodes) > 0 && !lacksCPUs, len(nodes) > 0 && !lacksMemory
}

// QuotaSurplus returns the stated quotas that are far above their GPUs, or nil. The peaks of a log are no quotas that a site could lower.
func (s *Scenario) QuotaSurplus() *hardware.QuotaSurplus {
	if s.quotaSurplus == nil {
		return nil
	}
	areGuessed := s.file.GuessesQuotas()
	if areGuessed {
		return nil
	}
	return s.quotaSurplus
}
