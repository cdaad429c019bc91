package workload

import (
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
)

// spellModels gives the GPU models that jobs accept the names that the nodes have.
func spellModels(jobs *joblist.List, cluster *clusters.Cluster) {
	names := namedModels(jobs)
	if names == nil {
		return
	}

	spell := cluster.ModelSpeller(names)
	for s := range distinctPodSets(jobs) {
		s.Models = spell(s.Models)
	}
}
