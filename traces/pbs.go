package traces

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/topology"
)

// The accounting log of PBS has a line for each event: DATE TIME;TYPE;ID;KEY=VALUE KEY=VALUE. A record of type E ends a job,
// and repeats all that the earlier ones have said. So those records are the rows of a table, and their keys its columns.

const (
	pbsSignature = "pbs_id pbs_damage"
	pbsKeys      = "user group account project queue qtime etime start end exec_host"
	pbsResources = "walltime ngpus ncpus mem nodect select nodes place" // the keys under Resource_List

	pbsColumns = "id=pbs_id tenant=tenant user=user account=account partition=queue submit_s=qtime not_before_s=etime " +
		"start_s=start end_s=end requested_time_s=walltime gpus=ngpus"
)

var (
	pbsHeader = strings.Fields(pbsSignature + " tenant " + pbsKeys + " " + pbsResources)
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

// pbsEvents counts the work that no record of type E has.
type pbsEvents struct {
	started map[string]bool // the jobs that have not ended since
	reruns  int
}

// split returns the row of a line, or nil if that ends no job. A damaged line is a row too, so that it can be skipped.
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
	case kind == "R":
		p.reruns++
	case kind == "E":
		delete(p.started, id)
		return endRecord(id, parts[3])
	}
	return nil
}

// endRecord returns the row of a record of type E.
func endRecord(id, pairs string) pbsRecord {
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
		r.pbs = &pbsEvents{started: map[string]bool{}}
	}
	return src.Lines(pbsHeader, r.pbs.split)
}

func readPBS(r *reading) error {
	if r.pbs == nil {
		return r.table.HeaderError(-1, "", "expected the records of PBS, without a header")
	}
	if err := r.mapRows(r.readPBSJob); err != nil {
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
	if r.pbs.reruns > 0 {
		r.warn("reruns-left-out", "a job that was rerun counts with its last run only, which leaves out %s", text.Count(r.pbs.reruns, "earlier run"))
	}
	return nil
}

func (r *reading) readPBSJob(e *entry) error {
	record := pbsRecord(r.cells)
	if damage := record.get("pbs_damage"); damage != "" {
		return &fieldError{"", damage}
	}
	r.readTimes(e)
	r.readFields(e)
	r.allocatePBS(e, record)
	if err := r.validate(e); err != nil {
		return err
	}
	r.emit(&e.job, e.openRun)
	return nil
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
	hosts := countHosts(record.get("exec_host"))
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
	j.Slurm.Exclusive = total[topology.GPU] > 0 && strings.Contains(place, "exclhost")
	if j.Slurm.Exclusive {
		r.assume("exclusive-hosts", "in a run, a GPU job with place=exclhost takes all GPUs of its nodes")
	}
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

// countHosts reads a list such as a/0*8+a/1*8+b/0*8.
func countHosts(list string) int64 {
	hosts := map[string]bool{}
	for slot := range strings.SplitSeq(list, "+") {
		if host, _, _ := strings.Cut(slot, "/"); host != "" {
			hosts[host] = true
		}
	}
	return int64(len(hosts))
}
