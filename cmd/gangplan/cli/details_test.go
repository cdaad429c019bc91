package cli

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
)

// writeWeek writes eight days of jobs for some nodes of 8 GPUs. The recorded waits are those of one pool, in which any job that fits
// may start.
func writeWeek(t *testing.T, name string, r *rand.Rand, nodes int) {
	const jobs, period = 160, 8 * 86400
	load := 0.35 + 0.5*r.Float64()
	hasTimeLimits, hasUsers, hasCPUJobs := r.IntN(3) > 0, r.IntN(2) == 0, r.IntN(4) == 0

	type run struct{ start, end, gpus int }
	var runs []run
	inUse := func(at int) (gpus int) {
		for _, other := range runs {
			if other.start <= at && at < other.end {
				gpus += other.gpus
			}
		}
		return gpus
	}
	fits := func(job run) bool {
		overflows := func(at int) bool { return job.start <= at && at < job.end && inUse(at)+job.gpus > 8*nodes }
		return !overflows(job.start) && !slices.ContainsFunc(runs, func(other run) bool { return overflows(other.start) })
	}

	sizes := []int{1, 2, 4, 8, 8, 16, 24}
	const meanSize = 9
	meanSeconds := load * float64(8*nodes*period) / (jobs * meanSize)
	log := "id,submit_seconds,duration_seconds,gpus,recorded_wait_seconds,tenant,user,requested_time_seconds\n"
	for i := range jobs {
		submit := i/4*4*period/jobs + 300*(i%4)
		seconds := 60 + int(2*meanSeconds*r.Float64())
		job := run{submit, submit + seconds, sizes[r.IntN(len(sizes))]}
		if hasCPUJobs && i%9 == 0 {
			job.gpus = 0
		}
		for !fits(job) {
			job.start, job.end = job.start+300, job.end+300
		}
		runs = append(runs, job)

		var user, limit string
		if hasUsers {
			user = fmt.Sprint("user", r.IntN(9))
		}
		if hasTimeLimits {
			limit = fmt.Sprint(2 * seconds)
		}
		log += fmt.Sprintf("j%d,%d,%d,%d,%d,team%d,%s,%s\n", i, submit, seconds, job.gpus, job.start-submit, r.IntN(3), user, limit)
	}
	write(t, name, log)
}

// onFiles matches the lines of a brief that depend on --out.
var onFiles = regexp.MustCompile(`(?ms)^(Wrote|Next):.*^More:`)

// sameBrief fails unless a command has the same brief with and without --out. It reports whether it makes fewer runs without.
func sameBrief(t *testing.T, line string) (brief string, sparesRuns bool) {
	t.Helper()
	args := strings.Fields(line + " -o brief")
	few, brief := runsOf(t, args)
	all, beside := runsOf(t, append(args, "--out", t.TempDir()))

	if diff := cmp.Diff(onFiles.ReplaceAllString(beside, "More:"), onFiles.ReplaceAllString(brief, "More:")); diff != "" {
		t.Errorf("%s: the brief differs (-with --out, +without):\n%s", line, diff)
	}
	return brief, len(few) < len(all)
}

func TestABriefIsTheSameWithAndWithoutOut(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	seeds := []uint64{4, 14, 24} // these have all kinds of answer below
	if fulltest.IsOn() {
		seeds = nil
		for seed := range uint64(70) {
			seeds = append(seeds, seed)
		}
	}

	var omitsSchedulers, advisesMove, keepsNodes, buysNodes bool // the first and the third with fewer runs
	for _, seed := range seeds {
		r := rand.New(rand.NewPCG(seed, 1))
		oneOf := func(words ...string) string { return words[r.IntN(len(words))] }
		nodes := 6 + r.IntN(6)
		log := fmt.Sprintf("week%d.csv", seed)
		writeWeek(t, log, r, nodes)
		input := fmt.Sprintf("%s --nodes %dx8 %s", log, nodes, oneOf("", "", "", "--quotas team0=24,team1=24,team2=24"))

		today := oneOf("backfill", "backfill", "backfill", "slurm", "kueue", "gang", "volcano", "per-pod", "native-gang")
		brief, spares := sameBrief(t, "run "+input+" --policy "+today+" "+oneOf("", "--set replays=1"))
		omitsSchedulers = omitsSchedulers || spares && strings.Contains(brief, "other scheduler")
		advisesMove = advisesMove || strings.Contains(brief, "If you move to")

		policy := oneOf("backfill", "backfill", "backfill", "slurm", "gang-topology", "kueue")
		target := oneOf("p95<=30m", "p95<=2h", "p95<=8h")
		brief, spares = sameBrief(t, "plan "+input+" --policy "+policy+" --target "+target+oneOf("", " --set replays=1", " --set replays=1"))
		keepsNodes = keepsNodes || spares && strings.Contains(brief, "buy nothing")
		buysNodes = buysNodes || strings.Contains(brief, "> Buy ")

		whatIf := oneOf("--set mtbf=5d --set mttr=1d", "--set demand=1.3", "--set maxTime=8h")
		sameBrief(t, "run "+input+" --set today=backfill "+whatIf)
	}

	if !omitsSchedulers || !advisesMove || !keepsNodes || !buysNodes {
		t.Errorf("the sample lacks a kind of answer: omitted schedulers %t, a move %t, today's nodes %t, a purchase %t",
			omitsSchedulers, advisesMove, keepsNodes, buysNodes)
	}
}
