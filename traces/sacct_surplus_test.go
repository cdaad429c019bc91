package traces

import (
	"fmt"
	"strings"
	"testing"
)

func TestGPUsBeyondARequestAreNoted(t *testing.T) {
	for _, c := range []struct {
		jobs    int
		request string
		want    bool
	}{{100, "gres/gpu=4", true}, {99, "gres/gpu=4", false}, {100, "gres/gpu=15", false}, {100, "cpu=1", false}} {
		log := "JobID|Submit|Start|End|State|ReqTRES|AllocTRES\n"
		for id := range c.jobs {
			log += fmt.Sprintf("%d|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T05:00:00|COMPLETED|%s|gres/gpu=16\n", 100+id, c.request)
		}

		warnings := strings.Join(mustReadFiles(t, log).Warnings, "\n")
		if strings.Contains(warnings, "beyond their requests") != c.want || c.want && !strings.Contains(warnings, "held 75%") {
			t.Errorf("%+v: %s", c, warnings)
		}
	}
}
