package decide

import (
	"errors"
	"io"
	"testing"
)

func TestTheWorstVerdictApplies(t *testing.T) {
	for evidence, want := range map[Evidence]Verdict{
		{OnTargets: Meets}:                                          Meets,
		{OnTargets: MayMeet}:                                        MayMeet,
		{OnTargets: Meets, IsUnsupported: true}:                     Unsupported,
		{OnTargets: Misses, IsUnsupported: true}:                    Misses,
		{OnTargets: Meets, IsOverloaded: true, IsUnsupported: true}: Overloaded,
		{OnTargets: Meets, IsOverloaded: true, LeavesJobsOut: true}: LeavesJobsOut,
	} {
		if got := evidence.Verdict(); got != want {
			t.Errorf("verdict on %+v = %v, want %v", evidence, got, want)
		}
	}
}

func TestEnoughSeedsMustReachAVerdict(t *testing.T) {
	seeds := []Verdict{Meets, Misses, MayMeet, Meets}
	for need, want := range map[int]Verdict{2: Meets, 3: MayMeet, 4: Misses, 5: Misses} {
		if got := OfSeeds(seeds, need); got != want {
			t.Errorf("verdict of %d seeds = %v, want %v", need, got, want)
		}
	}
}

func TestAVerdictIsReadAsItIsWritten(t *testing.T) {
	for want := range Meets + 1 {
		var got Verdict
		if err := got.UnmarshalText([]byte(want.String())); err != nil || got != want {
			t.Errorf("%v is read as %v, %v", want, got, err)
		}
	}
	if err := new(Verdict).UnmarshalText([]byte("yes")); err == nil {
		t.Error("an unknown name is read")
	}
}

// Each bit of a number says whether one position passes, so this tries every curve, also the uneven ones.
func TestTheAnswerPassesAndTheOneBelowFails(t *testing.T) {
	const positions = 10
	for curve := range 1 << positions {
		passes := func(at int) bool { return curve>>at&1 == 1 }
		at, err := Least(0, Doubling(0, positions-1), func(at int) (bool, error) { return passes(at), nil })
		switch {
		case err != nil:
			t.Fatal(err)
		case at == None && passes(positions-1):
			t.Errorf("%010b: no answer, although the last position passes", curve)
		case at != None && (!passes(at) || at > 0 && passes(at-1)):
			t.Errorf("%010b: answer = %d", curve, at)
		}
	}
}

func TestASearchTakesFewRuns(t *testing.T) {
	runs := 0
	at, _ := Least(1, Doubling(1, 1000), func(at int) (bool, error) {
		runs++
		return at >= 700, nil
	})
	if at != 700 || runs > 20 {
		t.Errorf("answer = %d after %d runs, want 700 after at most 20", at, runs)
	}
}

func TestAnErrorEndsTheSearch(t *testing.T) {
	if at, err := Least(0, []int{8}, func(at int) (bool, error) {
		if at == 8 {
			return true, nil
		}
		return false, io.EOF
	}); at != None || !errors.Is(err, io.EOF) {
		t.Errorf("answer = %d, %v, want the error", at, err)
	}
}

func TestASmallerSizeCountsOnlyIfTodaysSuffices(t *testing.T) {
	const today = 4
	sizes := []int{3, 4, 5, 6}
	exceedsToday := func(nodes int) bool { return nodes > today }
	suffices := func(nodes int) bool { return nodes == 3 || nodes == 6 }
	for todaySuffices, want := range map[bool]int{true: 0, false: 3} {
		if got := First(sizes, todaySuffices, exceedsToday, suffices); got != want {
			t.Errorf("today suffices = %t: position = %d, want %d", todaySuffices, got, want)
		}
	}
}

func TestLeastOfReturnsTheSetupAtTheLeastPosition(t *testing.T) {
	const last = 8
	for least := range last + 2 {
		got, err := LeastOf(0, Doubling(0, last), func(at int) (*int, error) {
			if at < least {
				return nil, nil
			}
			return &at, nil
		})
		if err != nil || (got == nil) != (least > last) || got != nil && *got != least {
			t.Errorf("from %d on: got %v, %v", least, got, err)
		}
	}
}

func TestLeastBelowFindsTheLeastPositionAndIsQuickNearTheLast(t *testing.T) {
	const from, last = 3, 40
	for least := from; least <= last+1; least++ {
		runs := 0
		got, err := LeastBelow(from, last, func(at int) (*int, error) {
			runs++
			if at < least {
				return nil, nil
			}
			return &at, nil
		})
		if err != nil || (got == nil) != (least > last) || got != nil && *got != least {
			t.Errorf("from %d on: got %v, %v", least, got, err)
		}
		if least >= last && runs > 2 {
			t.Errorf("from %d on: %d runs, want at most 2", least, runs)
		}
	}
}
