package plan

import (
	"testing"

	"github.com/gangplan/gangplan/internal/study/advise"
)

func TestAGainNamesTheJobsThatItWasMeasuredOn(t *testing.T) {
	s := &steps{advice: &advise.Answer{HeldOutJobs: 40, Before: advise.Measures{JobDelay: 0.5}, After: advise.Measures{JobDelay: 0.25}}}
	if got, want := s.gain(), "the mean delay falls from 30m to 15m for the last 40 jobs"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
