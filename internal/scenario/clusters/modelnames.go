package clusters

import (
	"cmp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
)

// KnownModels returns the GPU models that a scenario may name. A model stays known if scaling or an empty stock has left it
// without nodes.
func (c *Cluster) KnownModels() []string {
	return lists.Distinct(slices.Concat(c.Declared.Models, cmp.Or(c.Stocked, c.Cluster).Models))
}

// ModelSpeller takes all names of GPU models that one source uses. Its result spells a list of them as the nodes do, since the
// engine compares exact names. An unknown name stays, so that it matches no node.
func (c *Cluster) ModelSpeller(all []string) func(names []string) []string {
	known := c.KnownModels()
	spellings := map[string][]string{}
	for _, name := range all {
		same := hardware.SameModelsAmong(name, all, known)
		if same == nil || slices.Contains(known, name) {
			same = []string{name}
		}
		spellings[name] = same
	}

	return func(names []string) []string {
		isSpelledOtherwise := func(name string) bool { return spellings[name][0] != name }
		if !slices.ContainsFunc(names, isSpelledOtherwise) {
			return names
		}
		var spelled []string
		for _, name := range names {
			spelled = append(spelled, spellings[name]...)
		}
		return slices.Clip(lists.Distinct(spelled))
	}
}

// RetiredModels returns the field of that name in hardware.Spec.
func (c *Cluster) RetiredModels() []string {
	if len(c.Declared.Models) < 2 {
		return nil
	}
	return lists.Filter(c.Declared.Models, func(model string) bool { return !slices.Contains(c.Models, model) })
}
