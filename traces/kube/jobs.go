package kube

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/decode"
	"github.com/gangplan/gangplan/internal/text"
	"github.com/gangplan/gangplan/workloads"
)

// Jobs converts the Workloads to jobs in creation order; time 0 is the first creation. levels maps
// node labels to level names; nil keeps the labels.
//
// A job's duration runs from PodsReady, or else Admitted, to Finished. Workloads that are
// unfinished or have inconsistent times get the median duration of the others. The notes describe
// such adjustments. The error is an Errors.
func (d *Dump) Jobs(levels map[string]string) (jobs []workloads.Job, notes []string, err error) {
	b := &jobBuilder{dump: d, levels: levels}
	for i := range d.Workloads {
		b.add(&d.Workloads[i])
	}
	b.defaultDurations()
	slices.SortStableFunc(b.rows, func(a, c row) int {
		return cmp.Or(a.of.T.trace.created.Compare(c.of.T.trace.created), cmp.Compare(a.job.ID, c.job.ID))
	})
	for i := range b.rows {
		r := &b.rows[i]
		r.job.Row, r.job.Submit = int64(i)+1, int64(r.of.T.trace.created.Sub(b.rows[0].of.T.trace.created))
		if r.job.Submit > workloads.MaxTime || r.job.Duration > workloads.MaxTime {
			b.report(r.of.Fail(At("metadata", "creationTimestamp"), "more than 100 years after the first, or running for as long"))
		}
		jobs = append(jobs, r.job)
	}
	if len(b.errs) > 0 {
		return nil, nil, b.errs[:min(len(b.errs), MaxErrors)]
	}
	return jobs, b.notes(), nil
}

type jobBuilder struct {
	dump   *Dump
	levels map[string]string
	rows   []row
	errs   Errors

	noPods, unfinished, inconsistent, early, future, inactive []string // names of Workloads
	withoutRequests                                           int      // PodSets without a CPU or memory request
	median                                                    time.Duration
}

type row struct {
	job workloads.Job
	of  *Item[Workload]
}

func (b *jobBuilder) report(e *Error) { b.errs = append(b.errs, e) }

func (b *jobBuilder) add(w *Item[Workload]) {
	t := &w.T.trace
	if len(t.job.PodSets) == 0 {
		b.noPods = append(b.noPods, t.job.ID)
		return
	}
	job := t.job
	b.setPriority(w, &job)
	b.nameLevels(w, &job)
	b.setDuration(w, &job)
	if w.T.Spec.Active != nil && !*w.T.Spec.Active && w.T.Since("Finished").IsZero() {
		b.inactive = append(b.inactive, job.ID)
	}
	for i := range job.PodSets {
		if job.PodSets[i].None != [len(job.PodSets[i].None)]bool{} {
			b.withoutRequests++
		}
	}
	b.rows = append(b.rows, row{job, w})
}

// setPriority uses the priority class of a Workload that has no explicit priority.
func (b *jobBuilder) setPriority(w *Item[Workload], job *workloads.Job) {
	class := w.T.trace.class
	if w.T.Spec.Priority != nil || class == "" {
		return
	}
	for i := range b.dump.PriorityClasses {
		if c := &b.dump.PriorityClasses[i].T; c.Metadata.Name == class {
			job.Priority = c.Value
			return
		}
	}
	p := specPath.To("priorityClassName")
	if w.T.Spec.PriorityClassName == "" {
		p = specPath.To("priorityClassRef", "name")
	}
	b.report(w.Fail(p, "%s: expected priority beside it, or the class among the objects", decode.Quote(class)))
}

// setDuration sets the observed duration, and leaves it negative if unknown.
func (b *jobBuilder) setDuration(w *Item[Workload], job *workloads.Job) {
	created, admitted, ready, end := w.T.trace.created, w.T.Since("Admitted"), w.T.Since("PodsReady"), w.T.Since("Finished")
	if b.dump.latest.After(time.Time{}) && created.Sub(b.dump.latest) > maxCreationSkew {
		b.future = append(b.future, job.ID)
	}
	if !admitted.IsZero() && admitted.Before(created) {
		b.early = append(b.early, job.ID)
	}
	begin := ready
	if begin.IsZero() || !end.IsZero() && begin.After(end) && !admitted.After(end) {
		begin = admitted
	}
	switch {
	case end.IsZero():
		b.unfinished = append(b.unfinished, job.ID)
	case begin.IsZero() || begin.After(end):
		b.inconsistent = append(b.inconsistent, job.ID)
	default:
		job.Duration = int64(end.Sub(begin))
	}
}

// maxCreationSkew is how far a Workload's creation may follow the dump's latest condition without a
// note: it may have been printed later, before any controller saw it.
const maxCreationSkew = time.Hour

