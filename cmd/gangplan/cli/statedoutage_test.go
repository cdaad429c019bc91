package cli

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

// logWithOutage has six weeks of one-node jobs on 12 nodes, of which some take no new job from day 21 to day 26.
func logWithOutage(cordoned int) string {
	const hour, day = 3600, 86400
	rng := rand.New(rand.NewPCG(1, 2))
	submits := make([]int, 1200)
	for i := range submits {
		submits[i] = rng.IntN(42 * day)
	}
	slices.Sort(submits)

	var log strings.Builder
	log.WriteString("id,gpus,submit_seconds,start_seconds,duration_seconds\n")
	freeFrom := make([]int, 12)
	for id, submit := range submits {
		starts := make([]int, len(freeFrom))
		for node, free := range freeFrom {
			starts[node] = max(submit, free)
			if node < cordoned && 21*day <= starts[node] && starts[node] < 26*day {
				starts[node] = 26 * day
			}
		}
		start, seconds := slices.Min(starts), hour+rng.IntN(12*hour)
		freeFrom[slices.Index(starts, start)] = start + seconds
		fmt.Fprintf(&log, "%d,8,%d,%d,%d\n", id, submit, start, seconds)
	}
	return log.String()
}

func TestAStatedOutageIsNoMissingCause(t *testing.T) {
	fulltest.Only(t, "it runs several searches")
	t.Chdir(t.TempDir())
	for _, cordoned := range []int{5, 12} {
		if err := os.WriteFile(fmt.Sprintf("out%d.csv", cordoned), []byte(logWithOutage(cordoned)), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	const stated, drained = "for the outages that you stated", "Look for drained or reserved nodes"
	for _, c := range []struct{ command, event, want string }{
		{"size out5.csv", `at: 21d, nodes: "host-[0-4]"`, "This assumes that the nodes must also cover outages"},
		{"plan out5.csv", `at: 21d, nodes: "host-[0-4]"`, "This assumes that the nodes must also cover outages"},
		{"size out12.csv", `at: 21d, nodes: "host-*"`, stated},
		{"size out5.csv", `at: 7d, nodes: "host-[0-4]"`, drained},
		{"size out5.csv", `at: 21d, nodes: host-0`, drained},
		{"size out12.csv", `at: 7d, nodes: "host-*"`, "Shorten outages"},
	} {
		args := strings.Fields(c.command + " --nodes 12x8 --policy backfill --quotas none --replays 1 --target p95<=4h --set")
		var out strings.Builder
		execute(t.Context(), append(args, "events=[{do: cordon, for: 5d, "+c.event+"}]"), strings.NewReader(""), &out, &out)
		got := strings.Join(strings.Fields(out.String()), " ")
		asks := strings.Contains(got, drained) || strings.Contains(got, "Shorten outages")
		if !strings.Contains(got, c.want) || strings.Contains(got, stated) == asks {
			t.Errorf("%s with the event %s: want %q in\n%s", c.command, c.event, c.want, &out)
		}
	}
}
