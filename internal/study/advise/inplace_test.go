package advise

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/record"
)

// Each day a heavy user takes the node for three times four hours. By fair share, the light user's jobs wait for only one of those.
func TestFairShareIsNotAdvisedIfTheRecordedWaitsShowIt(t *testing.T) {
	for lightWait, isOn := range map[int]bool{13400: true, 42200: false} {
		log := "submit_seconds,duration_seconds,gpus,tenant,user,recorded_wait_seconds\n"
		for day := range 20 {
			for k := range 3 {
				log += fmt.Sprintf("%d,14400,8,heavy,heavy,%d\n", day*86400+100*k, 14400*k)
			}
			for k := range 6 {
				log += fmt.Sprintf("%d,60,8,light,light,%d\n", day*86400+1000+100*k, lightWait)
			}
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		q := ask(parse(t, "cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {trace: jobs.csv, start: empty}\n"), dir, "backfill")
		q.AcceptLoad = true
		a := find(t, q)
		isRefused := slices.Contains(a.Untried, Untried{FairShare, string(fairShareSeemsOn)})
		if isRefused != isOn || a.advises(FairShare) == isOn {
			t.Errorf("after waits of %d s, the advice is %q, without %v", lightWait, NamesOf(a.Changes), a.Untried)
		}

		required, err := a.With(t.Context(), q, FairShare)
		if err != nil || !required.advises(FairShare) {
			t.Errorf("after waits of %d s, fair share cannot be required: %v", lightWait, err)
		}
	}
}

// adviceOnPairs is that for some nodes and two jobs a day, of one node and two hours each. The second is recorded to wait for the first.
func adviceOnPairs(t *testing.T, hosts int) *Answer {
	t.Helper()
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 60 {
		log += fmt.Sprintf("%d,2,8,0\n%[1]d,2,8,7200\n", 24*day)
		log += fmt.Sprintf("%d,1,%d,0\n", 24*day+12, 8*hosts) // shows that all nodes are in service
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	cluster := fmt.Sprintf("cluster: {synthetic: {hosts: %d, gpus: 8}}\n", hosts)
	q := ask(parse(t, cluster+"workload: {trace: jobs.csv, start: empty}\n"), dir, "backfill")
	q.AcceptLoad = true
	return find(t, q)
}

func TestTheCauseOfWaitsThatNoTrialHasLeads(t *testing.T) {
	a := adviceOnPairs(t, 4)
	const want = "Look up why jobs waited while GPUs were free, as job job-23 did for 2.0h: without that cause, the p95 wait of 2.0h would be about 0s."
	if headline := a.brief().Headline; !slices.Equal(headline, []string{want}) || a.Sentences[0] != want {
		t.Errorf("the headline is %q, and the answer %q", headline, a.Sentences)
	}
}

func TestNodesAreNamedOnlyIfTheRealJobsLackedThem(t *testing.T) {
	a := adviceOnPairs(t, 1)
	if !a.leavesOnlyNodes() {
		t.Error("jobs that waited for the only node do not lack nodes")
	}

	a.missedWaiting = &metrics.RecordedWaiting{NodesShare: 0.45, OtherShare: 0.4}
	if a.leavesOnlyNodes() {
		t.Error("nodes are named although the replay lacks the real waiting")
	}
}

func TestTheLogCanShowThatUnknownLimitsHardlyMatter(t *testing.T) {
	for _, c := range []struct {
		hosts       int // one is full while jobs wait
		match       record.Match
		wantRefusal bool
	}{{4, record.Good, false}, {4, record.Fair, true}, {1, record.Fair, false}} {
		a := adviceOnPairs(t, c.hosts)
		a.Limits, a.Match, a.missedWaiting = record.LimitsUnknown, c.match, nil
		if a.LacksLimits() != c.wantRefusal {
			t.Errorf("%+v does not hold", c)
		}
	}
}

// A heavy user asks for more than the node has. Fair share lets the light user's jobs pass, and the work waits as long.
func TestAnOverloadLeadsOverAdviceThatOnlyChangesWhoWaits(t *testing.T) {
	for jobsADay, want := range map[int]bool{3: false, 7: true} {
		log := "submit_seconds,duration_seconds,gpus,tenant\n"
		for day := range 20 {
			log += strings.Repeat(fmt.Sprintf("%d,14400,8,heavy\n", day*86400), jobsADay)
			log += strings.Repeat(fmt.Sprintf("%d,60,8,light\n", day*86400+1000), 6)
		}
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}

		q := ask(parse(t, "cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {trace: jobs.csv, start: empty}\n"), dir, "backfill")
		q.AcceptLoad = true
		a := find(t, q)
		if headline := a.brief().Headline; !a.advises(FairShare) || a.notes.Has(notice.Overloaded) != want {
			t.Errorf("%d jobs a day: %q", jobsADay, headline)
		}
	}
}

func TestACauseOfRealWaitsHoldsIfTheLogIsTooShortForSettings(t *testing.T) {
	mean := record.MetricOf("mean")
	a := &Answer{Verdict: TooShort, Record: &record.Record{Recorded: map[string]float64{mean: 9000}, Simulated: map[string]float64{mean: 60}}}
	if a.evidenceNotes().OfWeight(notice.StopsAnswer) == nil {
		t.Error("a short log without a cause has an answer")
	}

	a.missedWaiting = &metrics.RecordedWaiting{OtherShare: 1, OtherCause: metrics.WaitedForOutages}
	if stops := a.evidenceNotes().OfWeight(notice.StopsAnswer); stops != nil {
		t.Error(stops)
	}
}

func TestABurstLeadsIfNoSettingHelps(t *testing.T) {
	a := adviceOnPairs(t, 1)
	a.Burst = &metrics.RecordedBurst{User: "a", Jobs: 90, Share: 0.8}
	a.conclude()
	if headline := a.brief().Headline; len(headline) != 1 || !strings.HasPrefix(headline[0], "Do not buy nodes for one burst") || a.Sentences[0] != headline[0] {
		t.Errorf("the headline is %q, and the answer %q", headline, a.Sentences)
	}
}

// Each day, a job of another user waits on an idle cluster until the evening.
func TestADailyRuleFollowsAChange(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,user\n"
	for day := range 30 {
		log += fmt.Sprintf("%d,1,8,43200,u%[1]d\n%d,1,32,0,b\n", 24*day+6, 24*day+2)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	a := find(t, ask(parse(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nworkload: {trace: jobs.csv, start: empty}\n"), dir, "backfill"))
	a.Verdict = Change
	if got := a.lesserCauseNotes().Sentences(); len(got) != 1 || !strings.HasPrefix(got[0], "Also review the daily rule") {
		t.Errorf("%q", got)
	}
}
