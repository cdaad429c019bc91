package sweep

import (
	"cmp"
	"maps"
	"reflect"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/size"
)

// This file has what a review says of a cluster with several GPU models or tiers.

// setupOfToday returns the setup with today's cluster, or nil if the sweep lacks that cluster.
func (sp *Space) setupOfToday() *Setup {
	if sp.Baseline == nil && slices.ContainsFunc(sp.Base.Cells, sp.grid.IsToday) && DescribesToday(sp.scenario) {
		return sp.Base
	}
	return sp.Baseline
}

// modelsAndTiers describe today's cluster or, if the sweep lacks that, Base.
func (sp *Space) modelsAndTiers() (answer.Models, answer.Tiers) {
	today := sp.setupOfToday()
	if today == nil {
		row := "under " + sp.Base.Name
		return answer.Models{Loads: sp.Base.ModelLoads(), Row: row}, answer.TiersIn(row, sp.Base.TierFigures())
	}

	models, tiers := answer.ModelsOfBase(today.ModelLoads(), false), answer.TiersOfBase(today.TierFigures(), false)
	if sp.ComparesPolicies() {
		models.Row += " under " + sp.Policy().Label(sp.Base)
		tiers.Row += " under " + sp.Policy().Label(sp.Base)
	}
	return models, tiers
}

// resizedModel returns the only GPU model in whose number the sizes differ, or "".
func (sp *Space) resizedModel() string {
	before := sp.Base.ModelLoads()
	if before == nil {
		return ""
	}

	var models []string
	for _, s := range sp.Setups {
		if s.gpus() != sp.Base.gpus() {
			own := s.ModelLoads()
			models = lists.AppendNew(models, cmp.Or(own.Resized(before), before.Resized(own))) // the latter if s has none left
		}
	}
	if len(models) != 1 {
		return ""
	}
	return models[0]
}

// busyOfResized returns the busy share of the resizedModel, or nil without one.
func (sp *Space) busyOfResized() *Measure {
	model := sp.resizedModel()
	if model == "" {
		return nil
	}

	m := *busy
	m.Heading, m.Title = size.BusyHeading(model), "busy share of the "+model+" GPUs"
	m.Values = func(s *Setup) []float64 {
		if load := s.ModelLoads().Named(model); load != nil && load.GPUs > 0 {
			return []float64{s.floor().BusyShare(model, load.Busy())}
		}
		return nil
	}
	return &m
}

// quotedBusy quotes the resizedModel, unless the setup has none of its nodes left.
func (sp *Space) quotedBusy(s *Setup) answer.Busy {
	use := size.ModelUse{ModelLoads: s.ModelLoads(), Floor: s.floor()}
	if m := sp.busyOfResized(); m != nil && m.Values(s) != nil {
		use.ResizedModel = sp.resizedModel()
	}
	models, _ := sp.modelsAndTiers()
	return use.Quoted(models, sp.check()).Busy(busy.Mean(s))
}

// kindVariedBy returns the name of the nodes whose number an axis sets, as in nodes.h100. It is "" for other axes, and unless
// the cluster has several GPU models.
func (g *pointGrid) kindVariedBy(d *Dimension) string {
	hasModels := slices.ContainsFunc(g.points, func(p *Setup) bool { return p.Runs[0].ModelLoads != nil })
	if !hasModels || d.Numbers == nil || len(d.Paths) != 1 {
		return ""
	}
	return text.OneLine(file.KindOfNodes(d.Paths[0]))
}

// modelOfDemand returns the group of the GPU model whose demand a path sets, or nil if it names none, or a team.
func (g *pointGrid) modelOfDemand(path string) *metrics.Group {
	steps, _ := file.SplitPath(path)
	if len(steps) != 3 || !TenantDemandPath.MatchString(path) {
		return nil
	}

	run, name := g.points[0].Runs[0], steps[2].Name
	isTeam := slices.ContainsFunc(run.Teams, func(t metrics.Team) bool { return t.Name == name })
	if isTeam || run.Group(metrics.ByTenant, name) != nil {
		return nil
	}
	return run.GroupOf(string(metrics.ByModel) + "." + name + "." + metrics.JobDelay)
}

// GPUsByModelName returns the GPUs of each model that has nodes. It returns nil if loads is nil.
func GPUsByModelName(loads metrics.ModelLoads) map[string]float64 {
	if loads == nil {
		return nil
	}
	gpus := map[string]float64{}
	for _, l := range loads {
		if l.GPUs > 0 {
			gpus[l.Name] = l.GPUs
		}
	}
	return gpus
}

// hasModelsOf tells today's size from one that replaces the GPUs of one model with as many of another.
func (t *Today) hasModelsOf(p *Setup) bool {
	return t.GPUsByModel == nil || maps.Equal(t.GPUsByModel, GPUsByModelName(p.Runs[0].ModelLoads))
}

// addTiersOfAdvice lets the line on tiers describe the advised cell, where it would describe a what-if that only Also has.
func (r briefing) addTiersOfAdvice(b *answer.Brief) {
	advised := r.advisedSetup()
	if advised == nil || r.Effect == nil {
		return
	}
	if where := r.Apart(advised, r.Shown()); where != "" {
		b.Tiers = answer.TiersIn(where, advised.TierFigures())
	}
}

// todaysTiersBeside returns today's figures for each tier, to be set beside those of another setup. There are none if the
// described tiers are today's, or if the sweep lacks today's cell. The first side of a what-if will not do, since it may
// have the chosen values of other axes.
func (r briefing) todaysTiersBeside(described answer.Tiers) *metrics.TierFigures {
	today := r.setupOfToday()
	if today == nil || reflect.DeepEqual(described.Figures, today.TierFigures()) {
		return nil
	}
	return today.TierFigures()
}
