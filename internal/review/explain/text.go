package explain

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/waitreason"
	"github.com/gangplan/gangplan/sim"
)

var eventTexts = map[string]string{
	"submit": "submitted", "admit": "admitted", "start": "started", "evict": "evicted", "requeue": "requeued",
	"deactivate": "deactivated", "finish": "finished", "fail": "ended unfinished",
	"release": "eligible", "cancel": "cancelled",
	"pod_evict": "lost", "pod_exit": "completed or restarted",
	"deadlock": "verdict: deadlock", "livelock": "verdict: livelock", "starvation": "verdict: starvation",
	"never_fits": "verdict: never fits",
}

// waitPhrases has the words that follow the length of a wait, for each key of waitreason.Meanings.
var waitPhrases = map[string]string{
	"backoff":      "in its backoff after an eviction",
	"gate":         "for other pods to be ready",
	"order":        "behind other jobs",
	"latency":      "for the scheduler to act",
	"preemption":   "for preempted jobs to end",
	"insufficient": "for lack of free GPUs",
	"quota":        "for lack of quota",
	"shape":        "because its pods did not fit on the nodes that had room",
	"topology":     "because no topology domain had room for it",
	"starting":     "for its pods to start",
	"never_fits":   "because it could not run even on the empty cluster",
	"deactivated":  "while it was deactivated",
	"dependency":   "for another job",
	"begin_time":   "for its begin time",
	"user_limit":   "at its user's limit",
	"array_limit":  "at the limit of its job array",
}

// What the format text shows of jobs per stretch, of stretches between two events, and of the jobs
// that wait at an instant.
const shownHolders, shownStretches, shownJobs = 3, 8, 20

// Formats returns the formats of Write, the default first.
func Formats() []string { return []string{"text", "wide", "json"} }

type printer struct {
	tableprint.Printer
	wide, summed bool
	start        time.Time // as in Document
}

const dateLayout = "2006-01-02T15:04:05"

// clockWidth is the width of the column of times.
func (p *printer) clockWidth() int {
	if p.start.IsZero() {
		return 13
	}
	return len(dateLayout)
}

// Write renders the document. The format wide is text with nothing left out.
func (d *Document) Write(w io.Writer, format string) error {
	if format == "json" {
		return tableprint.WriteJSON(w, d)
	}
	p := &printer{Printer: tableprint.Printer{W: w}, wide: format == "wide", start: d.Start}
	p.dump(d)
	p.Notices(d.Notices.Notices().Strings())
	for i, r := range d.Runs {
		if i > 0 {
			p.Printf("\n")
		}
		p.say("", fmt.Sprintf("Replayed the run of %s with seed %d, and got its stored digest %s.", name(r.Policy), r.Seed, r.Digest))
		if r.overview {
			p.overview(r)
			continue
		}
		for _, job := range r.Jobs {
			p.job(r, job)
		}
	}
	if p.summed {
		p.Printf("\n")
		p.say("", "A line with [N stretches] adds up N periods with one reason, and has the details of the longest. -o wide lists each period.")
	}
	return p.Err
}

// say wraps some words after a label, which may be "".
func (p *printer) say(label, words string) {
	if label != "" {
		label += " "
	}
	indent := strings.Repeat(" ", tableprint.CellWidth(label))
	for _, line := range tableprint.Hang(label, indent, words, min(p.TextWidth(), answer.ScreenWidth)) {
		p.Printf("%s\n", line)
	}
}

// dump comes first, since it tells what really happened.
func (p *printer) dump(d *Document) {
	if d.InDump != "" {
		p.Printf("At the time of the dump:\n")
		p.say(">", name(d.InDump))
		p.Printf("\n")
	}

	switch {
	case d.InDump != "" && len(d.Runs) == 0:
		p.Printf("The run does not simulate it.\n")
	case d.InDump != "" || d.IsOfDump:
		p.say("", "The replay below places the jobs anew, and lacks cordoned nodes and the room of pods outside any job. "+
			"Its waits may differ from the real ones, which gangplan cluster inspect explains.")
		p.Printf("\n")
	}
}

// name quotes text that a terminal would not show as it is.
func name(s string) string {
	if strings.ContainsFunc(s, unicode.IsControl) {
		return strconv.Quote(s)
	}
	return s
}

func span(ns int64) string {
	if ns > 0 && ns < 1e6 {
		return "<1ms"
	}
	return tableprint.Duration(float64(ns) / 1e9)
}

// clock writes a time to the second, as --at reads it. That is a date if the jobs have dates.
func (p *printer) clock(ns int64) string {
	if !p.start.IsZero() {
		return p.start.Add(time.Duration(ns)).Format(dateLayout)
	}
	s := ns / 1e9
	t := fmt.Sprintf("%dh%02dm%02ds", s/3600%24, s/60%60, s%60)
	if s >= 86400 {
		return fmt.Sprintf("%dd%s", s/86400, t)
	}
	return t
}

