package input

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// longestValue is the length up to which a fact repeats the value of its --set.
const longestValue = 40

// nameFacts says which changes of a cluster count as its present or its past, since the user may have meant a what-if.
func (in *Input) nameFacts(r Request) error {
	var facts notice.Facts
	for _, o := range r.Changes.Matching(func(o file.Override) bool { return r.statesToday(o, in.Site) }) {
		facts = facts.With(factOf(o, in.Site))
	}
	if facts == nil {
		return nil
	}

	var note quickstart.Changes
	note.Set(file.Generated, "facts", file.BlockOrNull(in.Site.Facts.With(facts...)))
	noted, err := note.Apply(in.Site)
	if err != nil {
		return err
	}
	in.Site = noted
	if in.Generated == nil {
		return nil
	}
	return in.Generated.Replace(noted, r.Traces)
}

// statesToday reports whether a --set changes the cluster of a site, and yet is no what-if.
func (r *Request) statesToday(o file.Override, site *file.File) bool {
	path := o.Path.String()
	standsForFlag := path == "cluster" || path == "workload.queues" // --nodes and --queue beside manifests
	if o.Value.Origin != "--set" || standsForFlag || r.isWhatIf(o) || r.addsJobs(o) {
		return false
	}
	return site.ChangesCluster(o)
}

// factOf names a change that statesToday. Outages and failures have short names that ask the what-if.
func factOf(o file.Override, site *file.File) notice.Fact {
	switch {
	case o.Field() == "events" && slices.ContainsFunc(site.Events, func(e file.Event) bool { return e.IsOutage() }):
		return notice.Fact{Code: notice.FactPastEvents}
	case o.Field() == "failures" && site.Failures != nil:
		return notice.Fact{Code: notice.FactPastFailures}
	}

	value := text.OneLine(o.Value.String())
	if len(value) > longestValue {
		value = "..."
	}
	return notice.Fact{Code: notice.FactStatedToday, Value: o.Path.String() + "=" + value}
}

// withoutEventsOfAddedJobs leaves out the events that name an added job, or a tenant or a queue that only added jobs have. Today's
// cluster would otherwise keep nodes free for a job that it does not get.
func withoutEventsOfAddedJobs(events []file.Event, s *scenario.Scenario) []file.Event {
	isAdded := s.AddedJobs()
	return lists.Filter(events, func(e file.Event) bool {
		concernsAdded := false
		for j := range isAdded {
			job := s.Config.Template(j)
			isNamed := e.Tenant != "" && job.Tenant == e.Tenant || e.Queue != "" && job.Queue == e.Queue || e.Job != "" && s.Config.Job(j).ID == e.Job
			if isNamed && !isAdded[j] {
				return true
			}
			concernsAdded = concernsAdded || isNamed
		}
		return !concernsAdded
	})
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
