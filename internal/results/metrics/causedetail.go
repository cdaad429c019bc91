package metrics

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// A CauseDetail says where a log shows a RecordedCause, so that an operator can look that up. It has the field of its cause.
type CauseDetail struct {
	P95Seconds     float64 `json:"p95_seconds"`                // the recorded wait
	RestP95Seconds float64 `json:"rest_p95_seconds,omitempty"` // the same, less what each job waited for this cause

	Outages *RecordedOutages `json:"outages,omitempty"`
	Limit   *RecordedLimit   `json:"limit,omitempty"`
	Held    *HeldJobs        `json:"held,omitempty"`
}

// RecordedOutages are the times in which jobs waited on a nearly idle cluster. The day of the first submission is day 1.
type RecordedOutages struct {
	Count       int     `json:"count"`
	Seconds     float64 `json:"seconds"` // in all
	LongestDay  int     `json:"longest_day"`
	LongestDate string  `json:"longest_date,omitempty"` // if the log has dates
}

// A LimitKind is the kind of group that has a limit.
type LimitKind string

// The kinds.
const (
	OfUser    LimitKind = "user"
	OfQueue   LimitKind = "queue"   // or of a partition or namespace
	OfAccount LimitKind = "account" // or of a team
	OfQOS     LimitKind = "QOS"
)

// A RecordedLimit is a peak of GPUs or of running jobs at which some groups waited.
type RecordedLimit struct {
	Kind  LimitKind `json:"kind"`
	Names []string  `json:"names"` // the one with most waiting first
	GPUs  float64   `json:"gpus,omitempty"`
	Jobs  int64     `json:"jobs,omitempty"`

	OfArrays bool `json:"arrays,omitempty"` // a limit of running jobs, at which only the tasks of job arrays waited

	// OthersP95Seconds is the recorded wait without the jobs of the first name. It is nil unless that is a user with most of the waiting at the limit.
	OthersP95Seconds *float64 `json:"others_p95_seconds,omitempty"`

	// Further has the limits of other groups of that kind, each with a tenth of the waiting at limits. It is nil unless the limit IsQuota or is OfArrays.
	Further []RecordedLimit `json:"further,omitempty"`

	Raised *RaisedLimit `json:"raised,omitempty"` // nil unless runs have confirmed the limit, and found a better one
}

// A RaisedLimit is a higher limit for each user, with the p95 waits that it would give.
type RaisedLimit struct {
	GPUs             float64 `json:"gpus"`
	P95Seconds       float64 `json:"p95_seconds"`
	OthersP95Seconds float64 `json:"others_p95_seconds"` // as in RecordedLimit
}

// A RecordedBurst is the jobs that one user has submitted within a day, and that had most of the waiting of a log.
type RecordedBurst struct {
	User             string  `json:"user"`
	Jobs             int     `json:"jobs"`
	Share            float64 `json:"share"`              // of all waiting
	OthersP95Seconds float64 `json:"others_p95_seconds"` // as in RecordedLimit

	Limit *RaisedLimit `json:"limit,omitempty"` // for that user; nil unless a run shows that it clearly helps the others
}

// HeldJobs describes those that waited while GPUs were free.
type HeldJobs struct {
	Job         string  `json:"job"` // the ID of the one that waited longest so
	Seconds     float64 `json:"seconds"`
	WaitSeconds float64 `json:"wait_seconds"` // for any cause

	User     string      `json:"user,omitempty"`      // who has over a third of that waiting
	InChains bool        `json:"in_chains,omitempty"` // the jobs then started as earlier ones of their user ended
	Ceiling  *Ceiling    `json:"ceiling,omitempty"`
	Daily    *DailyStart `json:"daily_start,omitempty"`
	Passed   int         `json:"passed,omitempty"` // jobs that count as held because an identical later one started first

	Lifted    *LiftedLimit `json:"lifted_limit,omitempty"`
	Few       *FewJobs     `json:"few_jobs,omitempty"`
	SlowStart *SlowStart   `json:"slow_start,omitempty"`
	Reserved  *Reservation `json:"reserved,omitempty"`

	Fragmented bool `json:"fragmented,omitempty"` // small jobs seem to have kept them from the free GPUs of their nodes; see Lacked
	Exclusive  bool `json:"exclusive,omitempty"`  // each of those had a node to itself

	Lacked LackedResource `json:"lacked,omitempty"` // what those had used up; "" if they were only spread
}

