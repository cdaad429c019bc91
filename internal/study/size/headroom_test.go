package size

import "testing"

// On five nodes, one wide job runs beside the small ones. On six, both run at once and shut those out.
func TestHeadroomIsArithmeticEvenIfItsSizeMissesTheTarget(t *testing.T) {
	f := parse(t, `cluster: {synthetic: {hosts: 4, gpus: 8}}
policies: [backfill]
workload:
  jobs:
  - {id: first, gpus: 24, duration: 10h}
  - {id: second, gpus: 24, duration: 10h, submit: 1m}
  - {id: small, count: 60, submit: 1h, submitEvery: 5m, gpus: 16, duration: 4m}`)
	q := askOf(t, f, []string{"nodes=3..20"}, "wait.p95_seconds<=30m")
	q.Headroom = 0.2

	_, result := findAnswer(t, q)
	if label(result.Answer) != "5" || label(result.Recommended) != "6" || !result.Notes.Has(HeadroomMisses) {
		t.Errorf("answer = %v, with headroom = %v and the notes %v, want 5, 6 and one on the miss", result.Answer, result.Recommended, result.Notes)
	}
}
