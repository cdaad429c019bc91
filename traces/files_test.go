package traces

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
)

func readFiles(o Options, texts ...string) (*Trace, error) {
	for i, text := range texts[1:] {
		o.More = append(o.More, File{fmt.Sprint("t", i+2), strings.NewReader(text)})
	}
	return Read(strings.NewReader(texts[0]), "t1", "", o)
}

func mustReadFiles(t *testing.T, texts ...string) *Trace {
	t.Helper()
	tr, err := readFiles(Options{}, texts...)
	if err != nil {
		t.Fatal(err)
	}
	return tr
}

func TestOnlyRepeatedRecordsAreLeftOut(t *testing.T) {
	for name, c := range map[string]struct {
		log  string
		jobs int
	}{
		"a copy":            {header + "a,0,5,1\na,0,5,1\n", 1},
		"another notation":  {header + "7,0,5,1\n7.0,0.0,5s,1\n", 1},
		"a later retry":     {header + "a,0,5,1\na,9,5,1\n", 2},
		"a longer retry":    {header + "a,0,5,1\na,0,6,1\n", 2},
		"a later start":     {"id,submit_s,start_s,end_s,gpus\na,0,0,5,1\na,0,5,10,1\n", 2},
		"no id":             {"submit_s,duration_s,gpus\n0,5,1\n0,5,1\n", 2},
		"only a name":       {"job_name,submit_s,duration_s,gpus\na,0,5,1\na,0,5,1\n", 2},
		"tasks of an array": {"id,task,submit_s,duration_s,gpus\na,1,0,5,1\na,2,0,5,1\n", 2},
		"a converted log":   {"id,row,submit_seconds,duration_seconds,gpus\na,1,0,5,1\na,2,0,5,1\n", 2},
	} {
		if got := len(mustReadFiles(t, c.log).Jobs); got != c.jobs {
			t.Errorf("%s: %d jobs, want %d", name, got, c.jobs)
		}
	}
}

func TestFilesWithoutIDsAreAddedUpWithAWarning(t *testing.T) {
	const log = "submit,duration_s,gpus\n2026-03-01 08:00,5,1\n"
	if tr := mustReadFiles(t, log, log); len(tr.Jobs) != 2 || !tr.warnings.Has("overlapping-files") {
		t.Errorf("%d jobs, warnings %q", len(tr.Jobs), tr.Warnings)
	}
}

func TestEachFileHasItsOwnColumnsAndErrors(t *testing.T) {
	const first = header + "a,0,5,1\n"
	if j := mustReadFiles(t, first, "GPUs;Runtime (min);submit_s;Job\n4;2;9;b\n").Jobs[1]; j.GPUs != 4 || j.Duration != 2*minute {
		t.Errorf("the second job is %+v", j)
	}
	for second, want := range map[string]string{
		header + "b,9,5,1\nc,9,x,1\n":          "t2:3:5: duration_seconds",
		"id,submit_s,gpus\nb,9,1\n":            "t2:1:1: duration_seconds: missing column",
		"id,submit_s,duration,gpus\nb,9,5,1\n": "t2:1:13: duration: the unit is ambiguous",
	} {
		if _, err := readFiles(Options{}, first, second, header+"z,99,5,1\n"); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestLimitsApplyToAllFilesTogether(t *testing.T) {
	first, second := header+"a,0,5,1\nb,1,5,1\n", header+"c,2,5,1\nd,3,5,1\n"
	for limit, value := range map[*limits.Limit]int64{limits.Jobs: 3, limits.InputBytes: int64(len(first)) + 1} {
		t.Run(fmt.Sprint(value), func(t *testing.T) {
			defer limit.Set(limit.Max())
			limit.Set(value)
			mustReadFiles(t, first)
			if _, err := readFiles(Options{}, first, second); err == nil || !strings.Contains(err.Error(), limit.Exceeded().Error()) {
				t.Errorf("got %v, want %v", err, limit.Exceeded())
			}
		})
	}
}

func TestAFileTakesTheNotationOfTheOthers(t *testing.T) {
	const header = "id;submit;duration_s;gpus\n"
	const open, dayFirst, monthFirst = header + "a;02/03/2026;1,500;1\n", header + "b;13/03/2026;2,5;1\n", header + "c;03/14/2026;2;1\n"
	for _, files := range [][]string{{open, dayFirst}, {dayFirst, open}} {
		if jobs := mustReadFiles(t, files...).Jobs; jobs[0].Duration != 3*second/2 || jobs[1].Submit != 11*day {
			t.Errorf("got %+v", jobs)
		}
	}
	if _, err := readFiles(Options{}, open, dayFirst, monthFirst); err == nil || !strings.HasPrefix(err.Error(), `t1:2:3: submit: "02/03/2026" is ambiguous`) {
		t.Errorf("files that disagree: got %v", err)
	}
}

func TestRisingIDsShowThatFilesShareAClock(t *testing.T) {
	for second, want := range map[string]bool{"2,1,5,1\n4,99,5,1\n": false, "4,1,5,1\n5,99,5,1\n": true} {
		if tr := mustReadFiles(t, header+"1,0,5,1\n3,90,5,1\n", header+second); tr.warnings.Has("overlapping-files") != want {
			t.Errorf("%q: warnings %q", second, tr.Warnings)
		}
	}
}

func TestFilesThatEachCountFromZeroAreOverlaid(t *testing.T) {
	const month = header + "z,10,5,1\ny,2000,5,1\n"
	for name, c := range map[string]struct {
		other string
		want  bool
	}{
		"another month":            {"b,20,5,1\na,2010,5,1\n", true},
		"a week that begins first": {"b,0,5,1\na,500,5,1\n", true},
		"a week that begins later": {"b,20,5,1\na,500,5,1\n", true},
		"the next month":           {"b,1990,5,1\na,4000,5,1\n", false},
		"an overlapping export":    {"z,10,5,1\na,4000,5,1\n", false},
	} {
		if got := mustReadFiles(t, month, header+c.other).Coverage().OverlaysFiles; got != c.want {
			t.Errorf("%s: overlaid = %v, want %v", name, got, c.want)
		}
	}
}
