package metrics

import "github.com/gangplan/gangplan/internal/base/notice"

// Holds is a decision with the results of its tests, as a result stores it. Package answer has the words.
type Holds struct {
	Decision TestedDecision `json:"decision"`
	// Metric, Seconds and OtherSeconds are as in Held, for the decision as it was replayed.
	Metric       string   `json:"metric"`
	Seconds      *float64 `json:"seconds"`
	OtherSeconds *float64 `json:"other_side_seconds,omitempty"`

	// These describe a size. Target is the bound of the first target, as the user has written it.
	Target       string  `json:"target,omitempty"`
	BoundSeconds float64 `json:"bound_seconds,omitempty"`
	Nodes        int     `json:"nodes,omitempty"`
	TodaysNodes  int     `json:"todays_nodes,omitempty"`
	IsCorrected  bool    `json:"corrected,omitempty"` // by the recorded waits
	Currency     string  `json:"currency,omitempty"`

	// These have one entry for each side, the decided one first. Only a PolicyChosen has Names.
	Policies []string `json:"policies,omitempty"`
	Digests  []string `json:"digests,omitempty"`
	Names    []string `json:"names,omitempty"`

	Tests []Held `json:"tests"`
	// Untested has the codes of the tests that apply, but have not run or have no result.
	Untested []notice.Code `json:"untested,omitempty"`
}

// A TestedDecision is the kind of decision that Holds is about.
type TestedDecision string

// The decisions.
const (
	NodesKept      TestedDecision = "keep"      // today's nodes meet the targets, perhaps after some changes
	NodesBought    TestedDecision = "buy"       // further nodes do, or a mix of owned and rented ones
	ChangesChosen  TestedDecision = "change"    // some changes of the scheduler beat today's setup
	SettingsKept   TestedDecision = "no-change" // none does
	PolicyChosen   TestedDecision = "use"       // one row of a comparison
	EffectMeasured TestedDecision = "effect"    // of a what-if
	DelaysReported TestedDecision = "report"    // of a single policy
)

// IsOfSize reports whether targets judge the decision.
func (d TestedDecision) IsOfSize() bool { return d == NodesKept || d == NodesBought }

// Held is the result of one test of a decision.
type Held struct {
	Code    notice.Code `json:"code"`
	Clause  string      `json:"clause"` // as in "if the cluster started empty"
	Outcome HeldOutcome `json:"outcome"`

	// Seconds is the Metric of the decided side, and OtherSeconds is the Metric of the side that the decision is set against. Either is null
	// if that side has not run, or if some of its jobs never start.
	Metric       string   `json:"metric"`
	Seconds      *float64 `json:"seconds"`
	OtherSeconds *float64 `json:"other_side_seconds"`

	// A test that release 0.18 or an earlier one has stored also has the job delay of each side.
	JobDelaySeconds      *float64 `json:"job_delay_seconds,omitempty"`
	OtherJobDelaySeconds *float64 `json:"other_side_job_delay_seconds,omitempty"`

	Nodes   *int `json:"nodes"`   // the size that the targets then take, if one was searched for and found
	Replays int  `json:"replays"` // 0 for recorded waits

	Remedy  string `json:"remedy,omitempty"`  // the sentence with the flag that states the fact
	Instead string `json:"instead,omitempty"` // an imperative clause on what is better under this test
	From    string `json:"from,omitempty"`    // the value of --from for the last four weeks

	Cost         *float64 `json:"cost_of_30_days,omitempty"` // of all nodes, if some are rented
	IsOverloaded bool     `json:"overloaded,omitempty"`      // for ChangesChosen, the cluster without the changes is
	// IsOverstated says that the test adds copied jobs to a log whose users fit their jobs to the free GPUs.
	IsOverstated bool `json:"overstated,omitempty"`
}

// A HeldOutcome says what a test does to a decision.
type HeldOutcome string

// The outcomes.
const (
	StillHolds HeldOutcome = "holds"
	Shifts     HeldOutcome = "shifts"    // the decision holds, but its figure differs twofold
	Needless   HeldOutcome = "needless"  // less would do, or the gain is no longer clear
	Fails      HeldOutcome = "fails"     // a target is missed, or the other side is better
	RuledOut   HeldOutcome = "ruled-out" // the log's own waits refute the alternative
)

// Test returns the result with a code, or nil. h may be nil.
func (h *Holds) Test(code notice.Code) *Held {
	for i := 0; h != nil && i < len(h.Tests); i++ {
		if h.Tests[i].Code == code {
			return &h.Tests[i]
		}
	}
	return nil
}

// DecidingStart returns the test of the other start if that changes the decision, or the delay without the advised changes. Otherwise, and
// for nil, it returns nil.
func (h *Holds) DecidingStart() *Held {
	test := h.Test(notice.OtherStart)
	if test == nil || test.Outcome == StillHolds {
		return nil
	}
	if h.Decision == ChangesChosen && test.Outcome == Shifts && h.OtherSeconds != nil && test.OtherSeconds != nil {
		if replayed, tested := *h.OtherSeconds, *test.OtherSeconds; max(replayed, tested) <= 2*min(replayed, tested) {
			return nil
		}
	}
	return test
}
