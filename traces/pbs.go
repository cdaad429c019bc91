package traces

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/topology"
)

// The accounting log of PBS has a line for each event: DATE TIME;TYPE;ID;KEY=VALUE KEY=VALUE. A record of type E ends a job,
// and repeats all that the earlier ones have said. One of type R does the same for a run after which the job is queued again.
// So those records are the rows of a table, and their keys its columns.

const (
	pbsSignature = "pbs_id pbs_damage"
	pbsKeys      = "user group account project queue qtime etime start end exec_host exec_vnode resources_used.walltime Exit_status"
	pbsResources = "walltime ngpus ncpus mem nodect select nodes place" // the keys under Resource_List

	pbsColumns = "id=pbs_id tenant=tenant user=user account=account partition=queue submit_s=qtime not_before_s=etime " +
		"start_s=start end_s=end requested_time_s=walltime gpus=ngpus"
)

var (
	pbsHeader = strings.Fields(pbsSignature + " pbs_type tenant " + pbsKeys + " " + pbsResources)
	pbsStart  = regexp.MustCompile(`^(?:\s*[;#].*\n)*\s*\d\d/\d\d/\d{4} \d\d:\d\d:\d\d(?:\.\d+)?;[A-Za-z];[^;\n]*;(?:[^;\n]*=|[^;\n]*\n)`)
)

// pbsRecord is a row under pbsHeader.
type pbsRecord []string

func (p pbsRecord) get(key string) string { return p[slices.Index(pbsHeader, key)] }

// set ignores a key that has no column.
func (p pbsRecord) set(key, value string) {
	if column := slices.Index(pbsHeader, key); column >= 0 {
		p[column] = value
	}
}

// isFailedLaunch reports whether a job was queued again before its script ran: with JOB_EXEC_RETRY, or with
// JOB_EXEC_FAILHOOK_RERUN after a hook has rejected it. A preemption has the status of any other rerun.
func (p pbsRecord) isFailedLaunch() bool {
	status := p.get("Exit_status")
	hasRun := strings.Trim(p.get("resources_used.walltime"), "0:") != ""
	return p.get("pbs_type") == "R" && (status == "-3" || status == "-16") && !hasRun
}

// pbsEvents is what the records of other types show.
type pbsEvents struct {
	started   map[string]bool // the jobs that have not ended since
	suspended map[string]bool // at some time
	reruns    int             // whose record lacks its times, as under older versions of TORQUE

	failedLaunches int
}

// split returns the row of a line, or nil if that ends no run. A damaged line is a row too, so that it can be skipped.
func (p *pbsEvents) split(line string) []string {
	if line == "" || line[0] == '#' || line[0] == ';' {
		return nil
	}
	parts := strings.SplitN(line, ";", 4)
	if len(parts) < 4 || len(parts[1]) != 1 {
		damaged := make(pbsRecord, len(pbsHeader))
		damaged.set("pbs_damage", decode.Quote(line)+" is not a record of PBS: expected DATE TIME;TYPE;ID;KEY=VALUE")
		return damaged
	}

	switch kind, id := parts[1], parts[2]; {
	case strings.Contains(id, "[]"): // an array, whose subjobs have records of their own
	case kind == "S":
		p.started[strings.Clone(id)] = true
	case kind == "z", kind == "r":
		p.suspended[strings.Clone(id)] = true
	case kind == "R", kind == "E":
		delete(p.started, id)
		record := endRecord(kind, id, parts[3])
		if record.isFailedLaunch() {
			p.failedLaunches++
			return nil
		}
		if kind == "E" || record.get("start") != "" && record.get("end") != "" {
			return record
		}
		p.reruns++
	}
	return nil
}

// endRecord returns the row of a record of type E or R.
func endRecord(kind, id, pairs string) pbsRecord {
	if quoted, isCell := strings.CutPrefix(pairs, `"`); isCell { // a spreadsheet has saved the log
		pairs = strings.ReplaceAll(strings.TrimSuffix(quoted, `"`), `""`, `"`)
	}

	record := make(pbsRecord, len(pbsHeader))
	for pairs != "" {
		var key, value string
		key, value, pairs = cutPair(pairs)
		record.set(strings.TrimPrefix(key, "Resource_List."), value)
	}

	project := strings.TrimPrefix(record.get("project"), "_pbs_project_default")
	record.set("pbs_id", id)
	record.set("pbs_type", kind)
	record.set("tenant", cmp.Or(record.get("account"), project, record.get("user")))
	if record.get("end") == "" {
		record.set("pbs_damage", "the record of type E has no end: expected a whole line")
	}
	return record
}

