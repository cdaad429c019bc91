package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
)

// A CauseDetail says where a log shows a RecordedCause, so that an operator can look that up. It has the field of its cause.
type CauseDetail struct {
	P95Seconds     float64 `json:"p95_seconds"`                // the recorded wait
	RestP95Seconds float64 `json:"rest_p95_seconds,omitempty"` // the same, less what each job waited for this cause

	IsStated bool `json:"stated,omitempty"` // the events of the scenario take the nodes away at those times, so the replay has the cause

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

	// Exceptions are the users who had more, by name. It is nil unless the limit is one of users.
	Exceptions []Exception `json:"exceptions,omitempty"`

	Raised *RaisedLimit `json:"raised,omitempty"` // nil unless runs have confirmed the limit, and found a better one
}

// An Exception is the peak of a user who had more than a RecordedLimit.
type Exception struct {
	Name string  `json:"name"`
	GPUs float64 `json:"gpus,omitempty"`
	Jobs int64   `json:"jobs,omitempty"`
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

// A SlurmReason is the value of sacct's column Reason whose jobs have most of the unexplained waiting.
type SlurmReason struct {
	Name  string  `json:"name"`
	Share float64 `json:"share"` // that its jobs have of all waiting
}

// HeldJobs describes those that waited while GPUs were free.
type HeldJobs struct {
	Job         string  `json:"job"` // the ID of the one that waited longest so
	Seconds     float64 `json:"seconds"`
	WaitSeconds float64 `json:"wait_seconds"` // for any cause

	User     string      `json:"user,omitempty"`      // who has most of the waiting InChains
	InChains bool        `json:"in_chains,omitempty"` // the jobs then started as earlier ones of their user ended; see CauseInTurn
	Ceiling  *Ceiling    `json:"ceiling,omitempty"`
	Daily    *DailyStart `json:"daily_start,omitempty"`
	Passed   int         `json:"passed,omitempty"` // jobs that an identical later one of their user passed

	// UnsearchedTeams counts the teams of a log that has too many for a search of their quotas. It is 0 for any other log.
	UnsearchedTeams int `json:"unsearched_teams,omitempty"`

	Reason    *SlurmReason `json:"slurm_reason,omitempty"`
	Lifted    *LiftedLimit `json:"lifted_limit,omitempty"`
	Few       *FewJobs     `json:"few_jobs,omitempty"`
	SlowStart *SlowStart   `json:"slow_start,omitempty"`
	Reserved  *Reservation `json:"reserved,omitempty"`

	Fragmented bool `json:"fragmented,omitempty"` // small jobs seem to have kept them from the free GPUs of their nodes; see Lacked
	Exclusive  bool `json:"exclusive,omitempty"`  // each of those had a node to itself

	Lacked LackedResource `json:"lacked,omitempty"` // what those had used up; "" if they were only spread

	TakenWithoutGPUs bool `json:"taken_by_jobs_without_gpus,omitempty"` // such jobs had most of Lacked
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

// FewJobs are those that had most of the unexplained waiting, although they are too few to reach the p95 wait.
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
	LackedOpenNodes LackedResource = "nodes" // those outside a Reservation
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

// Recovery returns nil unless the log records the waits without the cause. d may be nil.
func (d *CauseDetail) Recovery() *Recovery {
	switch {
	case d == nil || d.Held == nil:
	case d.Held.Lifted != nil:
		return &d.Held.Lifted.Recovery
	case d.Held.Ceiling != nil:
		return d.Held.Ceiling.Growth
	}
	return nil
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

// Excepts reports whether the user of some name is among the Exceptions.
func (l *RecordedLimit) Excepts(name string) bool {
	return slices.ContainsFunc(l.Exceptions, func(e Exception) bool { return e.Name == name })
}

// IsQuota reports whether the limit is on the GPUs of queues or accounts. l may be nil.
func (l *RecordedLimit) IsQuota() bool {
	return l != nil && (l.Kind == OfQueue || l.Kind == OfAccount) && l.GPUs > 0
}

// MayBeOwnNodes reports whether the limit is the quota of a queue. A log does not tell that from a partition with its own nodes. l may be nil.
func (l *RecordedLimit) MayBeOwnNodes() bool { return l.IsQuota() && l.Kind == OfQueue }
