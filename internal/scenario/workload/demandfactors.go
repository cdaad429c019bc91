package workload

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/workloads"
)

// demandFactors gives each job its factor by scale.demand and scale.tenantDemand. A key of the latter is a team or, if no
// team has that name, a GPU model.
type demandFactors struct {
	scale  *file.Scale
	teamOf func(*workloads.Job) string

	teams, models []string // of the jobs, sorted; nil without scale.tenantDemand
	ofModels      []modelFactor
}

// A modelFactor is a key of scale.tenantDemand with the models that it stands for.
type modelFactor struct {
	key    string
	models []string
}

func newDemandFactors(jobs *joblist.List, scale *file.Scale) *demandFactors {
	// Without scale.tenantDemand the queues play no part, so that scale.demand copies the same jobs as in stored results.
	if len(scale.TenantDemand) == 0 {
		return &demandFactors{scale: scale, teamOf: func(j *workloads.Job) string { return j.Tenant }}
	}

	templates := slices.Collect(maps.Values(maps.Collect(jobs.DistinctTemplates())))
	d := &demandFactors{scale: scale, teamOf: demand.TeamRule(slices.Values(templates)), models: namedModels(jobs)}
	teams := map[string]bool{}
	for i := range jobs.Len() {
		teams[d.teamOf(jobs.Template(i))] = true
	}
	delete(teams, "")
	d.teams = slices.Sorted(maps.Keys(teams))

	for _, key := range slices.Sorted(maps.Keys(scale.TenantDemand)) {
		same := hardware.SameModels(key, d.models)
		hasJobs := slices.ContainsFunc(templates, func(j *workloads.Job) bool { return acceptsOnly(j, same) })
		if !teams[key] && hasJobs {
			d.ofModels = append(d.ofModels, modelFactor{key, same})
		}
	}
	return d
}

// modelKeyOf returns the key of scale.tenantDemand that names a job's GPU model, or "".
func (d *demandFactors) modelKeyOf(j *workloads.Job) string {
	for _, m := range d.ofModels {
		if acceptsOnly(j, m.models) {
			return m.key
		}
	}
	return ""
}

// of multiplies the factors of a job's team and model, if both have one.
func (d *demandFactors) of(j *workloads.Job) float64 {
	team, model := d.teamOf(j), d.modelKeyOf(j)
	ofTeam, hasOwn := d.scale.TenantDemand[team]
	switch {
	case model == "":
		return d.scale.DemandOf(team)
	case hasOwn:
		return ofTeam * d.scale.TenantDemand[model]
	}
	return d.scale.TenantDemand[model]
}

// classOf is equal for the jobs that are drawn together, so that each factor gets its share of large and small jobs.
func (d *demandFactors) classOf(j *workloads.Job) string {
	if model := d.modelKeyOf(j); model != "" {
		return d.teamOf(j) + "\x00" + model
	}
	return d.teamOf(j)
}

// largest checks the factors, and returns the largest that a job can have.
func (d *demandFactors) largest(r *stage.Report) float64 {
	check := func(p decode.Path, factor float64) float64 {
		if !(factor >= 0 && factor <= maxDemand) {
			r.Fail(p, "%v: expected a factor from 0 to %d", factor, maxDemand)
		}
		return factor
	}

	ofAll := check(decode.At("scale", "demand"), cmp.Or(d.scale.Demand, 1))
	var ofTeams, ofModels float64
	for _, key := range slices.Sorted(maps.Keys(d.scale.TenantDemand)) {
		p := decode.At("scale", "tenantDemand", key)
		isModel := slices.ContainsFunc(d.ofModels, func(m modelFactor) bool { return m.key == key })
		if !isModel && !slices.Contains(d.teams, key) {
			d.refuse(p, key, r)
		}

		factor := check(p, d.scale.TenantDemand[key])
		if isModel {
			ofModels = max(ofModels, factor)
		} else {
			ofTeams = max(ofTeams, factor)
		}
	}
	return max(ofAll, ofTeams, ofModels, ofTeams*ofModels)
}

func (d *demandFactors) refuse(p decode.Path, key string, r *stage.Report) {
	const most = 8
	teams := cmp.Or(text.Few(d.teams, most), "none")
	if len(d.models) < 2 {
		r.Fail(p, "no job has the tenant %s%s: the teams are %s", decode.Quote(key), text.Hint(key, d.teams), teams)
		return
	}
	r.Fail(p, "no job has the team %s, or accepts only that GPU model%s: the teams are %s, and the jobs name the models %s",
		decode.Quote(key), text.Hint(key, slices.Concat(d.teams, d.models)), teams, text.List(d.models))
}
