package traces

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
	"time"
)

// BenchmarkRows reads logs of 100,000 jobs. Run it with -cpu 1. x-tenth is the time against that of a tenth of the
// rows, and should stay under 12.
func BenchmarkRows(b *testing.B) {
	const n = 100_000
	for _, c := range []struct{ name, header, row string }{
		{"csv", "id,submit_seconds,duration_seconds,gpus,tenant\n", "job-%d,%[1]d,%d.5,8,vision\n"},
		{"csv-dates", "job_id,submit,start,end,gpus,nodes,user\n", "%d,%[3]s,%[3]s,%s,16,2,ann\n"},
		{"unsorted-dates", "job_id,submit,start,end,gpus,nodes,user\n", "%d,%[3]s,%[3]s,%s,16,2,ann\n"},
		{"requests", "id,submit_seconds,duration_seconds,gpus,cpus,memory,labels\n", "%d,%[1]d,%d,8,32,%[1]dM,new\n"},
		{"pbs", "", "03/02/2026 00:00:00;E;%d.a;user=ann qtime=1700%06[1]d start=1700%06[1]d Resource_List.select=2:ncpus=8:ngpus=4 end=1701%06d\n"},
		{"swf", "; Version: 2\n", "%7d %8[1]d 10 %d 128 -1 -1 128 14400 1200000 1 3 3 -1 1 -1 -1 -1\n"},
		{"sacct", "JobID|Account|State|Submit|Start|End|Timelimit|AllocTRES\n",
			"%d|vision|COMPLETED|%[3]s|%[3]s|%s|1-00:00:00|cpu=32,gres/gpu=8,mem=256G,node=2\n"},
	} {
		b.Run(c.name, func(b *testing.B) {
			date := func(s int) string { return time.Unix(int64(s)+1.7e9, 0).UTC().Format(time.DateTime) }
			log := []byte(c.header)
			var tenth []byte
			for i := range n {
				if i == n/10 {
					tenth = log
				}
				if strings.HasPrefix(c.name, "unsorted") {
					i = i * 61_803 % n
				}
				log = fmt.Appendf(log, c.row, i, i%9973, date(i), date(i+i%9973))
			}
			timeOf := func(log []byte, jobs int) float64 {
				start := time.Now()
				if t, err := Read(bytes.NewReader(log), "log", "", Options{SortRows: true}); err != nil || len(t.Jobs) != jobs {
					b.Fatal(err)
				}
				return time.Since(start).Seconds()
			}

			var ofTenths float64
			for b.Loop() {
				timeOf(log, n)
				b.StopTimer()
				for range 10 {
					ofTenths += timeOf(tenth, n/10) / 10
				}
				b.StartTimer()
			}
			b.ReportMetric(float64(n*b.N)/b.Elapsed().Seconds(), "rows/s")
			b.ReportMetric(b.Elapsed().Seconds()/ofTenths, "x-tenth")
		})
	}
}
