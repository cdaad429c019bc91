package scopes

import (
	"slices"
	"testing"
)

func TestAChangeIsReportedOnceAndOnlyIfItsScopeIsWatched(t *testing.T) {
	var c Changes
	wantChanged := func(want ...int32) {
		t.Helper()
		if got := c.Take(); !slices.Equal(got, want) {
			t.Errorf("changed scopes = %v, want %v", got, want)
		}
	}

	c.Watch(1)
	c.Watch(3)
	for _, scope := range []int32{0, 3, 3, 9} {
		c.Note(scope)
	}
	wantChanged(3)

	c.Note(3)
	wantChanged()

	c.NoteAll()
	wantChanged(1)
}
