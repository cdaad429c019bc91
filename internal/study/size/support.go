package size

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
)

// This file decides, for all commands alike, whether a log can support a purchase.

// An Obstacle is a reason why there is no purchase.
type Obstacle string

// The obstacles that lie in the log and what is known of its cluster.
const (
	DoubtfulLoad     Obstacle = "doubtful-load"
	TooShort         Obstacle = "too-short"
	UnexplainedWaits Obstacle = "unexplained-waits" // the simulation does not reproduce the record
	UnknownLimits    Obstacle = "unknown-limits"
	UnlistedQuotas   Obstacle = "unlisted-quotas" // the dump was not allowed to list them
	EvictionLoop     Obstacle = "eviction-loop"   // jobs stand still in a lasting one on today's cluster
	NoJobs           Obstacle = "no-jobs"         // a target is on a GPU model that no job needs
)

// A Refusal is an Obstacle in words.
type Refusal struct {
	Obstacle Obstacle `json:"obstacle"`
	Because  string   `json:"because"`          // a clause on the log
	More     []string `json:"more,omitempty"`   // sentences that follow it
	Remedy   string   `json:"remedy,omitempty"` // names a flag, so a page leaves it out; may be ""

	NodesOfLog string `json:"nodes_of_log,omitempty"` // the value of --nodes that the recorded use suggests, if the given one is in doubt

	Doubt notice.Code `json:"doubt,omitempty"` // of the note on the load from which Because is taken

	code notice.Code // of the finding, if that is not the Obstacle
}

// The remedies that name a flag.
const (
	StateLimits = "Give the queues' limits with --quotas NAME=GPUS,NAME=GPUS, or give --quotas none"
	acceptLoad  = "If the log and the nodes are right, --accept-load gives the answer"
)

// Decision says that the log cannot tell something, such as "what to buy", and why.
func (r *Refusal) Decision(what string) string {
	return "This log cannot tell " + what + ", because " + r.Because + "."
}

// Statement is the Decision for a headline, in which each reason has a sentence of its own.
func (r *Refusal) Statement(what string) answer.Statement {
	if r.Obstacle == EvictionLoop { // the notes on the loop come first, and give the reason
		return answer.Statement{Sentences: answer.Decision.Of(r.More...)}
	}
	reasons := append([]string{"That is because " + r.Because + "."}, r.More...)
	return answer.Statement{Sentences: slices.Concat(answer.Decision.Of("This log cannot tell "+what+"."), answer.Reservation.Of(reasons...))}
}

// Note returns the finding that stops the answer.
func (r *Refusal) Note() notice.Note {
	return notice.Doubt(cmp.Or(r.code, notice.Code(r.Obstacle)), "%s", r.Because).WithRemedy(". ", "%s", r.Remedy).Weighing(notice.StopsAnswer)
}

// RefusalOfLoad words one or more record.Doubts.
func RefusalOfLoad(doubts notice.List) *Refusal {
	if cause := doubts.Only(record.RootDoubts...); cause != nil {
		remedy := strings.TrimSuffix(text.Sentence(cause[0].Remedy), ".")
		return &Refusal{Obstacle: DoubtfulLoad, Because: cause[0].Text, Remedy: remedy, Doubt: cause[0].Code, code: cause[0].Code}
	}
	others := lists.Map(doubts[1:], func(n notice.Note) string { return "Also, " + n.Subject() + "." })
	return &Refusal{Obstacle: DoubtfulLoad, Because: doubts[0].Subject(), More: others, Remedy: acceptLoad, Doubt: doubts[0].Code}
}

// RefusalOfReplay is the refusal for a record with a metrics.NeverRun.
func RefusalOfReplay() *Refusal {
	return &Refusal{Obstacle: UnexplainedWaits, Because: record.UnlikeCluster, Remedy: acceptLoad}
}