// A SlowStart is a delay that nearly every job had, even with room.
type SlowStart struct {
	LeastSeconds float64 `json:"least_seconds"`
	P95Seconds   float64 `json:"p95_seconds"`
}

// A Reservation is some nodes that only one kind of job seems to have used.
type Reservation struct {
	Owner      string  `json:"owner"`       // as in "account vision"
	OthersGPUs float64 `json:"others_gpus"` // the peak of the other jobs
}

// A LiftedLimit is one that the site seems to have raised within its log.
type LiftedLimit struct {
	Limit RecordedLimit `json:"limit"`
	Recovery
}

// A Recovery is the fall of the waits after a site has removed their cause within its log. Days count as in RecordedOutages.
type Recovery struct {
	Day  int    `json:"day"` // of SinceSeconds
	Date string `json:"date,omitempty"`

	SinceSeconds     float64 `json:"since_seconds"`      // the time of the log at which its backlog ended
	P95BeforeSeconds float64 `json:"p95_before_seconds"` // the recorded wait of all jobs, by their submission
	P95SinceSeconds  float64 `json:"p95_since_seconds"`
}

// FewJobs are those that had most of the waiting beside free GPUs, although they are too few to reach the p95 wait.
type FewJobs struct {
	Jobs  int     `json:"jobs"`
	Share float64 `json:"share"` // of all waiting

	OthersP95Seconds float64 `json:"others_p95_seconds"` // the recorded wait without them

	Job         string  `json:"job"` // the ID of the one with most of that waiting
	WaitSeconds float64 `json:"wait_seconds"`
}

// A LackedResource is one other than GPUs for which jobs waited.
type LackedResource string

// The resources.
const (
	LackedCPUs      LackedResource = "cpu"
	LackedMemory    LackedResource = "memory"
	LackedOpenNodes LackedResource = "nodes"   // those outside a Reservation
	LackedUnknown   LackedResource = "unknown" // the jobs waited until others ended, but the log does not show for what
)

// A Ceiling is the most GPUs in use on some days, on which jobs waited as if the cluster had no more. Days count as in RecordedOutages.
type Ceiling struct {
	GPUs      float64 `json:"gpus"`
	FirstDay  int     `json:"first_day"`
	LastDay   int     `json:"last_day"`
	FirstDate string  `json:"first_date,omitempty"` // if the log has dates
	LastDate  string  `json:"last_date,omitempty"`

	IsTemporary    bool `json:"temporary,omitempty"` // the cluster was full on another day
	EndsWithGrowth bool `json:"growth,omitempty"`    // the use was higher only after those days, for an eighth of the log or more
	IsGradual      bool `json:"gradual,omitempty"`   // the use was still falling to GPUs when those days began

	BacklogShare float64 `json:"backlog_share,omitempty"` // of all waiting: that for nodes which followed from a temporary one

	Growth *Recovery `json:"after_growth,omitempty"` // nil unless it EndsWithGrowth, and the later days are enough to judge
}

// A DailyStart is one hour of the day in which jobs started that had waited while GPUs were free.
type DailyStart struct {
	Share float64 `json:"share"` // of all waiting: that of those jobs with room, or of unclear cause
	Jobs  int     `json:"jobs"`
	Days  int     `json:"days"`           // on which some did
	Job   string  `json:"job"`            // the ID of a typical one
	Time  string  `json:"time,omitempty"` // as HH:MM, if the log has dates
}

// LiftedLimit returns nil if there is none. d may be nil.
func (d *CauseDetail) LiftedLimit() *LiftedLimit {
	if d == nil || d.Held == nil {
		return nil
	}
	return d.Held.Lifted
}

// Recovery returns nil unless the log records the waits without the cause. d may be nil.
func (d *CauseDetail) Recovery() *Recovery {
	if lifted := d.LiftedLimit(); lifted != nil {
		return &lifted.Recovery
	}
	if d.HasCeiling() {
		return d.Held.Ceiling.Growth
	}
	return nil
}

// FewJobs returns nil unless the detail names those. d may be nil.
func (d *CauseDetail) FewJobs() *FewJobs {
	if d == nil || d.Held == nil {
		return nil
	}
	return d.Held.Few
}

// HasEnded reports whether the site seems to have removed the cause within its log. It is false for nil.
func (d *CauseDetail) HasEnded() bool {
	return d.LiftedLimit() != nil || d.HasCeiling() && d.Held.Ceiling.EndsWithGrowth
}

