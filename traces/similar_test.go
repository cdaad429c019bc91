package traces

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestJobsThatMayCountTwiceAreNoticed(t *testing.T) {
	const noIDs = "priority,submit_s,duration_s,gpus\n"
	rows := func(later, duration int) (s string) {
		for i := range 50 {
			s += fmt.Sprintf("%d,%d,%d,8\n", i, 1_700_000_000+5000*i+later, duration)
		}
		return s
	}
	log := rows(0, 700)
	for name, c := range map[string]struct {
		files []string
		want  notice.Weight // Background for no note
	}{
		"equal":                {[]string{header + log, header + log}, notice.Background},
		"ids that begin again": {[]string{header + log, header + rows(3e6, 700)}, notice.Background},
		"retries":              {[]string{header + log, header + rows(800, 9000)}, notice.Background},
		"another zone":         {[]string{header + log, header + rows(3600, 700)}, notice.StopsAnswer},
		"rounded durations":    {[]string{header + log, header + rows(0, 720)}, notice.StopsAnswer},
		"one file without ids": {[]string{header + log, noIDs + log}, notice.StopsAnswer},
		"joined without ids":   {[]string{noIDs + log + log}, notice.MayReverse},
		"unsorted without ids": {[]string{noIDs + log + rows(9, 700)}, notice.Background},
	} {
		tr, err := readFiles(Options{SortRows: true}, c.files...)
		if err != nil {
			t.Fatal(err)
		}
		var got notice.Weight
		for _, n := range tr.warnings.Only("overlapping-files") {
			got = n.Weight
		}
		if got != c.want {
			t.Errorf("%s: weight %d, want %d: %q", name, got, c.want, tr.Warnings)
		}
	}
}
