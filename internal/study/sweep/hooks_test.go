package sweep

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestHookIsUncalledOnlyIfNoCellCallsIt(t *testing.T) {
	note := func(texts ...string) notice.List {
		return notice.Each(notice.UncalledHook, notice.MayReverse, texts...)
	}
	cells := []Cell{{Policy: "a"}, {Policy: "b"}, {Policy: "a"}, {Policy: "gang"}}
	got := uncalledInAll(cells, []notice.List{note("a: Score", "a: VictimCost"), note("b: Score"), note("a: Score"), nil})
	if want := []string{"a: Score", "b: Score"}; !slices.Equal(got.Strings(), want) {
		t.Errorf("got %q, want %q", got.Strings(), want)
	}
}
