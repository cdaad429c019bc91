package site

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestTheQuotasOfALogGrowWithItsNodes(t *testing.T) {
	stored := *settle(t.Context(), t, limitedLog, Options{}).Base
	stored.Scale = file.Scale{}

	for name, c := range map[string]struct {
		purpose Purpose
		sets    []string
		want    bool
	}{
		"a choice":          {Purpose{}, nil, true},
		"init":              {Purpose{Use: ForInit}, nil, true},
		"several axes":      {Purpose{Use: ForSize, FixesQuotas: true}, nil, false},
		"beside older runs": {Purpose{Joins: &stored}, nil, false},
		"stated as fixed":   {Purpose{}, []string{"scale.quotas=fixed"}, false},
		"a scaled cluster":  {Purpose{Use: ForBacktest}, []string{"scale.cluster=2"}, false},
	} {
		s := settle(t.Context(), t, limitedLog, Options{Quotas: "a=8,b=32", Purpose: c.purpose}, c.sets...)
		if got := s.Base.Scale.GrowsQuotas(); got != c.want {
			t.Errorf("%s: quotas grow = %v, want %v", name, got, c.want)
		}
	}
}

// The outage would supply the waiting that only the quota explains.
func TestInitInfersTheSiteWithoutItsWhatIfs(t *testing.T) {
	for _, whatIf := range []string{"outage=3@0h+900h", "borrowing=true", "queues[a].quota.gpu=16"} {
		s := settle(t.Context(), t, limitedLog, Options{Purpose: Purpose{Use: ForInit}}, whatIf)
		if want := (Fact[string]{"a=8,b=32", Shown}); s.Quotas != want {
			t.Errorf("%s: quotas = %+v, want %+v", whatIf, s.Quotas, want)
		}
	}
}

func TestAnEventOnAQuotaFollowsTheQueues(t *testing.T) {
	const event = "events=[{at: 1d, do: setQuota, queue: a, quota: {gpu: 16}}]"
	for use, isToday := range map[Use]bool{ForChoice: false, ForBacktest: true} {
		s := settle(t.Context(), t, limitedLog, Options{Quotas: "a=8,b=32", Purpose: Purpose{Use: use}}, event)
		if len(s.Base.Events) != 1 || (s.Today().Events != nil) != isToday {
			t.Errorf("use %d: events = %v, and today's = %v, want them today: %v", use, s.Base.Events, s.Today().Events, isToday)
		}
	}
}