// cutPair takes the first KEY=VALUE off a text. PBS puts a value with blanks into double quotes, or into single ones if it
// has a double quote.
func cutPair(pairs string) (key, value, rest string) {
	key, rest, _ = strings.Cut(pairs, "=")
	key = key[strings.LastIndexByte(key, ' ')+1:]
	if strings.HasPrefix(rest, `"`) || strings.HasPrefix(rest, "'") {
		if value, after, isClosed := strings.Cut(rest[1:], rest[:1]); isClosed {
			return key, value, after
		}
	}
	value, rest, _ = strings.Cut(rest, " ")
	return key, value, rest
}

func openPBS(r *reading, src *tableread.Source) *tableread.Reader {
	if r.pbs == nil {
		r.pbs = &pbsEvents{started: map[string]bool{}, suspended: map[string]bool{}}
	}
	return src.Lines(pbsHeader, r.pbs.split)
}

func readPBS(r *reading) error {
	if r.pbs == nil {
		return r.table.HeaderError(-1, "", "expected the records of PBS, without a header")
	}
	runs := &attempts{reading: r, begin: func(*entry) {}, finish: func(e *entry) error {
		r.emit(&e.job, e.openRun)
		return nil
	}}
	err := r.mapRows(func(e *entry) error { return r.readPBSRun(e, runs) })
	if err := cmp.Or(err, runs.close()); err != nil {
		return err
	}
	if r.trace.Rows == 0 {
		return r.table.HeaderError(-1, "", "no jobs in the trace: expected records of type E, which PBS writes when a job ends")
	}

	r.unsorted = 0 // the records come in the order of the ends
	if n := len(r.pbs.started); n > 0 {
		r.warn("jobs-without-end", "%s a start but no record of type E, so that work is left out: add the files of the following days",
			text.CountOf(n, "job has", "jobs have"))
	}
	if n := r.pbs.failedLaunches; n > 0 {
		r.assume("failed-launches", "a job waits until its script runs, so the waits include %s", text.CountOf(n, "failed launch", "failed launches"))
	}
	if r.pbs.reruns > 0 {
		r.warn("reruns-left-out", "%s no times, so that work is left out", text.CountOf(r.pbs.reruns, "record of a rerun has", "records of reruns have"))
	}
	return nil
}

func (r *reading) readPBSRun(e *entry, runs *attempts) error {
	record := pbsRecord(r.cells)
	if damage := record.get("pbs_damage"); damage != "" {
		return &fieldError{"", damage}
	}
	r.readTimes(e)
	r.leaveOutSuspension(e, record)
	r.readFields(e)
	r.allocatePBS(e, record)
	if err := r.validate(e); err != nil {
		return err
	}
	if hosts := hostsIn(record.get("exec_host")); len(hosts) > 0 {
		hostlist := strings.Join(slices.Sorted(maps.Keys(hosts)), ",")
		slurm.PlacementsOf(r.trace).AddHosts(e.job.Row, hostlist, milliGPUs(&e.job) > 0)
	}

	// A job that is deleted before its rerun ends with the start of the run that has been counted.
	e.key = e.job.ID
	if before := runs.interrupted[e.key]; before != nil && e.job.Submit+e.job.RecordedWait.Or(0) < before.end {
		e.job.Duration = 0
	}
	if record.get("pbs_type") == "R" {
		return runs.add(e, requeued)
	}
	return runs.add(e, ended)
}

// leaveOutSuspension gives a job that was suspended the walltime that it has used, as sacct's Elapsed does. Any other
// job has held its nodes from its start to its end, with its prologue and the staging of its files.
func (r *reading) leaveOutSuspension(e *entry, record pbsRecord) {
	if r.err != nil || !r.pbs.suspended[record.get("pbs_id")] {
		return
	}
	used, err := parseDuration(record.get("resources_used.walltime"), second)
	if err == nil && used >= 0 {
		e.job.Duration = min(used, e.job.Duration)
	}
}

