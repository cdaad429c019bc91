package traces

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// requireColumns returns an error with a mapping to paste if a job cannot be made of the columns.
func (r *reading) requireColumns() error {
	var missing []string
	if !r.has(roleSubmit) && r.Arrivals == "" {
		missing = append(missing, "submit")
	}
	_, perPod := r.bound["gpus_per_pod"]
	if !r.has(roleGPUs) && !r.has(rolePodSets) && !perPod {
		missing = append(missing, "gpus")
	}
	if !r.has(roleDuration) && (!r.has(roleEnd) || !r.has(roleStart) && !r.format.public) {
		missing = append(missing, "duration_seconds")
	}
	if missing == nil {
		return nil
	}
	if slices.ContainsFunc(r.header, keyValueRecord.MatchString) {
		return r.table.HeaderError(-1, "", "the file is no table, but records of KEY=VALUE, as PBS and Torque log them: "+
			"convert it to CSV with a row for each job and columns such as id, submit, start, end and gpus")
	}
	if len(r.header) == 1 && r.table.Kind == "csv" {
		return r.table.HeaderError(-1, "", "the format is not recognised: expected columns separated by "+
			"commas, semicolons, tabs or pipes, or JSON, SWF, xlsx or Parquet")
	}
	if slices.ContainsFunc(r.header, tableread.IsNumber) && len(missing) == 3 {
		return r.table.HeaderError(-1, "", "the first row has numbers: expected a header that names the columns, "+
			"such as id,submit_seconds,duration_seconds,gpus")
	}
	remedy := ". Check this mapping and its units, then add it to workload.trace: " + r.proposal(missing)
	if missing[0] == "submit" {
		remedy += ". Arrival times cannot be derived from starts, delays or hours of presence: if the " +
			"log has none, --arrivals synthetic:poisson:60/h (workload.trace.arrivals) draws them"
	}
	if at := slices.IndexFunc(r.header, tresColumn.MatchString); at >= 0 && slices.Contains(missing, "gpus") {
		remedy += ". Slurm keeps the GPUs in " + quoteName(r.header[at]) + ", under an id that differs by site: " +
			"put in the place of ID what `sacctmgr show tres` gives for gres/gpu, such as 1001"
	}
	if slices.Contains(r.header, "JobID") {
		remedy += ". From Slurm, use " + sacctCommand
	}
	return r.missingColumn(strings.Join(missing, ", "), remedy)
}

func (r *reading) missingColumn(name, remedy string) error {
	names := lists.Map(r.table.Header, quoteName)
	if names == nil {
		return r.table.HeaderError(-1, "", "no jobs in the trace: expected objects with fields")
	}
	return r.table.HeaderError(-1, name, "missing column: the header has %s%s", text.Few(names, maxListed), remedy)
}

// clues match, by field, the name and the first value of a column that may hold it.
var clues = map[string][2]*regexp.Regexp{
	"submit":           {regexp.MustCompile(`(?i)subm|arriv|creat|queued|when|timestamp`), regexp.MustCompile(`^(\d+[-/.]\d+[-/.]\d+|1\d{9}|0$)`)},
	"gpus":             {regexp.MustCompile(`(?i)gpu|card|accel|device`), regexp.MustCompile(`^(1|2|4|8|16|32|64|128|256|512)$`)},
	"duration_seconds": {regexp.MustCompile(`(?i)dur|run|elaps|wall|len|sec|min|hour`), regexp.MustCompile(`^(\d+-)?\d[\d.,:dhms]*$`)},
}

// proposal returns the user's mapping with a likely column for each missing field, as YAML and as
// a flag. It is shown and never applied.
func (r *reading) proposal(missing []string) string {
	first := make([]string, len(r.header))
	r.table.Peek(func(cells []string) bool { copy(first, cells); return tableread.First(cells) == "" })
	columns := map[string]string{}
	maps.Copy(columns, r.Columns)
	if at := slices.IndexFunc(r.header, tresColumn.MatchString); at >= 0 && slices.Contains(missing, "gpus") {
		columns["gpus"] = r.header[at] + "[ID]"
	}
	for clue, cells := range [][]string{r.header, first} {
		for _, field := range missing {
			for i, cell := range cells {
				if byValue := clue == 1; byValue && saysLittle(r.header, i, cell) {
					continue
				}
				if columns[field] == "" && r.header[i] != "" && !r.uses(i) && mayHold(field, r.header[i], first[i]) &&
					clues[field][clue].MatchString(cell) && !usage.MatchString(r.header[i]) {
					columns[field], r.bound[field] = r.header[i], binding{column: i}
				}
			}
		}
	}
	for _, field := range missing {
		columns[field] = cmp.Or(columns[field], "COLUMN")
		name, better := columns[field], field
		if tableread.UnitInName(name) != 0 {
			better, _ = splitUnit(field)
		} else if field == "gpus" && perNode.MatchString(name) {
			better = "gpus_per_pod"
		}
		delete(columns, field)
		columns[better] = name
	}
	return formatMapping(columns)
}

// saysLittle reports whether a plain number is no reason to propose its column: the title names another
// quantity, or the table is so wide that many columns have such a number.
func saysLittle(header []string, column int, first string) bool {
	const narrow = 10
	isUnixTime := len(first) >= 10 && first[0] == '1'
	return tableread.IsNumber(first) && (otherQuantity.MatchString(header[column]) || len(header) > narrow && !isUnixTime)
}

// mayHold rules out a column by its first value, and as GPUs one that counts something else.
func mayHold(field, name, first string) bool {
	switch {
	case field == "gpus" && otherCount.MatchString(name) && !clues["gpus"][0].MatchString(name):
		return false
	case tableread.IsMissing(first):
		return first == ""
	case field == "gpus":
		return tableread.IsNumber(strings.Replace(first, ",", ".", 1))
	case field == "duration_seconds":
		_, err := parseDuration(strings.Replace(first, ",", ".", 1), minute)
		return err == nil
	}
	return numberStart.MatchString(first)
}

var (
	keyValueRecord = regexp.MustCompile(`(\w=\S* +\S*){3}`)
	tresColumn     = regexp.MustCompile(`(?i)^tres_?alloc$`)
	otherCount     = regexp.MustCompile(`(?i)node|host|cpu|core|proc|task|pod|prio|user|(^|_)id(_|$)`)

	otherQuantity = regexp.MustCompile(`(?i)energy|power|watt|joule|mem|rss|byte|disk|page|freq|exit|cost|prio|cpu|core|node`)

	perNode = regexp.MustCompile(`(?i)/|[ _](per|pro|par|each)([ _]|$)|pernode`)
	usage   = regexp.MustCompile(`(?i)%|[gc]pu.?(h$|hour|hrs|min|sec|time|util|mem)`)
)

func formatMapping(columns map[string]string) string {
	var yaml, flag []string
	for _, field := range slices.Sorted(maps.Keys(columns)) {
		name := quoteName(columns[field])
		yaml, flag = append(yaml, field+": "+name), append(flag, field+"="+name)
	}
	return fmt.Sprintf("columns: {%s} (or --columns %s)", strings.Join(yaml, ", "), strings.Join(flag, ","))
}

var numberStart = regexp.MustCompile(`^(\d|$)`)
