package cli

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

// writeDays writes ten days, in each of which four small jobs of queue a run for eleven hours. Eight whole-node jobs of queue b follow them hour by hour.
// Those are recorded to start at once, or else one after the other once the small ones have ended.
func writeDays(t *testing.T, startAtOnce bool) {
	t.Helper()
	log := "submit_seconds,duration_seconds,gpus,queue,recorded_wait_seconds\n"
	for day := range 10 {
		log += strings.Repeat(fmt.Sprintf("%d,39600,1,a,0\n", 86400*day), 4)
		for hour := 1; hour <= 8; hour++ {
			wait := 39600 + 1800*(hour/5) - 3600*hour
			if startAtOnce {
				wait = 0
			}
			log += fmt.Sprintf("%d,1800,8,b,%d\n", 86400*day+3600*hour, wait)
		}
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)
}

func TestNoCommandAdvisesAChangeThatTheLogShowsToBeInPlace(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	commands := []string{"run", "run --steps", "advise --accept-load", "plan --accept-load", "sweep --vary nodes=4,5 --plots=false --out sizes",
		"run --set scale.load=1.1", "sweep --vary scale.load=1,1.1 --plots=false --out loads"}
	for _, c := range []struct{ flags, note, change string }{
		{"--policy kueue --quotas none", "Inferred: The scheduler seems to pack pods", "> Pack |and pack |ack jobs|Advised"},
		{"--policy backfill --quotas a=2,b=30", "Inferred: The teams seem to borrow", "et the queues|borrowing[^,]|Advised"},
	} {
		for _, command := range commands {
			brief := oneLineBrief(t, command+" log.csv --nodes 4x8 "+c.flags)
			if !strings.Contains(brief, c.note) || regexp.MustCompile(c.change).MatchString(brief) {
				t.Errorf("%s %s: %s", command, c.flags, brief)
			}
		}
	}
}

func TestTheFlagsStandUnlessTheLogRefutesThem(t *testing.T) {
	if testing.Short() {
		t.Skip("runs several whole commands")
	}
	const line = "run log.csv --nodes 4x8 --policy kueue --quotas a=4,b=32 "
	writeDays(t, false)
	if brief := oneLineBrief(t, line); !strings.Contains(brief, "> Pack pods") || strings.Contains(brief, "Inferred:") {
		t.Errorf("after waits for whole nodes: %s", brief)
	}

	writeDays(t, true)
	for flags, packs := range map[string]bool{"--packing=false": false, "--steps=false": true, "--out runs": true, "--set scale.load=1.1 --out more": true} {
		if brief := oneLineBrief(t, line+flags); strings.Contains(brief, "Inferred:") != packs {
			t.Errorf("%s: %s", flags, brief)
		}
	}
}

func TestQueuesThatBorrowKeepTheirNames(t *testing.T) {
	writeDays(t, true)
	brief := oneLineBrief(t, "size log.csv --nodes 4x8 --policy backfill --quotas a=2,b=30 --accept-load --target queue.b.wait.p95_seconds<=30m")
	if !strings.Contains(brief, "Inferred: The teams seem to borrow") {
		t.Error(brief)
	}
}

func TestStoredRunsKeepTheChangesInPlace(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	const line = "run log.csv --nodes 4x8 --quotas a=2,b=30 --out runs "
	for _, command := range []string{line + "--policy backfill --steps", "run -f runs --policy volcano --out runs", "run -f runs"} {
		if brief := oneLineBrief(t, command); !strings.Contains(brief, "Inferred: The teams seem to borrow") {
			t.Errorf("%s: %s", command, brief)
		}
	}
}

func TestTheFlagOverrulesThePackingOfStoredRuns(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeDays(t, true)
	const line = "run log.csv --nodes 4x8 --quotas none --policy kueue --steps --out runs"
	if brief := oneLineBrief(t, line); !strings.Contains(brief, "If that is wrong, give --packing=false") {
		t.Fatal(brief)
	}

	// The replay then spreads the pods, so packing would shorten it.
	if brief := oneLineBrief(t, line+" --packing=false"); !strings.Contains(brief, "if you pack pods") || strings.Contains(brief, "Inferred:") {
		t.Error(brief)
	}
}

// Queue a really has eight GPUs, and waits at them.
func TestOneWrongQuotaDoesNotPassForBorrowing(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,queue,recorded_wait_seconds\n"
	for day := range 10 {
		log += fmt.Sprintf("%d,1,4,a,0\n%[1]d,1,4,a,0\n%[1]d,1,4,a,3600\n%[1]d,1,4,a,3600\n%[1]d,1,8,b,0\n", 24*day)
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)
	if brief := oneLineBrief(t, "run log.csv --nodes 4x8 --policy backfill --quotas a=4,b=24"); !strings.Contains(brief, "Let the queues borrow") {
		t.Error(brief)
	}
}

