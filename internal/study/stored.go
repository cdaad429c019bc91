package study

import (
	"io"
	"os"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/tableread"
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

// ReadAnswer returns the text of an answer that a command stored or printed as JSON.
func ReadAnswer(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := tableread.Open(f, path, limits.InputBytes) // PowerShell redirects into UTF-16
	if err != nil {
		return nil, err
	}
	text.AllowLongLines()
	return io.ReadAll(text)
}
