package run

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// longJobsLast has a whole-node job every hour of a day, and at its end four jobs of one GPU that last most of the next.
func longJobsLast(t *testing.T, hosts int, start string) *scenario.Scenario {
	t.Helper()
	var log strings.Builder
	log.WriteString("submit_seconds,duration_seconds,gpus\n")
	for hour := range 24 {
		fmt.Fprintf(&log, "%d,1800,8\n", hour*3600)
	}
	log.WriteString(strings.Repeat("86000,72000,1\n", 4))
	file := fmt.Sprintf("apiVersion: gangplan/v1alpha1\nkind: Scenario\ncluster: {synthetic: {hosts: %d, gpus: 8}}\n"+
		"workload: {trace: jobs.csv, start: %s}\nsteps: true\npolicies: [per-pod, gang, gang-topology]\n", hosts, start)
	for name, text := range map[string]string{"jobs.csv": log.String(), "s.yaml": file} {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s, err := scenario.Load("s.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestCheckStartKeepsTheWarningInTheHeadlineOnlyIfTheAnswerChanges(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		hosts          int
		start, other   string
		headline, note string
		inHeadline     bool
	}{
		// Spread, the carried jobs leave no node whole.
		{4, "empty", "warm", "late, and a change clearly helps only if earlier weeks were as busy", "If the cluster was busy when the log began, pack pods", true},
		{4, "warm", "empty", "pack pods", "If the cluster was empty when the log began, no step gains much", true},
		{8, "empty", "warm", "keep it: work finishes 0s late", "no step gains much: work finishes 0s late", false},
	} {
		s := longJobsLast(t, c.hosts, c.start)
		if got := steps.OtherStart(s, false); got != c.other {
			t.Fatalf("%d hosts: the other start of %s is %q", c.hosts, c.start, got)
		}
		outcomes, err := steps.Run(t.Context(), s, study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if err := CheckStart(t.Context(), s, longJobsLast(t, c.hosts, c.other), outcomes, study.Options{}); err != nil {
			t.Fatal(err)
		}

		d := Complete(s, outcomes, nil)
		if headline := ranking.Conclusion(d.Finding)[0]; !strings.Contains(headline, c.headline) {
			t.Errorf("%d hosts, %s: the headline %q lacks %q", c.hosts, c.start, headline, c.headline)
		}
		notes := notice.List(d.Findings).Only(notice.LateWork, notice.OtherStart)
		if len(notes) != 1 || !strings.Contains(notes[0].Brief(), c.note) || notes[0].InHeadline() != c.inHeadline {
			t.Fatalf("%d hosts, %s: got %+v, want one note with %q, in the headline: %v", c.hosts, c.start, notes, c.note, c.inHeadline)
		}
		if isStored := outcomes[0].Doubts.Has(notes[0].Code); isStored != c.inHeadline {
			t.Errorf("%d hosts, %s: the stored headline has the note: %v, want %v", c.hosts, c.start, isStored, c.inHeadline)
		}
	}
}

func TestTheOtherStartSaysIfTheProposedChangeHarms(t *testing.T) {
	t.Chdir(t.TempDir())
	s := longJobsLast(t, 4, "warm")
	outcomes, err := steps.Run(t.Context(), s, study.Options{})
	if err != nil {
		t.Fatal(err)
	}

	// With packing as the first step, spreading is a change that harms.
	compared := ranking.StepsIn(study.Compare(s, outcomes).Finding)
	spread, packed := compared.All[0], compared.All[1]
	if got := otherAnswer(compared, packed); !strings.HasPrefix(got, "the same step helps") {
		t.Errorf("after packing: %s", got)
	}
	compared.All[0], compared.All[1] = packed, spread
	if got := otherAnswer(compared, spread); !strings.HasPrefix(got, "that change harms: work finishes") {
		t.Errorf("after spreading: %s", got)
	}

	compared.All[0], compared.All[1] = spread, packed

	// A step that lengthens the job delay is not enough, and must not pass for one without an effect.
	compared.Enough = 0
	values := packed.Runs[0].Metrics
	values[slices.IndexFunc(values, func(v metrics.Value) bool { return v.Name == metrics.JobDelay })].Number = 1e6
	if got := otherAnswer(compared, nil); !strings.HasPrefix(got, "packing is a trade-off: work finishes") {
		t.Errorf("with a longer job delay: %s", got)
	}
}

func TestAStatedWarmStartIsNotChecked(t *testing.T) {
	t.Chdir(t.TempDir())
	if got := steps.OtherStart(longJobsLast(t, 4, "warm"), true); got != "" {
		t.Errorf("the other start is %q", got)
	}
}

func TestAFewGuessedJobsAreNamedOnlyIfTheyDecideTheDelay(t *testing.T) {
	t.Chdir(t.TempDir())
	for hosts, isNamed := range map[int]bool{4: true, 8: false} {
		s := longJobsLast(t, hosts, "warm")
		s.Assumptions = append(s.Assumptions.Without(workload.WarmStartFromCycles), notice.Assumption(workload.WarmStartFromCycles, "a few jobs"))
		if got := steps.OtherStart(s, false); got != "empty" {
			t.Fatalf("%d hosts: the other start is %q", hosts, got)
		}
		outcomes, err := steps.Run(t.Context(), s, study.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if err := CheckStart(t.Context(), s, longJobsLast(t, hosts, "empty"), outcomes, study.Options{}); err != nil {
			t.Fatal(err)
		}
		if s.Warnings.Has(notice.OtherStart) != isNamed {
			t.Errorf("%d hosts: the warnings are %q", hosts, s.Warnings.Sentences())
		}
	}
}

func TestTwoStartsAgreeIfOneAdviceHasTheOther(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"", "", true},
		{"", "packing", false},
		{"borrowing", "packing", false},
		{"borrowing", "packing borrowing", true},
		{"packing strategy", "packing", true},
		{"packing strategy", "packing borrowing", false},
	} {
		if got := areCompatible(strings.Fields(c.a), strings.Fields(c.b)); got != c.want {
			t.Errorf("%q and %q: got %v", c.a, c.b, got)
		}
	}
}

func TestOnePolicyOpensWithTheRangeOfBothStarts(t *testing.T) {
	t.Chdir(t.TempDir())
	for hosts, want := range map[int]string{4: "Work finishes 0s to 4.8h late, depending on what ran before the log.", 8: "Work finishes 0s late"} {
		s := longJobsLast(t, hosts, "warm")
		s.SetSteps(false)
		if err := s.Select([]string{"per-pod"}); err != nil {
			t.Fatal(err)
		}
		outcomes, err := steps.Run(t.Context(), s, study.Options{})
		if err == nil {
			err = CheckStartOfOne(t.Context(), s, outcomes, false)
		}
		if err != nil {
			t.Fatal(err)
		}

		if got := Answer(Complete(s, outcomes, nil), answer.Text).Brief.Headline[0]; !strings.HasPrefix(got, want) {
			t.Errorf("%d hosts: %s", hosts, got)
		}
	}
}

func TestAChangeThatIsATradeOffWithBothStartsDoesNotDependOnThem(t *testing.T) {
	row := func(workMinutes, jobMinutes float64) *ranking.Candidate {
		values := metrics.Values{{Name: metrics.WorkDelay, Number: 60 * workMinutes}, {Name: metrics.JobDelay, Number: 60 * jobMinutes}}
		return &ranking.Candidate{Runs: []*metrics.Run{{Metrics: values}}}
	}
	today, gain, tradeOff := row(240, 80), row(160, 60), row(160, 150)

	if !becomesTradeOff(today, gain, today, tradeOff) {
		t.Error("a drawback with the other start alone is ignored")
	}
	if becomesTradeOff(today, tradeOff, today, tradeOff) || becomesTradeOff(today, gain, today, gain) {
		t.Error("the start decides although both agree")
	}
}

func TestAChangeThatHelpsWithTheOtherStartNeedNotBeAmongItsSteps(t *testing.T) {
	row := func(workMinutes, jobMinutes float64) *ranking.Candidate {
		values := metrics.Values{{Name: metrics.WorkDelay, Number: 60 * workMinutes}, {Name: metrics.JobDelay, Number: 60 * jobMinutes}}
		values = append(values, metrics.Value{Name: metrics.UndoneWork}, metrics.Value{Name: "work.jobs", Number: 100})
		return &ranking.Candidate{Runs: []*metrics.Run{{Metrics: values, Setup: &metrics.Setup{Step: &metrics.Step{}}}}}
	}
	other := &ranking.Steps{All: []*ranking.Candidate{row(240, 80)}}

	if got := otherAnswer(other, row(120, 60)); !strings.HasPrefix(got, "the same step helps") {
		t.Error(got)
	}
	if helpsAsMuch(row(230, 80), other) || helpsAsMuch(row(160, 150), other) {
		t.Error("a small gain or a trade-off counts as help")
	}
}
