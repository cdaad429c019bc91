package scenario

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
)

// A shared trace is read once, and scenarios do not see each other's changes to its jobs.
func TestSharedTrace(t *testing.T) {
	dir := t.TempDir()
	data, err := os.ReadFile("testdata/files/jobs.csv")
	if err != nil {
		t.Fatal(err)
	}
	parsed := filepath.Join(dir, "jobs.csv")
	if err := os.WriteFile(parsed, data, 0o666); err != nil {
		t.Fatal(err)
	}
	base, err := file.Parse("s.yaml", []byte(withHeader("workload: {trace: jobs.csv}")))
	if err != nil {
		t.Fatal(err)
	}
	faster := overridden(t, base, "scale.load", "3")
	alone := make([]*Scenario, 2)
	for i, f := range []*file.File{base, faster} {
		if alone[i], err = Resolve(f, dir); err != nil {
			t.Fatal(err)
		}
	}
	var shared workload.Traces
	if _, err := ResolveSharing(base, dir, &shared); err != nil {
		t.Fatal(err)
	}
	if err := os.Remove(parsed); err != nil {
		t.Fatal(err)
	}
	var wg sync.WaitGroup
	for i := range 8 {
		wg.Go(func() {
			s, err := ResolveSharing([]*file.File{base, faster}[i%2], dir, &shared)
			if err != nil {
				t.Error(err)
				return
			}
			want := alone[i%2]
			if diff := cmp.Diff(want.Config.Expanded().Jobs, s.Config.Expanded().Jobs); diff != "" || s.Hash() != want.Hash() {
				t.Errorf("jobs differ from those of a scenario by itself:\n%s", diff)
			}
			if diff := cmp.Diff(want.Inputs, s.Inputs); diff != "" {
				t.Error(diff)
			}
		})
	}
	wg.Wait()
}

// Every scenario that shares an unreadable trace gets the error.
func TestSharedTraceError(t *testing.T) {
	base, err := file.Parse("s.yaml", []byte(withHeader("workload: {trace: broken.csv}")))
	if err != nil {
		t.Fatal(err)
	}
	_, want := Resolve(base, "testdata/files")
	var shared workload.Traces
	for range 2 {
		if _, err := ResolveSharing(base, "testdata/files", &shared); err == nil || err.Error() != want.Error() {
			t.Errorf("%v, expected %v", err, want)
		}
	}
}

func overridden(t *testing.T, f *file.File, path, value string) *file.File {
	t.Helper()
	o, err := file.Set("--set", path, value)
	if err != nil {
		t.Fatal(err)
	}
	if f, err = f.With(o); err != nil {
		t.Fatal(err)
	}
	return f
}

// A log is read again for another size of node only if that size shapes one of its jobs.
func TestSharedTraceAndNodeSize(t *testing.T) {
	for log, wantReads := range map[string]int{
		"id,submit_seconds,duration_seconds,gpus\na,0,60,8\n":                 1,
		"id,submit_seconds,duration_seconds,gpus,gpu_models\na,0,60,8,h100\n": 2,
	} {
		var shared workload.Traces
		reads := 0
		open := func(name string) (string, io.ReadCloser, error) {
			reads++
			return name, io.NopCloser(strings.NewReader(log)), nil
		}
		base, err := file.Parse("s.yaml", []byte(withHeader("workload: {trace: jobs.csv}")))
		if err != nil {
			t.Fatal(err)
		}
		for _, gpus := range []int{8, 4, 8} {
			cluster := fmt.Sprintf("{synthetic: {hosts: 2, gpus: %d, gpuModel: h100}}", gpus)
			s, err := resolve(overridden(t, base, "cluster", cluster), open, &shared)
			if err != nil {
				t.Fatal(err)
			}
			if pods := s.Config.Template(0).Pods(); int(pods) != 8/gpus {
				t.Errorf("%q: %d pods on nodes of %d GPUs", log, pods, gpus)
			}
		}
		if reads != wantReads {
			t.Errorf("%q is read %d times, want %d", log, reads, wantReads)
		}
	}
}
