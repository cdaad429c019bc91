package record

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// This file brings the jobs that a what-if adds into a hard period. The user has dated them somewhere in the log, and has not
// chosen the period. A size for the period alone would otherwise lack them.

// clearlyMoreWork is the factor by which a move must raise a team's work in the period.
const clearlyMoreWork = 1.1

// syntheticEntry stands for workload.synthetic among the positions in workload.jobs.
const syntheticEntry = -1

// An addedTeam has the added entries of one tenant, which move together.
type addedTeam struct {
	submits map[int][]int64 // of the jobs of each entry, in ns
	jobs    []demand.Job    // sorted
	arrives bool            // some entry submits jobs at a rate. Other jobs are meant for their dates
}

// takeAddedJobs sets the moves and the Added of a period, for the what-if of an evaluator.
func (h *HardPeriod) takeAddedJobs(e *study.Evaluator, logged *scenario.Scenario) {
	if e.Base.Workload.Jobs == nil && e.Base.Workload.Synthetic == nil {
		return
	}
	whatIf, _, invalid := e.Resolve(nil) // the search reports the error
	if invalid != nil {
		return
	}
	from, endOfLog := h.From.Since(logged.Start), logged.Config.Job(logged.Config.NumJobs()-1).Submit
	to := endOfLog + 1
	if h.To != nil {
		to = h.To.Since(logged.Start)
	}

	h.Added.From = h.From.String()
	teams := addedTeamsOf(whatIf, e.Base.Workload.Jobs)
	for _, name := range slices.Sorted(maps.Keys(teams)) {
		team := teams[name]
		shift := team.shiftInto(from, to)
		h.Added.Jobs += len(team.jobs)
		if shift != 0 {
			h.Added.Moved += len(team.jobs)
			h.moves = append(h.moves, team.movedBy(shift, endOfLog, &e.Base.Workload, logged)...)
		} else if team.workIn(from, to, 0) == 0 {
			h.Added.Lacking += len(team.jobs)
		}
	}
}

// addedTeamsOf returns the jobs that a scenario adds to its log, by their tenant. entries are those of its workload.jobs.
func addedTeamsOf(s *scenario.Scenario, entries []file.Job) map[string]*addedTeam {
	entryOf := map[string]int{}
	for i := range entries {
		entryOf[entries[i].ID] = i
	}

	teams := map[string]*addedTeam{}
	for i, isAdded := range s.AddedJobs() {
		if !isAdded {
			continue
		}
		j := s.Config.Job(i)
		entry, isListed := entryOf[j.ID]
		if name, _, isCopy := strings.CutLast(j.ID, "-"); isCopy && !isListed {
			entry, isListed = entryOf[name]
		}
		name := "synthetic"
		if isListed {
			name = "tenant " + entries[entry].Tenant
		} else {
			entry = syntheticEntry
		}

		if teams[name] == nil {
			teams[name] = &addedTeam{submits: map[int][]int64{}}
		}
		team := teams[name]
		team.submits[entry] = append(team.submits[entry], j.Submit)
		team.jobs = append(team.jobs, demand.JobOf(&j))
		team.arrives = team.arrives || !isListed || entries[entry].SubmitEvery > 0
	}
	return teams
}

// workIn returns the work that the team would do between two times, if its jobs started a shift after their submissions.
func (t *addedTeam) workIn(from, to, shift int64) (work float64) {
	for _, j := range t.jobs {
		j.GPUs = max(1, j.GPUs) // a job without GPUs is present too
		work += j.WorkWithin(from-shift, to-shift)
	}
	return work
}

// shiftInto returns the whole weeks, in ns, that put the most of the team's work between two times. It returns 0 if the team
// submits jobs throughout that time already, or if no shift adds much.
func (t *addedTeam) shiftInto(from, to int64) (best int64) {
	first, last := t.jobs[0].Submit, t.jobs[len(t.jobs)-1].Submit
	gap := (last - first) / int64(max(1, len(t.jobs)-1))
	if spansPeriod := first <= from+gap && last >= to-gap; spansPeriod || !t.arrives {
		return 0
	}

	most := clearlyMoreWork * t.workIn(from, to, 0)
	for shift := -first / demand.Week * demand.Week; first+shift < to; shift += demand.Week {
		if work := t.workIn(from, to, shift); work > most {
			best, most = shift, work
		}
	}
	return best
}

// movedBy returns the paths and values that submit the team's jobs a shift later. A listed entry loses the jobs that would then
// follow the end of the log, since they would find the cluster empty.
func (t *addedTeam) movedBy(shift, endOfLog int64, w *file.Workload, logged *scenario.Scenario) (pairs []string) {
	later := func(submit file.Moment) string {
		return file.MomentAt(max(0, submit.Since(logged.Start)+shift), logged.Start).String()
	}
	for _, entry := range slices.Sorted(maps.Keys(t.submits)) {
		if entry == syntheticEntry {
			pairs = append(pairs, "workload.synthetic.submit", later(w.Synthetic.Submit))
			continue
		}

		path := fmt.Sprintf("workload.jobs[%d]", entry)
		pairs = append(pairs, path+".submit", later(w.Jobs[entry].Submit))
		if inLog, _ := slices.BinarySearch(t.submits[entry], endOfLog-shift+1); inLog > 0 && inLog < len(t.submits[entry]) {
			pairs = append(pairs, path+".count", strconv.Itoa(inLog))
		}
	}
	return pairs
}

// movesOf returns those that apply to a file. Today's cluster has no added jobs to move, unless its scenario lists them.
func (h *HardPeriod) movesOf(f *file.File) (pairs []string) {
	for pair := range slices.Chunk(h.moves, 2) {
		isOfMix := strings.HasPrefix(pair[0], "workload.synthetic")
		if isOfMix && f.Workload.Synthetic != nil || !isOfMix && len(f.Workload.Jobs) == h.listedEntries {
			pairs = append(pairs, pair...)
		}
	}
	return pairs
}

// withoutLackingJobs returns the words of a what-if, in which the number of added jobs is that which the period keeps.
func withoutLackingJobs(changes []string, added answer.AddedInPeriod) []string {
	all := text.Count(added.Jobs, "added job")
	at := slices.Index(changes, all)
	if at < 0 || added.Lacking == 0 {
		return changes
	}
	changes = slices.Clone(changes)
	changes[at] = fmt.Sprintf("%d of the %s", added.Jobs-added.Lacking, all)
	if added.Lacking == added.Jobs {
		changes[at] = "no added job"
	}
	return changes
}

// RecountAddedJobs corrects the words of a what-if that has got a period, in which some of its added jobs may be lacking. whole is
// the evaluator without that period.
func RecountAddedJobs(whole, cut *study.Evaluator) {
	if cut.WhatIf == nil || cut.Base.Workload.Jobs == nil && cut.Base.Workload.Synthetic == nil {
		return
	}
	var counts [2]int
	for i, e := range []*study.Evaluator{whole, cut} {
		s, _, invalid := e.Resolve(nil)
		if invalid != nil { // the command reports that
			return
		}
		counts[i] = len(lists.Filter(s.AddedJobs(), func(isAdded bool) bool { return isAdded }))
	}
	cut.WhatIf.Changes = withoutLackingJobs(cut.WhatIf.Changes, answer.AddedInPeriod{Jobs: counts[0], Lacking: max(0, counts[0]-counts[1])})
}
