package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/size"
)

func TestOnlyOfferedChangesHavePatches(t *testing.T) {
	one := make([]advise.Advice, 1)
	for name, c := range map[string]struct {
		plan Plan
		want bool
	}{
		"needed":           {Plan{Kind: answer.MakeChanges, Changes: one}, true},
		"set aside":        {Plan{Kind: answer.Buy, SetAside: one}, false},
		"unconfirmed size": {Plan{Kind: answer.CannotTell, Obstacle: Unconfirmed, Changes: one}, true},
		"unsupported":      {Plan{Kind: answer.CannotTell, Obstacle: size.UnexplainedWaits, Changes: one}, false},
	} {
		if got := c.plan.HasPatches(); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
