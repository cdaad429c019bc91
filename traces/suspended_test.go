package traces

import "testing"

func TestASuspensionExplainsAShorterElapsedTime(t *testing.T) {
	for suspended, wantSuspicions := range map[string]int{"1-00:00:00": 0, "00:00:00": 1} {
		log := "JobID|Submit|Start|End|Elapsed|Suspended|AllocTRES\n" +
			"1|2026-03-02T08:00:00|2026-03-02T08:00:00|2026-03-03T10:00:00|02:00:00|" + suspended + "|cpu=1,node=1,gres/gpu=1\n"
		if got := mustRead(t, log, "").Suspicious; len(got) != wantSuspicions {
			t.Errorf("suspended for %s: suspicions = %v, want %d", suspended, got, wantSuspicions)
		}
	}
}