// refusal returns nil if the log supports a purchase. today is nil if the question asks for none, and then only the load and the targets matter.
func (s *search) refusal(today *Today) *Refusal {
	q := s.q
	if q.doubts != nil {
		return RefusalOfLoad(q.doubts)
	}
	if noJobs := s.targetWithoutJobs(); noJobs != nil {
		return noJobs
	}
	if cut := cutByUntil(q.given); cut != nil {
		return cut
	}
	if today == nil {
		return nil
	}

	if today.point.Loop().IsLasting() { // a setting ends it for free, and changes all waits
		return &Refusal{Obstacle: EvictionLoop, Because: "the simulated waits include a loop of evictions", More: []string{endLoopFirst}}
	}

	// 1. Waits beside many GPUs that were never used are those of a smaller cluster.
	if s.smallerCluster != nil && (today.missedInRecord() || q.given.HasOtherPast() && !today.suffices()) {
		return s.smallerCluster
	}

	// 2. No size helps the jobs that the replay never runs for another reason, and the waits leave them out.
	if s.record.NeverRun() != nil && !q.AcceptLoad {
		return RefusalOfReplay()
	}

	// 3. Six days with the wait of each job support a size whatever the match and the limits, since the waiting that nodes do not
	// cure stays in every range. Any other size rests on the simulation alone.
	// So does one for an assumed scheduler under which jobs wait far longer than they did: nodes and changes would get credit for
	// curing waits that the cluster does not have. A batch scheduler adds none of its own.
	if !s.isAudited() || s.assumesKubernetes() && s.record.OverstatesWaits() {
		if short := q.shortLog(today); short != nil {
			return short
		}
		if doubt := s.doubtOnSimulation(today); doubt != nil {
			return doubt
		}
	}

	// 4. More nodes do not help the jobs that wait at a quota which the dump lacks.
	needsNodes := !today.suffices() || q.rents
	if unlisted := unlistedQuotas(q.given); needsNodes && unlisted != nil {
		return &Refusal{Obstacle: UnlistedQuotas, Because: "the dump lacks quotas: it was not allowed to list " + text.List(unlisted),
			Remedy: "Give the account of the dump that permission, and dump again"}
	}
	return nil
}

// cutByUntil returns nil unless the run ends before most jobs of a log's window are submitted. s is nil if the question builds
// its own scenarios.
func cutByUntil(s *scenario.Scenario) *Refusal {
	if s == nil || s.Config.Until == 0 || s.Parsed().Workload.Trace == nil {
		return nil
	}
	whole := *s.Config
	whole.Until = 0
	measured, all := len(scenario.MeasuredJobs(s.Config)), len(scenario.MeasuredJobs(&whole))
	if 2*measured >= all {
		return nil
	}
	because := fmt.Sprintf("until ends the run after %s, before %d of its %d jobs are submitted", file.Duration(s.Config.Until), all-measured, all)
	return &Refusal{Obstacle: TooShort, Because: because, Remedy: "Replay all of it with --set until=null, or select a part with workload.trace.window"}
}

// assumesKubernetes reports whether the search is under a scheduler of Kubernetes that the cluster is only taken to run.
func (s *search) assumesKubernetes() bool {
	given := s.q.given
	own := lists.Find(given.Policies, func(c *scenario.PolicyChoice) bool { return c.Label == s.label })
	isAssumed := s.q.PolicyAssumed && own != nil && s.label == given.Today().Policy
	return isAssumed && own.Root() != scenario.Batch && own.Root() != "slurm"
}

// isAudited reports whether the record has the waits of each job for six days, and covers the first target.
func (s *search) isAudited() bool { return s.auditsToday && s.isRecorded(s.q.Targets[0]) }

