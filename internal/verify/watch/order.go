package watch

import (
	"fmt"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// admissionOf is the n-th admission of a job.
type admissionOf struct {
	job string
	n   int
}

// nth numbers the admissions of each job.
func nth(decisions []string) (list []admissionOf) {
	times := map[string]int{}
	for _, name := range decisions {
		list = append(list, admissionOf{name, times[name]})
		times[name]++
	}
	return list
}

// oneCycle bounds the spread of the admissions of one Kueue cycle, which are written concurrently.
const oneCycle = 100 * int64(time.Millisecond)

// order compares the admission order. Pairs whose order is a race may be swapped.
func (c *comparer) order() Line {
	cluster, model := nth(c.watched.Decisions), c.recordedOnly(nth(c.run.Long.Decisions))
	l := Line{What: "admission order", Cluster: text.Count(len(cluster), "admission"), Model: text.Count(len(model), "admission"), Verdict: Equal}
	place := map[admissionOf]int{}
	for i, a := range model {
		place[a] = i + 1
	}
	for i, a := range cluster {
		for _, b := range cluster[:i] {
			if place[a] == 0 || place[b] <= place[a] {
				continue
			}
			detail := fmt.Sprintf("the cluster admitted %s before %s, gangplan %s before %s", b.job, a.job, a.job, b.job)
			if !c.isRace(b, a) {
				l.Verdict, l.Detail = Outside, detail
				return l
			}
			l.Verdict, l.Detail = Within, detail+": a race, since both were created or admitted at the same time"
		}
	}
	if one, other := without(cluster, model), without(model, cluster); len(one)+len(other) > 0 {
		l.Verdict, l.Detail = Outside, onlyOne(one, other)
	}
	return l
}

// recordedOnly drops simulated admissions that may follow the record's end.
func (c *comparer) recordedOnly(model []admissionOf) []admissionOf {
	return slices.DeleteFunc(model, func(a admissionOf) bool {
		j := c.watched.job(a.job)
		c.submitted = j.Submit
		return a.n >= len(j.Admissions) && c.mayBeUnrecorded(c.run.Long.job(a.job).Admissions[a.n].At)
	})
}

// without returns the set difference.
func without(one, other []admissionOf) []admissionOf {
	return lists.Filter(one, func(a admissionOf) bool { return !slices.Contains(other, a) })
}

func onlyOne(cluster, model []admissionOf) string {
	side, a := "the cluster", admissionOf{}
	if len(cluster) > 0 {
		a = cluster[0]
	} else {
		side, a = "gangplan", model[0]
	}
	if a.n == 0 {
		return fmt.Sprintf("only %s admitted %s", side, a.job)
	}
	return fmt.Sprintf("only %s admitted %s %d times", side, a.job, a.n+1)
}

// isRace reports whether the order of two admissions is arbitrary: the Workloads have the same
// creation second, or the admissions were written concurrently.
func (c *comparer) isRace(a, b admissionOf) bool {
	w := c.watched
	if s := w.Second[a.job]; s >= 0 && s == w.Second[b.job] {
		return true
	}
	at := func(x admissionOf) int64 { return w.job(x.job).Admissions[x.n].At }
	return at(b)-at(a) < oneCycle || c.coarse && at(a)/1e9 == at(b)/1e9
}
