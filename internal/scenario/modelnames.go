package scenario

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

// withNodesModelNames returns a file whose speeds, prices, offers and rented pools spell each GPU model as the listed nodes do.
// The later stages and the studies can then compare exact names.
func withNodesModelNames(f *file.File, open stage.Opener) *file.File {
	namesModels := f.Speeds != nil || f.Prices != nil || f.Reference != nil || newModelsOf(f) != nil
	if !namesModels {
		return f
	}

	// The stage of the cluster reports any error, but it needs the names of the new nodes already.
	listed := clusters.Resolve(&f.Cluster, clusters.Growth{}, f.Resources.GPUResource(), &stage.Files{Open: open, Encoding: f.Encoding}, stage.NewReport(f))
	if listed == nil {
		return f
	}
	spellings := spellingsOf(f, listed.Models)
	if len(spellings) == 0 {
		return f
	}
	return spellings.applyTo(f)
}

// newModelsOf returns the GPU models that the offers and the rented pools name.
func newModelsOf(f *file.File) (names []string) {
	for i := range f.Offers {
		names = lists.AppendNew(names, f.Offers[i].GPUModel)
	}
	for i := range f.Rented {
		names = lists.AppendNew(names, f.Rented[i].GPUModel)
	}
	return lists.Filter(names, func(name string) bool { return name != "" })
}

// modelSpellings has the name that the nodes have for each name that a file spells otherwise.
type modelSpellings map[string]string

func spellingsOf(f *file.File, models []string) modelSpellings {
	prices := file.Or(f.Prices, file.Prices{})
	var ofFlavors []string
	for i := range f.Flavors {
		ofFlavors = append(ofFlavors, f.Flavors[i].GPUModels...)
	}
	sources := [][]string{
		slices.Sorted(maps.Keys(f.Speeds)),
		slices.Concat(slices.Sorted(maps.Keys(prices.GPUHour)), slices.Sorted(maps.Keys(prices.NodeHour))),
		{file.Or(f.Reference, file.Reference{}).GPUModel},
		newModelsOf(f),
		ofFlavors,
	}

	// 1. A name must stand for one model.
	spellings := modelSpellings{}
	for _, name := range slices.Concat(sources...) {
		model := hardware.OneModel(name, models)
		if model != "" && model != name {
			spellings[name] = model
		}
	}

	// 2. A list that has two names for one model tells them apart, as the speeds of a100 and a100-80gb do.
	for _, names := range sources {
		for _, name := range names {
			closest := hardware.OneModel(spellings[name], names)
			if closest != name {
				delete(spellings, name)
			}
		}
	}

	// 3. New nodes whose name says more than that of today's may be other hardware, as h100-pcie is beside h100.
	for _, name := range newModelsOf(f) {
		if !hardware.Abbreviates(name, spellings[name]) {
			delete(spellings, name)
		}
	}
	return spellings
}

func (s modelSpellings) of(name string) string { return cmp.Or(s[name], name) }

// ofKeys keeps nil, which stands for a missing field.
func (s modelSpellings) ofKeys(table map[string]float64) map[string]float64 {
	if table == nil {
		return nil
	}
	spelled := map[string]float64{}
	for _, name := range slices.Sorted(maps.Keys(table)) {
		spelled[s.of(name)] = table[name]
	}
	return spelled
}

// applyTo returns a copy of a file.
func (s modelSpellings) applyTo(stated *file.File) *file.File {
	f := new(*stated)

	f.Speeds = s.ofKeys(f.Speeds)
	f.Workload.Rules = slices.Clone(f.Workload.Rules)
	for i := range f.Workload.Rules {
		set := &f.Workload.Rules[i].Set
		set.Speeds = s.ofKeys(set.Speeds)
	}
	if f.Reference != nil {
		f.Reference = new(*f.Reference)
		f.Reference.GPUModel = s.of(f.Reference.GPUModel)
	}

	if f.Prices != nil {
		f.Prices = new(*f.Prices)
		f.Prices.GPUHour = s.ofKeys(f.Prices.GPUHour)
		f.Prices.NodeHour = s.ofKeys(f.Prices.NodeHour)
	}

	f.Offers = slices.Clone(f.Offers)
	for i := range f.Offers {
		f.Offers[i].GPUModel = s.of(f.Offers[i].GPUModel)
	}
	f.Rented = slices.Clone(f.Rented)
	for i := range f.Rented {
		f.Rented[i].GPUModel = s.of(f.Rented[i].GPUModel)
	}
	return f
}
