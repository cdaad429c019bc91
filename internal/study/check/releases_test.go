package check

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestABaselinesVerdictNamesANewerRelease(t *testing.T) {
	for release, want := range map[string]bool{"0.21.99": true, "0.21.2": false} {
		dir := withBaselines(t, map[string]string{"a.yaml": queueing + "kueue: " + release + "\n"})
		g := run(t, dir, Options{})
		isNamed := slices.ContainsFunc(g.Scenarios[0].Notices, func(n notice.Notice) bool { return strings.Contains(n.Text, release) })
		if isNamed != want || !g.Passed {
			t.Errorf("%s: notices = %v, passed = %t", release, g.Scenarios[0].Notices, g.Passed)
		}
	}
}
