package scenario

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/model/upstream"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
)

// This file words what a file itself says is not modelled, inferred, guessed or assumed.

// The codes of the notes on guessed fields.
const (
	generatedFabric  notice.Code = "generated-fabric"
	generatedDomains notice.Code = "generated-nvlink-domains"
	generatedModels  notice.Code = "generated-models"
	generatedGPU     notice.Code = "generated-gpu"
)

// noteStated lists the sentences of a file, and those of its facts that still hold.
func noteStated(f *file.File, r *stage.Report) {
	for _, description := range f.NotModelled {
		r.Assumptions.Add(notice.KindNotModelled.Note(notice.Stated, "%s", description))
	}

	facts := f.Facts
	if kueue, _ := kueueversion.Lookup(f.Kueue); kueue.IsAfterNewest() {
		facts = facts.With(upstream.OtherKueue(kueue.Exact(), kueue)...)
	}
	noteFacts(decode.At("facts"), facts, f, r)
	noteFacts(decode.At("workload", "facts"), f.Workload.Facts, f, r)
	r.Assumptions.Add(guessNotes(f)...)
	r.Assumptions.Add(notice.Each(notice.Stated, notice.Background, f.Assumed...)...)
}

func noteFacts(at decode.Path, facts notice.Facts, f *file.File, r *stage.Report) {
	for i, fact := range facts {
		if !slices.Contains(notice.FactCodes(), fact.Code) {
			codes := lists.Map(notice.FactCodes(), func(code notice.FactCode) string { return string(code) })
			r.Fail(at.To(i, "code"), "%s: expected a code that gangplan has written%s; a remark of your own belongs under assumed",
				decode.Quote(string(fact.Code)), text.Hint(string(fact.Code), codes))
		}
		if note := fact.Note(); note.Text != "" && !isOverruled(fact, f) {
			r.Assumptions.Add(note)
		}
	}
}

// isOverruled reports whether the scenario has since got what a fact says that it lacks.
func isOverruled(fact notice.Fact, f *file.File) bool {
	switch fact.Code {
	case notice.FactOverfilledQuotas, notice.FactOverfilledCluster:
		return f.Workload.Start == "warm"
	case notice.FactNodesOfOneMoment:
		return len(f.Rented) > 0
	case notice.FactRulesLeftOut:
		return f.Slurm != nil
	}
	return false
}

// guessNotes words the guesses on the network and on the traffic of the jobs.
func guessNotes(f *file.File) (notes notice.List) {
	if f.Guesses(file.ModelsField) {
		notes.Add(notice.Assumption(generatedModels, "jobs of several GPUs train language models that suit their size (workload.models: llm)"))
	}
	notes.Add(fabricNotes(f)...)
	if hosts := GuessedDomainHosts(f); hosts > 0 {
		notes.Add(notice.Assumption(generatedDomains, "NVLink domains have %d hosts (%s)", hosts, f.DomainsField()))
	}
	if f.Guesses(file.ComputeField) {
		notes.Add(notice.Assumption(generatedGPU, "nodes that name no GPU compute as the %s of the fabric (%s)", f.Workload.ComputeOn, file.ComputeField))
	}
	return notes
}

// fabricNotes words the guessed profile together with the guessed uplinks of today's racks.
func fabricNotes(f *file.File) (notes notice.List) {
	if f.Fabric == nil {
		return nil
	}

	hashing := ""
	flows, hasGuessedFlows := f.GuessOf(file.FlowsField)
	if hasGuessedFlows {
		hashing = ", and hashed routes as on Ethernet (" + flows.Field + ": " + flows.Value + ")"
	}

	// A guess that the user has replaced describes nothing, unless it still holds for the reference.
	uplinks := ""
	for _, fact := range f.Facts.Only(notice.FactGuessed, notice.FactAddedRacks) {
		level, isRatio := levelOfRatio(fact.Field)
		if !isRatio || !guessesRatio(f, level) && !keepsReference(f) {
			continue
		}
		clause := " with " + level + " uplinks at " + fact.Value + ":1 (" + fact.Field + ")"
		if fact.Code == notice.FactAddedRacks {
			notes.Add(notice.Warning(notice.AddedRacks, "a cluster of several racks comes%s", clause+hashing))
		} else {
			uplinks = clause
		}
	}

	if flows.Code == notice.FactGuessed {
		uplinks += hashing
	}

	isProfileGuessed := f.Guesses(file.ProfileField)
	if !isProfileGuessed && uplinks == "" {
		return notes
	}
	sentence := "fabric " + f.Fabric.Profile + uplinks
	if isProfileGuessed && f.Workload.Logged == nil {
		sentence += "; a job takes its duration at its best placement"
	}
	return append(notice.Each(generatedFabric, notice.Background, sentence), notes...)
}

// keepsReference reports whether the durations of the jobs are those of another network than the scenario's own.
func keepsReference(f *file.File) bool {
	return file.Or(f.Standalone().Reference, file.Reference{}).Fabric != nil
}

// levelOfRatio is the inverse of ratioField.
func levelOfRatio(field string) (level string, isRatio bool) {
	steps, _ := file.SplitPath(field)
	if len(steps) != 4 || !strings.HasPrefix(field, "fabric.levels") {
		return "", false
	}
	return steps[2].Name, true
}
