package scenario

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
)

// A workload has up to three sources: a trace, listed jobs and a synthetic mix, in this order. The
// first that it has is the base, which scale, resample and the warm start change. The others are
// additions, whose size and time the user has stated.

func (r *resolver) resolveWorkload() {
	w := &r.File.Workload
	if w.Trace == nil && w.Jobs == nil && w.Synthetic == nil {
		r.fail(decode.At("workload"), "missing: expected one of trace, jobs, synthetic")
		return
	}
	if w.Gang != nil && w.Trace == nil {
		r.fail(decode.At("workload", "gang"), "only the jobs of a trace can be given another shape")
	}
	before := r.errs.Len()
	r.warm = r.startsWarm()
	r.out.Config.Warm = r.warm
	r.resamples = enum(r, decode.At("workload", "resample"), w.Resample, []string{"none", "days"}, false, true)
	r.selected = make([]int, len(w.Rules))
	add := func(list jobList) {
		if r.errs.Len() == before && list.jobs != nil {
			r.addSource(list)
		}
	}
	if w.Trace != nil {
		r.readObjects()
		add(r.traceJobs(w.Trace))
	}
	if w.Jobs != nil {
		list := r.listedJobs(w.Jobs)
		r.listed = list.jobs
		add(list)
	}
	if w.Synthetic != nil {
		add(r.syntheticJobs(w.Synthetic))
	}
	if r.errs.Len() > before || r.sources == nil {
		return
	}
	r.checkRules()
	if w.Synthetic != nil || r.resamples {
		r.out.redraw = r.redraw
	}
	r.assemble()
}

// redraw returns the Config with the jobs that another seed draws.
func (r *resolver) redraw(seed uint64) (*sim.Config, error) {
	config := *r.out.Config
	config.Seed = seed
	again := &resolver{File: r.File, open: r.open, jobNodes: r.jobNodes, cluster: r.cluster, out: Scenario{Config: &config},
		warm: r.warm, warmedByLog: r.warmedByLog, earlierPart: r.earlierPart, resamples: r.resamples,
		sources: r.sources, selected: make([]int, len(r.selected))}
	if given := r.File.Workload.Synthetic; given != nil {
		again.sources = slices.Clip(r.sources[:len(r.sources)-1])
		if list := again.syntheticJobs(given); again.errs.Len() == 0 {
			again.addSource(list)
			if r.siteMapping != nil {
				r.siteMapping.assign(list.jobs)
			}
		}
	}
	if again.errs.Len() == 0 {
		again.assemble()
	}
	movesJobs := len(r.sources) > 1 || r.resamples
	if movesJobs && again.errs.Len() == 0 {
		again.resolveEvents() // an action has the position of its job
	}
	return &config, again.errs.Err(r.Origin())
}

// addSource completes, checks and sorts the jobs of a source. Nothing changes them afterwards.
func (r *resolver) addSource(list jobList) {
	isBase := len(r.sources) == 0
	if !r.limitPods(list.jobs) || isBase && !r.scaleLoad(list.jobs) {
		return
	}
	r.separatePods(list.jobs)
	r.applyRules(list.jobs)
	r.assignModels(list.jobs)
	r.onGPUs(list.jobs)
	r.checkReplicas(list.jobs)
	if r.checkJobs(list); r.errs.Len() == 0 {
		r.resolveRequests(list.jobs)
		r.applyReference(list.jobs)
	}
	if isBase && r.File.Workload.Trace != nil {
		r.checkEnd(list.jobs)
	}
	list.jobs.Sort()
	r.sources = append(r.sources, list.jobs)
}

// assemble makes the jobs of the run from the sources.
func (r *resolver) assemble() {
	jobs := r.sources[0]
	r.noteGuesses(jobs)
	r.checkEmptyStart(jobs)
	if r.resamples {
		jobs = r.resampleDays(jobs)
	}
	jobs = r.scaleDemand(jobs)
	cycles := r.warm && !r.warmedByLog
	if jobs == r.sources[0] && (cycles || len(r.sources) > 1) {
		jobs = jobs.Clone()
	}
	if cycles {
		r.carryEarlierCycles(jobs)
	}
	if r.File.Workload.Trace != nil && len(r.sources) > 1 {
		r.checkLateAdditions(demand.ArrivalsOf(jobs))
	}
	for _, addition := range r.sources[1:] {
		r.addJobs(jobs, addition)
	}
	r.checkSmallNodes(jobs)
	r.limitSamples(jobs)
	r.out.Config.Source = jobs
}

// checkLateAdditions warns of added jobs that follow the log, since nothing then competes with them.
func (r *resolver) checkLateAdditions(log demand.Arrivals) {
	if log.Period() == 0 {
		return
	}
	late := 0
	for _, addition := range r.sources[1:] {
		for _, j := range addition.All() {
			if j.Submit > log.First+log.Period() {
				late++
			}
		}
	}
	if late == 0 {
		return
	}
	r.out.LogEnd = log.Last
	r.warn("additions-after-log", "%s submitted after the log ends, at %s, when the cluster is emptier than it will be: "+
		"add jobs within the period of the log", text.CountOf(late, "added job is", "added jobs are"), file.Duration(log.Last/1e9*1e9))
}

func (r *resolver) addJobs(jobs, addition *joblist.List) {
	r.assume("added-jobs", "a further source adds %s to the workload's %s", text.Count(addition.Len(), "job"), text.Number(float64(jobs.Len()), 0))
	for _, j := range addition.All() {
		jobs.Append(j)
	}
	r.within(decode.At("workload"), limits.Jobs, int64(jobs.Len()))
	r.limitPods(jobs)
	jobs.Sort()
}
