package sweep

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// sweepOfLentQuota has two queues with a node each, and a log without starts. In three weeks, the jobs of queue a come in
// pairs, of which one waits for quota beside the idle node of b.
func sweepOfLentQuota(t *testing.T, axes, target string, asked ...Question) *Sweep {
	t.Helper()
	log := "submit_hours,duration_hours,gpus,queue\n"
	for hour := 0; hour < 21*24; hour += 4 {
		log += fmt.Sprintf("%d,1,8,a\n%[1]d,1,8,a\n%d,1,8,b\n", hour, hour+2)
	}
	const site = "cluster: {synthetic: {hosts: 2, gpus: 8}}, queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}]"
	return sweepOfSite(t, log, site, axes, target, asked...)
}

// sweepOfSite sweeps a log under Kueue. site has the cluster and the queues.
func sweepOfSite(t *testing.T, log, site, axes, target string, asked ...Question) *Sweep {
	t.Helper()
	path := filepath.Join(t.TempDir(), "log.csv")
	if err := os.WriteFile(path, []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	return sweepForTargets(t, fmt.Sprintf(`{apiVersion: gangplan/v1, kind: Study, keep: summary, matrix: {%s},
  scenario: {%s, policies: [gang], replays: 1, workload: {trace: %q}, scale: {quotas: proportional, samePeaks: true}}}`, axes, site, path), strings.Fields(target), asked...)
}

func TestAPurchaseTriesTheChangesUnlessAnAxisMakesOne(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		axes, target string
		triesChanges bool
		wantNodes    string
	}{
		{"nodes: [2, 4]", "p95<=10m", true, "2"},
		{"nodes: [2, 4], demand: [1, 2]", "p95<=10m", true, "2"},
		{"nodes: [2, 4], maxTime: [none, 90d]", "p95<=10m", true, "2"},
		{"nodes: [3, 4]", "p95<=10m", true, "3"},
		{"nodes: [2, 4], timeout: [30m]", "p95<=10m", false, "4"},
		{"nodes: [2, 4], policy: [per-pod, gang-topology]", "p95<=10m", false, "4"},
		{"nodes: [2, 4], demand: [1, 2]", "", false, "4"},
	} {
		s := sweepOfLentQuota(t, c.axes, c.target)
		if s.Recommendation.HasChanges() != c.triesChanges || s.LeavesChangesUntried() == c.triesChanges {
			t.Errorf("%s with the target %q: recommendation = %+v, want one: %v", c.axes, c.target, s.Recommendation, c.triesChanges)
		}
		size := lists.Find(verdictsOf(s), func(v *Verdict) bool { return v.Role == SizeRole })
		if size.Chosen != c.wantNodes {
			t.Errorf("%s with the target %q: chosen = %q, want %s", c.axes, c.target, size.Chosen, c.wantNodes)
		}
	}
}

// Queue a needs two nodes, which its half of the cluster has from four on.
func TestADecisionHasOnlyASizeThatMeetsTheTarget(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for axes, want := range map[string]answer.Kind{"nodes: [2, 3]": answer.OutOfReach, "nodes: [1, 2]": answer.OutOfReach, "nodes: [2, 4]": answer.Buy} {
		r := reviewOf(sweepOfLentQuota(t, axes, "p95<=10m", Question{DeclinesSteps: true}))
		ruling := r.rulingOn(r.verdicts[0])
		if hasNodes := ruling.Nodes != nil; ruling.Kind != want || hasNodes != (want == answer.Buy) {
			t.Errorf("%s: decision = %+v, want %s", axes, ruling, want)
		}
	}
}

// One queue has one of eight nodes as its quota, and needs three at once.
func TestATargetSaysHowFarASweepRaisesASmallShare(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_hours,duration_hours,gpus,queue\n"
	for hour := 0; hour < 21*24; hour += 4 {
		log += strings.Repeat(fmt.Sprintf("%d,1,8,a\n", hour), 3)
	}
	site := "cluster: {synthetic: {hosts: 8, gpus: 8}}, queues: [{name: a, quota: {gpu: 8}}]"
	for target, want := range map[string]float64{"p95<=10m": 3, "": 0} {
		r := sweepOfSite(t, log, site, "nodes: [8, 24]", target).Recommendation
		if !slices.Equal(r.Changes, []string{metrics.QuotasChange}) || r.RaiseQuotas != want {
			t.Errorf("target %q: changes = %q by the factor %g, want higher quotas by %g", target, r.Changes, r.RaiseQuotas, want)
		}
	}
}

