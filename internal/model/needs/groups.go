package needs

import (
	"iter"
	"slices"

	"github.com/gangplan/gangplan/workloads"
)

// Several names the group of the jobs that take several models, or any.
const Several = "several"

// Groups divides the jobs with GPUs by the model that they need. It asks InLog, so that a group has the same jobs in a log and in
// its replays, unless the site has GroupsByGuessedPods. It is not safe for concurrent use.
type Groups struct {
	// Names has the models of the cluster in their order, then those without nodes, and last Several.
	Names []string

	finder     *Finder
	ofTemplate map[*workloads.Job]int
}

// NewGroups returns nil unless the cluster has several models. The jobs are the templates of all that will be asked about.
func NewGroups(site Site, jobs iter.Seq[*workloads.Job]) *Groups {
	if !site.HasSeveralModels() {
		return nil
	}

	// The jobs of a retired model keep their group, so that they show as its undone work.
	names := slices.Concat(site.Cluster.Models, site.Retired)
	for j := range jobs {
		if model := NamedModel(j); model != "" && !slices.Contains(names, model) {
			names = append(names, model)
		}
	}

	question := InLog
	if site.GroupsByGuessedPods {
		question = InReplay
	}
	return &Groups{Names: append(names, Several), finder: NewFinder(site, question), ofTemplate: map[*workloads.Job]int{}}
}

// NameOf returns the name of a job's group, or "" if it has none. The job must be a template. g may be nil.
func (g *Groups) NameOf(j *workloads.Job) string {
	if g == nil || j.TotalGPUs() == 0 {
		return ""
	}
	return g.Names[g.Of(j)]
}

// Of returns the position in Names of a job with GPUs. The job must be a template, since Of remembers its address.
func (g *Groups) Of(j *workloads.Job) int {
	if named := slices.Index(g.Names, NamedModel(j)); named >= 0 {
		return named
	}

	group, isKnown := g.ofTemplate[j]
	if !isKnown {
		group = g.search(j)
		g.ofTemplate[j] = group
	}
	return group
}

func (g *Groups) search(j *workloads.Job) int {
	models := g.finder.Models(j)
	if len(models) == 0 { // its selector or partition has lost all nodes
		models = g.finder.site.Retired
	}
	if len(models) == 1 {
		return slices.Index(g.Names, models[0])
	}
	return len(g.Names) - 1
}
