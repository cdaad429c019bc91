package answer

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestAPolicyThatIgnoresTheQuotasHasOneCaveat(t *testing.T) {
	cannotWin := notice.Doubt(notice.IgnoredQuotas, "It does not win.")
	cannotWin.Policies = []string{"coscheduling"}

	for policy, want := range map[string]int{"coscheduling": 1, "another": 2} {
		ignores := notice.Ignores([]string{policy}, []notice.Setting{{Name: "queue quotas"}})
		if shown, _ := withBrief(cannotWin, ignores).caveats(Text); len(shown) != want {
			t.Errorf("if %s ignores the quotas, the caveats are %v, want %d", policy, shown, want)
		}
	}
}

func TestTheScopeOfASizeIsNeverDroppedAndDropsNoOtherCaveat(t *testing.T) {
	notes := []notice.Note{notice.Doubt(notice.FitsLoggedJobs, "It fits the log.")}
	for _, text := range []string{"First.", "Second.", "Third.", "Fourth."} {
		notes = append(notes, notice.Warning(notice.Code(text), "%s", text))
	}

	shown, omitted := withBrief(notes...).caveats(Text)
	if len(shown) != mostCaveats+1 || shown[mostCaveats].text != notes[0].Text || len(omitted) != 1 {
		t.Errorf("shown = %v, omitted = %v; want three caveats and then the scope", shown, omitted)
	}
}