func TestAPurchaseAmongPoliciesHasTheChangesOfTodaysBesideItsSize(t *testing.T) {
	s := sweepOfLentQuota(t, "nodes: [2, 4], policy: [gang-topology, gang]", "p95<=10m")
	if !s.Recommendation.HasChanges() || s.Recommendation.Policy != "gang" {
		t.Fatalf("recommendation = %+v, want changes to gang", s.Recommendation)
	}

	if r := reviewOf(s); !r.weighsChangesAgainst(r.replies()[0]) {
		t.Error("the headline has the size without the changes")
	}
	if s.RecommendedRuns != nil || !s.LeavesChangesUntried() {
		t.Errorf("runs with the changes = %v, want none, and a command that tries them at each size", s.RecommendedRuns)
	}
}

func TestASweepGivesTheChanceOfTheSizeThatItNames(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for target, want := range map[string]float64{"p95<=10m": 0.5, "mean<=1m": 0} {
		s := sweepOfLentQuota(t, "nodes: [2, 4]", target)
		f, err := s.Finding(s.AllCells())
		if err != nil {
			t.Fatal(err)
		}
		got, warns := file.Or(f.Answer.Result().Ruling.Chance, 0), notice.List(f.Answer.Findings).Has(notice.FitsLoggedJobs)
		if got != want || warns != (want == 0) {
			t.Errorf("%s: the chance is %g, and a caveat on a busier month: %v; want %g, and the caveat only without a chance", target, got, warns, want)
		}
	}
}

func TestAHeadlineWithChangesHasTheSizeOfAHigherDemandWithThem(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	r := reviewOf(sweepOfLentQuota(t, "nodes: [2, 4, 8], demand: [1, 2]", "p95<=10m"))
	first := r.replies()[0]

	ofDemand := first.quoted[len(first.quoted)-1]
	if nodes := ofDemand.Cells[0].Nodes; nodes != 4 || !r.IsRecommended(ofDemand) {
		t.Errorf("twice the demand is quoted as %s, want 4 nodes with the changes", ofDemand.Name)
	}
	if b := (briefing{r}).brief(); len(answer.Only(b.Sentences, answer.Reservation)) != 1 {
		t.Errorf("sentences = %v, want one reservation", b.Sentences)
	}
	if got := r.namedAsIs.Cells[0].Nodes; got != 4 {
		t.Errorf("without the changes it takes %d nodes, want 4", got)
	}
	if got, want := needsOf(r)["2"], (Need{MoreThan: 2, AtMost: 4, Unit: "node"}); got != want {
		t.Errorf("need = %+v, want %+v, as in the headline", got, want)
	}

}

func TestTheSizeOfEachOtherDemandIsAReservation(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for axes, want := range map[string]int{
		"nodes: [2, 4, 8], timeout: [30m]":                                     0,
		"nodes: [2, 4, 8], timeout: [30m], demand.a: [1, 2]":                   1,
		"nodes: [2, 4, 8], timeout: [30m], demand.a: [1, 2], demand.b: [1, 2]": 2,
	} {
		sentences := briefing{reviewOf(sweepOfLentQuota(t, axes, "p95<=10m"))}.brief().Sentences
		if got := len(answer.Only(sentences, answer.Reservation)); got != want {
			t.Errorf("%s: %d reservations in %v, want %d", axes, got, sentences, want)
		}
	}
}

func TestASizeForALogSaysWhatItRestsOn(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for name, c := range map[string]struct {
		sweep *Sweep
		want  bool
	}{
		"a size for a log":    {sweepOfLentQuota(t, "nodes: [2, 4]", "mean<=1m"), true},
		"a choice for a log":  {sweepOfLentQuota(t, "borrowing: [false, true]", ""), false},
		"a size for own jobs": {storedSweep(t, fullQuota, "nodes=2,3"), false},
	} {
		f, err := c.sweep.Finding(c.sweep.AllCells())
		if err != nil {
			t.Fatal(err)
		}
		for _, code := range []notice.Code{notice.FitsLoggedJobs, notice.NoRecord} {
			if got := notice.List(f.Answer.Findings).Has(code); got != c.want {
				t.Errorf("%s: has the note %s = %v, want %v", name, code, got, c.want)
			}
		}
	}
}

func TestASweepLeavesATargetOpenOnlyIfSomeSizeMayMeetIt(t *testing.T) {
	for name, c := range map[string]struct {
		largest  [2]float64 // the range of its wait, in hours
		seedsMet int
		want     string
	}{
		"every range misses":    {[2]float64{3, 4}, 0, "meets"},
		"one range may meet":    {[2]float64{1, 4}, 0, "is sure to meet"},
		"too few seeds meet it": {[2]float64{3, 4}, 6, "is sure to meet"},
	} {
		s := withRealWaits([2]float64{9, 9}, c.largest)
		s.Targets = []string{"p95<=2h"}
		s.Estimates[1].SeedsMet = c.seedsMet

		r := s.Review(s.AllCells())
		if got := r.meetsVerb(r.Chosen); got != c.want {
			t.Errorf("%s: verb = %q, want %q", name, got, c.want)
		}
	}
}
