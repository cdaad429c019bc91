package traces

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/workloads"
)

// sampledRows bounds the rows on which a proposal rests.
const sampledRows = 500

// The placeholders of a proposal.
const (
	someColumn = "COLUMN"
	someUnit   = "_UNIT"
	someGPUs   = "GPUS_PER_NODE"
)

// proposer works out all that a table needs, so that its user does not learn it from one error after another. The
// result is shown and never applied.
type proposer struct {
	*reading
	sample  [][]string // the first rows of the table
	out     tableread.Proposal
	remarks []string
}

// withProposal adds to the error of a table what else stands in the way, and one mapping for it all.
func (r *reading) withProposal(err error) error {
	e, isPositioned := errors.AsType[*decode.Error](err)
	if !isPositioned || r.bound == nil || !r.isMapped {
		return err
	}
	if r.isSlurmQueue() { // no mapping would make a log of it
		e.Msg += ". The file looks like Slurm's queue, as squeue --json prints it, which lacks the jobs that have ended. " +
			"Export the accounting with " + sacctCommand
		return e
	}
	mayNeedMapping := r.format.read == nil || r.tres != nil || r.format.renamed && r.missingFields() != nil
	if !mayNeedMapping {
		return err
	}
	p := &proposer{reading: r, out: tableread.Proposal{Columns: map[string]string{}}}
	r.table.Peek(func(cells []string) bool {
		p.sample = append(p.sample, cells)
		return len(p.sample) < sampledRows
	})
	columns := p.out.Columns
	maps.Copy(columns, r.Columns)

	// 1. Drop the columns that only have the name of a field. 2. Find those that are missing. 3. Name the units.
	p.dropMisnamed(e)
	missing := r.missingFields()
	p.findSize(missing)
	p.findTimes(missing)
	p.nameUnits()

	isChanged := !maps.Equal(columns, r.Columns)
	if isChanged {
		p.remark("Check this mapping, then add it to workload.trace: %s", formatMapping(columns))
	}
	if to := *tableread.ProposalOf(&r.proposalOptions); to != nil && (isChanged || p.out.GPUJobsOnly) {
		*to = p.out
	}
	e.Msg = strings.Join(append([]string{e.Msg}, p.remarks...), ". ")
	return e
}

// isSlurmQueue reports whether the objects of a file have the members of Slurm's live jobs. sacct names them otherwise.
func (r *reading) isSlurmQueue() bool {
	const signature = "job_id job_state nice|state_reason|tres_req_str|tres_per_node"
	return strings.HasPrefix(r.table.Kind, "json") && lacks(r.table.Header, signature) == ""
}

func (p *proposer) remark(format string, args ...any) {
	p.remarks = append(p.remarks, fmt.Sprintf(format, args...))
}

// sampled returns the values of a column, and how many rows have none.
func (p *proposer) sampled(column int) (cells []string, blank int) {
	for _, row := range p.sample {
		switch {
		case tableread.First(row) == "" || tableread.IsTotal(tableread.First(row)):
		case column >= len(row) || tableread.IsMissing(row[column]):
			blank++
		default:
			cells = append(cells, row[column])
		}
	}
	return cells, blank
}

// mostly reports whether nine in ten values of a column pass a test. The others may be bad rows.
func (p *proposer) mostly(column int, test func(cell string) bool) bool {
	return p.mostlyAs("", column, test)
}

// mostlyAs is mostly for a column that is tried for a field, which decides what is blank.
func (p *proposer) mostlyAs(field string, column int, test func(cell string) bool) bool {
	cells, _ := p.sampled(column)
	if field == "gpus" {
		cells = slices.DeleteFunc(cells, namesNoGPUs)
	}
	return len(cells) > 0 && 10*len(lists.Filter(cells, test)) >= 9*len(cells)
}

// namesNoGPUs reports whether a cell is a scheduler's blank, or a list of other resources. Neither shows that its column has GPUs.
func namesNoGPUs(cell string) bool {
	c := parseGPUCell(cell)
	return c.isText() && (c.number == "" || c.number == "0")
}