func (p *printer) overview(r *Run) {
	waiting := slices.DeleteFunc(slices.Clone(r.Jobs), func(j *Job) bool { return j.At.Reason == "" })
	p.Printf("\nAt %s: %s running, %s waiting.\n", p.clock(*r.At), text.Count(len(r.Jobs)-len(waiting), "job"),
		text.Number(float64(len(waiting)), 0))
	if *r.At > r.End {
		p.Printf("The run ended at %s.\n", p.clock(r.End))
	}
	for i, j := range waiting {
		if i == shownJobs && !p.wide {
			p.Printf("  and %d more; -o wide shows all\n", len(waiting)-i)
			break
		}
		p.Printf("  %s, %s, submitted %s before\n", name(j.ID), tableprint.GPUs(j.GPUs), span(*r.At-j.Submit))
		p.say("   ", p.describe(j, j.At))
	}
}

func (p *printer) job(r *Run, j *Job) {
	subject := "Job " + name(j.ID)
	if j.Tenant != "" {
		subject += " of team " + name(j.Tenant)
	}
	p.Printf("\n")
	p.say("", fmt.Sprintf("%s asks for %s in %s, in the queue %s.", subject, tableprint.GPUs(j.GPUs), text.Count(int(j.Pods), "pod"), name(cmp.Or(j.Queue, "default"))))
	p.say(">", j.outcome())
	switch {
	case r.At == nil:
		p.life(r, j)
	case j.At != nil:
		p.say("At "+p.clock(*r.At)+":", p.describe(j, j.At))
	case *r.At < j.Submit:
		p.Printf("At %s it is not submitted yet; that is at %s.\n", p.clock(*r.At), p.clock(j.Submit))
	default:
		p.Printf("At %s it has ended.\n", p.clock(*r.At))
	}
}

func (j *Job) outcome() string {
	if len(j.Events) == 0 {
		return "It is submitted after the end of the run."
	}
	parts, total := slices.Sorted(maps.Keys(j.WaitByReason)), int64(0)
	slices.SortStableFunc(parts, func(a, b string) int { return cmp.Compare(j.WaitByReason[b], j.WaitByReason[a]) })
	for i, reason := range parts {
		total += j.WaitByReason[reason]
		length := span(j.WaitByReason[reason])
		if len(parts) == 1 {
			length = "all of it"
		}
		parts[i] = length + " " + cmp.Or(waitPhrases[reason], reason)
	}

	s := "It waited " + span(total) + " for its first start"
	if j.Wait == nil {
		s = "It never started, and waited " + span(total)
	}
	if len(parts) > 0 {
		s += text.Plural(len(parts), ", ", ": ") + text.List(parts)
	}
	requeues := "It was never requeued."
	if j.Requeues > 0 {
		requeues = "It was requeued " + text.Count(int(j.Requeues), "time") + "."
	}
	return s + j.bookedText() + ". " + requeues
}

// bookedText corrects the reason quota for the part of the wait in which the job lacked GPUs.
func (j *Job) bookedText() string {
	var booked int64
	for _, s := range j.Stretches {
		if s.InWait {
			booked += s.BookedFor
		}
	}
	if booked == 0 {
		return ""
	}
	part := "That wait for quota"
	if booked < j.WaitByReason["quota"] {
		part = "Of the wait for quota, " + span(booked)
	}
	return ". " + part + " was a wait for GPUs: jobs admitted earlier had booked the free ones"
}

// lacksGPUs reports whether a wait for quota is one for GPUs for most of a stretch, or at its instant.
func (s *Stretch) lacksGPUs() bool { return s.meters.booked.most > 0 && !s.outlasts(s.BookedFor) }

func (p *printer) line(at int64, length, what string) {
	p.say(fmt.Sprintf("%*s %7s ", p.clockWidth(), p.clock(at), length), what)
}

func (p *printer) life(r *Run, j *Job) {
	p.Printf("\n%*s %7s  %s\n", p.clockWidth(), "time", "lasts", "what happens")
	rest := j.Stretches
	for _, e := range j.Events {
		n := 0
		for n < len(rest) && rest[n].From < e.Time {
			n++
		}
		p.stretches(j, rest[:n])
		p.line(e.Time, "", e.text())
		rest = rest[n:]
	}
	p.stretches(j, rest)
	if !slices.ContainsFunc(j.Events, func(e Event) bool { return e.Kind == "finish" || e.Kind == "fail" || e.Kind == "cancel" }) {
		p.line(r.End, "", "the run ends")
	}
	if j.Message != "" {
		p.say("", "The scheduler's last message: "+name(j.Message))
	}
}

