package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study/size"
)

func TestABurstGivesWayToWhatSparesMore(t *testing.T) {
	for name, c := range map[string]struct {
		plan       Plan
		keepsBurst bool
	}{
		"a busy week":      {Plan{SlowClass: &SlowClass{}}, false},
		"an unsized class": {Plan{SlowClass: &SlowClass{IsUnsized: true}}, true},
	} {
		p := &c.plan
		p.Nodes.Today, p.Burst = 4, &size.Burst{ToBuy: 2}
		p.keepOneCondition()
		if hasOther := p.SlowClass != nil; (p.Burst != nil) != c.keepsBurst || hasOther == c.keepsBurst || p.restsOnBurst() {
			t.Errorf("%s: the burst is %+v", name, p.Burst)
		}
	}
}
