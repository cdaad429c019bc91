package run

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/steps"
)

// Queue a runs one job at a time, although a second node is free. The job of queue b shows that this node exists.
func TestQuotasThatTheLogShowsLeadTheAnswer(t *testing.T) {
	for _, c := range []struct{ today, waitOfA, headline, flag string }{
		{"today: backfill", "7200", "If the queues have the quotas that the log shows (a=8, b=16), let the queues borrow: work finishes 0s late instead of 40m", "a=8,b=16"},
		{"", "7200", "The queues seem to have quotas, since their jobs waited at a=8, b=16 GPUs.", ""},
		{"today: backfill", "0", "Keep the scheduler", ""},
	} {
		log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,queue\n"
		for day := range 10 {
			log += fmt.Sprintf("%d,2,8,0,a\n%[1]d,2,8,%s,a\n%d,1,16,1,b\n", 24*day, c.waitOfA, 24*day+12)
		}
		t.Chdir(t.TempDir())
		check := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		check(os.WriteFile("jobs.csv", []byte(log), 0o600))

		f, err := file.Parse("test", []byte("apiVersion: gangplan/v1alpha1\nkind: Scenario\ncluster: {synthetic: {hosts: 2, gpus: 8}}\n"+
			"workload: {trace: jobs.csv}\nsteps: true\n"+c.today))
		check(err)
		e := &study.Evaluator{Base: f, Dir: "."}
		s, _, err := e.Resolve(nil)
		check(err)
		outcomes, err := steps.Run(t.Context(), s, study.Options{})
		check(err)
		flag, err := CheckQuotas(t.Context(), e, s, outcomes, study.Options{})
		check(err)

		if headline := Answer(Complete(s, outcomes, nil), answer.Text).Brief.Headline[0]; !strings.HasPrefix(headline, c.headline) || flag != c.flag {
			t.Errorf("%+v: %s --quotas %s", c, headline, flag)
		}
	}
}
