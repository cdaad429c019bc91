package advise

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// Each waiting job waits an hour, so 160 jobs with 60 pairs are 22.5 minutes late, and 140 with 40 pairs 17.1.
func TestAQuietPartNeitherFindsNorRefutesAChange(t *testing.T) {
	for _, c := range []struct {
		jobs     string
		quiet    QuietPart
		headline string
	}{
		{pairs("p", 60, 0) + singles("s", 40, 180), QuietEnd, "Advised: borrowing. Work finishes 0s late instead of 22m."},
		{singles("s", 60, 0) + pairs("p", 40, 180), QuietStart, "Advised: borrowing. Work finishes 0s late instead of 17m."},
	} {
		a := find(t, ask(parse(t, twoQueues+listed+c.jobs), "", "gang-topology"))
		want(t, a, Change, "borrowing")
		if a.Quiet != c.quiet || a.Changes[0].Confirmed || a.shortVerdict() != c.headline {
			t.Errorf("quiet: %q, confirmed: %v, headline: %q", a.Quiet, a.Changes[0].Confirmed, a.shortVerdict())
		}
		if headline := strings.Join(a.Sentences[:a.Headline], " "); !strings.Contains(headline, "too quiet to confirm") {
			t.Errorf("the headline does not call the change unconfirmed: %s", headline)
		}
	}
}

// Packing changes nothing for these jobs, so it is not confirmed by itself.
func TestAChangeThatLostAloneIsNotConfirmedAlone(t *testing.T) {
	q := ask(parse(t, twoQueues+listed+pairs("p", 50, 0)), "", "gang-topology")
	given, _, err := q.evaluator.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	kueue := must(new(setup).with(q.resolve, onlyPolicy(&given.Policies[1])))
	packing := choice{step: must(q.apply("packing", kueue))}
	chosen := []choice{packing, {step: must(q.apply("borrowing", packing.to))}}
	parts, _ := splitOf(kueue.Config)

	for lost, wanted := range map[Result]string{Same: "borrowing", Loses: "packing borrowing"} {
		s := &search{Question: q, ctx: t.Context(), answer: newAnswer(q, given, kueue), heldOut: parts.heldOutPart}
		s.answer.Tried = []Tried{{Stage: Choosing, Name: "borrowing", Result: lost}}
		confirmed := must(s.confirm(kueue, must(s.measureHeldOut(kueue)), chosen))
		if got := strings.Join(namesOf(confirmed), " "); got != wanted {
			t.Errorf("if borrowing alone gave %q: confirmed %q, want %q", lost, got, wanted)
		}
	}
}

// The large job waits for the quota of two small ones. Once it may borrow, it waits for their nodes, unless they are packed.
func TestAChangeThatFailedAloneIsTriedOnTopOfTheNext(t *testing.T) {
	const fragmenting = `  - {id: s, queue: a, count: 50, submit: 2h, submitEvery: 3h, gpus: 4, duration: 50m}
  - {id: t, queue: a, count: 50, submit: 2h, submitEvery: 3h, gpus: 4, duration: 50m}
  - {id: large, queue: a, count: 50, submit: 121m, submitEvery: 3h, gpus: 8, duration: 5m}
`
	q := ask(parse(t, twoQueues+listed+pairs("p", 50, 0)+fragmenting), "", "gang")
	given, _, err := q.evaluator.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	kueue := must(new(setup).with(q.resolve, onlyPolicy(&given.Policies[1])))
	packing := choice{step: must(q.apply("packing", kueue))}
	chosen := []choice{packing, {step: must(q.apply("borrowing", packing.to))}}
	parts, _ := splitOf(kueue.Config)

	s := &search{Question: q, ctx: t.Context(), answer: newAnswer(q, given, kueue), heldOut: parts.heldOutPart}
	confirmed := must(s.confirm(kueue, must(s.measureHeldOut(kueue)), chosen))
	if got := strings.Join(namesOf(confirmed), " "); got != "borrowing packing" {
		t.Errorf("confirmed %q", got)
	}
}

// Each job waited nine hours for no reason. With feedback, all are then submitted before the cut.
func TestALogWithoutLaterJobsIsTooShortAndNotUnranked(t *testing.T) {
	dir := t.TempDir()
	log := "id,tenant,submit_seconds,recorded_wait_seconds,duration_seconds,gpus\n"
	for i := range 100 {
		log += fmt.Sprintf("%d,u,%d,32400,3500,8\n", i, 36000*i)
	}
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}

	q := ask(parse(t, "cluster: {synthetic: {hosts: 1, gpus: 8}}\nworkload: {trace: log.csv, feedback: true}\n"), dir, "gang")
	q.AcceptLoad = true
	a := find(t, q)
	want(t, a, TooShort)
	if a.FirstJobs != 100 || a.HeldOutJobs != 0 {
		t.Errorf("the parts have %d and %d jobs", a.FirstJobs, a.HeldOutJobs)
	}
}

func TestAnOverloadOfTheLaterJobsIsSaidToBeTheirs(t *testing.T) {
	const surge = "  - {id: late, queue: a, count: 200, submit: 300h, submitEvery: 1h, gpus: 8, duration: 3h}\n"
	a := find(t, ask(parse(t, twoQueues+listed+singles("s", 100, 0)+surge), "", "gang-topology", "borrowing"))
	got := a.remainingNotes().Only(notice.Overloaded)
	if want := fmt.Sprintf("the last %d jobs lasts, the cluster is overloaded: they ask for 15", a.HeldOutJobs); len(got) != 1 || !strings.Contains(got[0].Brief(), want) {
		t.Errorf("expected %q in %+v", want, got)
	}
}

func TestTheHeadlineCitesTheMeasureThatImproved(t *testing.T) {
	trialOf := func(jobMinutes, interventions float64) *trial {
		return &trial{run: metrics.Run{Metrics: metrics.Values{{Name: "work.jobs", Number: 9},
			{Name: metrics.JobDelay, Number: 60 * jobMinutes}, {Name: metrics.Interventions, Number: interventions}}}}
	}
	a := &Answer{steps: []*trial{trialOf(4, 18), trialOf(4.5, 0)}}
	if got, want := a.shortEffect(), "Without that, gangs block each other 18 times."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}

	a.HeldOutJobs, a.first.WorkDelay = 40, 9
	if got := a.shortEffect(); !strings.HasPrefix(got, "For the last 40 jobs, ") {
		t.Errorf("after a busier first part: %q", got)
	}
}