// countsGPUsAsText reports whether some value of a column is in a scheduler's words.
func (p *proposer) countsGPUsAsText(column int) bool {
	cells, _ := p.sampled(column)
	return slices.ContainsFunc(cells, func(cell string) bool { return parseGPUCell(cell).isText() })
}

// assign proposes a column for a field.
func (p *proposer) assign(field string, column int) {
	b := binding{column: column}
	p.out.Columns[field] = "none"
	if column >= 0 {
		p.out.Columns[field], b.unit = p.header[column], tableread.UnitInName(p.header[column])
	}
	p.bound[field] = b
	if f := slices.Index(roleNames[:], field); f >= 0 {
		p.roles[f] = b
	}
}

// dropMisnamed frees the fields that count something, if their columns hold words, such as host names.
func (p *proposer) dropMisnamed(e *decode.Error) {
	for _, field := range []string{"gpus", "nodes", "priority"} {
		b, isBound := p.bound[field]
		isWord := func(cell string) bool { return !isPlainNumber(cell) && strings.ContainsFunc(cell, unicode.IsLetter) }
		isTRES := field == "gpus" && (b.key != "" || p.format.renamed)
		if !isBound || b.column < 0 || isTRES || field == "gpus" && p.countsGPUsAsText(b.column) {
			continue
		}
		if p.mostly(b.column, isWord) {
			p.remark("The column %s holds no numbers", quoteName(p.header[b.column]))
			p.assign(field, -1)
			e.Msg = strings.Replace(e.Msg, toIgnore(field), "", 1) // the mapping says so
		}
	}
}

// candidates returns the unused columns whose values suit a field, and those among them whose names do too.
func (p *proposer) candidates(field string) (byValues, byBoth []int) {
	c := clues[field]
	for i, name := range p.header {
		holds := func(cell string) bool { return c.holds(p.reading, cell) }
		if name != "" && !p.uses(i) && !c.excluded.MatchString(inWords(name)) && p.mostlyAs(field, i, holds) {
			byValues = append(byValues, i)
		}
	}
	for _, pattern := range c.names {
		if byBoth == nil {
			byBoth = lists.Filter(byValues, func(i int) bool { return pattern.MatchString(inWords(p.header[i])) })
		}
	}

	// Of a request and an allocation, the allocation is what the job had.
	unrequested := lists.Filter(byBoth, func(i int) bool { return !requested.MatchString(inWords(p.header[i])) })
	if len(unrequested) == 1 && allocated.MatchString(inWords(p.header[unrequested[0]])) {
		byBoth = unrequested
	}
	return byValues, byBoth
}

// find proposes the only column that suits a field, and reports whether the field then has one.
func (p *proposer) find(field string) bool {
	if b, isListed := p.bound[field]; isListed && b.exists() {
		return true
	}
	_, suitable := p.candidates(field)
	if len(suitable) != 1 || p.Columns[field] == "none" {
		return false
	}
	p.assign(field, suitable[0])
	return true
}

// leaveOpen proposes a placeholder for a field, and lists its candidates.
func (p *proposer) leaveOpen(field string) {
	columns, suitable := p.candidates(field)
	if suitable != nil {
		columns = suitable
	}
	name := field
	if isTime(field) && columns != nil {
		// Any number could be a time, so dates and numbers with a unit come first.
		withUnit := lists.Filter(columns, func(i int) bool { return tableread.UnitInName(p.header[i]) != 0 || !p.mostly(i, lacksUnit) })
		if withUnit == nil {
			name += someUnit
		} else {
			columns = withUnit
		}
	}
	p.out.Columns[name], p.out.Incomplete = someColumn, true
	if columns != nil {
		const shown = 6
		p.remark("Candidates for %s: %s", field, text.Few(lists.Map(columns, func(i int) string { return quoteName(p.header[i]) }), shown))
	}
}

