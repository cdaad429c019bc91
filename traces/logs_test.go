package traces

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/topology"
)

// describe writes each job as "id submit+duration shape", then what else it has.
func describe(jobs []job) string {
	var all []string
	for _, j := range jobs {
		s := fmt.Sprintf("%s %s+%s", j.ID, seconds.format(j.Submit), seconds.format(j.Duration))
		for _, p := range j.PodSets {
			s += fmt.Sprintf(" %dx%s", p.Count, devices.format(p.Request[topology.GPU]))
		}
		if j.PodSets == nil {
			s += fmt.Sprint(" ", j.GPUs)
		}
		if j.RecordedWait != 0 {
			s += " wait=" + seconds.format(j.RecordedWait.Or(0))
		}
		if j.RequestedTime != 0 {
			s += " asks=" + seconds.format(j.RequestedTime)
		}
		all = append(all, strings.TrimSpace(s+" "+j.Tenant))
	}
	return strings.Join(all, "\n")
}

func checkRowsAddUp(t *testing.T, tr *Trace, jobs int) {
	t.Helper()
	sum := int64(jobs)
	for _, n := range tr.Skipped {
		sum += n
	}
	if sum != tr.Rows {
		t.Errorf("%d jobs and skipped %v, but %d rows", jobs, tr.Skipped, tr.Rows)
	}
}

// TestLogs reads the logs of testdata/logs. An argument is an option or maps a column.
func TestLogs(t *testing.T) {
	datadriven.RunTest(t, "testdata/logs", func(t *testing.T, d *datadriven.TestData) string {
		var zone string
		o := Options{GPUJobsOnly: d.Cmd == "read-gpu-jobs", Columns: map[string]string{}}
		options := map[string]*string{"zone": &zone, "order": &o.DateOrder, "decimal": &o.Decimal, "arrivals": &o.Arrivals}
		for _, arg := range d.CmdArgs {
			if to := options[arg.Key]; to != nil {
				*to = arg.Vals[0]
			} else {
				o.Columns[arg.Key] = arg.Vals[0]
			}
		}
		if zone != "" {
			o.Location, _ = time.LoadLocation(zone)
		}
		tr, err := Read(strings.NewReader(d.Input), "t", "", o)
		if err != nil {
			return err.Error()
		}
		checkRowsAddUp(t, tr, len(tr.Jobs))
		checkRoundTrip(t, tr.Jobs, asCSV, "csv")
		if strconv.IntSize == 64 {
			checkRoundTrip(t, tr.Jobs, asParquet, "parquet")
		}
		head := fmt.Sprintf("%s, %d rows, skipped %v", tr.Format, tr.Rows, tr.Skipped)
		return strings.Join(slices.Concat([]string{head, describe(tr.Jobs)}, tr.Assumptions, tr.Warnings), "\n")
	})
}

func TestPlannersFilesHoldTheSameJobs(t *testing.T) {
	files, _ := filepath.Glob("testdata/planner/*")
	if len(files) == 0 {
		t.Fatal("no files")
	}
	for _, file := range files {
		var got []int64
		var o Options
		if filepath.Base(file) == "names.csv" { // it states no units
			o.Columns = map[string]string{"submit_seconds": "submit_time", "duration_seconds": "runtime"}
		}
		tr, err := Open(file, "", o)
		if err != nil {
			t.Fatal(err)
		}
		for _, j := range tr.Jobs {
			got = append(got, j.Row, j.Submit, j.Duration, milliGPUs(&j))
		}
		if want := []int64{1, 0, hour, 16000, 2, 10 * minute, 30 * minute, 8000}; !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", file, got, want)
		}
	}
}

// The files have timestamps, and the Parquet file durations, decimals, categories and lists.
func TestFilesOfPandas(t *testing.T) {
	const want = "a 0+3600.5 16 wait=300 Zoë\nb 1037407+1800 8 wait=35993 bo\nc 1123800+123456 1 wait=0 bo"
	files := []string{"testdata/pandas.xlsx"}
	if strconv.IntSize == 64 {
		files = append(files, "testdata/pandas.parquet")
	}
	for _, file := range files {
		if got := describe(mustOpen(t, file).Jobs); got != want {
			t.Errorf("%s:\n%s", file, got)
		}
	}
}

func TestDurations(t *testing.T) {
	for s, want := range map[string]int64{"90": 90, "1h30m": 5400, "1.5 h": 5400, "PT1H30M": 5400, "P1DT2S": 86402,
		"1-02:03:04": 93784, "1-02:03": 93780, "26:03:04": 93784, "1 day, 2:03:04": 93784, "2d": 172800} {
		if got, err := parseDuration(s, second); err != nil || got != want*second {
			t.Errorf("%s: %d ns, %v; want %d s", s, got, err, want)
		}
	}
	for _, s := range []string{"1h30", "1:30", "P1M", "1-2", "-1:00:00", "1:2:3:4", "1.02:03:04", "5 months", "99999d", "pt"} {
		if got, err := parseDuration(s, second); err == nil {
			t.Errorf("%s: %d ns, want an error", s, got)
		}
	}
}

func TestHintsOfListsAreValid(t *testing.T) {
	for slot, name := range slotNames {
		if d := newDraft(1); formAt(slot) == list && (listExamples[name] == "" || d.put(lookup(), slot, listExamples[name]) != nil) {
			t.Errorf("%s needs a valid item in listExamples", name)
		}
	}
}

func TestHashSetFindsRepeatsAfterGrowing(t *testing.T) {
	var s hashSet
	for i := range uint64(20_000) {
		if s.add(rng.ID2(i%10_000, 0)) != (i < 10_000) {
			t.Fatalf("wrong answer for value %d", i)
		}
	}
}

// FuzzLogs reaches every format through its content.
func FuzzLogs(f *testing.F) {
	data, err := os.ReadFile("testdata/logs")
	if err != nil {
		f.Fatal(err)
	}
	for _, m := range regexp.MustCompile(`(?ms)^read[^\n]*\n(.*?)^----$`).FindAllSubmatch(data, -1) {
		f.Add(m[1])
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if looksLikeKubernetes(data) {
			return // package kube has its own targets
		}
		if tr := checkInput(t, data, ""); tr != nil {
			checkRowsAddUp(t, tr, len(tr.Jobs))
		}
	})
}
