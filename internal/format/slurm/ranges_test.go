package slurm

import (
	"slices"
	"strings"
	"testing"
)

func TestRangesAreTheInverseOfHosts(t *testing.T) {
	for _, list := range []string{"a[01-08]", "a[8-11],a[13],b[0]", "a[9],a[010-011]", "login,r1n[1-2],n12345678901"} {
		hosts, err := Hosts(list)
		if got := Ranges(hosts); err != nil || !slices.Equal(got, strings.Split(list, ",")) {
			t.Errorf("the ranges of %s = %v, %v", list, got, err)
		}
	}
}