// writeLimited writes a log in which group a runs one job at a time, although further nodes are free.
func writeLimited(t *testing.T, column string) {
	t.Helper()
	t.Chdir(t.TempDir())
	write(t, "log.csv", limitedLog(column))
}

func limitedLog(column string) string {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds," + column + "\n"
	for day := range 40 {
		log += fmt.Sprintf("%d,2,8,0,a\n%[1]d,2,8,7200,a\n%d,1,32,0,b\n", 24*day, 24*day+12)
	}
	return log
}

func TestComparisonsBeginWithTheQuotasThatTheLogShows(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, column := range []string{"queue", "team"} {
		writeLimited(t, column)
		const site = " log.csv --nodes 4x8 --policy backfill"
		for _, command := range []string{"run" + site, "run --steps --out runs" + site, "run -f runs", "sweep --steps --vary nodes=4,5 --plots=false --out sizes" + site} {
			brief := oneLineBrief(t, command)
			if !strings.Contains(brief, "Let the queues borrow.") || !strings.Contains(brief, "quota seems to be a=8") || strings.Contains(brief, "Poor match") {
				t.Errorf("%s by %s: %s", command, column, brief)
			}
		}

		if brief := oneLineBrief(t, "run"+site); !strings.Contains(brief, ": gangplan advise log.csv --nodes 4x8 --policy backfill") {
			t.Error(brief)
		}
		if brief := oneLineBrief(t, "run --quotas none"+site); strings.Contains(brief, "GPU quota") {
			t.Error(brief)
		}
	}
}

// The jobs of h100 wait for its only node, and cannot run on those of v100.
func TestNoCommandLetsOneGPUModelBorrowFromAnother(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,queue\n"
	for day := range 40 {
		log += fmt.Sprintf("%d,2,8,0,h100\n%[1]d,2,8,7200,h100\n%d,1,24,0,v100\n", 24*day, 24*day+12)
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)

	const site = " log.csv --nodes 4x8 --policy backfill"
	for _, command := range []string{"run", "run --quotas h100=8,v100=24", "advise", "plan --target p95<=1h"} {
		brief := oneLineBrief(t, command+site)
		if !strings.Contains(brief, "h100=1 and v100=3") || strings.Contains(brief, "borrow") {
			t.Errorf("%s: %s", command, brief)
		}
		if strings.HasPrefix(command, "plan") && !strings.Contains(brief, "Buy 1 node of h100") {
			t.Error(brief)
		}
	}
	if brief := oneLineBrief(t, "plan"+site); !strings.Contains(brief, "buy 1 node of h100") {
		t.Error(brief)
	}
}

func TestInferenceCanBeTurnedOff(t *testing.T) {
	writeLimited(t, "queue")
	brief := oneLineBrief(t, "run log.csv --nodes 4x8 --infer=false")
	if !strings.Contains(brief, "> Let the queue have more GPUs, or borrow if all queues can use the same nodes.") || !strings.Contains(brief, "--quotas a=8,b=32 ") {
		t.Error(brief)
	}
}

func TestTheNextCommandHasOneValueOfQuotas(t *testing.T) {
	writeLimited(t, "team")
	if brief := oneLineBrief(t, "run log.csv --nodes 4x8 --policy backfill --quotas none"); !strings.Contains(brief, "--nodes 4x8 --quotas a=8,b=32 --policy") {
		t.Error(brief)
	}
}

func TestAnInferredQuotaCanBeSwept(t *testing.T) {
	writeLimited(t, "queue")
	values := verdictOfSweep(t, "log.csv --nodes 4x8 --policy backfill --replays 1 --vary queues[a].quota.gpu=8,16").Values
	if today, raised := *values[0].WorkDelaySeconds, *values[1].WorkDelaySeconds; today != 1800 || raised != 0 {
		t.Errorf("work delays = %gs and %gs, want 1800s and 0s", today, raised)
	}
}

func TestDecisionsNameKubeSchedulerIfItFitsBetterThanTheAssumedOne(t *testing.T) {
	writeDays(t, false)
	for _, command := range []string{"advise", "plan"} {
		brief := oneLineBrief(t, command+" log.csv --nodes 4x8 --quotas none --accept-load")
		if !strings.Contains(brief, "If you run kube-scheduler, which fits the log, ") || !strings.Contains(brief, "pack ") || !strings.Contains(brief, "--policy per-pod") {
			t.Errorf("%s: %s", command, brief)
		}
	}
}

