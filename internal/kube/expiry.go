package kube

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/coverage"
)

// expiry collects the signs that a cluster deletes its finished jobs.
type expiry struct {
	rules      map[string]*retention // by the name of the field
	cronJobs   map[string]bool       // the keys of the CronJobs that own a job; they keep only the last few
	runsLost   bool                  // a CronJob replaced all its runs between two dumps
	created    []time.Time           // of the jobs with a queue or a device
	firstDump  time.Time             // zero for a single dump
	longestGap time.Duration         // between two dumps
	holes      []coverage.Hole       // that noteExpiry has found
}

// retention is how long the jobs that set a field are kept after they finish.
type retention struct {
	shortest time.Duration
	created  []time.Time // of those jobs
}

// ttlFields are the fields of a spec that delete a finished job after a number of seconds.
var ttlFields = [][]string{{"ttlSecondsAfterFinished"}, {"runPolicy", "ttlSecondsAfterFinished"}, {"timeToLiveSeconds"}}

// noteRetention records when a job will be deleted. It ignores manifests that were never applied,
// and jobs without a queue or device, such as installation hooks.
func (e *expiry) noteRetention(o *Object) {
	created := parseTime(o.text("metadata", "creationTimestamp"))
	if created.IsZero() || o.Kind != "Job" && o.depth() >= controllerDepth {
		return
	}
	spec, budget := decode.Child(o.node, "spec"), decode.MaxAliased
	if o.text("metadata", "labels", queueLabel) == "" && !requestsDevice(spec, &budget) {
		return
	}
	e.created = append(e.created, created)
	if cronJob := cronJobOf(o); cronJob != "" {
		if e.cronJobs == nil {
			e.cronJobs = map[string]bool{}
		}
		e.cronJobs[cronJob] = true
	}
	for _, path := range ttlFields {
		seconds, err := strconv.ParseUint(scalar(decode.Child(spec, path...)), 10, 31)
		if err == nil && o.Kind != "RayJob" { // its TTL deletes only its cluster
			e.addRule(path[len(path)-1], time.Duration(seconds)*time.Second, created)
		}
	}
}

// noteDumps records when the first of several dumps was taken, and the longest time without one.
func (e *expiry) noteDumps(dumps []datedSource) {
	var times []time.Time
	for _, d := range dumps {
		times = append(times, d.times...)
	}
	times = inOrder(times)
	e.firstDump = times[0]
	for i := 1; i < len(times); i++ {
		e.longestGap = max(e.longestGap, interval{times[i-1], times[i]}.length())
	}
}

// cronJobOf returns the key of the CronJob that owns an object, or "".
func cronJobOf(o *Object) string {
	for _, key := range ownersOf(o) {
		if strings.HasPrefix(key, "CronJob") {
			return key
		}
	}
	return ""
}

// noteOverlap takes the CronJobs of an earlier dump, and whether a later dump has one of the same
// runs. Without such a run, nothing shows that no other came and went between the dumps. The jobs of
// the earlier dump must not have been added yet.
func (e *expiry) noteOverlap(overlaps map[string]bool) {
	for cronJob, overlap := range overlaps {
		e.runsLost = e.runsLost || e.cronJobs[cronJob] && !overlap
	}
}

func (e *expiry) addRule(field string, keep time.Duration, created time.Time) {
	if e.rules == nil {
		e.rules = map[string]*retention{}
	}
	r := cmp.Or(e.rules[field], &retention{shortest: keep})
	r.shortest, r.created = min(r.shortest, keep), append(r.created, created)
	e.rules[field] = r
}

// requestsDevice looks for a GPU, another extended resource or a claim anywhere in a spec.
func requestsDevice(n *yaml.Node, budget *int) bool {
	*budget--
	if n == nil || *budget < 0 {
		return false
	}
	n = decode.Resolve(n)
	for _, field := range []string{"limits", "requests"} {
		amounts := decode.Child(n, field)
		if amounts != nil && slices.ContainsFunc(amounts.Content, func(c *yaml.Node) bool { return isDevice(c.Value) }) {
			return true
		}
	}
	return decode.Child(n, "gpu", "quantity") != nil || len(decode.Items(decode.Child(n, "resourceClaims"))) > 0 ||
		slices.ContainsFunc(n.Content, func(c *yaml.Node) bool { return requestsDevice(c, budget) })
}

