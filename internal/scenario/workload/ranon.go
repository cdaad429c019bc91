package workload

import (
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// ModelsRunOn returns a function that gives the GPU models on which a logged job may really have run. That is a single one if
// the job needs it, or if sacct says which type it got. The function is not safe for concurrent use.
func (l *Log) ModelsRunOn(site needs.Site) func(template *workloads.Job, row int64) []string {
	site.AnySize = true // the real pods may have been smaller than the guessed ones
	finder := needs.NewFinder(site)

	type class struct {
		template  *workloads.Job
		givenType string
	}
	known := map[class][]string{}
	return func(template *workloads.Job, row int64) []string {
		key := class{template: template}
		if l.Placements != nil {
			key.givenType = l.Placements.GivenTypes[row]
		}

		models, isKnown := known[key]
		if isKnown {
			return models
		}
		models = finder.Models(template)
		if key.givenType != "" {
			models = file.FirstNonNil(hardware.SameModels(key.givenType, models), models)
		}
		known[key] = models
		return models
	}
}
