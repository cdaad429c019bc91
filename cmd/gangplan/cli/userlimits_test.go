package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// inLogOfLimitedUsers writes log.csv, in which six users each submit four jobs of 4 GPUs and two hours a day, and the jobs of every
// second user have 2 GPUs and are twice as many. A user has at most 8 GPUs at once, and the cluster serves some users at a time.
// The three users of a team reach their limits together, so each team seems to have a quota too.
func inLogOfLimitedUsers(t *testing.T, usersAtOnce int) {
	t.Helper()
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,team,user\n"
	for day := range 28 {
		for user := range 6 {
			gpus := 4 >> (user % 2)
			for job := range 16 / gpus {
				wait := 4*(user/usersAtOnce) + 2*(job*gpus/8)
				log += fmt.Sprintf("%d,2,%d,%d,t%d,u%d\n", 24*day, gpus, wait, user/3, user)
			}
		}
	}
	t.Chdir(t.TempDir())
	if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestALimitForUsersIsRaisedAndBuysNoNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	inLogOfLimitedUsers(t, 6)
	const site = " log.csv --nodes 16x8 --policy backfill"
	for _, limits := range []string{"", " --quotas user:*=8", " --quotas t0=64,t1=64,user:*=8"} {
		for _, command := range []string{"run", "size --target p95<=30m", "plan --target p95<=30m"} {
			brief, headline := briefOf(t, command+site+limits)
			if !strings.Contains(headline, "the limit for each user from 8 to 16 GPUs") || strings.Contains(headline, "orrow") || strings.Contains(headline, "Buy 1") {
				t.Errorf("%s%s does not only raise the limit:\n%s", command, limits, brief)
			}
		}
	}

	_, headline := briefOf(t, "sweep"+site+" --vary nodes=16,32")
	wantHeadline(t, []string{headline}, "No tested size does clearly better", "at the limit for each user")
	_, headline = briefOf(t, "run"+site+" --set userLimit=16")
	wantHeadline(t, []string{headline}, "from 2.0h to 0")
}

func TestAFullClusterBuysNodesAlthoughItsUsersHaveLimits(t *testing.T) {
	inLogOfLimitedUsers(t, 2)
	f := sizeOf(t, "log.csv --nodes 2x8 --policy backfill --quotas user:*=8 --target wait.p95_seconds<=3h")
	wantHeadline(t, f.Sentences[:1], "Buy 4 nodes.")
}

func TestABacktestOfStatedLimitsIsNoFairTest(t *testing.T) {
	inLogOfLimitedUsers(t, 6)
	for limits, want := range map[string]bool{"": true, " --quotas user:*=8": false, " --quotas t0=24,t1=24": false} {
		brief, _ := briefOf(t, "backtest log.csv --nodes 16x8 --policy backfill"+limits)
		if got := strings.Contains(strings.Join(strings.Fields(brief), " "), "a fair test"); got != want {
			t.Errorf("%q: the backtest calls itself fair = %t, want %t:\n%s", limits, got, want, brief)
		}
	}
}

func TestAFullClusterGetsARaiseWithNodesIfNeitherSuffices(t *testing.T) {
	inLogOfLimitedUsers(t, 3)
	brief, headline := briefOf(t, "size log.csv --nodes 3x8 --policy backfill --quotas user:*=8 --target wait.p95_seconds<=1h --replays 1")
	if !strings.Contains(headline, "from 8 to 16 GPUs") || !strings.Contains(headline, "buy") {
		t.Errorf("size does not both raise the limit and buy nodes:\n%s", brief)
	}
}

func TestAnswersSayWhatOneUserCanTakeAfterARaise(t *testing.T) {
	inLogOfLimitedUsers(t, 6)
	for command, want := range map[string]string{
		"run --set userLimit=16":        "A single user can then take 16 of the 128 GPUs.",
		"sweep --vary userLimit=8,none": "A single user can then take the whole cluster",
		"run --set userLimit=4":         "",
	} {
		brief, _ := briefOf(t, command+" log.csv --nodes 16x8 --policy backfill --quotas user:*=8 --replays 1")
		brief = strings.Join(strings.Fields(strings.ReplaceAll(brief, "> ", "")), " ")
		if !strings.Contains(brief, want) || want == "" && strings.Contains(brief, "A single user") {
			t.Errorf("%s: want %q in\n%s", command, want, brief)
		}
	}
}

func TestALimitOnRunningJobsIsNoLimitOnGPUs(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct {
		sizes       []int // of the jobs of successive days
		want, never string
	}{
		{[]int{4}, "A limit of 3 running jobs for each user fits the log as well", "Review the limit"},
		{[]int{4, 1, 1}, "3 running jobs for each user", "Raise the limit"},
	} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_hours,user\n"
		for day := range 28 {
			for user := range 6 {
				for job := range 9 {
					log += fmt.Sprintf("%d,2,%d,%d,u%d\n", 24*day, c.sizes[day%len(c.sizes)], 2*(job/3), user)
				}
			}
		}
		if err := os.WriteFile("log.csv", []byte(log), 0o600); err != nil {
			t.Fatal(err)
		}
		brief, _ := briefOf(t, "run log.csv --nodes 32x8 --policy backfill --replays 1")
		if words := strings.Join(strings.Fields(brief), " "); !strings.Contains(words, c.want) || strings.Contains(words, c.never) {
			t.Errorf("jobs of %v GPUs: want %q and not %q in\n%s", c.sizes, c.want, c.never, brief)
		}
	}
}
