package plan

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/study/advise"
)

func TestATimeoutThatIsOffIsTurnedOn(t *testing.T) {
	for isOff, want := range map[bool]string{true: "turn on", false: "shorten"} {
		if got := actionOf([]advise.Advice{{Name: "timeout", TurnsOn: isOff}}); !strings.HasPrefix(got, want) {
			t.Errorf("%q, want %s", got, want)
		}
	}
}

func TestADecisionSaysWhichWayASettingChanges(t *testing.T) {
	changes := []advise.Advice{{Name: "fair-share", Action: "turn off fair share"}, {Name: "borrowing", Includes: []string{gangAdmission}}}
	if got := actionOf(changes); got != "turn off fair share, admit whole gangs and let the queues borrow" {
		t.Error(got)
	}
}
