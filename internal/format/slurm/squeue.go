package slurm

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// squeueFields are those of squeue -O that a dump has. None holds a command or a path. Feature is the last, because
// its values may hold the separator.
const squeueFields = "JobArrayID State Reason UserName Account QOS Partition Reservation SubmitTime EligibleTime TimeLimit PriorityLong " +
	"NumNodes NumTasks tres-alloc tres-per-node tres-per-job tres-per-task cpus-per-tres mem-per-tres OverSubscribe NodeList ReqNodes Licenses Feature"

// SqueueCommand returns the command that lists the jobs of all partitions, for the output of squeue --version.
func SqueueCommand(version string) string {
	fields := squeueFields
	if HasExclusiveField(version) {
		fields = strings.Replace(fields, "OverSubscribe", "OverSubscribe Exclusive", 1)
	}
	return "squeue -a --local -O " + strings.ReplaceAll(fields, " ", ":|,") + ":"
}

var release = regexp.MustCompile(`\b\d\d\.\d\d\b`)

// HasExclusiveField reports whether a version of Slurm shows --exclusive in a field of its own. Earlier ones show it as
// OverSubscribe=NO, which has since been the value of an ordinary job.
func HasExclusiveField(version string) bool { return release.FindString(version) >= "26.05" }

// ExcludedNodesCommand lists what SqueueCommand cannot, since only the option -o has that field.
const ExcludedNodesCommand = "squeue -a --local -h -t PENDING -o %i|%x"

// WithExcludedNodes adds the output of ExcludedNodesCommand to that of SqueueCommand, as its second column.
func WithExcludedNodes(table, excluded []byte) (joined []byte) {
	byID := map[string]string{"JOBID": "EXC_NODES"}
	for line := range strings.Lines(string(excluded)) {
		id, nodes, _ := strings.Cut(strings.TrimSpace(line), "|")
		byID[id] = nodes
	}
	for line := range strings.Lines(string(table)) {
		if id, rest, isRow := strings.Cut(line, "|"); isRow {
			line = id + "|" + byID[id] + "|" + rest
		}
		joined = append(joined, line...)
	}
	return joined
}

var squeueHeader = regexp.MustCompile(`(?im)^.*\bJOBID\b.*\bTRES_ALLOC\b`)

// IsSqueue reports whether a text begins like the output of SqueueCommand. Other output of squeue lacks the requests.
func IsSqueue(text []byte) bool {
	const headSize = 4096 // for the header, and some lines above it
	return squeueHeader.Match(text[:min(len(text), headSize)])
}

// ReadSqueue returns an entry for each job in the output of SqueueCommand. Its keys are the titles in lower case.
func ReadSqueue(name string, data []byte) (jobs []Entry, err error) {
	_, jobs, err = readSqueue(name, data)
	return jobs, err
}

func readSqueue(name string, data []byte) (header []string, jobs []Entry, err error) {
	table, err := openSqueue(name, data)
	if err != nil {
		return nil, nil, err
	}
	keys := strings.Split(strings.ToLower(strings.Join(table.Header, "|")), "|")
	jobs = []Entry{} // an empty queue differs from a missing file
	for {
		cells, err := table.Next()
		if cells == nil {
			return table.Header, jobs, err
		}
		if len(jobs) == limits.Jobs.Int() {
			return nil, nil, table.CellError(-1, "rows", "the file has %v", limits.Jobs.Exceeded())
		}
		e := Entry{record: record{file: name, line: table.Line(), fields: make(map[string]string, len(keys))}}
		for i, key := range keys {
			e.fields[key] = strings.Clone(strings.TrimSpace(cells[i]))
		}
		jobs = append(jobs, e)
	}
}

func openSqueue(name string, data []byte) (*tableread.Reader, error) {
	src, err := tableread.Open(bytes.NewReader(data), name, limits.InputBytes)
	if err != nil {
		return nil, err
	}
	table, err := src.Table(isSacctHeader, "")
	if err != nil {
		return nil, err
	}
	for _, column := range []string{"JOBID", "STATE", "REASON", "SUBMIT_TIME", "TRES_ALLOC"} {
		if tableread.Column(table.Header, column) < 0 || table.Kind != "csv" {
			return nil, table.HeaderError(-1, column, "missing column: expected the output of squeue as gangplan cluster dump --slurm saves it")
		}
	}

	shapes := make([]tableread.Shape, len(table.Header))
	shapes[tableread.Column(table.Header, "JOBID")].Pattern = regexp.MustCompile(`^\d`)
	if features := tableread.Column(table.Header, "FEATURES"); features >= 0 {
		shapes[features] = tableread.Shape{Free: true, Pattern: regexp.MustCompile(`^\S*\s*$`)}
	}
	table.Unquoted(shapes)
	return table, nil
}

// UnavailableNodes begins the sentence that squeue prints in the place of a reason if a job's nodes are out of service or kept for others.
const UnavailableNodes = "Nodes required for job are DOWN"

var featureName = regexp.MustCompile(`(^|[&|,\[(])[^&|,\[\]()*]+`)

// squeue returns the output of SqueueCommand without names.
func (a *Anonymizer) squeue(name string, data []byte) ([]byte, error) {
	header, jobs, err := readSqueue(name, data)
	if err != nil {
		return nil, err
	}

	out := []byte(strings.Join(header, "|") + "\n")
	for _, job := range jobs {
		cells := make([]string, len(header))
		for i, title := range header {
			key := strings.ToLower(title)
			cells[i] = a.squeueValue(key, job.fields[key])
		}
		out = append(out, strings.Join(cells, "|")+"\n"...)
	}
	return out, nil
}

func (a *Anonymizer) squeueValue(key, value string) string {
	switch {
	case key == "nodes" && plainValue.MatchString(value): // here it is their number
		return value
	case key == "reason" && strings.HasPrefix(value, UnavailableNodes):
		return UnavailableNodes
	case key == "reason": // some go on with the names of nodes
		value, _, _ = strings.Cut(value, ",")
	case key == "features" && !slices.Contains(reservedNames, value):
		return featureName.ReplaceAllStringFunc(value, func(match string) string {
			feature := strings.TrimLeft(match, "&|,[(")
			return strings.TrimSuffix(match, feature) + a.alias("feature", feature)
		})
	}
	return a.value(key, value)
}
