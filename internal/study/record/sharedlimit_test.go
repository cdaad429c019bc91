package record

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/topology"
)

// behindOneNode returns ten days in which one of two jobs of a node waits for the other. The jobs take turns among some queues.
func behindOneNode(queues ...string) string {
	log := "submit_hours,duration_hours,gpus,recorded_wait_seconds,queue\n"
	for job := range 2 * 10 {
		log += fmt.Sprintf("%d,2,8,%d,%s\n", 24*(job/2), 7200*(job%2), queues[job%len(queues)])
	}
	return log
}

func TestALimitOnAllJobsIsOffered(t *testing.T) {
	for name, c := range map[string]struct{ log, more, want string }{
		"one queue":         {behindOneNode("a"), "", "a=8"},
		"several queues":    {behindOneNode("a", "b", "c"), "", "all=8"},
		"a queue named all": {behindOneNode("a", "b", "all"), "", ""},
		"stated limits":     {behindOneNode("a"), oneNodeOfQuota, ""},
		"no waiting":        {"submit_hours,duration_hours,gpus,recorded_wait_seconds\n0,2,8,0\n200,2,8,0\n", "", ""},
	} {
		s := onFortyNodes(t, c.log, c.more)
		if got := sharedLimitOf(s, Audit(s)); got != c.want {
			t.Errorf("%s: limit = %q, want %q", name, got, c.want)
		}
	}
}

func TestALimitOnAllJobsCanBeStated(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(behindOneNode("a", "b", "c")), 0o600); err != nil {
		t.Fatal(err)
	}
	e := logIn(t, dir, "jobs.csv", "policies: [backfill]\n")
	if err := StateQuotas(e, "all=8"); err != nil {
		t.Fatal(err)
	}

	s, _, err := e.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	if queues := s.Config.Queues; len(queues) != 1 || queues[0].Nominal[topology.GPU] != 8*topology.Milli {
		t.Errorf("queues = %+v, want one with 8 GPUs", queues)
	}
	if share := Audit(s).QuotaShare; share < 0.99 {
		t.Errorf("share of the waiting at the quota = %v, want all", share)
	}
}