// defaultDurations gives jobs of unknown length the median of the others.
func (b *jobBuilder) defaultDurations() {
	var known []int64
	for i := range b.rows {
		if d := b.rows[i].job.Duration; d >= 0 {
			known = append(known, d)
		}
	}
	m := median(known)
	b.median = time.Duration(m)
	for i := range b.rows {
		if j := &b.rows[i].job; j.Duration < 0 {
			j.Duration = m
		}
	}
}

// median returns the nearest-rank median, or one hour for an empty list.
func median(list []int64) int64 {
	if len(list) == 0 {
		return int64(time.Hour)
	}
	slices.Sort(list)
	return list[(len(list)+1)/2-1]
}

// notes describes how incomplete or inconsistent Workloads were handled.
func (b *jobBuilder) notes() (notes []string) {
	add := func(names []string, one, many string) {
		if n := len(names); n > 0 {
			notes = append(notes, strings.Replace(text.CountOf(n, one, many), "%s", text.Few(names, maxListed), 1))
		}
	}
	length := "the median of the others, " + formatDuration(b.median)
	if len(b.unfinished)+len(b.inconsistent) == len(b.rows) {
		length = formatDuration(b.median) + ", since no duration is known"
	}
	all := fmt.Sprintf("of %d Workloads ", len(b.rows))
	add(b.unfinished, all+"is not finished (%s): its duration is assumed to be "+length, all+"are not finished (%s): their duration is assumed to be "+length)
	add(b.inconsistent, "Workload finished before it was admitted, or never was (%s): its duration is assumed to be "+length, "Workloads finished before they were admitted, or never were (%s): their duration is assumed to be "+length)
	add(b.early, "Workload was admitted before it was created (%s): it is submitted when it was created", "Workloads were admitted before they were created (%s): they are submitted when they were created")
	add(b.future, "Workload was created after every other timestamp in the dump (%s): its creation time is kept", "Workloads were created after every other timestamp in the dump (%s): their creation times are kept")
	add(b.inactive, "Workload is deactivated (%s): it is simulated as active", "Workloads are deactivated (%s): they are simulated as active")
	add(b.noPods, "Workload has no pods (%s): it is left out", "Workloads have no pods (%s): they are left out")
	if b.withoutRequests > 0 {
		notes = append(notes, text.CountOf(b.withoutRequests, "PodSet has no CPU or no memory request: it counts as zero, as in the cluster", "PodSets have no CPU or no memory request: it counts as zero, as in the cluster"))
	}
	return notes
}

// formatDuration formats a duration without trailing zero units, as in 30m.
func formatDuration(d time.Duration) string {
	text := d.Round(time.Second).String()
	for _, zero := range []string{"m0s", "h0m"} {
		if rest, ok := strings.CutSuffix(text, zero); ok {
			text = rest + zero[:1]
		}
	}
	return text
}

// maxListed is how many names a message lists before it counts the rest.
const maxListed = 3

// nameLevels replaces node labels with level names. Affinity terms and spread constraints on other
// labels are dropped and listed as not modelled.
func (b *jobBuilder) nameLevels(w *Item[Workload], j *workloads.Job) {
	if b.levels == nil {
		return
	}
	b.nameRequests(w, j)
	known := func(level *string) bool {
		name, ok := b.levels[*level]
		if !ok {
			b.dump.unknown.add("Workload.topologyKey." + *level)
		}
		*level = name
		return ok
	}
	for _, terms := range []*[]workloads.PodTerm{&j.Affinity, &j.AntiAffinity} {
		var kept []workloads.PodTerm
		for _, t := range *terms {
			if known(&t.Level) {
				kept = append(kept, t)
			}
		}
		*terms = kept
	}
	var kept []workloads.SpreadConstraint
	for _, s := range j.Spread {
		if known(&s.Level) {
			kept = append(kept, s)
		}
	}
	j.Spread = kept
}

// nameRequests replaces the labels in topology requests; each must be a level.
func (b *jobBuilder) nameRequests(w *Item[Workload], j *workloads.Job) {
	j.PodSets = slices.Clone(j.PodSets)
	for i := range j.PodSets {
		t := &j.PodSets[i].Topology
		for _, level := range []*string{&t.Level, &t.Slices[0].Level, &t.Slices[1].Level, &t.Slices[2].Level} {
			if *level == "" {
				continue
			}
			name, ok := b.levels[*level]
			if !ok {
				b.report(w.levelError(*level, "%s: no Topology has a level of this label", decode.Quote(*level)))
			}
			*level = name
		}
	}
}

// levelError returns an error positioned at a level in a topology request.
func (o *Object) levelError(level, format string, args ...any) *Error {
	e := o.Fail(nil, format, args...)
	for _, m := range o.marks {
		if m.value == level && strings.Contains(m.path, "topologyRequest") {
			e.Line, e.Column, e.Field = m.line, m.column, e.Field+" "+m.path
			break
		}
	}
	return e
}