// stretches prints consecutive stretches. If reasons alternate often, each reason gets one line.
func (p *printer) stretches(j *Job, list []*Stretch) {
	groups := slices.Collect(slices.Chunk(list, 1))
	if !p.wide && len(list) > shownStretches {
		groups = lists.GroupBy(list, (*Stretch).label)
	}
	for _, g := range groups {
		var total int64
		for _, s := range g {
			total += s.Duration
		}
		what := p.describe(j, slices.MaxFunc(g, func(a, b *Stretch) int { return cmp.Compare(a.Duration, b.Duration) }))
		if len(g) > 1 {
			p.summed = true
			what += fmt.Sprintf(" [%d stretches]", len(g))
		}
		p.line(g[0].From, span(total), what)
	}
}

func (e *Event) text() string {
	s, cause := eventTexts[e.Kind], "("+name(e.Cause)+")"
	if strings.HasPrefix(e.Kind, "pod_") {
		s = text.Count(int(e.Pods), "pod") + " " + s
	}
	for c := range sim.CauseDeactivated {
		if c.String() == e.Cause {
			cause = metrics.CauseDocs[c]
		}
	}
	switch {
	case e.Restart != nil:
		return e.stopText()
	case e.Preemptor != "" && e.Kind == "pod_evict":
		s = text.Count(int(e.Pods), "pod") + " preempted by " + name(e.Preemptor)
	case e.Preemptor != "":
		s = "preempted by " + name(e.Preemptor)
	case e.Cause != "" && e.Cause != s:
		s += " " + cause
	}
	if e.Lost > 0 {
		s += ", " + gpuHourText(e.Lost) + " lost"
	}
	switch {
	case e.Backoff == nil:
		return s
	case *e.Backoff == 0:
		return s + "; no backoff"
	}
	return s + "; backoff " + span(*e.Backoff)
}

// stopText describes a stop at the cap.
func (e *Event) stopText() string {
	s := "stopped at maxTime; it keeps its progress and queues as the youngest"
	if *e.Restart > 0 {
		s += ". Its next run begins with a restart of " + span(*e.Restart)
	}
	return s
}

// label is the reason, with the real scheduler's name for it. Stretches with one label can be summed.
func (s *Stretch) label() string {
	if s.SchedulerReason == "" {
		return s.Reason
	}
	return s.Reason + " (" + s.SchedulerReason + ")"
}

func (s *Stretch) meaning() string {
	return waitreason.Reason{Name: s.Reason, OfScheduler: s.SchedulerReason, LacksGPUs: s.lacksGPUs()}.Meaning()
}

func (p *printer) describe(j *Job, s *Stretch) string {
	if s.Reason == "" {
		return s.State + s.stallText()
	}
	waits := "it waits because " + s.meaning()
	if s.SchedulerReason != "" {
		waits += " (" + s.SchedulerReason + ")"
	}
	limit, parts := shownHolders, []string{waits}
	if p.wide {
		limit = keptHolders
	}
	if s.Held > 0 && s.Reason != "starting" {
		held := fmt.Sprintf("%s of its %s", tableprint.Decimal(s.Held), tableprint.GPUs(j.GPUs))
		parts = append(parts, "it holds "+s.qualify(held, s.Held, s.HeldFor, s.HeldGPUHours))
	}
	if len(s.Behind) > limit {
		parts = append(parts, "it is behind "+name(strings.Join(s.Behind[:limit], ", "))+" and others")
	} else if len(s.Behind) > 0 {
		parts = append(parts, "it is behind "+name(text.List(s.Behind)))
	}
	var holders []string
	for _, h := range s.Holders[:min(limit, len(s.Holders))] {
		holders = append(holders, s.holderText(&h))
	}
	if more := s.HolderCount - len(holders); more > 0 {
		holders = append(holders, text.Count(more, "other"))
	}
	if holders != nil {
		parts = append(parts, text.Plural(s.HolderCount, "the job in its way is ", "the jobs in its way are ")+text.List(holders))
	}
	if s.Unavailable > 0 {
		down := tableprint.GPUs(s.Unavailable) + " down or cordoned"
		parts = append(parts, s.qualify(down, s.Unavailable, s.UnavailableFor, s.UnavailableGPUHours))
	}
	if s.Unrented > 0 {
		parts = append(parts, "up to "+tableprint.GPUs(s.Unrented)+" of rented pools not launched or still booting")
	}
	if s.Obstacles == nil {
		return strings.Join(parts, "; ")
	}
	return strings.Join(parts, "; ") + ". " + name(strings.Join(s.Sentences(), " "))
}
