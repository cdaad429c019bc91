package study

import (
	"encoding/json"
	"fmt"
	"io"

	"github.com/gangplan/gangplan/internal/format/staging"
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
	stored := StoredFile(r.Dir, r)
	if stored == nil {
		return origin
	}
	origin.Load = ranking.Load{}
	stored.EachField(origin.Load.Set)
	origin.Source = sourceOfJobs(&stored.Workload, r.Manifest.Inputs)
	return origin
}

// sourceOfJobs returns Origin.Source: a checksum of the log, and of the times of the listed jobs.
func sourceOfJobs(w *file.Workload, inputs []rundir.Input) string {
	var facts []byte
	for _, input := range inputs {
		if w.Trace != nil && input.Name == w.Trace.File {
			facts = fmt.Appendln(facts, input.Hash, w.Trace.Arrivals)
		}
	}
	for i := range w.Jobs {
		facts = fmt.Appendln(facts, w.Jobs[i].Submit, w.Jobs[i].Count, w.Jobs[i].SubmitEvery, w.Jobs[i].Duration)
	}
	return staging.Checksum(facts)
}

// ReadAnswer decodes into v an answer that a command stored or printed as JSON. isWhole is false if
// the text is no JSON or does not suit v, which then has what did.
func ReadAnswer(path string, v any) (isWhole bool, err error) {
	err = tableread.WithFile(path, func(text *tableread.Source) error { // PowerShell redirects into UTF-16
		text.AllowLongLines()
		data, err := io.ReadAll(text)
		isWhole = json.Unmarshal(data, v) == nil
		return err
	})
	return isWhole, err
}

// NoAnswerOf is the error for a file that is not a whole answer of a command.
func NoAnswerOf(command, path string) error {
	return fmt.Errorf("%s: expected the output of `gangplan %s -o json`, or a folder written with --out", path, command)
}
