package metrics

import (
	"slices"
	"testing"
)

func TestIdleIsTheMeanOfHeldAndFreeHours(t *testing.T) {
	replay := func(held, free float64) Replay {
		return Replay{Figures: Values{{Name: HeldHours, Number: held}, {Name: FreeHours, Number: free}}}
	}
	r := &Run{Replays: []Replay{replay(1, 10), replay(3, 30)}}
	if err := Resolve([]string{IdleFigure, HeldFigure, SlowdownFigure}, r); err != nil {
		t.Fatal(err)
	}

	want := Values{{Name: IdleFigure, Number: 22}, {Name: HeldFigure, Number: 2}, {Name: SlowdownFigure, Null: true}}
	if !slices.Equal(r.Metrics, want) {
		t.Errorf("figures = %v, want %v", r.Metrics, want)
	}
}
