package traces

import (
	"fmt"
	"strings"
	"testing"
)

func TestManyPendingJobsAreNoted(t *testing.T) {
	rows := func(first, n int, rest string) (log string) {
		for id := first; id < first+n; id++ {
			log += fmt.Sprintf("j%d,%[1]d,%s\n", id, rest)
		}
		return log
	}
	const header, ran, waits = "id,submit_s,start_s,end_s,gpus,state\n", "5000,5100,1,DONE", ",,1,PENDING"
	for name, c := range map[string]struct {
		log  string
		want bool
	}{
		"many":        {rows(0, 100, ran) + rows(100, 20, waits), true},
		"few":         {rows(0, 100, ran) + rows(100, 19, waits), false},
		"a low share": {rows(0, 1100, ran) + rows(1100, 20, waits), false},
		"cancelled":   {rows(0, 100, ran) + rows(100, 20, ",,1,CANCELLED"), false},
		"run later":   {rows(0, 100, ran) + rows(100, 20, waits) + rows(100, 20, ran), false},
	} {
		warnings := strings.Join(mustReadFiles(t, header+c.log).Warnings, "\n")
		if strings.Contains(warnings, "20 jobs were still pending") != c.want {
			t.Errorf("%s: %s", name, warnings)
		}
	}
}

func TestManyJobsThatWereCancelledAfterALongWaitAreNoted(t *testing.T) {
	for end, want := range map[string]bool{"01:00": true, "00:59": false} {
		log := "JobID|Submit|Start|End|State|ReqTRES|AllocTRES\n"
		for id := range 20 {
			log += fmt.Sprintf("%d|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T05:00:00|COMPLETED|gres/gpu=1|gres/gpu=1\n", 100+id)
			log += fmt.Sprintf("%d|2026-03-02T00:00:00|None|2026-03-02T%s:00|CANCELLED by 1|gres/gpu=1|\n", 200+id, end)
		}
		warnings := strings.Join(mustReadFiles(t, log).Warnings, "\n")
		if strings.Contains(warnings, "20 jobs were cancelled") != want {
			t.Errorf("cancelled at %s: %s", end, warnings)
		}
	}
}
