package outages

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
)

const (
	shortestBlock = file.Duration(time.Hour)
)

// Read reads failures.trace. It returns the outages for the engine, whose Begin Align gives later,
// and the log as it was read. Both are nil after an error, and if no node fails.
func Read(given *file.Failures, cluster *clusters.Cluster, files *stage.Files, r *stage.Report) (out *sim.OutageLog, log *Log) {
	files.ReadAt(decode.At("failures", "trace"), decode.At("failures", "sha256"), given.Trace, given.SHA256, func(shown string, in io.Reader) {
		var err error
		log, err = readOutageLog(in, shown, files.Encoding)
		r.Errors.AddAll(shown, err)
	}, r)
	if r.Errors.Len() > 0 {
		return nil, nil
	}
	for _, warning := range log.warnings {
		r.Warnings.Add(warning.About(given.Trace))
	}
	r.Warnings.Add(log.covers.Notes()...)
	if log.plainSeconds {
		r.Warnings.Add(notice.KindGuessed.Note("outage-unit", "the numbers in %s are seconds; a column's name can end in its unit, as in start_hours", given.Trace))
	}
	if len(log.rows) == 0 {
		r.Warn("no-outages", "%s has no outage, so no node fails", given.Trace)
		return nil, nil
	}
	log.given = given
	out = &sim.OutageLog{Period: logPeriod(given, log, r), Repeat: given.Repeat, Block: int64(given.Resample)}
	switch {
	case given.Resample != 0 && given.Repeat:
		r.Fail(decode.At("failures", "repeat"), "a resampled log never ends: expected either repeat or resample")
	case given.Resample != 0 && (given.Resample < shortestBlock || out.Block > out.Period):
		r.Fail(decode.At("failures", "resample"), "%s: expected from %s to the %s that the log covers", given.Resample, shortestBlock, file.Duration(out.Period))
	}
	log.merge(log.origin, log.origin+out.Period)
	slotOf, slots := assignSlots(given, log, cluster, r)
	if r.Errors.Len() > 0 {
		return nil, nil
	}
	for _, row := range log.rows {
		out.Outages = append(out.Outages, sim.Outage{Slot: slotOf[row.node], From: row.from - log.origin, To: row.to - log.origin, Drain: row.kind == slurm.Drain})
	}
	slices.SortStableFunc(out.Outages, func(a, b sim.Outage) int { return cmp.Compare(a.From, b.From) })
	out.Copies = copiesOf(slots, cluster)
	log.period = out.Period
	describeLog(given, out, r)
	return out, log
}

// assignSlots gives each node of the log a position in Cluster.Names, and returns the number of
// positions. A node that the cluster has keeps its own. The others are spread over the positions
// that are left: all of them in the log of another cluster, else those beyond the cluster.
func assignSlots(given *file.Failures, log *Log, cluster *clusters.Cluster, r *stage.Report) (slotOf map[string]int32, slots int) {
	own := len(cluster.DeclaredNames)
	find := clusters.NewNodeFinder(cluster.DeclaredNames)
	slotOf = map[string]int32{}
	var foreign []string
	for _, row := range log.rows { // sorted by node
		if slot, ok := find(row.node); ok {
			slotOf[row.node] = slot
		} else if foreign == nil || foreign[len(foreign)-1] != row.node {
			foreign = append(foreign, row.node)
		}
	}
	named, firstFree := len(slotOf)+len(foreign), 0
	if len(slotOf) > 0 {
		firstFree = own
	}
	slots = cmp.Or(given.TraceNodes, max(own, named))
	switch {
	case slots < named:
		r.Fail(decode.At("failures", "traceNodes"), "%d: the log names %s", slots, text.Count(named, "node"))
		return nil, 0
	case limits.Nodes.Check(int64(slots)) != nil:
		r.Fail(decode.At("failures", "traceNodes"), "the log would cover %v", limits.Nodes.Exceeded())
		return nil, 0
	case given.TraceNodes == 0:
		r.Warnings.Add(notice.KindGuessed.Note("outage-log-nodes", "%s covers %s, of which %d fail; failures.traceNodes gives the number",
			given.Trace, text.Count(slots, "node"), named))
	}
	if firstFree > 0 && len(foreign) > 0 {
		r.Warn("outages-of-other-nodes", "%s names %s that the cluster lacks (%s); they fail only as spares or in a larger cluster",
			given.Trace, text.Count(len(foreign), "node"), text.Few(foreign, 3))
	} else if len(foreign) > 0 {
		r.Assume("outages-spread", "no node of %s is in the cluster, so its nodes are spread over the cluster's regardless of racks", given.Trace)
	}
	for _, slot := range slotOf {
		slots = max(slots, int(slot)+1)
	}
	if len(foreign) > 0 {
		slots = max(slots, firstFree+len(foreign))
	}
	for i, slot := range shuffled(min(firstFree, slots), slots)[:len(foreign)] {
		slotOf[foreign[i]] = slot
	}
	return slotOf, slots
}

