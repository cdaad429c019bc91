package size

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Each day, 16 jobs of one GPU arrive at two nodes, which have eight CPUs and 8 GiB for each GPU.
func TestAPurchaseNamesTheResourceThatDecidesIt(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, c := range []struct {
		jobs, cores, gibibytes int
		columns                string
		nodes                  int // with lower requests
	}{
		{16, 16, 8, "(column cores)", 2},
		{16, 8, 16, "(column mem_gb)", 2},
		{16, 16, 16, "(columns cores and mem_gb)", 2},
		{24, 16, 8, "(column cores)", 3},
		{24, 8, 8, "", 0},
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
		scarce := result.alternative(ScarceResource)
		if got := nodesUnder(result, ScarceResource); got != c.nodes || scarce != nil && !strings.Contains(scarce.finding, c.columns) {
			t.Errorf("%+v: alternative = %+v on %d nodes", c, scarce, got)
		}
	}
}
