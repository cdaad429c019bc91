package workload_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/topology"
)

// withLog resolves some fields of a scenario, which may read a log as jobs.csv.
func withLog(t *testing.T, fields, log string) *scenario.Scenario {
	t.Helper()
	f, err := file.Parse("s", []byte("apiVersion: gangplan/v1\nkind: Scenario\npolicies: [gang]\n"+fields))
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenario.ResolveFS(f, fstest.MapFS{"jobs.csv": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestASliceOnPlainNodesTakesItsPartOfAGPU(t *testing.T) {
	const plain, slice = "{synthetic: {hosts: 1, gpus: 8}}", "nvidia.com/mig-3g.40gb"
	const sliced = "{nodes: [{name: a, gpus: 8, resources: {" + slice + ": 16}, gpuShares: {" + slice + ": 0.5}}]}"
	for _, c := range []struct {
		cluster, resource string
		milliGPUs         int64
		isDoubted         bool
	}{{plain, slice, 428, false}, {sliced, slice, 500, false}, {plain, "rdma/hca", 0, false}, {plain, "nvidia.com/gpu.shared", 0, true}} {
		s := withLog(t, "cluster: "+c.cluster+"\nworkload: {jobs: [{id: a, duration: 1h, podSets: [{name: p, pods: 1, gpusPerPod: 0, resources: {"+c.resource+": 1}}]}]}", "")
		got, isDoubted := s.Config.Template(0).PodSets[0].Request[topology.GPU], s.Warnings.Has("uncounted-gpu-parts")
		if got != c.milliGPUs || isDoubted != c.isDoubted {
			t.Errorf("%+v: the pod takes %d milli-GPUs, and is doubted: %t", c, got, isDoubted)
		}
	}
}

func TestALogMayHaveUsedTheGPUsOfAService(t *testing.T) {
	for _, c := range []struct {
		hasServices bool
		jobs        int
		want        bool
	}{{true, 2, true}, {true, 1, false}, {false, 2, false}} {
		s := withLog(t, fmt.Sprintf("cluster: {imported: true, nodes: [{name: a, gpus: 4, hasServices: %t}]}\nworkload: {trace: {file: jobs.csv}}", c.hasServices),
			"submit_seconds,recorded_wait_seconds,duration_seconds,gpus\n"+strings.Repeat("0,1,3600,4\n", c.jobs))
		if got := s.Warnings.Has(workload.RecentServices); got != c.want {
			t.Errorf("%+v: the scenario has the warning: %t", c, got)
		}
	}
}

func TestALargeRunThatWaitedForADrainIsNoBenchmark(t *testing.T) {
	for waitHours, wantCopies := range map[int]int{0: 0, 6: 1} { // the other jobs of its day end two hours before it starts
		log := fmt.Sprintf("id,submit_hours,start_hours,duration_hours,gpus\nall,%d,%d,1,32\n", 252-waitHours, 252)
		for day := range 28 {
			log += fmt.Sprintf("a%d,%d,%[2]d,10,8\nb%[1]d,%[2]d,%[2]d,10,8\n", day, 24*day)
		}
		s := withLog(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nscale: {demand: 2}\nworkload: {start: empty, trace: {file: jobs.csv}}", log)
		if copies := s.Config.NumJobs() - 113; copies != wantCopies {
			t.Errorf("after a wait of %dh, the large job has %d copies, want %d", waitHours, copies, wantCopies)
		}
	}
}

func TestMoreDemandSparesAMaintenanceWindow(t *testing.T) {
	for name, c := range map[string]struct {
		days       []int // at whose noon a job takes the whole cluster
		wantCopies int
	}{"one window": {[]int{10}, 0}, "every week": {[]int{3, 10, 17, 24}, 4}} {
		log := "id,submit_hours,duration_hours,gpus\n"
		isEmptied := map[int]bool{}
		for _, day := range c.days {
			log += fmt.Sprintf("all%d,%d,1,32\n", day, 24*day+12)
			isEmptied[day] = true
		}
		for day := range 28 {
			hours := 20
			if isEmptied[day] {
				hours = 10
			}
			log += fmt.Sprintf("a%d,%d,%d,8\nb%[1]d,%[2]d,%[3]d,8\n", day, 24*day, hours)
		}
		s := withLog(t, "cluster: {synthetic: {hosts: 4, gpus: 8}}\nscale: {demand: 2}\nworkload: {start: empty, trace: {file: jobs.csv}}", log)

		const noon = (10*24 + 12) * int64(time.Hour)
		copies, acrossNoon := 0, 0
		for i := range s.Config.NumJobs() {
			switch j := s.Config.Job(i); {
			case strings.HasPrefix(j.ID, "all") && strings.Contains(j.ID, "~"):
				copies++
			case j.Submit < noon && noon < j.Submit+j.Duration:
				acrossNoon++
			}
		}
		if all := s.Config.NumJobs(); copies != c.wantCopies || acrossNoon > 0 || all != 112+len(c.days)+c.wantCopies {
			t.Errorf("%s: of %d jobs, %d are large copies and %d run into the window, want %d and none", name, all, copies, acrossNoon, c.wantCopies)
		}
	}
}
