package workload

import (
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
)

// spellModels gives the GPU models that jobs accept the names that the nodes have.
func spellModels(jobs *joblist.List, cluster *clusters.Cluster) {
	var names []string
	for s := range distinctPodSets(jobs) {
		for _, name := range s.Models {
			names = lists.AppendNew(names, name)
		}
	}
	if names == nil {
		return
	}

	spell := cluster.ModelSpeller(names)
	for s := range distinctPodSets(jobs) {
		s.Models = spell(s.Models)
	}
}
