package record

import (
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/study/audit"
)

// LongWait is the p95 wait in seconds above which jobs may need nodes, if nobody has stated a target.
const LongWait = 2 * 3600

// PurchaseNotes has what the reader of an answer on more nodes must know before a purchase: unshared nodes, scarce CPUs or memory, a limit, a demand that has changed, or that the
// waits of a small log are those of one class of jobs.
func PurchaseNotes(s *scenario.Scenario) notice.List {
	shift := ShiftOf(s)
	notes := append(SharingNotes(s), fallNotes(shift)...)
	a := auditIfSmall(s)
	notes.Add(resourceNotes(a)...)
	notes.Add(limitNotes(s, a)...)
	if shift != nil && !shift.Falls() { // its last weeks are no passing peak
		return append(notes, notice.Doubt(DemandRose, "Demand rose %s, so size for that level.", shift.Words()))
	}
	if s.Config.NumJobs() > fewJobs { // without an audit, a burst could pass for a busy week
		return notes
	}

	class := a.SlowClass()
	if burst := a.Burst(); class == nil && burst != nil && burst.OthersP95Seconds > LongWait { // FindBurst may leave that out
		class = &audit.Class{Name: "user " + burst.User + ", who had one burst", OthersP95: burst.OthersP95Seconds}
	}

	switch {
	case class == nil && shift == nil:
		notes.Add(lastWeekNotes(s)...)
	case class == nil:
	case class.OthersP95 > LongWait, a.Waiting.Nodes <= 0.5: // the others may need nodes too, or nodes may not help the class
		notes.Add(notice.Doubt(slowClass, "Apart from %s, the real p95 wait is %s.", class.Name, tableprint.Rounded(class.OthersP95)))
	default:
		notes.Add(notice.Doubt(onlyOneClass, "Buy nodes only if %s must wait less: the other jobs have a real p95 wait of %s.", class.Name, tableprint.Rounded(class.OthersP95)))
	}
	return notes
}

// ResourceNotes has one note if the jobs of a small log mainly waited for CPUs or memory. A replay with their requests can match the log,
// so no poor match leads to that cause.
func ResourceNotes(s *scenario.Scenario) notice.List { return resourceNotes(auditIfSmall(s)) }

// auditIfSmall returns nil for a log whose audit would clearly slow down a run.
func auditIfSmall(s *scenario.Scenario) *audit.Audit {
	if s.Config.NumJobs() > fewJobs {
		return nil
	}
	return Audit(s)
}

func resourceNotes(a *audit.Audit) notice.List {
	if a == nil || a.MeanWait() <= Slack || !a.Detail.NamesResource() || a.Recorded().CauseShare <= 0.5 {
		return nil
	}
	return notice.List{notice.Doubt(scarceResource, "%s", a.Recorded().OtherRemedy())}
}

// limitNotes names a limit with a fifth of the waiting of a log that mainly lacked nodes. A run can match that log without it, but on more
// nodes it has most of the waiting that is left.
func limitNotes(s *scenario.Scenario, a *audit.Audit) notice.List {
	if a == nil || a.MeanWait() <= Slack || a.Detail == nil || a.Detail.Limit == nil || HasRealLimits(s) {
		return nil
	}
	waiting := a.Recorded()
	if !waiting.IsMostlyForNodes() || waiting.CauseShare < 0.2 {
		return nil
	}
	return notice.List{notice.Doubt(lesserLimit, "With any new nodes, also %s: the runs lack that limit, which had %.0f%% of the real waiting.", waiting.OtherRemedy(), 100*waiting.CauseShare)}
}

func lastWeekNotes(s *scenario.Scenario) notice.List {
	week := LastWeekOf(s)
	if week == nil || week.Falls() && !week.LeavesRoom() {
		return nil
	}
	code, change := DemandRose, "rose"
	if week.Falls() {
		code, change = quietLastWeek, "fell"
	}
	return notice.List{notice.Doubt(code, "Demand %s %s; check that before you buy.", change, week.Words())}
}

// The codes of PurchaseNotes, beside those of a Shift.
const (
	unsharedNodes  notice.Code = "unshared-nodes"
	slowClass      notice.Code = "slow-class"
	onlyOneClass   notice.Code = "only-one-class"
	scarceResource notice.Code = "scarce-resource"
	quietLastWeek  notice.Code = "quiet-last-week"
	lesserLimit    notice.Code = "lesser-limit"
)

// PurchaseConditions returns the sentences of those PurchaseNotes in a list that may spare the whole purchase. They precede
// a headline on more nodes.
func PurchaseConditions(notes notice.List) []string {
	return notes.Only(unsharedNodes, scarceResource, DemandFell, onlyOneClass).Sentences()
}

// WithoutPurchaseNotes returns the other notes of a list.
func WithoutPurchaseNotes(notes notice.List) notice.List {
	return notes.Without(unsharedNodes, DemandFell, DemandRose, slowClass, onlyOneClass, quietLastWeek, scarceResource, lesserLimit)
}

// SharingNotes has one note if the jobs of a log held many GPUs that they had not asked for, and is otherwise nil.
func SharingNotes(s *scenario.Scenario) notice.List {
	surplus := s.Warnings.Only(notice.UnrequestedGPUs)
	if surplus == nil {
		return nil
	}
	return notice.List{notice.Doubt(unsharedNodes, "Before you buy, let small jobs share nodes: %s.", surplus[0].Text)}
}
