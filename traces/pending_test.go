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
