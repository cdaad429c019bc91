package notice

import (
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// Fact is something that a command has found out about a site, or has guessed. Later commands act on it, and results word it.
type Fact struct {
	Code  FactCode `yaml:"code,required" json:"code"`    // such as `inferred-quotas`
	Field string   `yaml:"field" json:"field,omitempty"` // the path that it concerns
	Value string   `yaml:"value" json:"value,omitempty"` // a guess holds only while its field has this value

	Remedy string `yaml:"remedy" json:"remedy,omitempty"` // how to supply what an import has left out or guessed; a page leaves it out
}

// FactCode says what a Fact is about, and what its value means.
type FactCode string

// The facts that only a log shows. Inferred explains their values.
const (
	FactPodGPUs         FactCode = "inferred-pod-gpus"
	FactOwnNodes        FactCode = "inferred-own-nodes"
	FactPools           FactCode = "inferred-pools"
	FactUnusedHosts     FactCode = "unused-hosts"
	FactQuotas          FactCode = "inferred-quotas"
	FactWaitedAt        FactCode = "waited-at-quotas" // these two take the place of FactQuotas if only some queues waited
	FactOtherQuotas     FactCode = "completed-quotas"
	FactLowered         FactCode = "lowered-quotas"
	FactQuotaSum        FactCode = "quotas-exceed-cluster"
	FactUserLimits      FactCode = "inferred-user-limits"
	FactUserJobs        FactCode = "user-limit-may-count-jobs"
	FactStrictOrder     FactCode = "inferred-strict-order"
	FactFairShare       FactCode = "inferred-fair-share"
	FactBorrowing       FactCode = "inferred-borrowing"
	FactPacking         FactCode = "inferred-packing"
	FactMayPack         FactCode = "may-pack"
	FactVictims         FactCode = "inferred-victims"
	FactBeyondQuotas    FactCode = "inferred-beyond-quotas"
	FactLacksPreemption FactCode = "lacks-preemption"
	FactDiscardsMore    FactCode = "discards-more"
	FactHosts           FactCode = "inferred-hosts"
	FactFewHosts        FactCode = "few-hosts"
	FactLiftedStops     FactCode = "lifted-stops" // its value names the queues
)

// The guesses of a command.
const (
	// FactGuessed has a field and its value. Its words depend on the other guesses, so package scenario chooses them.
	FactGuessed FactCode = "guessed"
	// FactAddedRacks is FactGuessed for the uplinks of racks that today's cluster lacks.
	FactAddedRacks FactCode = "added-racks"

	FactPeakQuotas        FactCode = "peak-quotas"        // a backtest has proposed the quotas
	FactNeedsModels       FactCode = "needs-models"       // a purchase rests on the guessed training models
	FactAssumedPreemptor  FactCode = "assumed-preemptor"  // a purchase has tiers and quotas, and nobody has named the scheduler
	FactOverfilledQuotas  FactCode = "overfilled-quotas"  // its value has two mean waits, as in "37m to 5.0h"
	FactOverfilledCluster FactCode = "overfilled-cluster" // likewise, for a site without quotas
	FactAsToday           FactCode = "as-today"           // its value names the lasting changes during the log
	FactKeptQuotas        FactCode = "kept-quotas"        // its value names the changes of quotas that stay at their dates
	FactSinceChange       FactCode = "since-change"       // gangplan has chosen the period; its value is the beginning, and its field the reason
	FactRecentChange      FactCode = "recent-change"      // its value names a change after which the log is too short for such a period
	FactLaterQuotas       FactCode = "later-quotas"       // its value names the quotas that began after the log
	FactSharedRetries     FactCode = "shared-retries"     // the queues that have no cohort get one in which they cannot borrow
	FactPastEvents        FactCode = "past-events"
	FactPastFailures      FactCode = "past-failures"
	FactStatedToday       FactCode = "stated-today"     // its value is that of a --set which asks no what-if
	FactHopelessTimeout   FactCode = "hopeless-timeout" // its value is the timeout
	FactOneAttempt        FactCode = "one-attempt"      // likewise, if the chosen policies ignore it
)

// What an input lacks or leaves open. The value of most is a description.
const (
	FactNodesOfOneMoment FactCode = "nodes-of-one-moment"
	FactRestoredHardware FactCode = "restored-hardware"
	FactRulesLeftOut     FactCode = "slurm-rules-left-out"
	FactOtherRelease     FactCode = "other-release"        // its value says as which release that of the scheduler is simulated
	FactIdleQuotas       FactCode = "idle-resource-quotas" // the namespaces that have one, if no logged job is in any
	FactServiceQuota     FactCode = "service-quota"        // the GPUs by which services have lowered a limit; its field names that limit
	FactNamespaceQuota   FactCode = "namespace-quota"      // a namespace whose annotation is the max of its YuniKorn queue
	FactUnplacedQuotas   FactCode = "unplaced-quotas"      // the namespaces with such an annotation, if their queues are unknown
	FactNamespaceQueues  FactCode = "namespace-queues"     // the NamespaceQueues of Volcano that jobs name, or that limit GPUs
	FactOtherScheduler   FactCode = "other-scheduler"      // the scheduler that the pods use, if gangplan does not simulate it
	FactStandIn          FactCode = "stand-in"             // likewise, after the user has named a policy in its place
	FactDefaultSettings  FactCode = "default-settings"     // the scheduler that the pods use, if the dump lacks its ConfigMap
	FactUnknownQuotas    FactCode = "unknown-quotas"       // the names in --quotas that no job has, beside a value for all others or with a date
	FactUnknownUsers     FactCode = "unknown-users"        // the users in --quotas who have no job
	FactMisdatedQuotas   FactCode = "misdated-quotas"      // how the log contradicts the dates in --quotas
	FactNotModelled      FactCode = "not-modelled"
	FactNotImported      FactCode = "not-imported"
	FactGuessedInput     FactCode = "guessed-input"
	FactRemark           FactCode = "remark"
	FactUnlisted         FactCode = "unlisted"       // the resource that a dump was not allowed to list; notModelled has its words
	FactIgnoredField     FactCode = "ignored-field"  // a stated field has no effect
	FactOneFile          FactCode = "one-file"       // the gate replays one of the files of the log, which may lack the jobs of some rule
	FactFormerDefault    FactCode = "former-default" // the upgrade has written the field; package scenario says where that matters
	FactEagerFabric      FactCode = "eager-fabric"   // a stored run solved even a very busy fabric at each change
)

// RulesLeftOut is the code of the note of FactRulesLeftOut.
const RulesLeftOut Code = "slurm-rules-left-out"

// OtherRelease is the code of the note on a release that is not the modelled one. The line Assumed and the gate's headline have it.
const OtherRelease Code = "other-release"

// The placeholders in the texts of factNotes.
const (
	value       = "{value}"
	quotedValue = "{flag}" // as a word of a shell
	field       = "{field}"
)

func shown(sentence string) Note {
	return Note{Code: ChangeInPlace, Weight: MayReverse, Text: sentence}
}

// factNotes has the note of each fact. That of a fact without words of its own has no text.
var factNotes = map[FactCode]Note{
	FactPodGPUs:      shown("the recorded starts need the smaller nodes too, so jobs that give only a total of GPUs have pods of " + value),
	FactOwnNodes:     shown("each GPU model has its own nodes here, as the queues' names and peaks show: " + value),
	FactPools:        shown("each job keeps to the pools of nodes that the log's NodeList shows for its class: " + value),
	FactQuotas:       shown("the quotas are the peaks at which jobs waited, as with --quotas " + quotedValue),
	FactWaitedAt:     shown("jobs waited at the peaks of these queues, which are their quotas here: " + value),
	FactOtherQuotas:  shown("the other queues have their peaks and share the GPUs that are left, as with --quotas " + quotedValue),
	FactLowered:      shown(value),
	FactQuotaSum:     shown("the inferred quotas add up to " + value),
	FactUserLimits:   shown("each user's GPUs are limited to the peak at which users waited, as with --quotas " + quotedValue),
	FactUserJobs:     shown("the limit for each user fits the log as well if it counts running jobs, of which it allows " + value),
	FactStrictOrder:  shown("the queues have StrictFIFO here, since the logged jobs started in order"),
	FactFairShare:    shown("Slurm has fair share with equal shares here, since logged jobs passed those of other users"),
	FactBorrowing:    shown("the queues borrow here, since the log's jobs ran above their quotas"),
	FactPacking:      shown("the scheduler packs pods here, since only that matches the recorded waits"),
	FactVictims:      shown("jobs are preempted about as often as in the log, if the victims are those of " + value),
	FactBeyondQuotas: shown("preemptible jobs run on idle GPUs and count towards no team's quota, if they are those of " + value),
	FactHosts:        shown("the nodes are the hosts in the log's NodeList, without any that ran no job with GPUs: " + value),

	FactUnusedHosts:     Doubt(UnusedHosts, "gangplan found no pools of nodes in the log's NodeList: "+value),
	FactFewHosts:        Doubt("few-hosts", "the log has too few jobs to show all nodes and their GPUs, so the real cluster may be much larger"),
	FactLiftedStops:     Warning("lifted-stops", "gangplan ignores the stopPolicy of the queues that are stopped now, but ran logged jobs: "+value),
	FactLacksPreemption: Doubt(LacksPreemption, "your cluster preempts jobs, but the replay does not: "+value),
	FactDiscardsMore:    Doubt(VictimOrder, "with Slurm's default order of victims, the replay discards "+value),
	FactMayPack: Doubt(MayPack, "gangplan assumes that your scheduler spreads pods over the nodes").
		WithRemedy(". ", "If it already packs them onto the fullest nodes, run again with --packing"),

	FactGuessed:     {},
	FactAddedRacks:  {},
	FactPeakQuotas:  KindGuessed.Note(GuessedQuotas, "the quotas are peaks of recorded use that backtest has found, not the site's own limits"),
	FactNeedsModels: Doubt(GuessedModels, "this answer rests on guessed network traffic, so buy nothing until you have stated your jobs' training models in workload.rules"),
	FactAssumedPreemptor: Doubt("assumed-preemptor",
		"gangplan assumes that you run Slurm, which does not preempt within a team's quota, so the waits of the tiers can be far off").
		WithRemedy(". ", "If you run Kueue, give --policy kueue"),
	FactOverfilledQuotas: Warning(OverfilledQuotas,
		"the replay starts on an empty cluster, because guessed earlier jobs would overfill the quotas and raise the mean wait from "+value),
	FactOverfilledCluster: Warning(OverfilledQuotas,
		"the replay starts on an empty cluster, because guessed earlier jobs would overfill it and raise the mean wait from "+value),
	FactAsToday:     Warning(ChangedSite, value+". For all jobs, the figures start from the cluster as it is today"),
	FactKeptQuotas:  Warning(ChangedSite, value+". In these figures, the earlier jobs keep the quota that they had"),
	FactSinceChange: Warning(ChangedSite, "the figures cover only the jobs since "+value+", because "+field),
	FactRecentChange: Doubt("recent-change", "the coming jobs may differ from these, because "+value).
		WithRemedy(". ", "Ask again when the log has twelve days after that change"),
	FactLaterQuotas: Doubt("later-quotas", "the figures leave out these quotas, which began only after the log ended: "+value).
		WithRemedy(". ", "To try such a quota on the logged jobs, give --set quota.NAME=GPUS"),
	FactSharedRetries: Assumption("shared-retries", "the queues share a cohort in which they cannot borrow, so Kueue retries a job that found no nodes when any team's job ends").
		WithRemedy("; ", "if your queues have no cohort, give their manifests or a dump"),
	FactPastEvents: Warning(WhatIfTerms, "the figures for today include your events, as a part of the cluster's past").
		WithRemedy(". ", "To try an outage as a what-if, give --set outage=DOMAIN@START+LENGTH"),
	FactPastFailures: Warning(WhatIfTerms, "the figures for today include your failures, as a part of the cluster's past").
		WithRemedy(". ", "To try failures as a what-if, give --set mtbf=TIME"),
	FactStatedToday: Warning(WhatIfTerms, "the figures for today include "+value+", as a fact of your cluster").
		WithRemedy(". ", "To try it as a what-if, use run with --vary "+quotedValue),
	FactHopelessTimeout: Doubt(HopelessTimeout, "the readiness timeout of "+value+" is too short for the pods' start-up: under 1%% of the gangs can meet it").
		WithRemedy(". ", "Each job got only one attempt, so try a longer timeout, as with --set timeout=30m").Weighing(StopsAnswer),
	FactOneAttempt: Doubt(OneAttempt, "a row of Kueue gives each job one attempt, since under 1%% of the gangs can meet the readiness timeout of "+value),

	FactNodesOfOneMoment: Doubt(NodesOfOneMoment, "the dump shows the nodes of one moment only: "+value),
	FactRestoredHardware: Doubt(RestoredHardware, "this answer counts hardware that must first return to service: "+value),
	FactRulesLeftOut: Warning(RulesLeftOut, "gangplan uses only the nodes of Slurm's files, and none of its rules, such as partitions, limits and the topology plugin").
		WithRemedy("; ", "to simulate those, give the folder in place of --nodes, as in run FOLDER --trace LOG"),
	FactOtherRelease: Warning(OtherRelease, value),
	FactIdleQuotas: Warning("idle-resource-quotas", "no logged job is in a namespace with a ResourceQuota ("+value+"), so none has a limit").
		WithRemedy("; ", "if some are, give --queue NAME=NAMESPACE"),
	FactServiceQuota:   Warning(WhatIfTerms, "services hold or borrow "+value+" GPUs of "+field+", so the replay leaves those GPUs out"),
	FactNamespaceQuota: {},
	FactUnplacedQuotas: Doubt(UnplacedQuotas, "YuniKorn's annotation namespace.quota may limit the GPUs of "+value+", but is not simulated under these placement rules").
		WithRemedy(". ", "Write each limit as the max of a queue in queues.yaml").Weighing(StopsAnswer),
	FactNamespaceQueues: Doubt(NamespaceQueues, "gangplan does not simulate the limits of Volcano's NamespaceQueues, which may keep jobs waiting in "+value).
		WithRemedy(". ", "Give the log alone, and state each limit with --quotas").Weighing(StopsAnswer),
	FactOtherScheduler: Doubt(OtherScheduler, "the pods use "+value+", which gangplan does not simulate").
		WithRemedy(". ", "To replay your jobs under another scheduler in its place, name that scheduler with --policy").Weighing(StopsAnswer),
	FactStandIn: Doubt("stand-in", "the pods use "+value+", which gangplan does not simulate, so this answer holds only as far as "+value+
		" acts like the scheduler that you have named"),
	FactDefaultSettings: Doubt("default-settings", "this answer assumes the default settings of "+value+", because the latest dump lacks its ConfigMap").
		WithRemedy(". ", "Dump the cluster again before you act"),
	FactUnknownQuotas: Warning("unknown-quotas", "--quotas names "+value+", but no job of the log has such a name").
		WithRemedy(". ", "Check the spelling, because a quota under a wrong name does not apply to its team"),
	FactUnknownUsers: Warning("unknown-users", "--quotas gives "+value+" a limit, but no job of the log has such a user").
		WithRemedy(". ", "Check the spelling, because a limit under a wrong name does not apply to its user"),
	FactMisdatedQuotas: Doubt("misdated-quotas", "your log contradicts the dates in --quotas: "+value).
		WithRemedy(". ", "gangplan has used your dates, so check them"),
	FactNotModelled:   KindNotModelled.Note(Stated, value),
	FactNotImported:   KindNotImported.Note(Stated, value),
	FactGuessedInput:  KindGuessed.Note(Stated, value),
	FactRemark:        Assumption(Stated, value),
	FactUnlisted:      {},
	FactOneFile:       {},
	FactFormerDefault: {},
	FactEagerFabric:   {},
	FactIgnoredField:  Warning("ignored-field", field+": "+value+" has no effect, since that correction always applies"),
}

// FactCodes returns all codes, sorted.
func FactCodes() []FactCode { return slices.Sorted(maps.Keys(factNotes)) }

// Note words a fact. Its text is "" if the fact has no words of its own.
func (f Fact) Note() Note {
	n := factNotes[f.Code]
	filled := strings.NewReplacer(value, f.Value, quotedValue, text.ShellWord(f.Value), field, f.Field).Replace
	n.Text, n.Remedy = filled(n.Text), filled(n.Remedy)
	if f.Remedy != "" {
		n = n.WithRemedy(": ", "%s", f.Remedy)
	}
	n.From = f
	return n
}

// AsFact returns the fact by which a scenario keeps a note. An ordinary note that words no fact has none.
func (n Note) AsFact() (fact Fact, isFact bool) {
	if n.From.Code != "" {
		return n.From, true
	}
	code, isFact := map[Kind]FactCode{KindNotModelled: FactNotModelled, KindNotImported: FactNotImported, KindGuessed: FactGuessedInput}[n.Kind]
	remedy := n.Remedy
	n.Remedy = ""
	return Fact{Code: code, Value: text.OneLine(n.Subject()), Remedy: text.OneLine(remedy)}, isFact
}

// Facts are in the order in which their notes are shown. No method changes them, so copies of a scenario may share theirs.
type Facts []Fact

// Facts returns those that the notes word.
func (l List) Facts() (facts Facts) {
	for _, n := range l {
		if n.From.Code != "" {
			facts = append(facts, n.From)
		}
	}
	return facts
}

// With returns the facts and those further ones that are new.
func (fs Facts) With(more ...Fact) Facts { return lists.Distinct(slices.Concat(fs, more)) }

// Without returns the facts that have none of the codes.
func (fs Facts) Without(codes ...FactCode) Facts {
	return lists.Filter(fs, func(f Fact) bool { return !slices.Contains(codes, f.Code) })
}

// Only returns the facts that have one of the codes.
func (fs Facts) Only(codes ...FactCode) Facts {
	return lists.Filter(fs, func(f Fact) bool { return slices.Contains(codes, f.Code) })
}

// Has reports whether some fact has one of the codes.
func (fs Facts) Has(codes ...FactCode) bool { return len(fs.Only(codes...)) > 0 }

func (fs Facts) valueOf(code FactCode) string {
	for _, f := range fs {
		if f.Code == code {
			return f.Value
		}
	}
	return ""
}
