package cli

import (
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestOnlyAStatedRepairTimeNeedsFailures(t *testing.T) {
	for change, want := range map[string]bool{"mttr=none": false, "mttr=4h": true, "mttr=none,4h": true} {
		changes := []string{file.SpellOut(change)}
		ofSet := checkRepairTime(&file.File{}, changes, nil)
		ofAxis := checkRepairTime(&file.File{}, nil, changes)
		if (ofSet != nil) != want || (ofAxis != nil) != want {
			t.Errorf("%s: errors = %v and %v, want them: %v", change, ofSet, ofAxis, want)
		}
	}
}
