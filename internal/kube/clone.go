package kube

import (
	"maps"
	"slices"
)

// Clone returns a dump on which an import can work without changing the original, so that the same objects can be imported again.
// Demand and Manifests filter some lists in place and free each object, and every import adds to the fields that are not modelled.
// The copy has its own lists for all that. It shares the decoded objects, and takes no further ones through Add.
func (d *Dump) Clone() *Dump {
	own := *d
	own.manifests = slices.Clone(d.manifests)
	own.Ignored = slices.Clone(d.Ignored)
	own.unknown = fieldSet{list: slices.Clone(d.unknown.list), have: maps.Clone(d.unknown.have)}
	own.Flavors, own.podRules = slices.Clip(d.Flavors), slices.Clip(d.podRules) // an import appends to them
	return &own
}
