package record

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/workloads"
)

// This file names the quotas that teams have for single GPU models, and finds them among those of --quotas.

// A modelQuota is that of one team for one GPU model.
type modelQuota struct {
	name        string // of its queue
	team, model string
	gpus        *float64 // nil if it limits nothing
}

// modelQueueName returns the team itself for the jobs that take several GPU models, whose model is "".
func modelQueueName(team, model string) string {
	if team == "" || model == "" {
		return team
	}
	return team + "/" + model
}

// byModel divides each group by the GPU model that its jobs need.
func (g grouping) byModel(s *scenario.Scenario) grouping {
	finder := s.QuotaFinder()
	return grouping{kind: g.kind, of: func(j *workloads.Job) string { return modelQueueName(g.of(j), finder.OnlyModel(j)) }}
}

// loggedModelQuotas returns each pair of a group and a GPU model of the cluster that some job has, by name and without a limit.
func (g grouping) loggedModelQuotas(s *scenario.Scenario) (pairs []modelQuota) {
	finder := s.QuotaFinder()
	seen := map[modelQuota]bool{}
	for j := range s.Config.DistinctTemplates() {
		pair := modelQuota{team: g.of(j), model: finder.OnlyModel(j)}
		if seen[pair] || pair.team == "" || !slices.Contains(s.Config.Cluster.Models, pair.model) {
			continue
		}
		seen[pair] = true
		pair.name = modelQueueName(pair.team, pair.model)
		pairs = append(pairs, pair)
	}
	slices.SortFunc(pairs, func(a, b modelQuota) int { return strings.Compare(a.name, b.name) })
	return pairs
}

// separateModelQuotas divides the entries of --quotas into plain ones, and those of the form TEAM/MODEL. The team of such an entry
// may be unknown, since only the caller can list the real ones. It fails for an unknown model.
func separateModelQuotas(quotas []Quota, s *scenario.Scenario) (plain []Quota, ofModels []modelQuota, err error) {
	var groups []string
	for _, g := range append(slices.Clone(groupings), byAccount, byNamespace) {
		groups = append(groups, g.namesIn(s)...)
	}
	models := s.Config.Cluster.Models

	// A slash also separates a namespace from its LocalQueue. A list of such names may have some that the log lacks.
	listsLocalQueues := slices.ContainsFunc(quotas, func(q Quota) bool { return strings.Contains(q.Name, "/") && slices.Contains(groups, q.Name) })

	for _, q := range quotas {
		team, model := teamAndModel(q.Name, groups)
		same := hardware.SameModels(model, models)
		isKnownPair := slices.Contains(groups, team) && len(same) == 1

		switch {
		case model == "" || slices.Contains(groups, q.Name) || listsLocalQueues && !isKnownPair:
			plain = append(plain, q)
			continue
		case !slices.Contains(groups, team) && len(same) == 0: // nothing says that it is of this form
			plain = append(plain, q)
			continue
		case len(models) < 2:
			return nil, nil, fmt.Errorf("--quotas %s: all nodes have one GPU model: expected %s=GPUS, or a file for --nodes that gives each node its gpuModel", q.Name, team)
		case len(same) != 1:
			return nil, nil, fmt.Errorf("--quotas %s: expected one of the cluster's GPU models after the team: %s", q.Name, text.ListAndHint(model, models))
		}

		own := modelQuota{name: q.Name, team: team, model: same[0], gpus: &q.GPUs}
		if earlier := lists.Find(ofModels, own.isOfSamePair); earlier != nil {
			return nil, nil, fmt.Errorf("--quotas: %s and %s are the same quota: expected it once", earlier.name, q.Name)
		}
		ofModels = append(ofModels, own)
	}
	return plain, ofModels, nil
}

func (q modelQuota) isOfSamePair(other *modelQuota) bool {
	return q.team == other.team && q.model == other.model
}

// teamAndModel cuts a name after the longest team that it begins with, or else at its last slash. The model is "" without a slash.
func teamAndModel(name string, teams []string) (team, model string) {
	for _, known := range teams {
		if strings.HasPrefix(name, known+"/") && len(known) > len(team) {
			team = known
		}
	}
	if team != "" {
		return team, name[len(team)+1:]
	}

	at := strings.LastIndex(name, "/")
	if at < 0 {
		return name, ""
	}
	return name[:at], name[at+1:]
}

// completeModelQuotas checks the teams of a proposal with quotas by model. It adds a queue without a limit for each model that the
// user has left out, unless its team has only a plain quota, which then limits all its jobs.
func (p *Proposal) completeModelQuotas(s *scenario.Scenario) error {
	teams := p.groups
	if accounts := accountsOf(s); len(teams) < 2 && len(accounts) >= 2 { // the one partition of sacct is no team
		teams = accounts
	}
	for _, q := range p.namedGroups() {
		if !slices.Contains(p.groups, q.Name) && !slices.Contains(teams, q.Name) {
			return fmt.Errorf("--quotas: the log has no team %s: expected one of %s", q.Name, text.ListAndHint(q.Name, teams))
		}
	}

	logged := p.loggedModelQuotas(s)
	if logged == nil {
		return errors.New("--quotas: no job needs one of the cluster's GPU models, so a quota of one would limit nothing: " +
			"expected a column of models, which --columns gpu_model=NAME can name")
	}

	stated := p.ofModels
	for _, pair := range logged {
		hasPlainQuota := slices.ContainsFunc(p.Quotas, func(q Quota) bool { return q.Name == pair.team })
		hasModelQuota := slices.ContainsFunc(stated, func(q modelQuota) bool { return q.team == pair.team })
		if lists.Find(stated, pair.isOfSamePair) != nil || hasPlainQuota && !hasModelQuota {
			continue
		}
		for slices.Contains(p.groups, pair.name) { // the log's own queue keeps its name
			pair.name += "-too"
		}
		p.ofModels = append(p.ofModels, pair)
	}
	return nil
}

// namedGroups returns the plain quotas, and an entry without GPUs for the team of each quota by model.
func (p *Proposal) namedGroups() []Quota {
	return slices.Concat(p.Quotas, lists.Map(p.ofModels, func(q modelQuota) Quota { return Quota{Name: q.team} }))
}