// The log is of nine nodes. The replay on eleven has most of its waiting, so the match alone does not show that.
func TestNodesThatNeverRanLeadDespiteAFairMatch(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for day := range 10 {
		for job := range 27 {
			log += fmt.Sprintf("%d,2,8,%d\n", 23*day, 7200*(job/9))
		}
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)

	for nodes, want := range map[string]bool{"9x8": false, "11x8": true} {
		for _, command := range []string{"run", "advise", "plan --target p95<=1h", "sweep --steps --vary nodes=9,11 --plots=false --out " + nodes} {
			brief := oneLineBrief(t, command+" log.csv --policy backfill --nodes "+nodes)
			if strings.Contains(brief, "for drained or reserved nodes") != want {
				t.Errorf("%s on %s: %s", command, nodes, brief)
			}
		}
	}
}

// Each day, five jobs of one GPU take a node each, and the last waits for one of the four.
func TestAPlanBuysNothingForNodesThatJobsDoNotShare(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds\n"
	for job := range 40 * 5 {
		log += fmt.Sprintf("%d,2,1,%d\n", 24*(job/5), 7200*(job%5/4))
	}
	for day := range 40 {
		log += fmt.Sprintf("%d,1,32,0\n", 24*day+12)
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)

	brief := oneLineBrief(t, "plan log.csv --nodes 4x8 --policy backfill --target p95<=1h")
	if !strings.Contains(brief, "> Let small jobs share nodes.") || !strings.Contains(brief, "today's 4 nodes would meet the target") {
		t.Error(brief)
	}
}

// Each day, a job of the whole cluster waits for a long one, and twelve short ones wait behind it.
func TestEveryCommandLetsTheJobsOfAStrictQueuePass(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,requested_time_hours,queue\n"
	for day := range 20 {
		at := 24 * day
		log += fmt.Sprintf("%d,8,8,0,8,a\n%d,1,32,7,1,a\n", at, at+1) + strings.Repeat(fmt.Sprintf("%d,2,2,7,2,b\n", at+2), 12)
	}
	t.Chdir(t.TempDir())
	write(t, "queues.csv", log)
	write(t, "plain.csv", strings.NewReplacer(",queue", "", ",a", "", ",b", "").Replace(log))

	for _, command := range []string{"run", "advise", "plan --target p90<=1h"} {
		for flags, isInPlace := range map[string]bool{" queues.csv --policy kueue": true, " plain.csv --policy kueue": true, " plain.csv --policy backfill": false} {
			brief := oneLineBrief(t, command+flags+" --nodes 4x8")
			if !strings.Contains(brief, "et jobs pass") || strings.Contains(brief, "Inferred: The queues seem to use StrictFIFO") != isInPlace {
				t.Errorf("%s%s: %s", command, flags, brief)
			}
		}
	}
}

// Spread pods delay the whole-node jobs, but in the log another job had all the waiting.
func TestPackingHasAConditionIfOtherJobsReallyWaited(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours\n"
	for day := range 10 {
		log += strings.Repeat(fmt.Sprintf("%d,6,1,0\n", 24*day), 4) + fmt.Sprintf("%d,4,8,0\n%d,4,8,5\n", 24*day+1, 24*day+14)
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)

	for flags, want := range map[string]bool{"": true, " --packing=false": false, " --packing": false} {
		brief := oneLineBrief(t, "run log.csv --nodes 4x8 --policy kube-scheduler"+flags)
		if strings.Contains(brief, "This assumes that pods are spread today") != want {
			t.Errorf("%q: %s", flags, brief)
		}
	}
}

// Queue a runs two of its four jobs at a time, and all four in the second half. They come every 23 hours, unlike those of a daily rule.
func TestBorrowingThatBeganInTheLogIsNotAdvised(t *testing.T) {
	log := "submit_hours,duration_hours,gpus,recorded_wait_hours,queue\n"
	for day := range 20 {
		log += strings.Repeat(fmt.Sprintf("%d,4,8,0,a\n%[1]d,4,8,%d,a\n", 23*day, 4-4*(day/10)), 2)
		log += fmt.Sprintf("%d,1,32,0,b\n", 23*day+12)
	}
	t.Chdir(t.TempDir())
	write(t, "log.csv", log)

	brief := oneLineBrief(t, "advise log.csv --nodes 6x8 --policy kueue --quotas a=16,b=32")
	if !strings.Contains(brief, "Inferred: The teams seem to borrow") || strings.Contains(brief, "Advised") {
		t.Error(brief)
	}
}

func TestMoreOfTheSameRacksKeepTheirPools(t *testing.T) {
	f := inputFlags{nodes: "4x4x8"}
	for axis, want := range map[string]bool{"nodes=16..20:2": false, "racks=5": false, "nodes=4x4x8,5x4x8": false,
		"nodes=4x4x8,16x8": true, "nodes=other.csv": true, "cluster.synthetic.hosts=5": true} {
		if got := f.replacesNodes(axis); got != want {
			t.Errorf("--vary %s replaces the nodes: %t, want %t", axis, got, want)
		}
	}

	f.nodes = "16x8"
	if f.replacesNodes("nodes=16x8,20x8") {
		t.Error("a larger rack replaces the nodes, want it to keep them")
	}
}
