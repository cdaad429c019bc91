package answer

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestAScreenHasOnlyTheLesserCaveatsOfTodayAndOfTheRecommendedRow(t *testing.T) {
	rows := []Row{{Policy: "today", IsBase: true}, {Policy: "best", Advised: true}, {Policy: "other"}}
	about := func(policy string, w notice.Weight) notice.Note {
		return notice.Note{Code: "any", Weight: w, Text: "Something.", Policies: []string{policy}}
	}
	for name, c := range map[string]struct {
		rows    []Row
		note    notice.Note
		isShown bool
	}{
		"today's":                {rows, about("today", notice.MayChange), true},
		"the recommended row's":  {rows, about("best", notice.MayChange), true},
		"another row's":          {rows, about("other", notice.MayChange), false},
		"one that may reverse":   {rows, about("other", notice.MayReverse), true},
		"nothing is recommended": {[]Row{rows[0], rows[2]}, about("other", notice.MayChange), true},
		"a rule of the site":     {rows, notice.Ignores([]string{"other"}, []notice.Setting{notice.SiteRule("QOS")}), true},
	} {
		shown, omitted := (&Answer{Brief: &Brief{Rows: c.rows}, Findings: notice.Findings{c.note}}).caveats(briefText)
		if len(shown)+len(omitted) != 1 || (len(shown) == 1) != c.isShown {
			t.Errorf("%s: shown = %v and omitted = %v, want it shown: %v", name, shown, omitted, c.isShown)
		}
	}
}
