package scenario

import (
	"slices"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// The codes of the notes on events in a log whose period begins after time 0.
const (
	earlyTimeZero     notice.Code = "early-time-zero"
	eventBeforePeriod notice.Code = "event-before-period"
)

// resolveOutage adds the field outage to the calendar of a Config that has its jobs.
func resolveOutage(f *file.File, c *sim.Config, start time.Time, cluster *clusters.Cluster, r *stage.Report) {
	if f.Outage == "" || r.Errors.Len() > 0 {
		return
	}
	p := decode.At("outage")
	o, err := file.ParseOutage(f.Outage)
	if err != nil {
		r.Fail(p, "%s: %v", decode.Quote(f.Outage), err)
		return
	}

	// An outage that meets no new job would seem harmless.
	first, last := periodOfJobs(f, c)
	o = fromFirstJob(o, start)
	at, isValid := fromTimeZero(p, o.At, start, r)
	if isValid && (at > last || at+int64(o.For) < first) {
		rounded := func(ns int64) file.Duration { return file.Duration(time.Duration(ns).Truncate(time.Second)) }
		r.Fail(p, "%s is outside the period of the jobs: expected a start from %s to %s", o.At, rounded(first), rounded(last))
	}

	if nodes := outageNodes(p, o, cluster, r); nodes != nil {
		c.Calendar = append(c.Calendar, sim.CalendarEntry{Do: sim.DoDown, At: at, For: int64(o.For), Ends: true, Nodes: nodes})
	}
}

// fromFirstJob returns what is left at time 0 of an outage that begins earlier on the same day, since the first job of a log comes
// some time after midnight. Any other outage stays as it is.
func fromFirstJob(o file.Outage, start time.Time) file.Outage {
	if !o.At.IsDate() || start.IsZero() {
		return o
	}
	passed := file.Duration(-o.At.Since(start))
	isSameDay := o.At.DateIn(start.Location()).Format(time.DateOnly) == start.Format(time.DateOnly)
	if isSameDay && passed > 0 && passed < o.For {
		o.At, o.For = 0, o.For-passed
	}
	return o
}

// noteEarlyTimeZero says where the events fall in the period of an export. Their times count from its oldest job or from the
// start of a window, which may be weeks before the date that an answer shows.
func noteEarlyTimeZero(f *file.File, c *sim.Config, r *stage.Report) {
	if f.Workload.Trace == nil || c.NumJobs() == 0 || !c.Job(0).Carried {
		return
	}
	periodStart := time.Duration(c.Job(0).Submit).Truncate(time.Hour)

	moments := lists.Map(f.Events, func(e file.Event) file.Moment { return e.At })
	if o, noOutage := file.ParseOutage(f.Outage); noOutage == nil {
		moments = append(moments, o.At)
	}
	offsets := lists.Filter(moments, func(m file.Moment) bool { return !m.IsDate() && m > 0 }) // 0 means from the beginning
	if periodStart == 0 || len(offsets) == 0 {
		return
	}

	earliest := slices.Min(offsets)
	const cause = "times count from %s before the log's period, so %s is %s"
	const remedy = " (give a date, or add that difference)"
	if intoPeriod := time.Duration(earliest) - periodStart; intoPeriod < 0 {
		r.Doubt(eventBeforePeriod, cause+" before the period"+remedy, file.Duration(periodStart), earliest, file.Duration(-intoPeriod))
	} else {
		r.Warn(earlyTimeZero, cause+" into the period"+remedy, file.Duration(periodStart), earliest, file.Duration(intoPeriod))
	}
}

// periodOfJobs returns the ns of the first and the last submission. The period of a list or a batch ends with its work.
func periodOfJobs(f *file.File, c *sim.Config) (first, last int64) {
	if c.NumJobs() == 0 {
		return 0, 0
	}
	first, last = c.Job(0).Submit, c.Job(c.NumJobs()-1).Submit
	keepsArriving := (f.Workload.Trace != nil || f.Workload.IsDrawn()) && last > first
	if !keepsArriving {
		return first, lastWork(c)
	}
	return first, min(last, lastWork(c))
}

// outageNodes returns those of the domain or the hostlist, or the first GPU nodes. A size that is cut from the cluster may have
// fewer, or none.
func outageNodes(p decode.Path, o file.Outage, cluster *clusters.Cluster, r *stage.Report) (nodes []int32) {
	if o.Domain != "" {
		return namedNodes(p, o.Domain, cluster, r)
	}

	hasGPUs := func(n topology.Node) bool { return n.Allocatable[topology.GPU] > 0 }
	service, rented := cluster.Largest(), slices.Concat(cluster.Rented...)
	for i := range int32(len(cluster.Nodes)) {
		if hasGPUs(cluster.Nodes[i]) && service.Has(i) && !slices.Contains(rented, i) {
			nodes = append(nodes, i)
		}
	}

	most := max(len(nodes), len(lists.Filter(cluster.Declared.Nodes, hasGPUs)))
	if o.Nodes > most {
		r.Fail(p, "%s: expected at most the cluster's %s", text.Count(o.Nodes, "node"), text.Count(most, "GPU node"))
	}

	// Among several kinds of node, the order of the list decides which jobs the outage hits.
	isChoice := o.Nodes < len(nodes) && hasKindsOfGPUNode(cluster)
	nodes = nodes[:min(o.Nodes, len(nodes))]
	if isChoice {
		hosts := slurm.Ranges(lists.Map(nodes, func(n int32) string { return cluster.Nodes[n].Name }))
		r.Assumptions.Add(notice.Warning(notice.WhatIfTerms, "the outage takes the first GPU nodes, %s", text.Few(hosts, stage.MaxListed)).
			WithRemedy(". ", "Name others with --set outage=HOSTLIST@START+LENGTH"))
	}
	return nodes
}

func hasKindsOfGPUNode(cluster *clusters.Cluster) bool {
	if cluster.Kinds == nil {
		return false
	}
	return len(lists.Filter(cluster.Kinds(), func(k clusters.Kind) bool { return k.GPUs > 0 && k.Nodes > 0 })) > 1
}

// namedNodes takes a name for that of a domain if there is one, and otherwise for a hostlist.
func namedNodes(p decode.Path, name string, cluster *clusters.Cluster, r *stage.Report) []int32 {
	find := clusters.NewNodeFinder(clusters.NamesOf(cluster.Nodes))
	asDomain, asHosts := &file.Event{Domain: name}, &file.Event{Nodes: name}
	for _, e := range []*file.Event{asDomain, asHosts} {
		trial := stage.NewReport(&file.File{}) // nobody sees its errors
		nodes, _ := remainingNodes(p, e, find, cluster, trial)
		if trial.Errors.Len() == 0 {
			return nodes
		}
	}

	// The error is that of the form which the name has.
	stem := func(s string) string { return strings.TrimRight(s, "0123456789") }
	isLikeNode := slices.ContainsFunc(cluster.Nodes, func(n topology.Node) bool { return stem(n.Name) == stem(name) })
	switch model := hardware.SelectedModel(name, cluster.Models); {
	case isLikeNode, strings.ContainsAny(name, "[,*"):
		remainingNodes(p, asHosts, find, cluster, r)
	case model != "" && len(cluster.Models) > 1:
		ofModel := lists.Filter(cluster.Nodes, func(n topology.Node) bool { return n.GPUModel == model })
		hosts := text.Few(slurm.Ranges(clusters.NamesOf(ofModel)), stage.MaxListed)
		r.Fail(p, "%s is a GPU model: expected a domain, or a hostlist of some of its nodes, which are %s", decode.Quote(name), hosts)
	default:
		remainingNodes(p, asDomain, find, cluster, r)
	}
	return nil
}

// OutageNodes names the GPU nodes that the field outage takes down, as "4 nodes of h100". It is "" without any, and if the
// cluster has one GPU model.
func (s *Scenario) OutageNodes() string {
	cluster := s.Config.Cluster
	o, noOutage := file.ParseOutage(s.file.Outage)
	if noOutage != nil || len(cluster.Models) < 2 {
		return ""
	}

	var down []int32
	for _, entry := range s.Config.Calendar { // the outage follows the events
		if entry.Do == sim.DoDown && entry.For == int64(fromFirstJob(o, s.Start).For) {
			down = entry.Nodes
		}
	}
	withGPUs := lists.Filter(down, func(n int32) bool { return cluster.Nodes[n].Model >= 0 })

	var parts []string
	for _, same := range lists.GroupBy(withGPUs, func(n int32) int32 { return cluster.Nodes[n].Model }) {
		model := cluster.Models[cluster.Nodes[same[0]].Model]
		parts = append(parts, text.Count(len(same), "node")+" "+clusters.OfKind(model, model))
	}
	return text.OneLine(text.List(parts))
}