// noteExpiry reports the rules that can have deleted jobs from the time that the trace covers, and
// returns what the dump covers. A caller that keeps to the period passes canCut: a rule that reaches
// only the earlier half of the jobs then moves the beginning, and is no hole.
func (d *Dump) noteExpiry(canCut bool) (covers coverage.Coverage) {
	e := &d.expiry
	created := e.created
	if len(d.Workloads) > len(created) { // most have a job among those already
		created = nil
		for i := range d.Workloads {
			created = append(created, d.Workloads[i].T.trace.created)
		}
	}
	if len(created) == 0 {
		return covers
	}
	slices.SortFunc(created, time.Time.Compare)
	firstJob, middleJob := created[0], created[len(created)/2]
	for i := range d.Workloads {
		firstJob = earlier(firstJob, d.Workloads[i].T.trace.created)
	}

	lacks := func(kind coverage.Kind, format string, args ...any) {
		hole := coverage.Hole{Lacks: kind, Detail: "expired jobs: " + fmt.Sprintf(format, args...)}
		covers.Add(hole)
		d.unknown.add(hole.Detail)
	}
	check := func(rule string, keep time.Duration, expiring []time.Time) {
		completeFrom := cmp.Or(e.firstDump, d.latest).Add(-keep)
		kind := coverage.Jobs.ForShare(deletedShare(expiring, created, completeFrom, d.latest))
		forMost := 2*len(expiring) >= len(created)
		if forMost {
			kind = coverage.Load
		} else if kind == coverage.Load && len(expiring) < fewestForRate {
			kind = coverage.Uncounted
		}
		cause := fmt.Sprintf("finished jobs are deleted after %s (%s)", keep, rule)
		switch {
		case e.longestGap > keep:
			lacks(kind, "%s and dumps lie up to %s apart, so the load is understated; dump more often", cause, e.longestGap)
		case !firstJob.Before(completeFrom):
		case canCut && forMost && completeFrom.Before(middleJob):
			covers.From, covers.To = later(covers.From, completeFrom), d.latest
		case e.firstDump.IsZero():
			lacks(kind, "%s, so the load is understated in all but the last %s of the trace; %s", cause, keep, expiryRemedy)
		default:
			lacks(kind, "%s, so the load is understated in the first %s of the trace", cause, completeFrom.Sub(firstJob))
		}
	}
	for _, field := range sortedKeys(e.rules) {
		r := e.rules[field]
		check(fmt.Sprintf("%s of %s", field, text.Count(len(r.created), "job")), r.shortest, r.created)
	}
	if c := d.Configuration; c != nil && c.T.ObjectRetention != nil && c.T.ObjectRetention.Workloads != nil {
		if keep, err := time.ParseDuration(c.T.ObjectRetention.Workloads.AfterFinished); err == nil {
			expiring := created
			if len(e.created) > len(d.Workloads) { // their jobs outlive them
				expiring = nil
			}
			check("Kueue's objectRetentionPolicies", keep, expiring)
		}
	}
	if len(e.cronJobs) > 0 && e.firstDump.IsZero() {
		lacks(coverage.Jobs, "a CronJob keeps only its last runs, so past load is understated; %s", expiryRemedy)
	}
	if e.runsLost {
		lacks(coverage.Jobs, "a CronJob replaced all the runs that it keeps between two dumps, so the load may be understated; dump more often")
	}
	e.holes = covers.Holes
	return covers
}

// fewestForRate is the number of jobs from which deletedShare is trusted. A single one may be a test.
const fewestForRate = 3

// deletedShare estimates the share of a history that a rule has deleted, from the creation of the jobs that
// are left: those under the rule, and all. A count of them would mislead, since a rule that keeps jobs for
// an hour leaves few, however many it has deleted. So their rate is extended to the period of all jobs.
func deletedShare(expiring, all []time.Time, completeFrom, latest time.Time) float64 {
	if len(expiring) == 0 {
		return 0
	}
	// Twice the median age is the length of a period with steady arrivals, and ignores a few old jobs.
	period := func(created []time.Time) float64 {
		middle := slices.SortedFunc(slices.Values(created), time.Time.Compare)[len(created)/2]
		return 2 * latest.Sub(middle).Seconds()
	}
	kept := max(period(expiring), latest.Sub(completeFrom).Seconds(), 1)
	deleted := float64(len(expiring)) * max(0, period(all)/kept-1)
	return deleted / (float64(deleted) + float64(len(all)))
}

// Holes returns what deleted jobs leave out of the last conversion. NotModelled lists them too.
func (d *Dump) Holes() []coverage.Hole { return d.expiry.holes }

const expiryRemedy = "import regular dumps together"
