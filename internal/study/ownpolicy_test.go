package study

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestHookThatOneRunCallsIsNotNamed(t *testing.T) {
	score, victims := notice.Doubt(notice.UncalledHook, "Score"), notice.Doubt(notice.UncalledHook, "VictimCost")
	quotas := notice.Ignores([]string{"mine"}, []notice.Setting{{Name: "queue quotas"}})
	got := UncalledInAll([]notice.List{{quotas, victims, score}, {quotas, score}}).Strings()
	if !slices.Equal(got, []string{"Score"}) {
		t.Errorf("got %q", got)
	}
}
