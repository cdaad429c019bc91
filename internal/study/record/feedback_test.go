package record

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// usersLog returns the evaluator of a log in which ten users submit some batches of jobs, which run for an hour and wait
// up to eight. next returns the second of a user's next batch from the last one's submission and end.
func usersLog(t *testing.T, batches, jobs int, more string, next func(submit, end int, random *rand.Rand) int) *study.Evaluator {
	random := rand.New(rand.NewPCG(1, 2))
	log := "submit_seconds,recorded_wait_seconds,duration_seconds,gpus,user\n"
	for user := range 10 {
		submit := 600 * user
		for range batches {
			wait := random.IntN(8 * 3600)
			for job := range jobs {
				log += fmt.Sprintf("%d,%d,3600,8,u%d\n", submit+10*job, wait, user)
			}
			submit = next(submit, submit+wait+3600, random)
		}
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	return logIn(t, dir, "jobs.csv", more)
}

// logIn returns the evaluator of a log. more continues the YAML of its workload.
func logIn(t *testing.T, dir, log, more string) *study.Evaluator {
	f, err := file.Parse("test", []byte("apiVersion: gangplan/v1\nkind: Scenario\ncluster: {synthetic: {hosts: 40, gpus: 8}}\n"+
		"workload:\n  trace: {file: "+log+"}\n"+more))
	if err != nil {
		t.Fatal(err)
	}
	return &study.Evaluator{Base: f, Dir: dir}
}

func TestFeedbackIsUsedWhereALogShowsIt(t *testing.T) {
	const match = "record: {changes: [packing], match: {policy: gang, nodes: 40, error: 1.5, recorded: {mean: 4h}, simulated: {mean: 3h}"
	afterResult := func(_, end int, random *rand.Rand) int { return end + random.IntN(7200) }
	atRandom := func(submit, _ int, random *rand.Rand) int { return submit + int(6*3600*random.ExpFloat64()) }
	nightly := func(submit, _ int, _ *rand.Rand) int { return submit + 24*3600 }
	onSomeNights := func(submit, _ int, random *rand.Rand) int { return submit + 24*3600*(1+random.IntN(9)) }
	for name, c := range map[string]struct {
		log               *study.Evaluator
		usersWait, isUsed bool
	}{
		"after each result":  {usersLog(t, 40, 1, "", afterResult), true, true},
		"after each batch":   {usersLog(t, 40, 4, "", afterResult), true, true},
		"too few jobs":       {usersLog(t, 3, 1, "", afterResult), false, false},
		"at random times":    {usersLog(t, 40, 1, "", atRandom), false, false},
		"each night":         {usersLog(t, 40, 1, "", nightly), false, false},
		"on some nights":     {usersLog(t, 150, 1, "", onSomeNights), false, false},
		"the user says no":   {usersLog(t, 40, 1, "  feedback: false", afterResult), true, false},
		"after advise":       {usersLog(t, 40, 1, match+", baseline: {mean: 4h}}}", afterResult), true, true},
		"without a baseline": {usersLog(t, 40, 1, match+"}}", afterResult), true, false},
	} {
		e, usersWait, err := WithFeedbackOfLog(c.log)
		if err != nil {
			t.Fatal(name, err)
		}
		isUsed := file.Or(e.Base.Workload.Feedback, false)
		keepsOldMatch := isUsed && e.Base.Record != nil && (e.Base.Record.Match.Error != 1 || e.Base.Record.Match.Today["mean"] != file.Duration(4*time.Hour))
		if usersWait != c.usersWait || isUsed != c.isUsed || keepsOldMatch || file.Or(c.log.Base.Workload.Feedback, false) {
			t.Errorf("%s: users wait: %v; feedback: %v; old match: %v", name, usersWait, isUsed, keepsOldMatch)
		}
	}
}

func TestPublicLogsKeepTheirTimes(t *testing.T) {
	shared := fulltest.Shared(t)
	for _, log := range []string{"thetagpu/jobs.csv.gz", "theta/jobs.csv.gz", "ctc-sp2/jobs.swf.gz", "helios-venus/jobs.csv.gz", "swf/RICC-2010-2.swf.gz"} {
		_, usersWait, err := WithFeedbackOfLog(logIn(t, filepath.Join(shared, "traces"), log, ""))
		if usersWait || err != nil {
			t.Errorf("%s: users wait: %v, %v", log, usersWait, err)
		}
	}
}

func TestNoFeedbackKeepsAFilesFingerprint(t *testing.T) {
	unstated, stated := logIn(t, ".", "jobs.csv", ""), logIn(t, ".", "jobs.csv", "  feedback: false")
	if unstated.Base.Fingerprint() != stated.Base.Fingerprint() {
		t.Error("the stored cells of a sweep over workload.feedback would lose their keys")
	}
}
