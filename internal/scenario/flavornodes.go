package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// withModelsOfNodes gives each flavor the GPU models of the nodes that it selects. A real job that needs a model has a node
// selector, by which Kueue passes over the other flavors. A log has only the model, so its job would take the first flavor,
// find no node there, and keep the quota. A flavor that suits all jobs stays as it is, and so does the hash of its scenario.
func withModelsOfNodes(flavors []topology.Flavor, c *sim.Config, cluster *clusters.Cluster) []topology.Flavor {
	flavors = slices.Clone(flavors)
	for i := range flavors {
		selectsByLabelsAlone := len(flavors[i].Labels) > 0 && len(flavors[i].Models) == 0
		if !selectsByLabelsAlone {
			continue
		}

		models := modelsOfFlavor(&flavors[i], cluster)
		isOfFlavor := func(model string) bool { return slices.Contains(models, model) }
		isUnmet := func(wanted []string) bool { return !slices.ContainsFunc(wanted, isOfFlavor) }
		if slices.ContainsFunc(wantedModels(c, &flavors[i]), isUnmet) {
			flavors[i].Models = models
		}
	}
	return flavors
}

// wantedModels returns the distinct lists of GPU models to which PodSets are bound. It leaves out the PodSets that pass over
// the flavor already, as the jobs of a Slurm site do by their partition.
func wantedModels(c *sim.Config, flavor *topology.Flavor) (wishes [][]string) {
	keys := map[string]bool{}
	for key := range flavor.Labels {
		keys[key] = true
	}

	for job := range c.DistinctTemplates() {
		for i := range job.PodSets {
			set := &job.PodSets[i]
			isListed := slices.ContainsFunc(wishes, func(other []string) bool { return slices.Equal(other, set.Models) })
			if len(set.Models) > 0 && !isListed && flavor.Wanted(set.NodeSelector, &set.NodeAffinity, keys) {
				wishes = append(wishes, set.Models)
			}
		}
	}
	return wishes
}

// modelsOfFlavor returns the sorted models of a flavor's nodes, including those that scaling has removed. Nodes without GPUs
// have the model "". So does a flavor without nodes, because an empty list would stand for all models.
func modelsOfFlavor(flavor *topology.Flavor, cluster *clusters.Cluster) (models []string) {
	for _, nodes := range [][]topology.Node{cluster.Declared.Nodes, cluster.Nodes} {
		for i := range nodes {
			isNew := !slices.Contains(models, nodes[i].GPUModel)
			if isNew && flavor.Has(&nodes[i]) {
				models = append(models, nodes[i].GPUModel)
			}
		}
	}
	if models == nil {
		return []string{""}
	}
	slices.Sort(models)
	return models
}
