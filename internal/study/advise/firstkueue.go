package advise

import (
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/firstkueue"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

// This file has what an advice adds to package firstkueue: the refusal that needs a replay, the notes, and the place of the files.

// A strandedJob ran in its log, and never starts in a replay.
type strandedJob struct {
	id   string
	pods int32
}

func strandedIn(r *sim.Result) (jobs []strandedJob) {
	for j, row := range r.Rows() {
		if row.FirstStart >= 0 || row.State == sim.Future || row.State == sim.Cancelled {
			continue
		}
		job := r.Config.Job(j)
		hasRun := job.Conditions == nil || job.Conditions.StillWaiting == 0
		if outcome, isFinal := r.Outcome(j); isFinal && outcome.Finish < 0 && hasRun && (row.NeverFits || job.Duration < workloads.MaxTime) {
			jobs = append(jobs, strandedJob{job.ID, row.Pods})
		}
	}
	return jobs
}

// harmOfFirstKueue returns the refusal of a setup whose first Kueue keeps some job from running, or "".
//
// A job of a dump counts even if it never starts in today's replay. The replay takes every job for a gang, whereas the real pods of a
// Job may have run in turns. A single pod that fits nowhere is not Kueue's doing, and neither is a job of a log that is too large.
func harmOfFirstKueue(s *levers.Setup, replayed, today *trial) levers.Refusal {
	if s.FirstKueue == nil {
		return ""
	}
	for _, job := range replayed.stranded {
		if mayRunInTurns := s.FirstKueue.IsOfDump && job.pods > 1; mayRunInTurns || !slices.Contains(today.stranded, job) {
			return levers.Refusal(fmt.Sprintf("the job %s ran in your log, but in the replay Kueue never finds room for its %s at once", job.id, text.Count(int(job.pods), "pod")))
		}
	}
	if replayed.run.Loop.IsLasting() {
		return "in the replay, Kueue evicts some jobs again and again, so that they never end"
	}
	return ""
}

// keepsEveryJob reports whether a setup that has had its first replay is free of harmOfFirstKueue. If not, it records why.
func (s *search) keepsEveryJob(o *option) bool {
	harm := harmOfFirstKueue(o.Setup, o.once, s.today.replayed)
	if harm != "" {
		s.leaveOut(levers.GangAdmission, string(harm))
	}
	return harm == ""
}

// whyNoKueue returns Recommendation.WithoutKueue.
func (s *search) whyNoKueue() string {
	refused := lists.Find(s.untried, func(u *Untried) bool { return u.Name == levers.GangAdmission && u.IsRefused() })
	if refused == nil || s.today.Policy().Root() != KubeScheduler {
		return ""
	}
	return refused.Reason
}

// limitedOnlyUnderKueue returns Recommendation.LimitedOnlyUnderKueue.
func (s *search) limitedOnlyUnderKueue() []string {
	if withKueue := lists.Find(s.tried, func(o **option) bool { return (*o).FirstKueue.HasFiles() }); withKueue != nil {
		return (*withKueue).FirstKueue.WithFurtherLimits()
	}
	return nil
}

// FirstKueueCode is that of the notes on the files for a first Kueue.
const FirstKueueCode notice.Code = "first-kueue"

// FirstKueueNotes says what a site must know before it installs the advised Kueue. It needs an answer of Find.
func (a *Answer) FirstKueueNotes() (notes notice.List) {
	k := a.advised.FirstKueue
	add := func(format string, args ...any) { notes.Add(notice.Doubt(FirstKueueCode, format, args...)) }
	if k == nil {
		return nil
	}
	if s := a.advised.Scenario; k.Levels == nil && s.Racks.Oversubscription > 1 && metrics.GainsFromOneDomain(s.Config) {
		add("Kueue fills equal nodes in the order of their names, and the replay assumes that those names keep each rack together. " +
			"If yours do not, the all-reduce stays slower than shown, so add --require locality.")
	}
	switch {
	case !k.HasFiles():
		add("gangplan writes no files for Kueue, because only a dump of the cluster shows which namespaces have the quotas of this replay.")
		return notes
	case !k.IsOfDump:
		add("The replay moves every team to Kueue. Without a dump of the cluster, gangplan cannot check that this is safe, so its files serve only for a trial.")
		return notes
	case k.MovesEveryTeam():
		add("The replay moves every team to Kueue, because the log does not show their namespaces.")
	}
	if len(k.Namespaces) > 1 {
		add("Move the namespace %s to Kueue last, because a gang in Kueue waits behind every pod outside it.", k.Last())
	}
	if k.Unmanaged != nil {
		add("Jobs of the kind %s stay outside Kueue and can still hang, although the replay admits them whole.",
			text.List(lists.Map(k.Unmanaged, func(kind file.SeenJobKind) string { return kind.Kind })))
	}
	if k.Reserved != nil {
		add("The jobs in %s stay outside Kueue and can still hang, because Kueue cannot manage such a namespace.", text.List(k.Reserved))
	}
	if uncovered := k.Uncovered(); uncovered != nil {
		add("Kueue cannot follow the limit %s of the ResourceQuota %s/%s. A job that this limit refuses keeps its nodes until the timeout.",
			uncovered[0].Key, uncovered[0].Namespace, uncovered[0].Name)
	}
	if k.HasOwnQueues() {
		notes.Add(notice.Warning(FirstKueueCode, "Whenever you raise a ResourceQuota, as for new nodes, raise the ClusterQueue of its namespace too."))
	}
	if job := k.LabelledJob(); job != "" {
		add("%s named a queue of Kueue. Remove that label from such jobs first, or Kueue will never start them.", job)
	}
	notes.Add(notice.Warning(FirstKueueCode, "Kueue does not see volumes that are tied to nodes. The first step of its README looks for such volumes."))
	return notes
}

// WritesFirstKueue reports whether the files of an answer of Find include those of a first Kueue, and whether those are for more than a trial.
func (a *Answer) WritesFirstKueue() (writes, areOfDump bool) {
	writes = a.advised != nil && a.advised.FirstKueue.HasFiles() && !a.withholdsPatches
	return writes, writes && a.advised.FirstKueue.IsOfDump
}

// InstallsKueue reports whether an answer of Find moves the site to Kueue, with or without files.
func (a *Answer) InstallsKueue() bool { return a.advised != nil && a.advised.FirstKueue != nil }

// firstKueueFiles returns the README, and then the manifests.
func (a *Answer) firstKueueFiles() ([]staging.File, error) {
	steps, err := a.advised.FirstKueue.Steps()
	files := []staging.File{{Name: filepath.FromSlash(firstkueue.Readme), Data: steps}}
	objects := a.advised.FirstKueue.Objects()
	for _, name := range slices.Sorted(maps.Keys(objects)) {
		files = append(files, staging.File{Name: filepath.FromSlash(name), Data: objects[name]})
	}
	return files, err
}

// firstKueueNames returns the names that the files of a first Kueue can have in the folder of an advice. The LocalQueues are those
// that the folder has now.
func firstKueueNames(dir string) []string {
	names := []string{firstkueue.Readme, firstkueue.Configuration, firstkueue.Queues}
	entries, _ := os.ReadDir(filepath.Join(dir, firstkueue.NamespacesFolder)) // writing reports a folder that cannot be read
	for _, e := range entries {
		if filepath.Ext(e.Name()) == ".yaml" {
			names = append(names, path.Join(firstkueue.NamespacesFolder, e.Name()))
		}
	}
	return lists.Map(names, filepath.FromSlash)
}
