package study

import (
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/internal/format/upgrade"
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

// RepeatedRun is the code of the note on a stored run that a comparison has replaced.
const RepeatedRun notice.Code = "repeated-run"

// NotesOf returns the notes that some compared runs have stored. The match with the log is that of the first,
// which stands for today: a proposal is meant to have other waits than the recorded ones.
func NotesOf(runs []*rundir.Run) (notes notice.List) {
	for i, r := range runs {
		own := notice.List(r.Manifest.Findings)
		if i > 0 {
			own = own.Without(notice.PoorMatch)
		}
		notes.Add(own...)
	}

	// A what-if is set against today's cluster only if nothing else stands beside it.
	if len(runs) > 1 {
		notes = notes.Without(notice.WhatIfEffect)
	}
	isOtherScenario := func(r *rundir.Run) bool { return r.Manifest.Scenario.Hash != runs[0].Manifest.Scenario.Hash }
	if slices.ContainsFunc(runs, isOtherScenario) {
		notes = notes.Without(notice.WhatIf)
	}
	return notes
}

// OriginOf returns what a stored run tells the ranking about its jobs and its policy.
func OriginOf(r *rundir.Run) ranking.Origin {
	origin := OriginInManifest(&r.Manifest)
	stored := StoredFile(r.Dir, r)
	if stored == nil {
		return origin
	}
	origin.Load = ranking.Load{}
	stored.EachField(origin.Load.Set)
	origin.Source = sourceOfJobs(stored, r.Manifest.Inputs)
	return origin
}

// OriginInManifest is OriginOf without the cost of parsing the scenario. It is enough for runs that are known
// to share their workload and its scale.
func OriginInManifest(m *rundir.Manifest) ranking.Origin {
	return ranking.Origin{Scenario: m.Scenario.Hash, Policy: fmt.Sprint(m.Version, m.Policy, m.Parameters)}
}

// listedDemand matches the fields that say when listed jobs come, and what they ask for.
var listedDemand = regexp.MustCompile(`^workload\.jobs\[.*\.(submit|submitEvery|count|duration|gpus|pods|gpusPerPod)$`)

// sourceOfJobs returns Origin.Source: a checksum of the log, of the listed jobs, and of what runs at the start.
func sourceOfJobs(f *file.File, inputs []rundir.Input) string {
	trace := file.Or(f.Workload.Trace, file.Trace{})
	facts := fmt.Appendln(nil, f.Workload.StartsWarm(), trace.Window != nil && trace.Window.Carry == "running")
	for _, input := range inputs {
		if slices.ContainsFunc(trace.Files(), func(f file.TraceFile) bool { return f.File == input.Name }) {
			facts = fmt.Appendln(facts, input.Hash, trace.Arrivals)
		}
	}
	f.EachField(func(path, value string) {
		if listedDemand.MatchString(path) {
			facts = fmt.Appendln(facts, path, value)
		}
	})
	return staging.Checksum(facts)
}

// ReadAnswer decodes into v an answer that a command stored or printed as JSON. isWhole is false if
// the text is no JSON or does not suit v, which then has what did.
func ReadAnswer(path string, v any) (isWhole bool, err error) {
	err = tableread.WithFile(path, func(text *tableread.Source) error { // PowerShell redirects into UTF-16
		text.AllowLongLines()
		data, err := io.ReadAll(text)
		if err != nil {
			return err
		}
		data, err = upgrade.Answer(data)
		if err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
		isWhole = json.Unmarshal(data, v) == nil
		return nil
	})
	return isWhole, err
}

// NoAnswerOf is the error for a file that is not a whole answer of a command.
func NoAnswerOf(command, path string) error {
	return fmt.Errorf("%s: expected the output of `gangplan %s -o json`, or a folder written with --out", path, command)
}
