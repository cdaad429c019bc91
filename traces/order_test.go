package traces

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

// A loggedRun is one row of a random log. Its times are hours.
type loggedRun struct {
	id, user, gpus     int
	submit, start, end int
	state              string
}

// randomRuns draws simultaneous submissions, retries, and jobs that never start or end.
func randomRuns(rnd *rand.Rand) (runs []loggedRun, lastHour int) {
	for id := range 20 + rnd.IntN(100) {
		lastHour += 5 * rnd.IntN(3)
		r := loggedRun{id: id + 1, user: rnd.IntN(4), gpus: 1 + rnd.IntN(8), submit: lastHour, state: "COMPLETED"}
		r.start = r.submit + rnd.IntN(9)
		r.end = r.start + 1 + rnd.IntN(40)
		switch rnd.IntN(10) {
		case 0:
			r.start, r.end = 1e6, 1e6
		case 1:
			first := r
			first.state = "NODE_FAIL"
			runs = append(runs, first)
			r.submit, r.start, r.end = r.end, r.end+1, r.end+9
		}
		runs = append(runs, r)
	}
	return runs, lastHour
}

// row is the run as an export shows it at an hour.
func (r loggedRun) row(layout string, now int) string {
	date := func(h int) string {
		if h > now {
			return ""
		}
		return time.Date(2026, 3, 1, h, 0, 0, 0, time.UTC).Format("2006-01-02T15:04:05")
	}
	if r.start > now {
		r.state = "PENDING"
	} else if r.end > now {
		r.state = "RUNNING"
	}
	elapsed := 3600 * max(0, min(now, r.end)-r.start)
	return fmt.Sprintf(layout, r.id, date(r.submit), date(r.start), date(r.end), r.state, elapsed, r.gpus, r.user)
}

var rowOrders = []func(a, b loggedRun) int{
	func(a, b loggedRun) int { return 0 }, // as shuffled
	func(a, b loggedRun) int { return a.user - b.user },
	func(a, b loggedRun) int { return a.end - b.end },
	func(a, b loggedRun) int { return b.submit - a.submit },
	bySubmissionAndID,
}

func bySubmissionAndID(a, b loggedRun) int { return cmp.Or(a.submit-b.submit, a.id-b.id) }

// rowsOf lists the runs that had not ended by one hour, as they are at another.
func rowsOf(runs []loggedRun, layout string, since, now int) (rows []string) {
	for _, r := range runs {
		if r.submit <= now && r.end >= since {
			rows = append(rows, r.row(layout, now))
		}
	}
	return rows
}

// overlapping cuts the range from 0 to n into parts, in random order.
func overlapping(rnd *rand.Rand, n int, part func(from, to int) []string) (parts []string) {
	for from := 0; from < n; {
		to := min(n, from+n/6+rnd.IntN(n/2))
		parts = append(parts, strings.Join(part(max(0, from-rnd.IntN(n/4)), to), ""))
		from = to
	}
	rnd.Shuffle(len(parts), reflect.Swapper(parts))
	return parts
}

func TestAnyOrderCutOrJoinGivesTheJobsOfTheSortedLog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for header, layout := range map[string]string{
		"JobID|Submit|Start|End|State|ElapsedRaw|AllocTRES|User\n": "%d|%s|%s|%s|%s|%d|node=1,gres/gpu=%d|u%d\n",
		"job_id,submit,start,end,gpus,user\n":                      "job-%d,%s,%s,%s,%[7]d,u%d\n",
		"id,submit,start,end,duration_s,gpus\n":                    "%d,%s,%s,%s,%[6]d,%d\n",
		"id,submit,state,duration_s,gpus\n":                        "%d,%s,%[5]s,%d,%d\n",
		"":                                                         `{"id":%d,"submit":%q,"start":%q,"end":%q,"gpus":%[7]d}` + "\n",
	} {
		for seed := range 2 * len(rowOrders) {
			rnd := rand.New(rand.NewPCG(uint64(seed), uint64(len(header))))
			runs, now := randomRuns(rnd)
			slices.SortFunc(runs, bySubmissionAndID)
			want := mustRead(t, header+strings.Join(rowsOf(runs, layout, 0, now), ""), "")
			check := func(name string, files ...string) {
				for i := range files {
					files[i] = header + files[i]
				}
				got, err := readFiles(Options{SortRows: true}, files...)
				if err != nil || !reflect.DeepEqual(got.Jobs, want.Jobs) || got.Origin != want.Origin {
					t.Errorf("%q, seed %d, %s: other jobs than in the sorted log; error %v", header, seed, name, err)
				}
			}

			rnd.Shuffle(len(runs), reflect.Swapper(runs))
			slices.SortStableFunc(runs, rowOrders[seed%len(rowOrders)])
			rows := rowsOf(runs, layout, 0, now)
			check("one file", strings.Join(rows, ""))
			for cut, parts := range map[string][]string{
				"cut by rows": overlapping(rnd, len(rows), func(from, to int) []string { return rows[from:to] }),
				"cut by time": overlapping(rnd, now, func(from, to int) []string { return rowsOf(runs, layout, from, to) }),
			} {
				check(cut+", joined", strings.Join(parts, ""))
				check(cut+", joined with headers", strings.Join(parts, header))
				check(cut, parts...)
			}
		}
	}
}

