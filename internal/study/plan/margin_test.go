package plan

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/internal/study/quotagap"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// dailySite writes a log of 30 days, and returns its folder. Each day, some jobs of one node and one hour arrive together, and some of them run at once.
func dailySite(t *testing.T, jobsOf func(day int) (jobs, atOnce int)) string {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,user\n"
	for day := range 30 {
		jobs, atOnce := jobsOf(day)
		for i := range jobs {
			log += fmt.Sprintf("%d,1,8,%d,a\n", 24*day, i/atOnce)
		}
		log += fmt.Sprintf("%d,2,%d,0,b\n", 24*day+20, 8*siteNodes)
	}

	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestOnlyANarrowMissIsWorthAnotherMonth(t *testing.T) {
	if testing.Short() {
		t.Skip("makes many whole searches")
	}
	dir := dailySite(t, func(int) (int, int) { return 3 * siteNodes, siteNodes })
	for target, want := range map[string]bool{"p95<=110m": true, "p95<=90m": false} {
		p := planSite(t, dir, "", 0, target)
		if got := p.steps.missesNarrowly(p); got != want || p.Kind != answer.Buy {
			t.Errorf("%s: kind = %q with a narrow miss = %v, want %q and %v", target, p.Kind, got, answer.Buy, want)
		}
	}
}

func TestAPlanSizesTheOtherWeeksToo(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir := dailySite(t, func(day int) (int, int) {
		if 10 <= day && day < 17 {
			return 5 * siteNodes, siteNodes
		}
		return siteNodes + 1, siteNodes
	})
	if p := planSite(t, dir, "", 0, "p95<=30m"); p.SlowClass == nil || p.SlowClass.ToBuy != 1 {
		t.Errorf("slow class = %+v, want 1 node for the other weeks", p.SlowClass)
	}
}

func TestAPlanJudgesTheDaysAfterARaisedLimit(t *testing.T) {
	dir := dailySite(t, func(day int) (int, int) { return 4, 2 + 2*(day/15) })
	got := strings.Join(answer.Texts(planSite(t, dir, "", 0, "p95<=30m").Answer().Brief.Sentences), " ")
	if !strings.HasSuffix(got, "The later days meet the target, so today's demand needs no more nodes.") {
		t.Error(got)
	}
}

func TestChangesMayFallShortWithoutAGoodMatchOrAMargin(t *testing.T) {
	s := &steps{asIs: &sizing{Outlook: size.Outlook{Point: &size.Point{}, Needed: 15}, result: &size.PolicyResult{Today: &size.Today{Nodes: 12}}}}
	for _, c := range []struct {
		match record.Match
		high  float64
		want  bool
	}{{record.Fair, 80, true}, {record.Good, 80, false}, {record.Good, 90, true}, {record.Fair, 40, false}} {
		p := &Plan{Kind: answer.MakeChanges, Match: &c.match, Bound: 100, After: &Point{Range: &audit.Range{High: c.high}}}
		if got := s.changesMayFallShort(p); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestAPlanSizesTheDaysAfterARaisedLimit(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir := dailySite(t, func(day int) (int, int) { return siteNodes + 2, []int{2, siteNodes}[day/15] })
	got := strings.Join(answer.Texts(planSite(t, dir, "", 0, "p95<=30m").Answer().Brief.Sentences), " ")
	if !strings.HasSuffix(got, fmt.Sprintf("which takes at least %d nodes in all.", siteNodes+2)) {
		t.Error(got)
	}
}

func TestAConditionalPurchaseNamesTheQuotas(t *testing.T) {
	s := &steps{Question: &Question{}, asIs: &sizing{Outlook: size.Outlook{RaisesQuotas: true}}}
	got := s.smallerPurchases(&Plan{Kind: answer.Buy, SlowClass: &SlowClass{ToBuy: 2}})
	if len(got) != 1 || !strings.Contains(got[0].String(), " with quotas to match") {
		t.Errorf("sentences = %q, want one that names the quotas", got)
	}
}

func TestATargetThatTheChangesMayMeetIsNotLoosened(t *testing.T) {
	s := &steps{targets: make([]size.Target, 1)}
	for low, isLoosened := range map[float64]bool{600: false, 5000: true} {
		p := &Plan{Kind: answer.Options, Bound: 3600, Match: new(record.Good), Nodes: Nodes{Today: 4}, Changes: make([]advise.Advice, 1),
			Sizes: []Option{{Wait: audit.Range{Expected: 20_000}}}, Options: []Option{{Wait: audit.Range{High: 10_000}}},
			WithChanges: &Sizing{Curve: []Point{{Nodes: 4, Range: &audit.Range{Low: low, High: 10_000}}}}}
		if got := s.reachableTarget(p); (got != "") != isLoosened {
			t.Errorf("from %v s: %q", low, got)
		}
	}
}

func TestAPlanBuysNothingForAFewHeldJobs(t *testing.T) {
	targets, err := size.ParseTargets([]string{"p95<=1h"})
	if err != nil {
		t.Fatal(err)
	}
	for othersP95, want := range map[float64]bool{3000: true, 4000: false} {
		p := &Plan{Kind: answer.Buy, Metric: targets[0].Metric}
		p.Detail = &metrics.CauseDetail{Held: &metrics.HeldJobs{Few: &metrics.FewJobs{Jobs: 9, OthersP95Seconds: othersP95}}}
		if class, err := (&steps{targets: targets}).slowClassOf(t.Context(), p); err != nil || (class != nil) != want {
			t.Errorf("if the others wait %v s: %+v, %v", othersP95, class, err)
		}
	}
}

func TestAFallbackPurchaseNamesTheQuotasOfItsRun(t *testing.T) {
	choice := &size.Choice{Quotas: []quotagap.RaisedQuota{{Queue: "nlp", GPUs: 88}}}
	s := &sizing{Outlook: size.Outlook{RaisesQuotas: true}, result: &size.PolicyResult{Choice: choice}}
	if got := s.raisedQuotas(); got != ", raising the quota of nlp to 88 GPUs" {
		t.Error(got)
	}
}

// Each day, one user's jobs run one at a time. Those of another wait longer in all, for nodes.
func TestALimitIsNamedAlthoughNodesLead(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,user\n"
	for day := range 30 {
		log += fmt.Sprintf("%d,4,8,0,a\n%[1]d,4,8,4,a\n", 24*day)
		for i := range 2 * siteNodes {
			log += fmt.Sprintf("%d,1,8,%d,b\n", 24*day+12, i/siteNodes)
		}
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	if p := planSite(t, dir, "", 0, "p95<=2h"); !p.Recorded().IsMostlyForNodes() || !strings.Contains(briefOf(t, p), "at a limit of 8 GPUs") {
		t.Error(answer.Texts(p.Answer().Brief.Sentences))
	}
}
