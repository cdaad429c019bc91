package watch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/kube"
)

// notes returns warnings about the quality of the record.
func (w *Watch) notes(c *clock, named map[string]*jobGroup) (notes []string) {
	received, lived := 0, 0
	for _, u := range named {
		if t := u.first(); t.created.received > 0 {
			received++
			if c.live(t) {
				lived++
			}
		}
	}
	switch {
	case received == 0:
		notes = append(notes, "the record has no times of receipt: its times are whole seconds, and the tolerance is a second wider")
	case lived < len(named):
		notes = append(notes, fmt.Sprintf("%d of %d jobs predate the watch: their earlier events have one-second precision or are missing; "+
			"start the watch first, and check the watching machine's clock", len(named)-lived, len(named)))
	}
	if c.behind > 0 {
		notes = append(notes, fmt.Sprintf("the watching machine's clock is behind the cluster's by %v or more: receipt times were corrected by that amount", time.Duration(c.behind).Round(time.Millisecond)))
	}
	return append(notes, w.missing(named)...)
}

// missing reports kinds that were not watched and events that were ignored.
func (w *Watch) missing(named map[string]*jobGroup) (notes []string) {
	if !w.has(func(t *object) bool { return t.Pod != nil }) {
		notes = append(notes, "the record has no pods, so they are not compared: add the output of kubectl get pods")
	}
	if !w.has(func(t *object) bool { return t.Job != nil }) {
		notes = append(notes, "the record has no Jobs: add the output of kubectl get jobs")
	}
	queued := false
	for _, u := range named {
		for _, t := range u.jobs {
			queued = queued || t.Job.Queue != ""
		}
	}
	if queued && !w.has(func(t *object) bool { return t.Workload != nil }) {
		notes = append(notes, "Jobs have a queue, but the record has no Workloads: add the output of kubectl get workloads")
	}
	var ignored []string
	for _, k := range w.Ignored {
		if k.Name == "error" {
			notes = append(notes, "the server ended a watch with an error: later events may be missing")
		} else if k.Name != "bookmark" {
			ignored = append(ignored, k.String())
		}
	}
	if len(ignored) > 0 {
		notes = append(notes, "ignored as unrelated to jobs: "+strings.Join(ignored, ", "))
	}
	return notes
}

func (w *Watch) has(what func(*object) bool) bool { return slices.ContainsFunc(w.order, what) }

func (w *Watch) addIgnored(list []kube.Kind) {
	for _, k := range list {
		i := slices.IndexFunc(w.Ignored, func(have kube.Kind) bool { return have.Name == k.Name })
		if i < 0 {
			i, w.Ignored = len(w.Ignored), append(w.Ignored, kube.Kind{Name: k.Name})
		}
		w.Ignored[i].Count += k.Count
	}
	slices.SortFunc(w.Ignored, func(a, b kube.Kind) int { return cmp.Compare(a.Name, b.Name) })
}
