package metrics

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/sim"
)

// StepName names a row of the comparison in steps.
type StepName string

// The steps, in their order. Each adds one thing to the step before, and is absent if it does not apply to the
// scheduler of DefaultStep.
const (
	DefaultStep  StepName = "default"
	PackingStep  StepName = "packing"
	GangStep     StepName = "gang"
	TopologyStep StepName = "topology"
)

// The rows that stand beside the steps.
const (
	BorrowingRow  StepName = "borrowing"    // DefaultStep with queues that borrow
	NativeRow     StepName = "native-gangs" // DefaultStep with the changes of Recommendation.NativeGangs
	AssumedRow    StepName = "assumed"      // the scheduler that a log is assumed to come from
	SettingRow    StepName = "setting"      // DefaultStep with another setting of its scheduler
	CombinedRow   StepName = "combined"     // DefaultStep with several of steps, borrowing and a setting
	ExactTimesRow StepName = "exact-times"  // DefaultStep with the true run times as time limits
)

// Start says how the scheduler of DefaultStep was chosen.
type Start string

// The starts. A Start is "" for jobs that come from no log.
const (
	AtToday      Start = "today"      // the cluster is known to run it
	AtKubernetes Start = "kubernetes" // nobody knows what the cluster runs
)

// Step is the place of a run among the steps, with the facts of the scenario that their answer states.
type Step struct {
	Name      StepName `json:"name"`
	Start     Start    `json:"start,omitempty"`
	HasGangs  bool     `json:"has_gangs"` // some job has several pods
	HasQuotas bool     `json:"has_quotas,omitempty"`
	// LacksPendingJobs says that many jobs were pending when the log ended, so that its load is understated.
	LacksPendingJobs bool `json:"lacks_pending_jobs,omitempty"`
	// PoolsQueues says that the log names several queues, whose limits nobody has stated.
	PoolsQueues bool `json:"pools_queues,omitempty"`
	// Oversubscription is the highest ratio of an uplink, or 0 if no uplink can slow a job.
	Oversubscription float64 `json:"oversubscription,omitempty"`
	// OperatorSeconds is notice.after, or 0 without an operator.
	OperatorSeconds float64 `json:"operator_seconds,omitempty"`

	// Recommendation is in the first step, for its scheduler. It is nil in the cells of a sweep.
	Recommendation *Recommendation `json:"recommendation,omitempty"`
	// OfAssumed is beside it if today's scheduler is assumed to be another one.
	OfAssumed *Recommendation `json:"recommendation_for_assumed,omitempty"`

	// MissedWaitSeconds is the recorded mean wait, if the first step matches it poorly. Other steps have 0.
	MissedWaitSeconds float64 `json:"missed_wait_seconds,omitempty"`
	// RecordedWaiting is set with it, if the log shows why its jobs waited.
	RecordedWaiting *RecordedWaiting `json:"recorded_waiting,omitempty"`

	// IsShortLog is in the first step, if the log is too short for advise to change a cluster by.
	IsShortLog bool `json:"short_log,omitempty"`
	// HardlyWaited is in the first step of a supposed scheduler, if packing is proposed although the log's jobs hardly waited.
	HardlyWaited bool `json:"hardly_waited,omitempty"`

	// HasFairShare is in the first step, if the recorded starts show fair share or a priority. No row then turns it on.
	HasFairShare bool `json:"has_fair_share,omitempty"`

	// RaisedLimit is in the first step until RecordedWaiting takes it over.
	RaisedLimit *RaisedLimit `json:"-"`

	// Burst is in the first step, if it has most of the recorded waiting.
	Burst *RecordedBurst `json:"burst,omitempty"`

	// MoreNodes is in the first step, if its jobs wait long and no change cures that.
	MoreNodes *MoreNodes `json:"more_nodes,omitempty"`

	GuessedUplinks *Uplinks `json:"guessed_uplinks,omitempty"` // nil if the user has stated them, or there is one rack
	Probes         []Probe  `json:"probes,omitempty"`          // only in the first step
}

