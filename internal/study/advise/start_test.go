package advise

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Queue a has pairs of jobs, of which one waits for quota. Queue b ends the log with a job of some hours.
func TestAnAdviceIsTriedWithTheOtherStart(t *testing.T) {
	for _, c := range []struct {
		start     string
		hours     int
		want      string
		isInDoubt bool
	}{
		{"empty", 1, "", false},
		{"empty", 100, "with a busy one, it helps too: ", false},
		{"empty", 1000, "with a busy one, the work delay goes from ", true},
		{"warm", 1, "", false},
		{"warm", 300, "This assumes a busy start. In the whole log with an empty one, ", true},
	} {
		log := "submit_seconds,duration_seconds,gpus,queue\n"
		for i := range 60 {
			log += strings.Repeat(fmt.Sprintf("%d,3600,8,a\n", i*3*3600), 2)
		}
		log += fmt.Sprintf("%d,%d,8,b\n", 180*3600, c.hours*3600)
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		a := find(t, ask(parse(t, twoQueues+"workload: {trace: log.csv, start: "+c.start+"}"), dir, "gang-topology", "reclaim"))
		notes := notice.List(a.Findings).Only(notice.OtherStart, notice.LateWork)
		got := strings.Join(notes.Sentences(), " ")
		isInDoubt := len(notes.Where(notice.Note.InHeadline)) > 0
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") || isInDoubt != c.isInDoubt {
			t.Errorf("%+v: got %q, in the headline: %v", c, got, isInDoubt)
		}
	}
}

func TestAdviceThatIsATradeOffWithTheOtherStartIsNotToBeActedOn(t *testing.T) {
	withDelays := func(workMinutes, jobMinutes float64) *trial {
		values := metrics.Values{{Name: metrics.WorkDelay, Number: 60 * workMinutes}, {Name: metrics.JobDelay, Number: 60 * jobMinutes}}
		return &trial{run: metrics.Run{Metrics: values}}
	}
	for jobMinutes, want := range map[float64]bool{60: false, 150: true} {
		a := &Answer{Verdict: Change, otherStart: &otherStart{today: withDelays(240, 80), advised: withDelays(160, jobMinutes)}}
		if a.startDecides() != want {
			t.Errorf("with a job delay of %v minutes: %v", jobMinutes, !want)
		}
	}
}
