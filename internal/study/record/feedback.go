package record

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/model/userlimit"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/sim"
)

// WithFeedbackOfLog reports whether the log shows that its users wait for their results before they submit again. Such
// users submit more on a larger cluster, so the log's own times would buy too few nodes. The evaluator that it returns
// then has workload.feedback, unless the scenario decides on that, or has a stored match without a run with feedback.
func WithFeedbackOfLog(e *study.Evaluator) (_ *study.Evaluator, usersWait bool, err error) {
	today := e.Today()
	if today.Workload.Trace == nil {
		return e, false, nil
	}
	logged, _, err := AsLogged(e)
	if err != nil || !usersWaitForResults(logged.Config) {
		return e, false, err
	}

	isStated := e.Base.Workload.Feedback != nil || today.Workload.Feedback != nil
	match := file.Or(today.Record, file.Record{}).Match
	if isStated || match != nil && len(match.Baseline) == 0 {
		return e, true, nil
	}

	pairs := []string{"workload.feedback", "true"}
	if match != nil {
		pairs = append(pairs, "record.match", file.Block(withFeedback(*match)))
	}
	e, err = e.Edited(func(f *file.File) (*file.File, error) { return With(f, pairs...) })
	return e, true, err
}

// withFeedback returns a stored match as its run with feedback gives it. The scenario may have changed since, so the
// recorded cluster cannot be simulated again. That run has no figures for groups of jobs.
func withFeedback(m file.Match) file.Match {
	m.Simulated, m.Today = m.Baseline, m.Baseline
	m.Floor = maps.Clone(m.Floor)
	maps.DeleteFunc(m.Floor, func(key string, _ file.Duration) bool { return !slices.Contains(file.WaitStatistics, key) })

	var pairs []Pair
	for _, statistic := range lists.Filter(Statistics, InError) {
		pairs = append(pairs, Pair{float64(m.Recorded[statistic]) / 1e9, float64(m.Baseline[statistic]) / 1e9})
	}
	m.Error = Error(pairs)
	return m
}

const (
	// sameBatch is the time, in ns, within which a user's further submissions count as one.
	sameBatch = int64(5 * time.Minute)
	// leastExpected is the number of submissions whose absence shows a habit, and is no chance.
	leastExpected = 30
)

// usersWaitForResults tests the recorded starts of a log for two signs, of which each alone has other causes.
func usersWaitForResults(c *sim.Config) bool {
	var pauses, duringWait, expected float64
	var covariance, ofWaiting, ofLength float64 // sums of products around the means of each user
	for _, h := range habitsOf(c) {
		if h.pauses == 0 {
			continue
		}
		pauses += h.pauses
		duringWait += h.duringWait
		expected += h.pauses * h.waiting / h.length
		covariance += h.product - h.waiting*h.length/h.pauses
		ofWaiting += h.waitingSquared - h.waiting*h.waiting/h.pauses
		ofLength += h.lengthSquared - h.length*h.length/h.pauses
	}

	// 1. Users submit while a job of theirs waits at most half as often as they would at random times.
	holdBack := expected >= leastExpected && duringWait <= expected/2

	// 2. An hour more of waiting puts a user's next submission off by at least half an hour, and by three standard errors.
	// A job that is submitted each night passes the first test too, but its times do not depend on its waits.
	followWaits := covariance >= ofWaiting/2 && covariance > 3*math.Sqrt(ofWaiting*ofLength/pauses)
	return holdBack && followWaits
}

// A habit sums up the pauses between the batches of one user. Its lengths of time are in seconds.
type habit struct {
	lastSubmit, lastStart int64 // ns

	pauses     float64
	duringWait float64 // the pauses that end while a job of the user waits
	length     float64 // of all pauses
	waiting    float64 // the part of length in which a job of the user waits

	product, waitingSquared, lengthSquared float64 // of the waiting and the length of each pause
}

// habitsOf returns the habits of a log's users, in the order of their first jobs.
func habitsOf(c *sim.Config) (all []*habit) {
	byUser := map[string]*habit{}
	for j := range c.NumJobs() {
		job := c.Job(j)
		user := userlimit.UserOf(&job)
		if user == "" || job.Carried {
			continue
		}
		if byUser[user] == nil {
			byUser[user] = &habit{lastSubmit: job.Submit}
			all = append(all, byUser[user])
		}

		h := byUser[user]
		h.submit(job.Submit)
		if start, hasStarted := Start(&job); hasStarted {
			h.lastStart = max(h.lastStart, start)
		}
	}
	return all
}

// submit ends a pause at a time, unless that belongs to the last batch.
func (h *habit) submit(at int64) {
	from := h.lastSubmit + sameBatch
	h.lastSubmit = at
	if at <= from {
		return
	}

	length := float64(at-from) / 1e9
	waiting := float64(max(0, min(at, h.lastStart)-from)) / 1e9
	h.pauses++
	if h.lastStart > at {
		h.duringWait++
	}
	h.length += length
	h.waiting += waiting
	h.product += float64(waiting * length)
	h.waitingSquared += float64(waiting * waiting)
	h.lengthSquared += float64(length * length)
}
