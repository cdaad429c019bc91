package advise

import (
	"context"
	"encoding/json"
	"runtime"
	"testing"
)

func TestSpareCoresChangeNoAdvice(t *testing.T) {
	on := func(cores int) string {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(cores))
		text, err := json.Marshal(find(t, ask(parse(t, twoQueues+listed+pairs("p", 50, 0)), "", "gang-topology")))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	if many, two := on(32), on(2); many != two {
		t.Errorf("on 32 cores:\n%s\non two:\n%s", many, two)
	}
}

func TestOnlySpareCoresPrepareTheHeldOutTrials(t *testing.T) {
	for cores, want := range map[int]bool{2: false, 8: false, 32: true} {
		q := ask(parse(t, twoQueues+listed+pairs("p", 50, 0)), "", "gang")
		given, _, err := q.evaluator.Resolve(nil)
		if err != nil {
			t.Fatal(err)
		}
		today := &setup{Scenario: given}
		parts, _ := splitOf(given.Config)
		s := &search{Question: q, ctx: context.Background(), answer: &Answer{}, heldOut: parts.heldOutPart}
		before := runtime.GOMAXPROCS(cores)
		s.prepareHeldOut(today)
		runtime.GOMAXPROCS(before)
		if s.ahead.Has(today.key) != want || s.answer.Runs != 0 {
			t.Errorf("%d cores: prepared is %v, and %d runs count", cores, !want, s.answer.Runs)
		}
		if _, err := s.measureHeldOut(today); err != nil || s.answer.Runs != replays {
			t.Errorf("%d cores: %d runs count once the trial is asked for: %v", cores, s.answer.Runs, err)
		}
	}
}
