package levers

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
)

// A Risk is a harm that making a change can do to a real cluster.
type Risk struct {
	Kind RiskKind `json:"kind"`
	Text string   `json:"text"` // a sentence
}

// RiskKind says what an administrator accepts by making a change.
type RiskKind string

// The kinds of risk.
const (
	Irreversible RiskKind = "irreversible" // no undo restores the cluster
	Evicts       RiskKind = "evictions"    // running jobs can be evicted
	Restarts     RiskKind = "restart"      // the scheduler restarts, also for the undo
	Halts        RiskKind = "halt"         // the scheduler can stop starting jobs
)

// An Edit is a candidate as it applies to one setup.
type Edit struct {
	Text          string    // an imperative sentence
	Action        string    // the change in a few words, for a headline; may be empty
	Caveat        string    // what the simulation cannot show about it; may be empty
	AssumesSpread bool      // it packs pods, and no dump shows that they are spread today
	Sets          []Setting // make the change in the scenario
	Risks         []Risk    // of making the change on a real cluster
	UndoRisks     []string  // sentences on the risks of taking it back
	ChangesJobs   bool      // the users must change their jobs, as well as the administrator a configuration

	Lines     []Passage // tell an administrator how to make the change
	UndoLines []Passage // and how to take it back

	// Patch adds a change of Kueue to the script of a cluster that an import has seen. A setting of jobs that no
	// import is advised, and quotas whose place the import lacks, have none.
	Patch func(p *kueuescript.Plan, seen *file.Seen)
	// FirstKueue is nil unless the edit installs Kueue, or changes a Kueue that an earlier edit installs.
	FirstKueue *FirstKueue
	// ExpectsNoPreemption says that the edit evicts no job only as long as no queue preempts.
	ExpectsNoPreemption bool

	// These make the change in a Kustomize component, which also has the changes of Patch.
	Configures    string // the configuration that the edit changes, if any
	rewrites      []rewrite
	ObjectPatches []kustomize.Patch // of Kubernetes objects, such as a Queue

	TurnsOn bool // the edit turns on a setting that is off today

	// Refusal, if not empty, says which precondition fails. The edit is then no candidate.
	Refusal Refusal
}

// A Refusal completes the sentence "The search left out the change, because ...".
type Refusal string

func (r Refusal) Error() string { return string(r) }

// refuse returns the edit of a candidate whose precondition fails.
func refuse(format string, args ...any) *Edit {
	return &Edit{Refusal: Refusal(fmt.Sprintf(format, args...))}
}

// cannotMove refuses a change that needs another built-in policy at the root of a user's.
func (s *Setup) cannotMove(root string) *Edit {
	return refuse("the code of policy %s cannot run on %s", s.Policy().Name, root)
}

// risk adds a sentence that the answer names, and that an administrator must accept.
func (e *Edit) risk(kind RiskKind, sentence string) {
	e.Risks = append(e.Risks, Risk{kind, sentence})
}

// IsIrreversible reports whether no undo restores the cluster after the edit.
func (e *Edit) IsIrreversible() bool {
	return slices.ContainsFunc(e.Risks, func(r Risk) bool { return r.Kind == Irreversible })
}

// A Passage is a part of a file that tells an administrator what to do.
type Passage struct {
	File string // its name in the folder of the advice
	Text string // whole lines
}

func (e *Edit) set(value, path string, args ...any) {
	e.Sets = append(e.Sets, Setting{fmt.Sprintf(path, args...), value})
}

func (e *Edit) setParam(name, value string) { e.set(strconv.Quote(value), "policies[0].%s", name) }

// setParams changes the parameters of the policy to others.
func (e *Edit) setParams(from, to map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(from)) {
		if _, stays := to[name]; !stays {
			e.set("null", "policies[0].%s", name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(to)) {
		if from[name] != to[name] {
			e.setParam(name, to[name])
		}
	}
}

func (e *Edit) write(file, format string, args ...any) {
	e.Lines = append(e.Lines, Passage{file, fmt.Sprintf(format, args...) + "\n"})
}

// WritesTo reports whether the edit has lines for a file.
func (e *Edit) WritesTo(file string) bool {
	return slices.ContainsFunc(e.Lines, func(l Passage) bool { return l.File == file })
}

// writeUndo adds lines that take back those of write. A file lists them last, and the last edit's first.
func (e *Edit) writeUndo(file, format string, args ...any) {
	e.UndoLines = append(e.UndoLines, Passage{file, fmt.Sprintf(format, args...) + "\n"})
}

// The files that give the changes in a scheduler's own words.
const (
	KueueFile           = kueuescript.File
	KueueUndoFile       = kueuescript.UndoFile
	KubeSchedulerFile   = "kube-scheduler.yaml"
	SecondSchedulerFile = "kube-scheduler-second.yaml"
	ResourceQuotaFile   = "kubernetes-quotas.txt"
	NativeGangsFile     = "kubernetes-gangs.txt"
	VolcanoFile         = "volcano-changes.txt"
	YuniKornFile        = "yunikorn-changes.txt"
	SlurmFile           = "slurm-changes.txt"
)