// MoreNodes is the first step on a larger cluster, whose quotas have grown with it.
type MoreNodes struct {
	Added            int     `json:"added"`
	IsMix            bool    `json:"mix,omitempty"`   // each of several kinds of node grows alike
	Kinds            string  `json:"kinds,omitempty"` // the added nodes, as in "2 of h100 and 1 of v100" or "all of h100"
	GrowsQuotas      bool    `json:"quotas_grow,omitempty"`
	WorkDelaySeconds float64 `json:"work_delay_seconds"`
	JobDelaySeconds  float64 `json:"job_delay_seconds"`

	BusyShare      float64  `json:"busy_share,omitempty"`       // 0 if not measured
	P95WaitSeconds *float64 `json:"p95_wait_seconds,omitempty"` // simulated; nil if not measured

	// CannotTell is a clause on why the log supports no purchase, or "". No answer names the gain then.
	CannotTell string `json:"cannot_tell_because,omitempty"`
	// LogExceedsCluster says that this is the reason, which a caveat gives in full.
	LogExceedsCluster bool `json:"-"`

	RealP95 *RealWait `json:"real_p95,omitempty"` // nil unless the log refutes these delays
}

// RealWait is a recorded wait, and the range that a plan would give it after a change.
type RealWait struct {
	RecordedSeconds float64 `json:"recorded_seconds"`
	LowSeconds      float64 `json:"low_seconds"`
	HighSeconds     float64 `json:"high_seconds"`

	Waiting RecordedWaiting `json:"waiting"`
}

// Uplinks are those of the racks.
type Uplinks struct {
	Oversubscription float64 `json:"oversubscription"`
	Field            string  `json:"field"` // of the scenario, which states that ratio
}

// Probe says whether the rule of the recommendation would add topology, with another ratio of the racks' uplinks than the guessed one.
type Probe struct {
	Oversubscription float64 `json:"oversubscription"`
	Pays             bool    `json:"pays"`
	// MayPay says that topology has the better score, but that its gain is not safe.
	MayPay bool `json:"may_pay,omitempty"`
}

// AsStep returns a copy of the setup of a configuration, for one of the steps.
func (s Setup) AsStep(name StepName, c *sim.Config, oversubscription float64) *Setup {
	s.Step = &Step{Name: name, HasGangs: hasGangs(c), OperatorSeconds: float64(c.Notice.After) / 1e9}
	if s.Step.HasGangs && !slices.ContainsFunc([]Exclusion{NoFabric, OneRack, FullUplinks, NoModels}, s.Excludes) {
		s.Step.Oversubscription = oversubscription
	}
	return &s
}

// FurtherRow returns the row of a name among Further, or nil.
func (r *Run) FurtherRow(name StepName) *Run {
	return lists.Find(r.Further, func(row *Run) bool { return row.Setup != nil && row.Setup.Step != nil && row.Setup.Step.Name == name })
}

// RunOf returns the unchanged run of a policy, which is one of some runs or stored with one. It is nil if there is none.
func RunOf(label string, runs ...Run) *Run {
	for i := range runs {
		for _, r := range []*Run{&runs[i], runs[i].FurtherRow(DefaultStep), runs[i].FurtherRow(AssumedRow)} {
			if r != nil && r.Policy == label {
				return r
			}
		}
	}
	return nil
}

// StepName returns the place of a run in the comparison, or "" if it has none. s may be nil.
func (s *Setup) StepName() StepName {
	if s == nil || s.Step == nil {
		return ""
	}
	return s.Step.Name
}

// IgnoresQuotas reports whether the policy ignores quotas that limit some queue. s may be nil.
func (s *Setup) IgnoresQuotas() bool { return s != nil && slices.Contains(s.Ignores, "queue quotas") }