func lacksUnit(cell string) bool {
	return isPlainNumber(cell) && !isUnixTime(cell) && !tableread.IsCompactDate(cell)
}

// findTimes proposes the submission and the run time. A start also gives the recorded waits.
func (p *proposer) findTimes(missing []string) {
	if missing == nil {
		return
	}
	hasSubmit, hasStart := p.Arrivals != "" || p.find("submit"), p.find("start")
	if !p.has(roleDuration) && !(hasStart && p.find("end")) && !p.find("duration") {
		p.leaveOpen("duration")
	}
	if !hasSubmit {
		p.leaveOpen("submit")
		p.remark("Arrival times cannot be derived from starts, delays or hours of presence: if the log has none, " +
			"--arrivals synthetic:poisson:60/h (workload.trace.arrivals) draws them")
	}
}

// tresByID matches a list of TRES in Slurm's database, which begins with the CPUs.
var tresByID = regexp.MustCompile(`^1=\d+(,\d+=\d+)+$`)

// tresByIDs returns the column that has such lists, or -1. Of a request and an allocation it is the latter.
func (p *proposer) tresByIDs() int {
	var columns []int
	for i := range p.header {
		if p.mostly(i, tresByID.MatchString) {
			columns = append(columns, i)
		}
	}
	if columns == nil {
		return -1
	}
	return tresColumnsOf(p.header, columns).allocated
}

// findSize proposes the GPUs, or else the nodes.
func (p *proposer) findSize(missing []string) {
	columns := p.out.Columns
	tres := p.tresByIDs()
	amounts, gpuColumns := p.candidates("gpus")
	switch {
	case p.gpusCountNodes():
		columns["pods"], columns["gpus_per_pod"] = p.nameOf(roleGPUs), p.gpusOfNode()
		p.out.Incomplete = p.out.Incomplete || p.NodeGPUs == 0
		p.remark("The column %s equals %s, so the mapping gives each job all GPUs of its nodes; for one GPU a node, make gpus_per_pod 1",
			quoteName(p.nameOf(roleGPUs)), quoteName(p.nameOf(roleNodes)))
	case !slices.Contains(missing, "gpus"):
	case tres >= 0:
		columns["gpus"], p.out.Incomplete = p.header[tres]+"[ID]", true
		p.remark("Slurm keeps the GPUs in %s, under an id that differs by site: put in the place of ID what `sacctmgr show tres` "+
			"gives for gres/gpu, such as 1001", quoteName(p.header[tres]))
	case len(gpuColumns) == 1 && isPerNode(p.header[gpuColumns[0]]):
		p.assign("gpus_per_pod", gpuColumns[0])
		if !p.has(roleNodes) && !p.find("pods") {
			p.leaveOpen("pods")
		}
	case p.find("gpus"):
	case gpuColumns == nil && (p.has(roleNodes) || p.find("pods")) && !slices.ContainsFunc(amounts, p.growsLikeGPUs):
		columns["gpus_per_pod"] = p.gpusOfNode()
		p.out.Incomplete = p.out.Incomplete || p.NodeGPUs == 0
		p.remark("The log counts nodes, so the mapping gives each job all GPUs of its nodes")
	default:
		p.leaveOpen("gpus")
		p.remark("If a column counts whole nodes, give pods=%s,gpus_per_pod=%s instead", someColumn, p.gpusOfNode())
	}
	if missing != nil && slices.Contains(p.header, "JobID") {
		p.remark("From Slurm, use %s", sacctCommand)
	}

	_, hasPods := p.bound["gpus_per_pod"]
	if at := p.roles[roleGPUs].column; at >= 0 && !hasPods && !p.has(rolePodSets) && !p.GPUJobsOnly && !p.format.renamed {
		if cells, blank := p.sampled(at); blank > 0 && cells != nil && !p.countsGPUsAsText(at) {
			p.out.GPUJobsOnly = true
			p.remark("If a blank in %s means no GPUs, gpuJobsOnly (--gpu-jobs-only) leaves those jobs out", quoteName(p.header[at]))
		}
	}
}

