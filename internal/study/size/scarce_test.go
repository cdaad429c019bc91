package size

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/topology"
)

// Each day, 16 jobs of one GPU arrive at two nodes, which have eight CPUs and 8 GiB for each GPU.
func TestAPurchaseNamesTheResourceThatDecidesIt(t *testing.T) {
	cpu, memory := []topology.Resource{topology.CPU}, []topology.Resource{topology.Memory}
	for _, c := range []struct {
		jobs, cores, gibibytes int
		want                   *scarcity
	}{
		{16, 16, 8, &scarcity{cpu, []string{"cores"}, 2, true}},
		{16, 8, 16, &scarcity{memory, []string{"mem_gb"}, 2, true}},
		{16, 16, 16, &scarcity{slices.Concat(cpu, memory), []string{"cores", "mem_gb"}, 2, true}},
		{24, 16, 8, &scarcity{cpu, []string{"cores"}, 3, false}},
		{24, 8, 8, nil},
	} {
		log := filepath.Join(t.TempDir(), "jobs.csv")
		rows := "submit_hours,duration_hours,gpus,cores,mem_gb\n" + daily(c.jobs, fmt.Sprintf("2,1,%d,%d", c.cores, c.gibibytes))
		if err := os.WriteFile(log, []byte(rows), 0o600); err != nil {
			t.Fatal(err)
		}
		f := parse(t, fmt.Sprintf(`cluster: {synthetic: {hosts: 2, gpus: 8, cpu: 64, memory: 64Gi}}
policies: [backfill]
workload: {trace: {file: %q}}`, log))

		_, result := findAnswer(t, askOf(t, f, []string{"nodes=2..8"}, "wait.p95_seconds<=30m"))
		if !reflect.DeepEqual(result.scarce, c.want) || result.Notes.Has(ScarceResource) != (c.want != nil) {
			t.Errorf("%d jobs with %d CPUs and %d GiB: scarcity = %+v, want %+v", c.jobs, c.cores, c.gibibytes, result.scarce, c.want)
		}
	}
}
