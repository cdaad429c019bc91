package steps

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/ranking"
)

const twoNodes = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, steps: true, `

// The second job of a pair waits for quota. A large job waits for the quota of two small ones, and once it may borrow,
// for their nodes, unless they are packed.
func TestBorrowingIsCombinedWithAStepThatHelpsOnlyThen(t *testing.T) {
	const pair = twoNodes + `today: gang, queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}],
  workload: {jobs: [{id: pair, queue: a, count: 2, gpus: 8, duration: 3h}`
	const fragmenting = `, {id: small, queue: a, count: 2, submit: 10h, gpus: 4, duration: 1h}, {id: large, queue: a, submit: 601m, gpus: 8, duration: 1h}`
	for more, isCombined := range map[string]bool{"": false, fragmenting: true} {
		d := compared(t, pair+more+"]}}", "")
		hasRow := strings.Contains(rowsIn(d), "borrowing, packing and borrowing")
		if hasRow != isCombined || slices.Contains(d.Recommendation.Changes, "packing") != isCombined {
			t.Errorf("the rows are %q, and the changes %q", rowsIn(d), d.Recommendation.Changes)
		}
	}
}

func TestSlurmGetsExactTimeLimitsToo(t *testing.T) {
	d := compared(t, twoNodes+`today: slurm, workload: {jobs: [{id: first, gpus: 8, duration: 10h},
  {id: large, submit: 1m, pods: 2, gpusPerPod: 8, duration: 1h}, {id: short, submit: 2m, gpus: 8, duration: 9h}]}}`, "")
	headline := d.Finding.Sentences[0]
	if !strings.Contains(rowsIn(d), "exact time limits, ") || !strings.HasPrefix(headline, "Keep the scheduler") {
		t.Errorf("the rows are %q, and the headline is %q", rowsIn(d), headline)
	}
}

// The short job fits before the reservation of the large one, which backfill knows only from a time limit.
func TestBackfillGetsExactTimeLimitsBeforeAWhatIfBeatsIt(t *testing.T) {
	d := compared(t, twoNodes+`today: backfill, workload: {jobs: [{id: first, gpus: 8, duration: 10h},
  {id: large, submit: 1m, pods: 2, gpusPerPod: 8, duration: 1h}, {id: short, submit: 2m, gpus: 8, duration: 9h}]}}`, "")
	conclusion := strings.Join(d.Finding.Sentences, " ")
	if !strings.Contains(rowsIn(d), "exact time limits, ") || !strings.HasPrefix(conclusion, "Keep the scheduler") {
		t.Errorf("the rows are %q, and the conclusion is %q", rowsIn(d), conclusion)
	}
	if strings.Contains(rowsIn(d), "Kueue (once)") {
		t.Errorf("a what-if that is far ahead has one replay: %s", rowsIn(d))
	}
	if !notice.List(d.Findings).Has(notice.DefaultTimeLimit) {
		t.Errorf("no warning says what today's scheduler assumes: %q", d.Warnings)
	}
}

// Every three hours, five jobs of an hour arrive for four nodes.
func TestALackOfGPUsGetsARunOnMoreNodes(t *testing.T) {
	log := "submit_seconds,duration_seconds,gpus\n"
	for i := range 100 {
		log += fmt.Sprintf("%d,3600,8\n", i/5*3*3600)
	}
	d := compared(t, `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 4, gpus: 8}}, steps: true, today: backfill,
  workload: {trace: log, start: empty}}`, log)
	if more := ranking.StepsIn(d.Finding).Facts().MoreNodes; more == nil || more.Added != 1 || more.WorkDelaySeconds > 1 {
		t.Errorf("more nodes = %+v, want one that ends the delay", more)
	}
}

// Each day a heavy user takes the node for three times four hours. By fair share, the light user's jobs wait for only one of those.
func TestFairShareGetsNoRowIfTheRecordedWaitsShowIt(t *testing.T) {
	for lightWait, want := range map[int]string{13400: "Fair share or a priority seems to be on", 42200: "turn on fair share"} {
		log := "submit_seconds,duration_seconds,gpus,tenant,user,recorded_wait_seconds\n"
		for day := range 20 {
			for k := range 3 {
				log += fmt.Sprintf("%d,14400,8,heavy,heavy,%d\n", day*86400+100*k, 14400*k)
			}
			for k := range 6 {
				log += fmt.Sprintf("%d,60,8,light,light,%d\n", day*86400+1000+100*k, lightWait)
			}
		}
		const site = `{apiVersion: gangplan/v1, kind: Scenario, cluster: {synthetic: {hosts: 1, gpus: 8}}, steps: true, today: backfill,
  workload: {trace: log, start: empty, logged: {policy: backfill}}`
		if whatIf := compared(t, site+", scale: {load: 1.1}}", log); whatIf.Recommendation.HasChanges() != (lightWait > 20000) {
			t.Errorf("after waits of %d s, a what-if has the rows %q", lightWait, rowsIn(whatIf))
		}

		d := compared(t, site+"}", log)
		conclusion := d.Recommendation.Action + strings.Join(notice.List(d.Findings).Sentences(), " ")
		if !strings.Contains(strings.ToLower(conclusion), strings.ToLower(want)) || d.Recommendation.HasChanges() != (lightWait > 20000) {
			t.Errorf("after waits of %d s, the rows are %q, and the conclusion is %q", lightWait, rowsIn(d), conclusion)
		}
	}
}
