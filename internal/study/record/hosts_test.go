package record

import (
	"slices"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func hourOn(hosts string, gpus int64, start time.Duration) slurm.HostUse {
	return slurm.HostUse{NodeList: hosts, GPUs: gpus, Start: int64(start), Duration: int64(time.Hour)}
}

func TestTheSizesOfLoggedHosts(t *testing.T) {
	for name, c := range map[string]struct {
		uses []slurm.HostUse
		want []int64
	}{
		"jobs at once add up":          {[]slurm.HostUse{hourOn("a1", 2, 0), hourOn("a1", 2, 0)}, []int64{4}},
		"the last minute is left out":  {[]slurm.HostUse{hourOn("a1", 2, 0), hourOn("a1", 2, time.Hour-time.Second)}, []int64{2}},
		"like hosts have one size":     {[]slurm.HostUse{hourOn("a[1-3]", 12, 0), hourOn("a3", 1, 0), hourOn("a4", 1, 0)}, []int64{4, 4, 4, 4}},
		"a job proves a larger host":   {[]slurm.HostUse{hourOn("a[1-2]", 8, 0), hourOn("a3", 8, 0)}, []int64{4, 4, 8}},
		"other names are another kind": {[]slurm.HostUse{hourOn("a[1-2]", 8, 0), hourOn("b1", 2, 0)}, []int64{4, 4, 2}},
		"no hosts":                     {},
		"a cut hostlist":               {uses: []slurm.HostUse{hourOn("a[1-+", 8, 0)}},
		"MIG":                          {uses: []slurm.HostUse{{NodeList: "a1", GPUs: 7, GPUType: "1g.10gb"}}},
	} {
		hosts, err := HostsOf(c.uses, slurm.Placements{})
		got := lists.Map(hosts, func(h *loggedHost) int64 { return h.gpus })
		if !slices.Equal(got, c.want) || (err != nil) != (c.want == nil) {
			t.Errorf("%s: GPUs = %v and error = %v, want %v", name, got, err, c.want)
		}
	}
}

func TestLoggedHostsAreAPremiseAndNeedEnoughJobs(t *testing.T) {
	for jobs, want := range map[int]bool{fewestPlacements - 1: false, fewestPlacements: true} {
		hosts, err := HostsOf(slices.Repeat([]slurm.HostUse{hourOn("a1", 1, 0)}, jobs), slurm.Placements{})
		if err != nil || hosts.AreWellKnown() != want {
			t.Errorf("%d jobs: error = %v, want them well known: %t", jobs, err, want)
		}
		if premises := SitePremises(&file.File{Facts: hosts.Facts()}); len(premises) != 1 {
			t.Errorf("premises = %q, want one", premises)
		}
	}
}