// shortLog returns nil if the jobs show the demand. Jobs that a user has listed are meant as they are, and so is a batch.
func (q *Question) shortLog(today *Today) *Refusal {
	if study.IsBatch(q.given) {
		return nil
	}

	const day, periodsPerWait = 24 * 3600, 2
	workload := q.given.Parsed().Workload
	log := study.Submissions(q.given)
	covers := "it covers only " + tableprint.Rounded(log.Seconds)
	tooShort := func(because string) *Refusal {
		return &Refusal{Obstacle: TooShort, Because: because, More: []string{"Use a log of some weeks."}}
	}

	exceedsLog := func(t Target) bool { return t.BoundsTime() && log.Seconds < periodsPerWait*t.Value }
	if workload.Trace != nil && slices.ContainsFunc(q.Targets, exceedsLog) {
		return tooShort(covers + ", too little for waits as long as the target")
	}
	if workload.Trace != nil && q.given.SecondsOfLog(log.Seconds) < day && !today.suffices() {
		return tooShort(covers + ", which is not even one whole day")
	}

	isSample := workload.Trace != nil || workload.Synthetic != nil
	if !isSample || q.given.SecondsOfLog(log.Seconds) >= record.SixDays {
		return nil
	}
	if _, hasTwoParts := demand.Split(scenario.MeasuredJobs(q.given.Config)); !hasTwoParts {
		return tooShort("it has only " + text.Count(log.Jobs, "job") + " in " + tableprint.Rounded(log.Seconds))
	}
	return nil
}

// doubtOnSimulation returns nil if the simulation explains the record, and knows the limits of the queues. A good match vouches
// for a cluster without limits.
func (s *search) doubtOnSimulation(today *Today) *Refusal {
	q := s.q

	// A cluster that really met the targets, and can keep doing so, needs no model of its waits.
	staysAsItIs := today.isKept() && q.difference.With(s.record, today.Nodes, s.label).Allows(record.ForToday)
	if staysAsItIs && !q.rents && !q.isWhatIf() {
		return nil
	}

	var match record.Match
	if s.record != nil {
		match = s.record.Match
	}
	switch {
	case s.record.OverstatesWaits():
		return &Refusal{Obstacle: UnexplainedWaits, Because: "simulated waits are much longer than the real ones", More: []string{"Check the nodes and the scheduler."}}
	case match == record.Poor && today.RecordedMet == nil:
		return UnexplainedBy(s.record)
	case q.limits == record.LimitsGuessed:
		return &Refusal{Obstacle: UnknownLimits, Because: "its jobs seem to wait at limits of their queues, which you have not given", Remedy: StateLimits}
	case q.limits == record.LimitsUnknown && match != record.Good:
		return &Refusal{Obstacle: UnknownLimits, Because: "it names several queues, and you have not given their limits", Remedy: StateLimits}
	}
	return nil
}

// UnexplainedBy returns the refusal for a record with longer waits than the simulation has.
func UnexplainedBy(r *record.Record) *Refusal {
	return &Refusal{Obstacle: UnexplainedWaits, Because: "the simulation does not explain the real waits", More: []string{r.Cause().Text}}
}

// smallerClusterOf returns nil unless the jobs of a scenario's log waited as if their cluster had been far smaller. matches
// is as for record.AuditBeside.
func smallerClusterOf(logged *scenario.Scenario, matches bool) *Refusal {
	doubt, nodes := record.SmallerCluster(logged, record.AuditBeside(logged, matches))
	if doubt == nil {
		return nil
	}
	return &Refusal{Obstacle: DoubtfulLoad, Because: doubt[0].Text, Remedy: doubt[0].Remedy + ". " + acceptLoad, NodesOfLog: nodes, Doubt: doubt[0].Code}
}

// unlistedQuotas returns the resources with quotas that a dump lacks.
func unlistedQuotas(s *scenario.Scenario) (lacking []string) {
	resources := []string{"clusterqueues.kueue.x-k8s.io", "localqueues.kueue.x-k8s.io", "resourceflavors.kueue.x-k8s.io",
		"queues.scheduling.volcano.sh", "resourcequotas"}
	if slices.ContainsFunc(s.Parsed().Queues, func(q file.Queue) bool { return q.Cohort != "" }) {
		resources = append(resources, "cohorts.kueue.x-k8s.io")
	}
	for _, resource := range resources {
		if slices.Contains(s.Parsed().Facts, notice.Fact{Code: notice.FactUnlisted, Value: resource}) {
			lacking = append(lacking, resource)
		}
	}
	return lacking
}
