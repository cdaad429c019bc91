package input

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// namePast says which outages and failures count as the past of a log's cluster, since the user may have meant a what-if.
func (in *Input) namePast(r Request) error {
	var facts notice.Facts
	if slices.ContainsFunc(in.Site.Events, func(e file.Event) bool { return e.IsOutage() }) {
		facts = append(facts, notice.Fact{Code: notice.FactPastEvents})
	}
	if in.Site.Failures != nil {
		facts = append(facts, notice.Fact{Code: notice.FactPastFailures})
	}
	if facts == nil {
		return nil
	}

	var note quickstart.Changes
	note.Set(file.Generated, "facts", file.FactsValue(in.Site.Facts.With(facts...)))
	noted, err := note.Apply(in.Site)
	if err != nil {
		return err
	}
	in.Site = noted
	return in.Generated.Replace(noted, r.Traces)
}

// separateWhatIfs moves the file.WhatIfFields of a scenario to the front of the changes.
func (r *Request) separateWhatIfs() error {
	today, whatIfs, err := r.Scenario.WithoutWhatIfs()
	if err != nil {
		return err
	}
	r.Scenario = today
	r.Changes = r.Changes.After(whatIfs)
	return nil
}
