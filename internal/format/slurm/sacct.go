package slurm

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableread"
)

// sacctShapes says which columns hold a user's text, and how those around them look.
var sacctShapes = []struct {
	columns string
	tableread.Shape
}{
	{"JobName SubmitLine Comment AdminComment SystemComment WorkDir Container Extra " +
		"Licenses StdIn StdOut StdErr", tableread.Shape{Free: true}},
	{"Constraints", tableread.Shape{Free: true, Pattern: regexp.MustCompile(`^\S*$`)}},
	{"JobID JobIDRaw", tableread.Shape{Pattern: regexp.MustCompile(`^\d+([_+.]\S+)?$`)}},
	{"Submit Eligible Start End Elapsed Timelimit Suspended CPUTime",
		tableread.Shape{Pattern: regexp.MustCompile(`^([-\d:T./ +]*|Unknown|None|UNLIMITED|INVALID|Partition_Limit)$`)}},
	{"AllocTRES ReqTRES", tableread.Shape{Pattern: regexp.MustCompile(`^(\S+=\S+)?$`)}},
	{"State", tableread.Shape{Pattern: regexp.MustCompile(`^[A-Z_]+( by \S+)?$`)}},
	{"NNodes NCPUS AllocCPUS AllocNodes ElapsedRaw", tableread.Shape{Pattern: regexp.MustCompile(`^[-\d.KM]*$`)}},
	{"User Account Partition Cluster QOS Reservation Flags", tableread.Shape{Pattern: regexp.MustCompile(`^\S*$`)}},
}

// RestoreSacctRows makes a table of sacct -P join the rows that a user's pipes and line breaks have broken.
func RestoreSacctRows(table *tableread.Reader) {
	shapes := make([]tableread.Shape, len(table.Header))
	for _, s := range sacctShapes {
		for name := range strings.FieldsSeq(s.columns) {
			if at := tableread.Column(table.Header, name); at >= 0 {
				shapes[at] = s.Shape
			}
		}
	}
	table.Unquoted(shapes)
}

var oneCell = strings.NewReplacer("|", "/", "\n", " ", "\r", " ")

// CleanSacct copies a table of sacct -P with one line for each record, and with only the scheduling options
// of each SubmitLine. If a is not nil, it replaces the names too. A row that cannot be split into its
// columns may hold a part of a command, so it is dropped and counted.
func CleanSacct(src *tableread.Source, a *Anonymizer) (data []byte, dropped int, err error) {
	table, err := src.Table(isSacctHeader, "")
	if err != nil {
		return nil, 0, err
	}
	if table.Kind != "csv" || isSacctHeader(table.Header) == 0 {
		return nil, 0, src.Errorf(1, 1, "", "expected a table with JobID, as sacct -P prints it")
	}
	RestoreSacctRows(table)
	var out bytes.Buffer
	out.WriteString(strings.Join(table.Header, "|") + "\n")
	for {
		cells, err := table.Next()
		if table.BadWidth {
			dropped++
			continue
		}
		if cells == nil {
			return out.Bytes(), dropped, err
		}
		for i, column := range table.Header {
			if strings.EqualFold(column, "SubmitLine") {
				cells[i] = a.submitLine(ParseSubmitLine(cells[i])).String()
			} else if a != nil {
				cells[i] = a.value(column, cells[i])
			}
			cells[i] = oneCell.Replace(cells[i])
		}
		out.WriteString(strings.Join(cells, "|") + "\n")
	}
}

// isSacctHeader is a tableread.Score.
func isSacctHeader(cells []string) int {
	if tableread.Column(cells, "JobID") >= 0 || tableread.Column(cells, "JobIDRaw") >= 0 {
		return 1
	}
	return 0
}
