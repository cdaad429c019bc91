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
	for name, c := range map[string]struct {
		ran          int
		end, request string
		want         bool
	}{
		"many":         {20, "01:00", "gres/gpu=1,node=1", true},
		"a short wait": {20, "00:59", "gres/gpu=1", false},
		"no GPUs":      {20, "01:00", "cpu=1", false},
		"a low share":  {500, "01:00", "gres/gpu=1", false},
	} {
		log := "JobID|Submit|Start|End|State|ReqTRES|AllocTRES\n"
		for id := range c.ran {
			log += fmt.Sprintf("%d|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T05:00:00|COMPLETED|gres/gpu=1|gres/gpu=1\n", 100+id)
		}
		for id := range 20 {
			log += fmt.Sprintf("%d|2026-03-02T00:00:00|None|2026-03-02T%s:00|CANCELLED by 1|%s|\n", 900+id, c.end, c.request)
		}
		warnings := strings.Join(mustReadFiles(t, log).Warnings, "\n")
		if strings.Contains(warnings, "20 jobs were cancelled") != c.want {
			t.Errorf("%s: %s", name, warnings)
		}
	}
}
