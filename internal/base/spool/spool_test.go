package spool

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestRecordsComeBackWithOrWithoutAFile(t *testing.T) {
	dir := t.TempDir()
	for tmp, hasFile := range map[string]bool{dir: true, filepath.Join(dir, "missing"): false} {
		t.Setenv("TMPDIR", tmp)
		t.Setenv("TMP", tmp)
		rnd := rand.New(rand.NewPCG(1, 2))
		want := []string{"", strings.Repeat("long", runSize)}
		for range 20_000 {
			want = append(want, strings.Repeat(strconv.Itoa(rnd.Int()), rnd.IntN(20)))
		}
		var s Spool
		list, sorter := s.NewList(), s.NewSorter()
		for _, record := range want {
			list.Add([]byte(record))
			sorter.Add([]byte(record))
		}
		for range 2 {
			if !slices.Equal(slices.Collect(list.All()), want) {
				t.Errorf("%s: the list has other records", tmp)
			}
			if !slices.Equal(slices.Collect(sorter.All()), slices.Sorted(slices.Values(want))) {
				t.Errorf("%s: the sorter has other records", tmp)
			}
		}
		s.Close()
		if left, _ := os.ReadDir(dir); len(left) > 0 {
			t.Errorf("%v is left", left)
		}
		isLost := len(slices.Collect(list.All())) < len(want)
		if isLost != hasFile || (s.Err() != nil) != hasFile {
			t.Errorf("%s: after Close, records are lost: %v; error %v", tmp, isLost, s.Err())
		}
	}
}
