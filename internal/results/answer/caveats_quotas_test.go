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
		if shown, _ := withBrief(cannotWin, ignores).caveats(notice.Note.Sentence); len(shown) != want {
			t.Errorf("if %s ignores the quotas, the caveats are %q, want %d", policy, shown, want)
		}
	}
}