// HasDailyStart is false for nil.
func (d *CauseDetail) HasDailyStart() bool { return d != nil && d.Held != nil && d.Held.Daily != nil }

// RanInTurn reports whether held jobs started as earlier ones of their user ended. It is false for nil.
func (d *CauseDetail) RanInTurn() bool { return d != nil && d.Held != nil && d.Held.InChains }

// HasSlowStart is false for nil.
func (d *CauseDetail) HasSlowStart() bool {
	return d != nil && d.Held != nil && d.Held.SlowStart != nil
}

// HasReservation is false for nil.
func (d *CauseDetail) HasReservation() bool {
	return d != nil && d.Held != nil && d.Held.Reserved != nil
}

// HasCeiling is false for nil.
func (d *CauseDetail) HasCeiling() bool { return d != nil && d.Held != nil && d.Held.Ceiling != nil }

// LackedMoreThanPacking reports whether jobs lacked something that spread pods do not explain. It is false for nil.
func (d *CauseDetail) LackedMoreThanPacking() bool {
	return d != nil && d.Held != nil && d.Held.Lacked != ""
}

// NamesResource reports whether the log shows that CPUs or memory ran out. It is false for nil.
func (d *CauseDetail) NamesResource() bool {
	return d != nil && d.Held != nil && (d.Held.Lacked == LackedCPUs || d.Held.Lacked == LackedMemory)
}

// ShowsHolds reports whether the order of starts has shown held jobs, which may have waited on a full cluster too. It is false for nil.
func (d *CauseDetail) ShowsHolds() bool {
	return d != nil && d.Held != nil && (d.Held.InChains || d.Held.Passed > 0)
}

// IsFragmented is false for nil.
func (d *CauseDetail) IsFragmented() bool { return d != nil && d.Held != nil && d.Held.Fragmented }

func (d *CauseDetail) remedy() string {
	switch {
	case d.Outages != nil:
		return d.Outages.remedy()
	case d.Limit != nil:
		return d.Limit.remedy()
	}
	return d.Held.remedy()
}

