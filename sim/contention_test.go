package sim

import "testing"

func TestOnlyABusyFabricCollectsItsChanges(t *testing.T) {
	const now = 1000
	for _, c := range []struct {
		name string
		sharing
		want bool
	}{
		{"128 jobs", sharing{jobs: 128, changes: 1}, false},
		{"129 jobs", sharing{jobs: 129, changes: 1}, true},
		{"under one job in 32", sharing{jobs: 320, changes: 9, dueAt: now + 1}, true},
		{"one job in 32", sharing{jobs: 320, changes: 10, dueAt: now + 1}, false},
		{"due", sharing{jobs: 320, changes: 1, dueAt: now}, false},
	} {
		if got := c.canWait(now); got != c.want {
			t.Errorf("%s: canWait = %t, want %t", c.name, got, c.want)
		}
	}
}
