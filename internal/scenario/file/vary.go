package file

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Vary applies a what-if, or the values of a sweep's cell, to today's scenario. Unlike With, it changes only what was asked:
//
//   - Another ratio of the uplinks keeps the guessed flows. Otherwise fewer uplinks would also turn Ethernet into InfiniBand.
//   - Another list of rules keeps the generated rules, which lead the jobs to their queues and nodes.
//   - The jobs of a log keep their work, as AsWhatIfOf explains.
//   - On another network, durations remain those of f's fabric and cluster, unless the scenario names another reference.
//
// The error is a decode.Errors.
func (f *File) Vary(overrides ...Override) (*File, error) {
	out, err := f.with(overrides, (*File).namesOtherNetwork)
	if err != nil {
		return nil, err
	}
	out, err = out.withGeneratedRulesOf(f, overrides)
	if err != nil {
		return nil, err
	}
	out, err = out.AsWhatIfOf(f, overrides)
	if err != nil {
		return nil, err
	}
	sets := func(field string) bool {
		return slices.ContainsFunc(overrides, func(o Override) bool {
			completesBase := field == "fabric" && o.Value.Origin == Generated // a guess for new racks is no other network
			return strings.HasPrefix(o.Path.String()+".", field+".") && !completesBase
		})
	}
	out.base, out.ownCluster = f.base, f.ownCluster // f may be such a point itself
	if sets("fabric") || out.Fabric != nil && out.Cluster.nvlinkHosts() != f.Cluster.nvlinkHosts() {
		// The first guess of a new cluster may be too small to be the reference of its jobs.
		replacesGuess := f.IsNewCluster() && onlyResizes(overrides)
		out.base, out.ownCluster = f, sets("cluster") && !replacesGuess
	}
	return out, nil
}

// onlyResizes reports whether some overrides change the cluster only to cut a size from a larger one.
func onlyResizes(overrides []Override) bool {
	var paths []string
	for _, o := range overrides {
		if path := o.Path.String(); o.Field() == "cluster" || path == "scale.cluster" {
			paths = append(paths, path)
		}
	}
	return slices.Equal(paths, []string{"cluster.synthetic.racks", "scale.cluster"}) || slices.Equal(paths, []string{"cluster.synthetic.hosts", "scale.cluster"})
}

func (c *Cluster) nvlinkHosts() int {
	return max(1, Or(c.Synthetic, Synthetic{}).NVLinkHosts, c.NVLinkHosts)
}

// OriginalGPUModels returns the GPU models that the cluster named before an override changed them. It does not
// read a file of nodes.
func (f *File) OriginalGPUModels() (models []string) {
	if f.originalModels != nil {
		return f.originalModels
	}
	add := func(model string) {
		if model != "" && !slices.Contains(models, model) {
			models = append(models, model)
		}
	}
	if f.Cluster.Synthetic != nil {
		add(f.Cluster.Synthetic.GPUModel)
	}
	for i := range f.Cluster.Nodes {
		add(f.Cluster.Nodes[i].GPUModel)
	}
	return models
}

// Base returns the scenario whose network f varies, or nil, and whether the cluster differs from it too.
func (f *File) Base() (base *File, ownCluster bool) { return f.base, f.ownCluster }

// Standalone returns a copy of f that names the reference which Vary has given it, so that its text needs no base.
func (f *File) Standalone() *File {
	out := *f
	reference := Or(f.Reference, Reference{})
	takesBaseFabric := f.Fabric != nil && f.base != nil && f.base.Fabric != nil && reference.Fabric == nil
	if takesBaseFabric {
		reference.Fabric = f.base.Fabric
	}
	if reference.Fabric == nil {
		return &out
	}
	if f.ownCluster && reference.Cluster == nil {
		reference.Cluster = &f.base.Cluster
	}
	out.Reference = &reference
	return &out
}

// OfReference returns a File with only the reference fabric, whose errors point into that field of f.
func (f *File) OfReference() *File {
	return &File{Fabric: f.Reference.Fabric, name: f.name, foreign: f.foreign, root: f.Node(decode.At("reference"))}
}

// WithoutBase returns a copy of f whose durations hold on its own network, unless it names a reference.
func (f *File) WithoutBase() *File {
	out := *f
	out.base, out.ownCluster = nil, false
	return &out
}

// WithNamedReference is Standalone for a file that is changed further or written, since With and Source start from the fields that
// the file states. It returns f itself if f needs no other reference than it states. The error is a decode.Errors.
func (f *File) WithNamedReference() (*File, error) {
	reference := f.Standalone().Reference
	if Or(reference, Reference{}) == Or(f.Reference, Reference{}) {
		return f, nil
	}
	named, err := Set(Generated, "reference", Block(reference))
	if err != nil {
		return nil, err
	}
	return f.With(named)
}