func (o *RecordedOutages) remedy() string {
	length, day := tableprint.Rounded(o.Seconds), cmp.Or(o.LongestDate, fmt.Sprintf("day %d", o.LongestDay))
	if o.Count == 1 {
		return fmt.Sprintf("avoid outages like that of %s, which took %s with its drain", day, length)
	}
	return fmt.Sprintf("shorten outages and drains, which took %s (the longest of %d began on %s)", length, o.Count, day)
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

// Bound is a number with its unit, or two if the log does not tell them apart.
func (l *RecordedLimit) Bound() string {
	var bounds []string
	if l.GPUs > 0 {
		bounds = append(bounds, text.Trimmed(l.GPUs, 3)+text.Plural(int(max(l.GPUs, 1)), " GPU", " GPUs"))
	}
	if l.Jobs > 0 {
		bounds = append(bounds, text.Count(int(l.Jobs), "running job"))
	}
	return text.Alternatives(bounds)
}

// Holds reports whether the limit or one of Further applies to the group of some name.
func (l *RecordedLimit) Holds(name string) bool {
	return slices.Contains(l.Names, name) || slices.ContainsFunc(l.Further, func(f RecordedLimit) bool { return f.Holds(name) })
}

// IsQuota reports whether the limit is on the GPUs of queues or accounts. l may be nil.
func (l *RecordedLimit) IsQuota() bool {
	return l != nil && (l.Kind == OfQueue || l.Kind == OfAccount) && l.GPUs > 0
}

// MayBeOwnNodes reports whether the limit is the quota of a queue. A log does not tell that from a partition with its own nodes. l may be nil.
func (l *RecordedLimit) MayBeOwnNodes() bool { return l.IsQuota() && l.Kind == OfQueue }

func (l *RecordedLimit) remedy() string {
	kind := string(l.Kind)
	who := text.Count(len(l.Names), kind)
	if len(l.Names) == 1 {
		who = kind + " " + l.Names[0]
	}
	if l.OfArrays && l.Further != nil {
		return "see if the job arrays of user " + l.Names[0] + " and others throttle themselves, as only their tasks waited at limits"
	}
	if l.OfArrays {
		return "see if a limit or the job arrays themselves hold " + who + " to " + text.Count(int(l.Jobs), "running job")
	}
	if !l.IsQuota() {
		return "review the limit of " + l.Bound() + " at which " + who + " waited"
	}

	var pairs []string
	for _, limit := range slices.Concat([]RecordedLimit{*l}, l.Further) {
		pairs = append(pairs, lists.Map(limit.Names, func(name string) string { return name + "=" + text.Trimmed(limit.GPUs, 3) })...)
	}
	action := " borrow"
	if l.MayBeOwnNodes() {
		action += " or grow"
	}
	if len(pairs) == 1 {
		return "let " + who + action + " beyond its " + l.Bound()
	}
	return "let the " + kind + "s" + action + ", whose GPUs seem limited to " + text.Few(pairs, 3)
}

func (r *Recovery) day() string { return cmp.Or(r.Date, fmt.Sprintf("day %d", r.Day)) }

func (c *Ceiling) remedyAfterGrowth() string {
	after, until := cmp.Or(c.LastDate, fmt.Sprintf("day %d", c.LastDay)), "then"
	if c.Growth != nil && c.Growth.day() != after { // the days between had the backlog
		after, until = c.Growth.day(), after
	}
	return "go by the days after " + after + ", as only " + text.Number(c.GPUs, 0) + " GPUs seem to have been in service until " + until
}

func (l *LiftedLimit) remedy() string {
	return fmt.Sprintf("go by the days after %s, as the limit of %s for %s %s seems to have been raised", l.day(), l.Limit.Bound(), l.Limit.Kind, l.Limit.Names[0])
}

// remedy names the most telling fact, since a headline has no room for all.
func (h *HeldJobs) remedy() string {
	switch c := h.Ceiling; {
	case c != nil && !c.IsTemporary:
		return "look for drained, reserved or missing nodes, as jobs waited and at most " + text.Number(c.GPUs, 0) + " GPUs ran " + c.period()
	case c != nil && c.EndsWithGrowth:
		return c.remedyAfterGrowth()
	case c != nil && c.IsGradual:
		return fmt.Sprintf("look for drained or reserved nodes %s, when jobs waited and use fell to %s GPUs", c.period(), text.Number(c.GPUs, 0))
	case c != nil:
		return fmt.Sprintf("look for drained or reserved nodes %s, when jobs waited and at most %s GPUs ran", c.period(), text.Number(c.GPUs, 0))
	case h.Lifted != nil:
		return h.Lifted.remedy()
	case h.Daily != nil:
		until := cmp.Or(h.Daily.Time, "one time of day (see job "+h.Daily.Job+")")
		return "review the daily rule that held " + text.Count(h.Daily.Jobs, "job") + " until " + until
	case h.SlowStart != nil:
		return "shorten the admission or start-up of jobs, as hardly any started within " + tableprint.Rounded(h.SlowStart.LeastSeconds)
	case h.Reserved != nil:
		return "review the nodes that seem reserved for " + h.Reserved.Owner + ", as the other jobs waited at " + text.Number(h.Reserved.OthersGPUs, 0) + " GPUs"
	case h.Exclusive:
		return "let small jobs share nodes, as each seems to have had one to itself"
	case h.Lacked == LackedCPUs:
		return "review the CPU requests of jobs, as CPUs seem to have run out while GPUs were free"
	case h.Lacked == LackedMemory:
		return "review the memory requests of jobs, as memory seems to have run out while GPUs were free"
	case h.Lacked == LackedUnknown:
		return "see if limits, reserved or selected nodes, memory, CPUs or placement kept jobs from free GPUs, beginning with job " + h.Job
	case h.Fragmented:
		return "check that small jobs are packed, as mainly jobs of whole nodes waited beside free GPUs"
	case h.InChains && h.User == "":
		return "look for dependencies, throttled arrays or limits, as jobs started when another of their user ended"
	case h.InChains:
		return "see if dependencies or a limit make the jobs of user " + h.User + " run in turn"
	case h.Few != nil:
		return "look for holds or dependencies, as job " + h.Few.Job + " waited " + tableprint.Rounded(h.Few.WaitSeconds) + ", even beside free GPUs"
	case h.User != "":
		return "look up why jobs waited while GPUs were free, first those of user " + h.User
	case h.Passed > 0:
		return "look for dependencies or holds, as identical later jobs passed " + text.Count(h.Passed, "job")
	}
	spans := []string{tableprint.Rounded(h.Seconds), tableprint.Rounded(h.WaitSeconds)}
	return fmt.Sprintf("look up why jobs waited while GPUs were free, as job %s did for %s", h.Job, strings.Join(slices.Compact(spans), " of its "))
}