// growsLikeGPUs reports whether a column could count the GPUs, whatever its name: it never exceeds those of a job's nodes,
// and some job has more than one node holds. Whole nodes would then overstate the demand.
func (p *proposer) growsLikeGPUs(column int) bool {
	nodes := p.roles[roleNodes].column
	if p.hasField("pods") {
		nodes = p.bound["pods"].column
	}
	if nodes < 0 || column == nodes || countsNodes(p.header[column]) {
		return false
	}

	perNode := float64(cmp.Or(p.NodeGPUs, workloads.DefaultNodeGPUs))
	exceedsItsNodes := func(row []string) bool { return numberIn(row, column) > perNode*numberIn(row, nodes) }
	exceedsOneNode := func(row []string) bool { return numberIn(row, column) > perNode }
	return !slices.ContainsFunc(p.sample, exceedsItsNodes) && slices.ContainsFunc(p.sample, exceedsOneNode)
}

// gpusCountNodes reports whether a log that was read to its end has given each job as many GPUs as nodes.
// A part of the rows is too little evidence for multiplying the demand.
func (p *proposer) gpusCountNodes() bool {
	_, hasPods := p.bound["gpus_per_pod"]
	return p.trace.warnings.Has(nodesAsGPUs) && !hasPods && p.Columns["gpus"] == "" && p.has(roleNodes) && p.cpuJobs == 0
}

func (r *reading) gpusOfNode() string {
	if r.NodeGPUs == 0 {
		return someGPUs
	}
	return strconv.FormatInt(r.NodeGPUs, 10)
}

// nameUnits asks for the unit of each time that is needed and has plain numbers. No range of values tells minutes
// from seconds, so the unit is a placeholder. A limit gets its hint later, once the run times are known.
func (p *proposer) nameUnits() {
	submit := p.roles[roleSubmit].column
	areSerial := submit >= 0 && p.roles[roleSubmit].unit == 0 && !p.notSerial && p.mostly(submit, tableread.IsSerial)
	if areSerial {
		p.out.GuessesUnits = true
		p.remark("The submissions may be a spreadsheet's dates, which count days")
	}

	var open []string
	for f := range roleWait + 1 {
		isNeeded := true
		switch f {
		case roleDuration:
			isNeeded = !p.has(roleStart) || !p.has(roleEnd)
		case roleWait: // a run would leave it out, so it is asked for together with the others
			isNeeded = open != nil && !p.has(roleStart)
		}
		b := p.roles[f]
		hasPlainNumbers := b.column >= 0 && b.unit == 0 && (p.unitless[f] || p.mostly(b.column, lacksUnit))
		if !isNeeded || !hasPlainNumbers {
			continue
		}

		delete(p.out.Columns, roleNames[f])
		if areSerial && f < roleDuration {
			p.out.Columns[roleNames[f]+"_days"] = p.nameOf(f)
		} else {
			p.out.Columns[roleNames[f]+someUnit] = p.nameOf(f)
			open = append(open, quoteName(p.nameOf(f)))
		}
	}

	if open != nil {
		p.out.Incomplete = true
		p.remark("For %s, replace UNIT with ms, seconds, minutes, hours or days", text.List(open))
	}
}

// numberIn returns the plain number in a cell, or NaN.
func numberIn(row []string, column int) float64 {
	if column >= len(row) {
		return math.NaN()
	}
	n, err := strconv.ParseFloat(strings.Replace(row[column], ",", ".", 1), 64)
	if err != nil {
		return math.NaN()
	}
	return n
}

func formatMapping(columns map[string]string) string {
	var yaml, flag []string
	for _, field := range slices.Sorted(maps.Keys(columns)) {
		name := quoteName(columns[field])
		yaml, flag = append(yaml, field+": "+name), append(flag, field+"="+name)
	}
	return fmt.Sprintf("columns: {%s} (or --columns %s)", strings.Join(yaml, ", "), strings.Join(flag, ","))
}
