package study

import (
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// StoredFile returns the scenario of a stored run under a name. It returns nil for a run that was
// stored without a scenario that this version reads.
func StoredFile(name string, r *rundir.Run) *file.File {
	source, err := r.Source()
	if err != nil {
		return nil
	}
	stored, err := file.Parse(name, []byte(source.Scenario))
	if err != nil {
		return nil
	}
	return stored
}

// OriginOf returns what a stored run tells the ranking about its jobs.
func OriginOf(r *rundir.Run) ranking.Origin {
	origin := ranking.Origin{Scenario: r.Manifest.Scenario.Hash}
	if stored := StoredFile(r.Dir, r); stored != nil {
		origin.Load = ranking.Load{}
		stored.EachField(origin.Load.Set)
	}
	return origin
}
