package traces

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/coverage"
)

// gpuSecondsBefore takes a time of the file, in seconds.
func gpuSecondsBefore(tr *Trace, instant int64) (sum int64) {
	for i := range tr.Jobs {
		j := &tr.Jobs[i]
		start := (tr.Origin + j.Submit + j.RecordedWait.Or(0)) / second
		sum += milliGPUs(j) / 1000 * max(0, min(j.Duration/second, instant-start))
	}
	return sum
}

// A cutLayout writes a log. Its row takes the id, submission, start, end, wait, duration, GPUs, state and time so far.
type cutLayout struct{ header, row, blank string }

type cutJob struct{ submit, start, end, gpus int64 }

// exportAt returns the log as it was at an instant, and the last time that it shows.
func (l cutLayout) exportAt(jobs []cutJob, instant int64) (log string, last int64) {
	log = l.header
	known := func(at, value int64) string {
		if at > instant {
			return l.blank
		}
		last = max(last, at)
		return strconv.FormatInt(value, 10)
	}
	for i, j := range jobs {
		state := "COMPLETED"
		switch {
		case j.submit > instant:
			continue
		case j.start > instant:
			state = "PENDING"
		case j.end > instant:
			state = "RUNNING"
		}
		log += fmt.Sprintf(l.row+"\n", i+1, known(j.submit, j.submit), known(j.start, j.start), known(j.end, j.end),
			known(j.start, j.start-j.submit), known(j.end, j.end-j.start), j.gpus, state, max(0, min(j.end, instant)-j.start))
	}
	return log, last
}

func TestCuttingALogKeepsTheEarlierWork(t *testing.T) {
	const times, origin = "%[1]v,%v,%v,%v,%[7]v", 1_700_000_000
	for name, l := range map[string]cutLayout{
		"ends":      {"id,submit,start,end,gpus\n", times, ""},
		"any title": {"ticket,submit,start,end,gpus\n", times, "None"},
		"durations": {"id,submit,start,duration_s,gpus\n", "%[1]v,%v,%v,%[6]v,%v", "Unknown"},
		"waits":     {"id,submit,wait_s,duration_s,gpus,state\n", "%[1]v,%v,%[5]v,%v,%v,%v", ""},
		"jsonl":     {"", `{"id":%[1]v,"submit":%v,"start":%v,"end":%v,"gpus":%[7]v}`, "null"},
		"helios":    {"job_id,submit_time,start_time,end_time,gpu_num,state,vc,node_num\n", times + ",%v,a,1", ""},
		"sacct":     {"JobID|Submit|Start|End|AllocTRES|State\n", "%[1]v|%v|%v|%v|gres/gpu=%[7]v|%v", "Unknown"},
		"elapsed":   {"JobID|Submit|Start|End|AllocTRES|State|ElapsedRaw\n", "1_%[1]v|%v|%v|%v|gres/gpu=%[7]v|%v|%v", "Unknown"},
		"swf":       {"; Version: 2\n", "%[1]v %v %[5]v %v %v" + strings.Repeat(" -1", 13), "-1"},
		"openb":     {"name,creation_time,scheduled_time,deletion_time,num_gpu,gpu_milli,cpu_milli,memory_mib\n", times + ",1000,1,1", ""},
	} {
		t.Run(name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, 2))
			for range 20 {
				var jobs []cutJob
				for i := range int64(30) {
					submit := origin + 100*i
					start := submit + random.Int64N(300)
					jobs = append(jobs, cutJob{submit, start, start + 1 + random.Int64N(2000), 1 + random.Int64N(8)})
				}
				instant := origin + 600 + random.Int64N(4000)
				log, last := l.exportAt(jobs, instant)
				if name == "elapsed" { // the other layouts do not show when they were taken
					last = instant
				}
				var want int64
				for _, j := range jobs {
					want += j.gpus * max(0, min(j.end, last)-j.start)
				}
				older, _ := l.exportAt(jobs, instant-300)
				inputs := [][]string{{log}, {older, log}, {log + strings.TrimPrefix(older, l.header)}}
				if name == "openb" { // it is one published file
					inputs = inputs[:1]
				}
				for _, files := range inputs {
					got := gpuSecondsBefore(mustReadFiles(t, files...), 2*origin)
					if got != want {
						t.Fatalf("%d GPU-seconds, want %d, in\n%s", got, want, files)
					}
				}
			}
		})
	}
}

func TestWorkCountsOnce(t *testing.T) {
	const states = "id,submit_s,start_s,end_s,gpus,state\nz,0,0,100,1,DONE\n"
	const noIDs, titled = "submit_s,start_s,end_s,gpus\n", "x,submit_s,duration_s,gpus\n"
	for name, c := range map[string]struct {
		files []string
		want  int64
	}{
		"ended states":       {[]string{states + "a,0,0,,1,Failed\nb,0,0,,1,CANCELLED by 7\nc,0,0,,1,OUT_OF_MEMORY\n"}, 100},
		"an estimated start": {[]string{states + "a,0,10,,1,R\nb,0,900,,1,PENDING\n"}, 190},
		"restarted":          {[]string{states + "a,0,10,,1,R\n", states + "a,0,50,60,1,DONE\n"}, 110},
		"ended, without ids": {[]string{noIDs + "0,0,,1\n", noIDs + "0,0,10,1\n5,5,105,1\n"}, 110},
		"a unique column":    {[]string{titled + "a,0,1,1\na,0,1,1\nb,1,1,1\nc,2,1,1\n"}, 3},
		"a reused name":      {[]string{titled + "a,0,1,1\na,0,1,1\nb,1,1,1\nc,2,1,1\nc,3,1,1\n"}, 5},
		"a measurement":      {[]string{titled + "0.5,0,1,1\n0.5,0,1,1\n0.6,1,1,1\n0.7,2,1,1\n"}, 4},
		"tasks of PAI":       {[]string{"a,w,1,Running,10,,1,1,100,T4\na,p,1,Terminated,10,20,1,1,100,T4\nb,w,1,Terminated,50,60,1,1,100,T4\n"}, 110},
	} {
		got := gpuSecondsBefore(mustReadFiles(t, c.files...), 1e6)
		if got != c.want {
			t.Errorf("%s: %d GPU-seconds, want %d", name, got, c.want)
		}
	}
}

func TestBadRowsAreWeighedByTheirWork(t *testing.T) {
	good := "submit_s,start_s,end_s,gpus\n" + strings.Repeat("0,0,100,8\n", 10)
	for bad, want := range map[string]bool{
		",0,100,64\n": true, ",0,,64\n": true, "0,0,900,x\n": true, "0,0,x,64\n": true, strings.Repeat("0,0\n", 5): true,
		",0,100,8\n": false, "0,0\n": false, strings.Repeat(",0,1,1\n", 10): false,
	} {
		tr, err := readFiles(Options{SkipBadRows: true}, good+bad)
		if err != nil {
			t.Fatal(err)
		}
		if tr.Coverage().Lacks(coverage.Load) != want {
			t.Errorf("%q: holes %v, want one: %v", bad, tr.Coverage().Holes, want)
		}
	}
}
