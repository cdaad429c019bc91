package cli

import (
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
)

func commandsWithSet(cmd *cobra.Command) (names []string) {
	if cmd.Flags().Lookup("set") != nil {
		names = append(names, commandName(cmd))
	}
	for _, child := range cmd.Commands() {
		names = append(names, commandsWithSet(child)...)
	}
	return names
}

func TestSetReachesTheSimulationOrIsRefused(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	write(t, "jobs.txt", drawnLog{HasWaits: true, HasQuotas: true}.drawJobs(rand.New(rand.NewPCG(1, 0))))
	before, after := drawnDump(t, false), drawnDump(t, false)
	write(t, filepath.Join(after, "config.yaml"), "apiVersion: config.kueue.x-k8s.io/v1beta2\nkind: Configuration\nwaitForPodsReady: {timeout: 9m}")

	const log = " --trace jobs.txt --nodes 2x4x4 --set replays=1"
	flags := map[string]string{
		"demo":     "",
		"init":     log,
		"run":      log + " --policy gang",
		"advise":   log + " --policy gang",
		"backtest": log + " --policy gang",
		"size":     log + " --policy gang --target p95<=1h",
		"plan":     log + " --policy gang --target p95<=1h",
		"sweep":    log + " --policy gang --vary demand=1,2 --plots=false",
		"check":    log + " --before " + before + " --after " + after,
	}
	changes := map[string]func(*sim.Config) bool{
		"timing.start={median: 77s, p99: 99s}":       func(c *sim.Config) bool { return c.Timing.Start.Median == int64(77*time.Second) },
		"timing.bind=7s":                             func(c *sim.Config) bool { return c.Timing.Bind == int64(7*time.Second) },
		"fabric.levels.rack.oversubscription=7":      func(c *sim.Config) bool { return sizedClusterOf(c).RackRatio == 7 },
		"failures={meanUptime: 70d, meanRepair: 1h}": func(c *sim.Config) bool { return c.Failures.IsRandom() },
		"queues=[{name: a, quota: {gpu: 16}, strategy: StrictFIFO}, {name: b, quota: {gpu: 16}}]": func(c *sim.Config) bool { return c.Queues[0].Strategy == quota.StrictFIFO },
	}

	for _, command := range commandsWithSet(newRoot()) {
		given, isListed := flags[command]
		if !isListed {
			t.Errorf("%s has --set, and no flags in this test", command)
			continue
		}
		for change, isIn := range changes {
			args := append(strings.Fields(command+given), "--set", change)
			if command == "init" {
				gangplan(t, 0, args...)
				args = []string{"run", "scenario.yaml", "--policy", "gang"}
			}

			var isSimulated bool
			code, errs := observeRuns(t, args, func(c *sim.Config) bool {
				isSimulated = isSimulated || isIn(c)
				return isSimulated
			})
			hasOwnQueues := (command == "check" || command == "demo") && strings.HasPrefix(change, "queues")
			isRefused := hasOwnQueues && code == 2
			if !isSimulated && !isRefused {
				t.Errorf("%s --set %s reaches no simulation: exit code %d: %s", command, change, code, errs)
			}
		}
	}
}
