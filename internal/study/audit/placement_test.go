package audit

import "testing"

// Each turn has a job of one node on an empty cluster, and another beside three small ones, which spreading would put on all three nodes.
func TestPromptLargeJobsRefuteSpreading(t *testing.T) {
	for name, c := range map[string]struct {
		turns, promptAlone, promptBeside int
		want                             bool
	}{
		"packed":               {60, 60, 60, true},
		"spread":               {60, 60, 0, false},
		"often lucky":          {60, 60, 30, false},
		"packed, with a limit": {60, 30, 30, true},
		"too few jobs":         {10, 10, 10, false},
		"nearly all held":      {200, 30, 30, false},
	} {
		log := Log{GPUs: 12_000, PerNode: 4000}
		for turn := range c.turns {
			at := 11 * float64(turn)
			large := func(submit float64, promptTurns int) Job {
				j := jobOf("", 4, submit, submit, submit+3)
				j.Pods = 1
				if turn >= promptTurns {
					j.Start += 2 * hour
				}
				return j
			}
			small := jobOf("", 1, at+4, at+4, at+7)
			log.Jobs = append(log.Jobs, large(at, c.promptAlone), small, small, small, large(at+5, c.promptBeside))
		}
		if got := Of(log).RefutesSpreading(); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
