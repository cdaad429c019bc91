package metrics

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A CauseKind is a row of the table by which an audit explains recorded waits.
type CauseKind string

// The kinds. docs/guides/backtest.md describes them.
const (
	CauseLimit       CauseKind = "limit"
	CauseOutage      CauseKind = "outage"
	CauseDailyRule   CauseKind = "daily-rule"
	CauseSlowStart   CauseKind = "slow-start"
	CauseFewerNodes  CauseKind = "fewer-nodes"
	CauseLiftedLimit CauseKind = "lifted-limit"
	CauseReservation CauseKind = "reservation"
	CausePartOfNode  CauseKind = "part-of-node"
	CauseHungGangs   CauseKind = "hung-gangs"
	CauseStrictOrder CauseKind = "strict-order"

	// CauseInTurn is for jobs that started as earlier ones of their user ended. The audit does not look for it.
	CauseInTurn CauseKind = "in-turn"

	// Unexplained is the kind of the rest, which is in no list of causes.
	Unexplained CauseKind = "unexplained"
)

// A Cause is one for which the jobs of a log waited, other than nodes and stated quotas.
type Cause struct {
	Kind     CauseKind   `json:"kind"`
	Share    float64     `json:"share"` // of all waiting
	Evidence CauseDetail `json:"evidence"`
	Remedy   string      `json:"remedy"` // the imperative clause of Sentence
}

// NewCause returns a cause with the remedy that its evidence calls for.
func NewCause(kind CauseKind, share float64, evidence CauseDetail) Cause {
	c := Cause{Kind: kind, Share: share, Evidence: evidence}
	_, c.Remedy = c.wording()
	return c
}

// Is reports whether the cause is of one of some kinds. c may be nil.
func (c *Cause) Is(kinds ...CauseKind) bool { return c != nil && slices.Contains(kinds, c.Kind) }

// Words follow "the waiting was".
func (c *Cause) Words() string {
	words, _ := c.wording()
	return words
}

// Action returns the Remedy, or without one that for which the evidence calls.
func (c *Cause) Action() string {
	_, remedy := c.wording()
	return cmp.Or(c.Remedy, remedy)
}

// Clause is Sentence without its full stop.
func (c *Cause) Clause() string {
	return fmt.Sprintf("%.0f%% of the waiting was %s: %s", 100*c.Share, c.Words(), c.Action())
}

// Sentence is the one form in which every command states a cause.
func (c *Cause) Sentence() string { return c.Clause() + "." }

// FirstJob returns the job with which the Remedy of the unexplained rest begins, or "".
func (c *Cause) FirstJob() string {
	switch held := cmp.Or(c.Evidence.Held, &HeldJobs{}); {
	case held.Few != nil:
		return held.Few.Job
	case held.Seconds > 0:
		return held.Job
	}
	return ""
}

// UnsearchedTeams is that field of the evidence, or 0. c may be nil.
func (c *Cause) UnsearchedTeams() int {
	if c == nil || c.Evidence.Held == nil {
		return 0
	}
	return c.Evidence.Held.UnsearchedTeams
}

// ForStatedOutages follows "the waiting was" for a cause that IsStated.
const ForStatedOutages = "for the outages that you stated"

// wording goes by the evidence that is there, because a stored result may have been edited.
func (c *Cause) wording() (words, remedy string) {
	switch held := cmp.Or(c.Evidence.Held, &HeldJobs{}); {
	case c.Evidence.IsStated:
		return ForStatedOutages, "to plan for a time without outages, choose other days with --from or --to"
	case c.Evidence.Limit != nil:
		return c.Evidence.Limit.wording()
	case c.Evidence.Outages != nil:
		return c.Evidence.Outages.wording()
	case held.Ceiling != nil:
		return held.Ceiling.wording()
	case held.Daily != nil:
		until := cmp.Or(held.Daily.Time, "the hour at which job "+held.Daily.Job+" started")
		return "for a daily rule (" + text.Count(held.Daily.Jobs, "job") + " held until " + until + ")", "look for a rule that holds jobs until a time of day"
	case held.SlowStart != nil:
		return "for an admission or start-up of at least " + tableprint.Rounded(held.SlowStart.LeastSeconds), "shorten the start-up of jobs"
	case held.Lifted != nil:
		limit := &held.Lifted.Limit
		return "at a limit of " + limit.Bound() + " (" + limit.holders() + ") that seems to have been raised", "rely only on the days after " + held.Lifted.day()
	case held.Reserved != nil:
		return "while nodes stood idle that seem reserved for " + held.Reserved.Owner, "review the reservation"
	case c.Kind == CausePartOfNode:
		return held.wordingOfWaste()
	case c.Kind == CauseHungGangs:
		return "in or behind jobs that had only some of their pods", "start all pods of a job together, and pack small jobs"
	case c.Kind == CauseStrictOrder:
		return "behind a blocked job", LetJobsPass
	case held.InChains && held.User != "":
		return "of jobs that ran in turn (mainly user " + held.User + ")", "look for dependencies or a throttled array"
	case held.InChains:
		return "of jobs that ran in turn with others of their user", "look for dependencies or throttled arrays"
	default:
		return "unexplained", held.jobsToLookUp()
	}
}

