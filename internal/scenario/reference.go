package scenario

import (
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology/fabric"
)

// resolveReference compiles the fabric on which durations hold, and returns it with its part of the hash. Both
// are nil if that is the scenario's own fabric.
func resolveReference(f *file.File, cluster *clusters.Cluster, files *stage.Files, r *stage.Report) (*fabric.Fabric, *identity) {
	// The fabric is the one that the scenario names, or else that of the scenario which it varies.
	base, ownCluster := f.Base()
	var source *file.File
	var nodes *file.Cluster // nil: those of the scenario
	given := file.Or(f.Reference, file.Reference{})
	namesOnlyModel := given.GPUModel != "" && given.Cluster == nil
	switch {
	case f.Reference != nil && given.Fabric == nil && !namesOnlyModel:
		r.Fail(decode.At("reference", "fabric"), "missing: expected the network on which the durations were measured, or only gpuModel")
		return nil, nil
	case f.Fabric == nil && given.Fabric != nil:
		r.Remark("unused-reference", "reference has no effect without fabric")
		return nil, nil
	case f.Fabric == nil, given.Fabric == nil && base == nil:
		return nil, nil
	case given.Fabric != nil:
		source, nodes = f.OfReference(), f.Reference.Cluster
		r.Assume("reference-fabric", "durations hold on the reference fabric, %s", source.Fabric.Profile)
	case base.Fabric == nil:
		r.Warn("base-without-fabric", "the base scenario has no fabric, so a well-placed job takes its duration on any: "+
			"set fabric or reference.fabric there to compare networks")
		return nil, nil
	default:
		source = base
		r.Assume("reference-fabric", "durations hold on the base scenario's fabric, %s", source.Fabric.Profile)
	}
	if nodes == nil && ownCluster {
		nodes = &base.Cluster
	}

	// Its errors point into its source. Its notes would pass for those of the scenario, so they are dropped.
	own := stage.NewReport(source)
	if nodes != nil {
		cluster = clusters.Resolve(nodes, growthOf(source), source.Resources.GPUResource(), files, own)
	}
	var compiled network
	if cluster != nil {
		compiled = resolveFabric(source.Fabric, cluster, own)
	}
	r.Errors.AddAll(source.Origin(), own.Err())
	if compiled.fabric == nil {
		return nil, nil
	}

	profile := compiled.fabric.Profile()
	id := &identity{Fabric: &profile, Uplinks: compiled.uplinks, Sharing: compiled.sharing}
	otherDomains := profile.Name != file.CustomProfile && compiled.fabric.Joined() != (profile.DomainHosts > 1)
	if nodes != nil {
		id.Levels, id.Nodes = cluster.Levels, cluster.Nodes
	} else if given.Fabric != nil && otherDomains {
		r.Warn("reference-nvlink-domains", "the reference fabric %s has other NVLink domains than the cluster: set reference.cluster", profile.Name)
	}
	return compiled.fabric, id
}
