package traces

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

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

// randomRows draws a log with simultaneous submissions and jobs that never started.
func randomRows(rnd *rand.Rand, layout string) (rows []string) {
	at := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	date := func(minutes int) string {
		return at.Add(time.Duration(minutes) * time.Minute).Format("2006-01-02T15:04:05")
	}
	for id := range 20 + rnd.IntN(300) {
		at = at.Add(time.Duration(rnd.IntN(3)) * time.Hour)
		start, end := date(rnd.IntN(30)), date(31+rnd.IntN(500))
		if rnd.IntN(10) == 0 {
			start, end = "", ""
		}
		rows = append(rows, fmt.Sprintf(layout, id+1, date(0), start, end, 1+rnd.IntN(8)))
	}
	return rows
}

func TestOverlappingFilesInAnyOrderAreTheWholeLog(t *testing.T) {
	for header, layout := range map[string]string{
		"job_id,submit,start,end,gpus\n":           "%d,%s,%s,%s,%d\n",
		"JobID|Submit|Start|End|AllocTRES|State\n": "%d|%s|%s|%s|node=1,gres/gpu=%d|COMPLETED\n",
		"": `{"id":%d,"submit":%q,"start":%q,"end":%q,"gpus":%d}` + "\n",
	} {
		for seed := range uint64(30) {
			rnd := rand.New(rand.NewPCG(seed, 0))
			rows := randomRows(rnd, layout)
			if seed%3 == 0 {
				slices.Reverse(rows)
			}
			var files []string
			for from := 0; from < len(rows); {
				to := min(len(rows), from+5+rnd.IntN(len(rows)/2))
				files = append(files, header+strings.Join(rows[max(0, from-rnd.IntN(30)):to], ""))
				from = to
			}
			rnd.Shuffle(len(files), reflect.Swapper(files))
			want, got := mustReadFiles(t, header+strings.Join(rows, "")), mustReadFiles(t, files...)
			if !reflect.DeepEqual(got.Jobs, want.Jobs) || got.Origin != want.Origin {
				t.Errorf("%q, seed %d: the %d jobs of the files differ from the %d of the log", header, seed, len(got.Jobs), len(want.Jobs))
			}
		}
	}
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

func TestTasksUnderTheIDOfTheirArrayStay(t *testing.T) {
	const log = "id,submit_s,start_s,end_s,gpus\na,0,1,9,1\na,0,2,9,1\na,0,1,9,1\na,0,2,9,1\n"
	for _, files := range [][]string{{log}, {log, log}} {
		if got := len(mustReadFiles(t, files...).Jobs); got != 4 {
			t.Errorf("%d files have %d jobs, want 4", len(files), got)
		}
	}
}
