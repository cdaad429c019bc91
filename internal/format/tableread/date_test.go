package tableread

import (
	"testing"
	"time"
)

func TestADateDoesNotDependOnTheOneBefore(t *testing.T) {
	r := Reader{Notation: Notation{DateOrder: DayFirst}}
	for _, c := range [][2]string{
		{"2026-03-02 09:10:11", "2026-03-02 09:10:11"},
		{"2026-03-02T23:59:59", "2026-03-02 23:59:59"},
		{"2026-03-02 24:00:00", ""},
		{"2026-03-02 09-10-11", ""},
		{"03/04/2026 08:05", "2026-04-03 08:05:00"},
		{"03/04/2026 08:05 PM", "2026-04-03 20:05:00"},
		{"03/04/2026 08:05+01", "2026-04-03 07:05:00"},
		{"03/04/2026 08:60", ""},
		{"31/04/2026 08:05", ""},
	} {
		got := ""
		if date, _, err := r.Date(c[0]); err == nil {
			got = date.UTC().Format(time.DateTime)
		}
		if got != c[1] {
			t.Errorf("%s: got %q, want %q", c[0], got, c[1])
		}
	}
}
