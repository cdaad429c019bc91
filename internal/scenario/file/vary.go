package file

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Vary is With for one point of a comparison. If the overrides change the network, durations remain
// those of f's fabric and cluster, unless the scenario names another reference.
func (f *File) Vary(overrides ...Override) (*File, error) {
	out, err := f.With(overrides...)
	if err != nil {
		return nil, err
	}
	sets := func(field string) bool {
		return slices.ContainsFunc(overrides, func(o Override) bool {
			return strings.HasPrefix(o.Path.String()+".", field+".")
		})
	}
	if sets("fabric") || out.Fabric != nil && out.Cluster.nvlinkHosts() != f.Cluster.nvlinkHosts() {
		out.base, out.ownCluster = f, sets("cluster")
	}
	return out, nil
}

func (c *Cluster) nvlinkHosts() int {
	if c.Synthetic == nil {
		return 1
	}
	return max(1, int(c.Synthetic.NVLinkHosts))
}

// Base returns the scenario whose network f varies, or nil, and whether the cluster differs from it too.
func (f *File) Base() (base *File, ownCluster bool) { return f.base, f.ownCluster }

// OfReference returns a File with only the reference fabric, whose errors point into that field of f.
func (f *File) OfReference() *File {
	return &File{Fabric: &f.Reference.Fabric, name: f.name, foreign: f.foreign, root: f.Node(decode.At("reference"))}
}