// LetJobsPass is the remedy for a strict order.
const LetJobsPass = "let jobs pass a blocked one, as backfill and BestEffortFIFO do"

func (l *RecordedLimit) holders() string {
	if len(l.Names) == 1 {
		return string(l.Kind) + " " + l.Names[0]
	}
	return text.Count(len(l.Names), string(l.Kind))
}

func (l *RecordedLimit) wording() (words, remedy string) {
	words = "at a limit of " + l.Bound() + " (" + l.holders() + ")"
	if l.OfArrays {
		return words, "see if the job arrays set their own limit"
	}
	if !l.IsQuota() && len(l.Names) == 1 {
		return words, "review the limit of " + l.holders()
	}
	if !l.IsQuota() {
		if len(l.Exceptions) > 0 {
			words = fmt.Sprintf("at a limit of %s that applies to each of %s, but not to %s", l.Bound(), l.holders(), text.Count(len(l.Exceptions), "other user"))
		}
		return words, "review the limit of " + l.Bound() + " for each " + string(l.Kind)
	}

	action := "borrow"
	if l.MayBeOwnNodes() {
		action = "have more GPUs, or borrow if all queues can use the same nodes"
	}
	var pairs []string
	for _, limit := range slices.Concat([]RecordedLimit{*l}, l.Further) {
		pairs = append(pairs, lists.Map(limit.Names, func(name string) string { return name + "=" + text.Trimmed(limit.GPUs, 3) })...)
	}
	if len(pairs) == 1 {
		return words, "let the " + string(l.Kind) + " " + action
	}
	return "at the GPU limits of " + string(l.Kind) + "s (" + text.Few(pairs, 3) + ")", "let the " + string(l.Kind) + "s " + action
}

func (o *RecordedOutages) wording() (words, remedy string) {
	length := tableprint.Rounded(o.Seconds)
	day := cmp.Or(o.LongestDate, fmt.Sprintf("day %d", o.LongestDay))
	if o.Count == 1 {
		return fmt.Sprintf("for an outage (%s from %s)", length, day), "shorten outages and their drains"
	}
	return fmt.Sprintf("for %d outages (%s in all, the longest from %s)", o.Count, length, day), "shorten outages and their drains"
}

func (c *Ceiling) wording() (words, remedy string) {
	words = "while at most " + text.Number(c.GPUs, 0) + " GPUs ran "
	if !c.IsTemporary {
		return words + "(" + c.period() + ")", "look for a limit on all jobs, for drained or reserved nodes, or for jobs that the log lacks"
	}
	if !c.EndsWithGrowth {
		return words + "(" + c.period() + ")", "look for drained or reserved nodes, or for jobs that the log lacks"
	}

	lastDay := cmp.Or(c.LastDate, fmt.Sprintf("day %d", c.LastDay))
	return words + "(until " + lastDay + ")", "rely only on the later days if the cluster grew, or else export the earlier jobs too"
}

func (h *HeldJobs) wordingOfWaste() (words, remedy string) {
	switch {
	case h.Exclusive:
		return "while small jobs seem to have had whole nodes", "let small jobs share nodes"
	case h.Lacked == LackedCPUs && h.TakenWithoutGPUs:
		return "while jobs without GPUs seem to have used up the CPUs", "keep some CPUs of the GPU nodes for jobs with GPUs"
	case h.Lacked == LackedMemory && h.TakenWithoutGPUs:
		return "while jobs without GPUs seem to have used up the memory", "keep some memory of the GPU nodes for jobs with GPUs"
	case h.Lacked == LackedCPUs:
		return "while CPUs seem to have run out", "review the CPU requests of jobs"
	case h.Lacked == LackedMemory:
		return "while memory seems to have run out", "review the memory requests of jobs"
	}
	return "for whole nodes while GPUs were free", "check that small jobs are packed"
}

func (h *HeldJobs) jobsToLookUp() string {
	switch {
	case h.Few != nil && h.Few.Jobs > 1:
		return "look up the " + text.Count(h.Few.Jobs, "job") + " that waited longest without a cause, first job " + h.Few.Job
	case h.Few != nil:
		return "look up job " + h.Few.Job + ", which waited longest without a cause"
	case h.Seconds > 0:
		return "look up job " + h.Job + ", which had room for " + tableprint.Rounded(h.Seconds)
	}
	return "look for limits, reservations or drained nodes"
}

func (c *Ceiling) period() string {
	switch {
	case c.FirstDate != c.LastDate:
		return "from " + c.FirstDate + " to " + c.LastDate
	case c.FirstDate != "":
		return "on " + c.FirstDate
	case c.FirstDay == c.LastDay:
		return fmt.Sprintf("on day %d", c.FirstDay)
	}
	return fmt.Sprintf("on days %d to %d", c.FirstDay, c.LastDay)
}

func (r *Recovery) day() string { return cmp.Or(r.Date, fmt.Sprintf("day %d", r.Day)) }
