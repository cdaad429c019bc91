package advise

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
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
	if a.Answer().Lead() != answer.CauseLeads || !strings.Contains(a.Sentences[0], "Find out why jobs waited") {
		t.Errorf("the answer is %q", a.Sentences)
	}
}

func TestMoreNodesAreTriedOnlyForJobsThatLackThem(t *testing.T) {
	if more := adviceOnPairs(t, 1).MoreNodes; more == nil || more.Added != 1 || more.WorkDelaySeconds != 0 {
		t.Errorf("on one node: %+v", more)
	}
	if more := adviceOnPairs(t, 4).MoreNodes; more != nil {
		t.Errorf("on four nodes: %+v", more)
	}
}

func TestAStoredAdviceHasTheSameScreen(t *testing.T) {
	a := adviceOnPairs(t, 1)
	var stored Answer
	if err := json.Unmarshal(must(json.Marshal(a)), &stored); err != nil {
		t.Fatal(err)
	}
	if own, read := a.Answer().Screen(answer.Page), stored.Answer().Screen(answer.Page); !reflect.DeepEqual(own, read) {
		t.Errorf("got  %+v\nwant %+v", read, own)
	}
}

func TestTheLogCanShowThatUnknownLimitsHardlyMatter(t *testing.T) {
	for _, c := range []struct {
		hosts       int // one is full while jobs wait
		match       record.Match
		wantRefusal bool
	}{{4, record.Good, false}, {4, record.Fair, true}, {1, record.Fair, false}} {
		a := adviceOnPairs(t, c.hosts)
		a.Limits, a.Match, a.Check = record.LimitsUnknown, c.match, nil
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
		if headline := answer.Texts(a.brief().Sentences); !a.advises(FairShare) || (a.Answer().Lead() == answer.OverloadLeads) != want {
			t.Errorf("%d jobs a day: %q", jobsADay, headline)
		}
	}
}

func TestABurstLeadsIfNoSettingHelps(t *testing.T) {
	a := adviceOnPairs(t, 1)
	a.Burst = &metrics.RecordedBurst{User: "a", Jobs: 90, Share: 0.8}
	a.conclude()
	if headline := answer.Texts(a.brief().Sentences); !strings.Contains(headline[0], "buy no nodes for one burst") || !strings.HasPrefix(a.Sentences[0], headline[0]) {
		t.Errorf("the headline is %q, and the answer %q", headline, a.Sentences)
	}
}

// Three jobs a day queue for the one node of h100. Of two more nodes in today's mix, only one would serve them.
func TestMoreNodesAreOfTheModelThatIsShort(t *testing.T) {
	log := "submit_seconds,duration_seconds,gpus,gpu_models\n"
	for day := range 28 {
		log += fmt.Sprintf("%d,21600,8,h100\n%[1]d,21600,8,h100\n%[1]d,21600,8,h100\n%[1]d,3600,8,a100\n", day*86400)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	const cluster = "cluster: {nodes: [{name: h, gpus: 8, gpuModel: h100}, {name: a, count: 7, gpus: 8, gpuModel: a100}]}\n"
	q := ask(parse(t, cluster+"workload: {trace: jobs.csv, start: empty}\n"), dir, "backfill")
	q.AcceptLoad = true

	more := find(t, q).MoreNodes
	if more == nil || more.Added != 2 || more.IsMix || more.WorkDelaySeconds != 0 {
		t.Errorf("more nodes = %+v, want two of h100, which end all waits", more)
	}
}
