package cli

import (
	"encoding/csv"
	"errors"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/parquet"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

// numbersOfBrief has the name and the rounding of the number behind each heading.
var numbersOfBrief = map[string]struct {
	name   string
	format func(float64) string
}{
	"work delay":          {"mean_work_delay_seconds", tableprint.Rounded},
	"job delay":           {"mean_job_delay_seconds", tableprint.Rounded},
	"p95 wait":            {"mean_p95_wait_seconds", tableprint.Rounded},
	"held GPU-h":          {"mean_held_gpu_hours", ranking.Held.Format},
	"idle GPU-h":          {"mean_idle_gpu_hours", ranking.Idle.Format},
	"all-reduce slowdown": {"mean_allreduce_slowdown", ranking.Slowdown.Format},
	"slowdown":            {"mean_allreduce_slowdown", ranking.Slowdown.Format},
	"requeues":            {"mean_requeues", ranking.Requeues.Format},
}

func TestEveryFormatHasTheFiguresOfTheBrief(t *testing.T) {
	sample := sampleLog(t)
	for name, c := range map[string]struct {
		line        string
		rows, asked int // of the table, and those among them that are policies or cells
	}{
		"a comparison":        {"run " + sample + ",per-pod", 4, 2},
		"a what-if":           {"run " + sample + " --set demand.llm=2 --steps=false", 2, 1},
		"a sweep of what-ifs": {"sweep " + sample + " --vary demand.llm=1,2", 2, 2},
		"a sweep of sizes":    {"sweep " + sample + " --vary nodes=12,14", 4, 2},
	} {
		t.Run(name, func(t *testing.T) {
			out := filepath.Join(t.TempDir(), "out")
			in := func(format string) string {
				printed, _ := gangplan(t, exitOK, append(strings.Fields(c.line), "--replays", "2", "--out", out, "-o", format)...)
				return printed
			}

			// Markdown has the cells in the form that is easiest to take apart.
			table := openingTable(in("markdown"))
			if len(table.Rows) != c.rows {
				t.Fatalf("rows = %q, want %d", table.Rows, c.rows)
			}
			page := regexp.MustCompile(`<[^>]*>`).ReplaceAllString(reportedPage(t, out), " ")
			for format, printed := range map[string]string{"brief": in("brief"), "table": in("table"), "page": page} {
				expectCells(t, format, printed, table)
			}

			expectNumbers(t, "JSON", meansOfDocument(t, in("json")), table, c.rows)
			expectNumbers(t, "CSV", meansOfCSV(t, in("csv")), table, c.asked)
			if strings.HasPrefix(c.line, "run") {
				expectNumbers(t, "YAML", meansOfDocument(t, in("yaml")), table, c.rows)
			} else {
				expectNumbers(t, "Parquet", meansOfParquet(t, filepath.Join(out, "runs.parquet")), table, c.asked)
			}
		})
	}
}

// openingTable returns the simulated rows of the brief's table in Markdown. Only the table of teams may precede it.
func openingTable(markdown string) (g tableprint.Grid) {
	for line := range strings.Lines(markdown) {
		cells := lists.Map(strings.Split(line, "|"), strings.TrimSpace)
		isRow := strings.HasPrefix(line, "|")
		switch {
		case !isRow && g.Header != nil && g.Header[0] == "team":
			g = tableprint.Grid{}
		case !isRow && g.Header != nil:
			return g
		case !isRow || cells[1] == "your log":
		case g.Header == nil:
			g.Header = cells[1 : len(cells)-1]
		case cells[1] == ":--":
			g.Words = strings.Count(line, ":--")
		default:
			g.Rows = append(g.Rows, cells[1:len(cells)-1])
		}
	}
	return g
}

// sideEffects has the columns that the brief of a sweep over sizes may leave to the long formats.
var sideEffects = []string{"idle GPU-h", "slowdown", "all-reduce slowdown", "requeues"}

func expectCells(t *testing.T, format, printed string, table tableprint.Grid) {
	t.Helper()
	words := strings.Join(strings.Fields(printed), " ")
	for _, row := range table.Rows {
		var figures strings.Builder
		for k := table.Words; k < len(row); k++ {
			cell := " " + regexp.QuoteMeta(row[k])
			if format == "brief" && slices.Contains(sideEffects, table.Header[k]) {
				cell = "(" + cell + ")?"
			}
			figures.WriteString(cell)
		}
		if !regexp.MustCompile(figures.String() + " ").MatchString(words) {
			t.Errorf("%s lacks the row %q", format, row)
		}
	}
}

// expectNumbers counts the rows of a table whose figures are the rounded means of some run.
func expectNumbers(t *testing.T, format string, runs []map[string]float64, table tableprint.Grid, want int) {
	t.Helper()
	found := lists.Filter(table.Rows, func(row []string) bool {
		return slices.ContainsFunc(runs, func(means map[string]float64) bool {
			for k, heading := range table.Header {
				number, isMean := numbersOfBrief[heading]
				if isMean && number.format(means[number.name]) != row[k] {
					return false
				}
			}
			return len(means) == len(ranking.MeanColumns)
		})
	})
	if len(found) != want {
		t.Errorf("%s has %v, want the numbers of %d rows of %q", format, runs, want, table.Rows)
	}
}

// meansOfDocument returns the value of every key means in YAML or JSON.
func meansOfDocument(t *testing.T, printed string) (runs []map[string]float64) {
	t.Helper()
	var root yaml.Node
	if err := yaml.Unmarshal([]byte(printed), &root); err != nil {
		t.Fatal(err)
	}

	var walk func(*yaml.Node)
	walk = func(n *yaml.Node) {
		for i, child := range n.Content {
			if child.Value == "means" {
				var means map[string]float64
				if err := n.Content[i+1].Decode(&means); err != nil {
					t.Fatal(err)
				}
				runs = append(runs, means)
			}
			walk(child)
		}
	}
	walk(&root)
	return runs
}

// columnsAfterMeans counts those that CSV and Parquet gained later: idle_gpu_hours.
const columnsAfterMeans = 1

// meansOfCSV finds the means by their positions, since released columns keep those.
func meansOfCSV(t *testing.T, printed string) (runs []map[string]float64) {
	t.Helper()
	records, err := csv.NewReader(strings.NewReader(printed)).ReadAll()
	if err != nil {
		t.Fatal(err)
	}

	header := records[0][:len(records[0])-columnsAfterMeans]
	for _, record := range records[1:] {
		means := map[string]float64{}
		for k := len(header) - len(ranking.MeanColumns); k < len(header); k++ {
			means[header[k]], err = strconv.ParseFloat(record[k], 64)
			if err != nil {
				t.Fatal(err)
			}
		}
		runs = append(runs, means)
	}
	return runs
}

func meansOfParquet(t *testing.T, path string) (runs []map[string]float64) {
	t.Helper()
	table, _, err := parquet.OpenParquet(path)
	if errors.Is(err, parquet.ErrUnsupported) {
		t.Skip(err)
	} else if err != nil {
		t.Fatal(err)
	}

	columns := table.Columns()
	columns = columns[:len(columns)-columnsAfterMeans]
	for row := range table.Rows() {
		means := map[string]float64{}
		for k := len(columns) - len(ranking.MeanColumns); k < len(columns); k++ {
			means[columns[k].Name] = table.Float64s(k)[row]
		}
		runs = append(runs, means)
	}
	return runs
}
