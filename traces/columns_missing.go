package traces

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// missingFields returns the fields without which no job can be made.
func (r *reading) missingFields() (missing []string) {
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
	return missing
}

// requireColumns returns an error if a job cannot be made of the columns.
func (r *reading) requireColumns() error {
	missing := r.missingFields()
	if missing == nil {
		r.isMapped = true
		return nil
	}
	if slices.ContainsFunc(r.header, tresItem.MatchString) && !slices.ContainsFunc(r.header, keyValueRecord.MatchString) {
		return r.table.HeaderError(-1, "", "the file looks like the output of Slurm's sacct without its header: add a first line with "+
			"the names that -o was given, such as JobID|Submit|Start|End|AllocTRES, or export it without -n, with %s", sacctCommand)
	}
	if slices.ContainsFunc(r.header, keyValueRecord.MatchString) {
		return r.table.HeaderError(-1, "", "the file is no table, but records of KEY=VALUE: "+
			"convert it to CSV with a row for each job and columns such as id, submit, start, end and gpus")
	}
	if len(r.header) == 1 && r.table.Kind == "csv" {
		return r.table.HeaderError(-1, "", "the format is not recognised: expected columns separated by "+
			"commas, semicolons, tabs or pipes, or JSON, SWF, xlsx or Parquet")
	}
	if slices.ContainsFunc(r.header, beginsWithDate.MatchString) {
		return r.table.HeaderError(-1, "", "the first row has dates, so the file seems to lack its header: add a first line that "+
			"names the columns, or export the jobs with one, which sacct writes without -n")
	}
	if slices.ContainsFunc(r.header, tableread.IsNumber) && len(missing) == 3 {
		return r.table.HeaderError(-1, "", "the first row has numbers: expected a header that names the columns, "+
			"such as id,submit_seconds,duration_seconds,gpus")
	}
	r.isMapped = len(r.header) > 0
	return r.missingColumn(strings.Join(missing, ", "))
}

func (r *reading) missingColumn(name string) error {
	names := lists.Map(r.table.Header, quoteName)
	if names == nil {
		return r.table.HeaderError(-1, "", "no jobs in the trace: expected objects with fields")
	}
	return r.table.HeaderError(-1, name, "missing column: the header has %s", text.Few(names, maxListed))
}

var keyValueRecord = regexp.MustCompile(`(\w=\S* +\S*){3}`)

var tresItem = regexp.MustCompile(`(^|[,|])(billing|cpu|gres/gpu)=\d`)

var beginsWithDate = regexp.MustCompile(`^(\d{4}[-/]\d\d[-/]\d\d|\d\d?[./]\d\d?[./]\d{4})`)