func TestWhichLogsKeepTheirRows(t *testing.T) {
	const late, early = "b,9,5,1\n", "a,0,5,1\n"
	for name, c := range map[string]struct {
		log                 string
		sortRows, reordered bool
		firstRow            int64
	}{
		"sorted":         {header + early + late, true, false, 1},
		"unsorted":       {header + late + early, true, true, 1},
		"not asked":      {header + late + early, false, false, 2},
		"a retry":        {header + late + early + "a,0,6,1\n", false, false, 2},
		"a repeated job": {header + late + early + late, false, true, 1},
		"no ids":         {"submit_s,duration_s,gpus\n9,5,1\n0,5,1\n", true, true, 1},
		"Philly":         {phillyHeader + "2017-09-04 10:00:00,1,1,1,vc\n2017-09-04 09:00:00,1,1,1,vc\n", true, true, 1},
	} {
		tr, err := readFiles(Options{SortRows: c.sortRows}, c.log)
		if err != nil {
			t.Fatal(err)
		}
		if tr.Jobs[0].Row != c.firstRow || tr.Reordered != c.reordered {
			t.Errorf("%s: the first job has row %d; reordered: %v", name, tr.Jobs[0].Row, tr.Reordered)
		}
	}
}

func TestCuttingAnUnsortedLogWithoutIDsChangesNoJob(t *testing.T) {
	for seed := range uint64(20) {
		rnd := rand.New(rand.NewPCG(seed, 0))
		var rows []string
		for i := range 60 {
			rows = append(rows, fmt.Sprintf("2017-09-04 %02d:00:00,%d,1,1,vc\n", rnd.IntN(24), i+1))
		}
		file := func(from, to int) string { return phillyHeader + strings.Join(rows[from:to], "") }
		want, err := readFiles(Options{SortRows: true}, file(0, 60))
		if err != nil {
			t.Fatal(err)
		}
		cut := 1 + rnd.IntN(39)
		if got := mustReadFiles(t, file(0, cut), file(cut, 40), file(40, 60)); !reflect.DeepEqual(got.Jobs, want.Jobs) {
			t.Errorf("seed %d: other jobs than in one file", seed)
		}
	}
}

func TestSimultaneousRowsWithoutIDsKeepTheirOrderAcrossACut(t *testing.T) {
	const header, first, second = "submit_s,duration_s,gpus\n", "0,5,1\n7,9,1\n", "7,3,1\n7,4,1\n"
	if got, want := mustReadFiles(t, header+second, header+first), mustReadFiles(t, header+first+second); !reflect.DeepEqual(got.Jobs, want.Jobs) {
		t.Errorf("got %+v", got.Jobs)
	}
}

func TestAnErrorInASortedRowHasItsPositionInTheFile(t *testing.T) {
	for log, want := range map[string]string{
		header + "b,9,5,1\na,0,5,x\n":                                 ":3:7:",
		header + "b,9,5,1\na , 0,5,x\n":                               ":3:9:",
		"; Version: 2\n1 0 -1 5 1 -1 -1 1 x -1 1 1 1 -1 1 -1 -1 -1\n": ":2:20:",
	} {
		if _, err := readFiles(Options{SortRows: true}, log); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", log, err, want)
		}
	}
}