// shuffled returns the numbers [from, to) in a fixed order that looks random.
func shuffled(from, to int) (list []int32) {
	for n := from; n < to; n++ {
		list = append(list, int32(n))
	}
	slices.SortStableFunc(list, func(a, b int32) int { return cmp.Compare(rng.ID2(uint64(a), 0), rng.ID2(uint64(b), 0)) })
	return list
}

// copiesOf lays the log's slots over the nodes, as often as the cluster needs.
func copiesOf(slots int, cluster *clusters.Cluster) (copies [][]int32) {
	index := clusters.NodeIndex(cluster.Cluster)
	for names := range slices.Chunk(cluster.Names, slots) {
		nodes := slices.Repeat([]int32{-1}, slots)
		copy(nodes, clusters.IndexesOf(names, index))
		copies = append(copies, nodes)
	}
	return copies
}

func describeLog(given *file.Failures, out *sim.OutageLog, r *stage.Report) {
	const nodeDays = 1000
	slots := len(out.Copies[0])
	rate := nodeDays * float64(len(out.Outages)) / float64(slots) / (float64(out.Period) / float64(demand.Day))
	r.Assume("outage-rate", "%s has %s on %s in %s: %.2f per 1,000 node-days", given.Trace,
		text.Count(len(out.Outages), "outage"), text.Count(slots, "node"), file.Duration(out.Period), rate)
	if len(out.Copies) > 1 {
		r.Assume("outages-repeated", "the nodes beyond the %d of %s repeat its outages at other times, independently of each other", slots, given.Trace)
	}
	if given.Resample != 0 {
		r.Assume("outages-resampled", "resampling keeps the bursts of failures that are shorter than %s, and breaks up longer ones", given.Resample)
	}
}

// Align returns the time of the run, in ns, at which the log begins. start is the date of time 0, or zero,
// and last the time at which the work ends.
func Align(log *Log, start time.Time, last int64, r *stage.Report) (begin int64) {
	given := log.given
	if given.Start != "" {
		start = logStart(log, r)
	}
	if log.dated && !start.IsZero() {
		begin = log.origin - start.UnixNano()
		if _, offset := start.Zone(); !log.zoned { // the log has the wall clock of the workload
			begin -= int64(offset) * int64(time.Second)
		}
	}
	if given.Repeat || given.Resample > 0 {
		return begin
	}
	lacks := func(format string, args ...any) {
		r.Warnings.Add(coverage.Hole{Lacks: coverage.Period, Detail: "the outages of a part of the run: " + fmt.Sprintf(format, args...)}.Note())
	}
	end := begin + log.period
	switch {
	case end <= 0 || begin > last:
		r.Fail(decode.At("failures", "trace"), "the log begins on %s and covers %s, which is outside the run from %s: set failures.start, repeat or resample",
			time.Unix(0, log.origin).UTC().Format(time.DateOnly), file.Duration(log.period), start.Format(time.DateOnly))
	case end < last:
		lacks("no node fails after %s, where %s ends; failures.repeat or failures.resample continues it", file.Duration(end), given.Trace)
	}
	if begin >= demand.Day && begin <= last {
		lacks("no node fails before %s, where %s begins; failures.repeat or failures.resample fills that time", file.Duration(begin), given.Trace)
	}
	return begin
}

// logStart parses failures.start as the log's own dates are parsed.
func logStart(log *Log, r *stage.Report) time.Time {
	start, _, err := log.table.Date(log.given.Start)
	switch {
	case !log.dated:
		r.Fail(decode.At("failures", "start"), "the log has no dates: its times count from time 0")
	case err != nil || start.Year() < 1980 || start.Year() > 2069:
		r.Fail(decode.At("failures", "start"), "%s: expected a date such as 2025-03-01 or 2025-03-01T12:00:00", decode.Quote(log.given.Start))
	default:
		return start
	}
	return time.Time{}
}
