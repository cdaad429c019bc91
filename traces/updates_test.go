package traces

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

// exportAt lists the jobs since an hour as they are at another. One comes each hour, waits for 2 and runs for 10.
func exportAt(layout string, since, now int) (rows []string) {
	date := func(h int) string {
		if h > now {
			return ""
		}
		return time.Date(2026, 3, 1, h, 0, 0, 0, time.UTC).Format("2006-01-02T15:04:05")
	}
	for i := max(0, since-12); i <= now; i++ {
		state := "COMPLETED"
		if i+2 > now {
			state = "PENDING"
		} else if i+12 > now {
			state = "RUNNING"
		}
		rows = append(rows, fmt.Sprintf(layout, i+1, date(i), date(i+2), date(i+12), state, 3600*min(10, max(0, now-i-2))))
	}
	return rows
}

func TestAJobThatSpansExportsCountsOnce(t *testing.T) {
	for header, layout := range map[string]string{
		"JobID|Submit|Start|End|State|ElapsedRaw|AllocTRES\n": "%d|%s|%s|%s|%s|%d|node=1,gres/gpu=1\n",
		"id,submit,start,end,gpus\n":                          "%d,%s,%s,%[4]s,1\n",
		"id,submit,start,end,duration_s,gpus\n":               "%d,%s,%s,%s,%[6]d,1\n",
		"id,submit,state,duration_s,gpus\n":                   "%d,%s,%[5]s,%d,1\n",
	} {
		for _, newestFirst := range []bool{false, true} {
			export := func(since, now int) string {
				rows := exportAt(layout, since, now)
				if newestFirst {
					slices.Reverse(rows)
				}
				return header + strings.Join(rows, "")
			}
			want := mustReadFiles(t, export(0, 40))
			got := mustReadFiles(t, export(20, 35), export(0, 15), export(35, 40), export(15, 20))
			if newestFirst { // outdated rows that are left out still take a number
				for _, tr := range []*Trace{got, want} {
					for i := range tr.Jobs {
						tr.Jobs[i].Row = 0
					}
				}
			}
			if !reflect.DeepEqual(got.Jobs, want.Jobs) {
				t.Errorf("%q, newest first %v: the %d jobs of the exports differ from the %d of the log", header, newestFirst, len(got.Jobs), len(want.Jobs))
			}
		}
	}
}

func TestAnUpdateMaySpellItsDateDifferently(t *testing.T) {
	const header = "id,submit,state,duration_s,gpus\n"
	tr := mustReadFiles(t, header+"a,2026-03-01 08:00,RUNNING,3,1\n", header+"a,2026-03-01T08:00:00,DONE,5,1\n")
	if len(tr.Jobs) != 1 || tr.Jobs[0].Duration != 5*second {
		t.Errorf("got %+v, want one job of 5 s", tr.Jobs)
	}
}

func TestJoinedExportsAreSuspected(t *testing.T) {
	for state, want := range map[string]int{"RUNNING": 1, "FAILED": 0} {
		tr := mustReadFiles(t, "id,submit_s,state,duration_s,gpus\na,0,"+state+",3,1\na,0,DONE,5,1\n")
		if len(tr.Suspicious) != want {
			t.Errorf("after a row that is %s: %v, want %d suspicions", state, tr.Suspicious, want)
		}
	}
}

func TestARunningRetryStays(t *testing.T) {
	const first = "id,submit_s,state,duration_s,gpus\na,0,FAILED,5,1\n"
	if got := len(mustReadFiles(t, first, first+"a,0,RUNNING,3,1\n").Jobs); got != 2 {
		t.Errorf("%d jobs, want 2", got)
	}
}

func TestExportsWithOtherColumnsOverlap(t *testing.T) {
	tr := mustReadFiles(t, header+"a,0,5,1\nb,1,5,1\n", "id,submit_s,duration_s,gpus,user,task\nb,1,5,1,u,1\nc,2,5,1,u,1\nc,2,5,1,u,2\n")
	if len(tr.Jobs) != 4 {
		t.Errorf("%d jobs, want a, b and both tasks of c", len(tr.Jobs))
	}
}
