package advise

import (
	"strings"
	"testing"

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

func TestTheHeadlineCitesTheMeasureThatImproved(t *testing.T) {
	trialOf := func(jobMinutes, interventions float64) *trial {
		return &trial{run: metrics.Run{Metrics: metrics.Values{{Name: "work.jobs", Number: 9},
			{Name: metrics.JobDelay, Number: 60 * jobMinutes}, {Name: metrics.Interventions, Number: interventions}}}}
	}
	a := &Answer{steps: []*trial{trialOf(4, 18), trialOf(4.5, 0)}}
	if got, want := a.shortEffect(), "Without that, gangs block each other 18 times."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