// allocatePBS gives a job a pod on each of its hosts.
func (r *reading) allocatePBS(e *entry, record pbsRecord) {
	// 1. The server sums the chunks of select, with their defaults, into totals. It does so for GPUs only if the site has
	// defined ngpus that way.
	chunks := r.readChunks(record)
	var total topology.Resources
	var count int64
	for _, chunk := range chunks {
		total = total.Plus(chunk.Request.Times(int64(chunk.Count)))
		count += int64(chunk.Count)
	}
	ofChunks := total
	for _, name := range []string{"ngpus", "ncpus", "mem"} {
		r.setResource(&total, name, record.get(name))
	}

	// 2. Several chunks can share a host, so the recorded hosts come first.
	hosts := int64(len(hostsIn(record.get("exec_host"))))
	nodes := cmp.Or(hosts, r.amount("nodect", record.get("nodect"), pods), count)
	if e.has("gpus_per_pod") { // the user states them for a site that allocates whole nodes
		total[topology.GPU] = max(1, nodes) * e.pod.Request[topology.GPU]
		e.seen.pod = 0
	}

	j := &e.job
	switch {
	case nodes == 0:
		j.GPUs = int32(total[topology.GPU] / topology.Milli)
		j.CPU = total[topology.CPU]
		j.Memory = total[topology.Memory]
		e.seen.add(gpusSlot)
	case len(chunks) > 1 && count == nodes && ofChunks[topology.GPU] > 0 && ofChunks[topology.GPU] == total[topology.GPU]:
		e.sets = chunks
		addDefaults(chunks, total, ofChunks)
	default:
		e.sets = spread(total, nodes)
	}

	// 3. An exclusive job keeps others from the GPUs that it does not use. One without GPUs is likely to have run on other nodes.
	place := record.get("place")
	j.OnePodPerNode = nodes > 1 && (hosts > 0 || strings.HasPrefix(place, "scatter"))
	sharing := strings.Split(place, ":")
	switch {
	case total[topology.GPU] == 0:
	case slices.Contains(sharing, "exclhost"), slices.Contains(sharing, "excl") && !hasPartsOfHosts(record):
		j.Slurm.Exclusive = true
		r.assume("exclusive-hosts", "in a run, a GPU job with place=excl or exclhost takes all GPUs of its nodes")
	case slices.Contains(sharing, "excl"):
		r.assume("exclusive-vnodes", "where hosts have several vnodes, a job with place=excl takes only the GPUs that it asks for")
	}
}

var vnodeName = regexp.MustCompile(`[(+]([^(+:)]+)`)

// hasPartsOfHosts reports whether a job ran on a vnode that is not named as its host is, such as g0[1].
func hasPartsOfHosts(record pbsRecord) bool {
	withoutDomain := func(name string) string { return strings.Split(name, ".")[0] }
	hosts := map[string]bool{}
	for host := range hostsIn(record.get("exec_host")) {
		hosts[withoutDomain(host)] = true
	}
	isPart := func(vnode []string) bool {
		return strings.Contains(vnode[1], "[") || len(hosts) > 0 && !hosts[withoutDomain(vnode[1])]
	}
	return slices.ContainsFunc(vnodeName.FindAllStringSubmatch(record.get("exec_vnode"), -1), isPart)
}

// addDefaults divides what the server has added to the stated CPUs and memory among the chunks that state none.
func addDefaults(chunks []podSet, total, stated topology.Resources) {
	for _, resource := range []topology.Resource{topology.CPU, topology.Memory} {
		var count int64
		for _, chunk := range chunks {
			if chunk.Request[resource] == 0 {
				count += int64(chunk.Count)
			}
		}

		added := max(0, total[resource]-stated[resource])
		for i := range chunks {
			if count > 0 && chunks[i].Request[resource] == 0 {
				chunks[i].Request[resource] = added / count
			}
		}
	}
}

// readChunks reads a request such as 2:ncpus=8:ngpus=4+1:ncpus=1, or the older form 2:ppn=8:gpus=4.
func (r *reading) readChunks(record pbsRecord) (chunks []podSet) {
	request := cmp.Or(record.get("select"), record.get("nodes"))
	if request == "" {
		return nil
	}
	for spec := range strings.SplitSeq(request, "+") {
		chunk := emptyPodSet()
		chunk.Name = "part-" + strconv.Itoa(len(chunks))
		chunk.Count = 1
		if count, _, _ := strings.Cut(spec, ":"); tableread.Digits(count) {
			chunk.Count = int32(r.amount("select", count, pods))
		}
		if chunk.Count == 0 {
			continue
		}
		for pair := range strings.SplitSeq(spec, ":") {
			name, value, _ := strings.Cut(pair, "=")
			r.setResource(&chunk.Request, name, value)
		}

		if last := len(chunks) - 1; last >= 0 && chunks[last].Request == chunk.Request {
			chunks[last].Count += chunk.Count
		} else {
			chunks = append(chunks, chunk)
		}
	}
	return chunks
}

// setResource ignores an empty value, and the resources that no node has in a run.
func (r *reading) setResource(to *topology.Resources, name, value string) {
	if value == "" {
		return
	}
	switch name {
	case "ngpus", "gpus":
		to[topology.GPU] = r.amount(name, value, gpus) * topology.Milli
	case "ncpus", "ppn":
		to[topology.CPU] = r.amount(name, value, cores)
	case "mem":
		bytes, err := r.requestIn(value, requestColumn{binding: binding{unit: 1}, resource: topology.Memory})
		if err != nil {
			r.fail(name, "%s is not a size: expected one such as 64gb", decode.Quote(value))
		}
		to[topology.Memory] = bytes
	}
}

// hostsIn reads a list such as a/0*8+a/1*8+b/0*8.
func hostsIn(list string) map[string]bool {
	hosts := map[string]bool{}
	for slot := range strings.SplitSeq(list, "+") {
		if host, _, _ := strings.Cut(slot, "/"); host != "" {
			hosts[host] = true
		}
	}
	return hosts
}
