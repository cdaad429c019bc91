package clusters

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

// replaceModels applies cluster.gpuModels to the listed nodes.
func replaceModels(nodes []topology.Node, hostlists map[string]string, r *stage.Report) {
	if len(hostlists) == 0 {
		return
	}
	unclaimed := map[string]*topology.Node{}
	for i := range nodes {
		unclaimed[nodes[i].Name] = &nodes[i]
	}

	for _, model := range slices.Sorted(maps.Keys(hostlists)) {
		at := decode.At("cluster", "gpuModels", model)
		names, err := slurm.Hosts(hostlists[model])
		if err != nil {
			r.Fail(at, "%v", err)
			return
		}
		for _, name := range names {
			if unclaimed[name] == nil {
				r.Fail(at, "%s: expected a node of the cluster that is named only once here", decode.Quote(name))
				return
			}
			unclaimed[name].GPUModel = model
			delete(unclaimed, name)
		}
	}
}
