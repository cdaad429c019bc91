package record

import (
	"maps"
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/quotas"
	"github.com/gangplan/gangplan/topology"
)

func TestQuotasForAllOthers(t *testing.T) {
	const rows = "0,60,1,a,ann\n0,60,1,b,bo\n0,60,1,c,bo\n"
	for _, column := range []string{"team", "queue"} {
		dir := t.TempDir()
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte("submit_seconds,duration_seconds,gpus,"+column+",user\n"+rows), 0o600); err != nil {
			t.Fatal(err)
		}

		for _, c := range []struct {
			given      string
			want       map[string]int64 // the quota under which each job runs, by its team or queue; nil for a refusal
			hasUnknown bool
		}{
			{"a=24,*=8", map[string]int64{"a": 24, "b": 8, "c": 8}, false},
			{"*=8", map[string]int64{"a": 8, "b": 8, "c": 8}, false},
			{"a=24,bb=16,*=8", map[string]int64{"a": 24, "b": 8, "c": 8}, true},
			{"a=24", nil, false},
		} {
			e := logIn(t, dir, "jobs.csv", "policies: [backfill]\n")
			if err := StateQuotas(e, c.given); (err != nil) != (c.want == nil) {
				t.Fatalf("%s by %s: error = %v, want the quotas %v", c.given, column, err, c.want)
			} else if err != nil {
				continue
			}

			s, err := e.ResolveAsIs(e.Base)
			if err != nil {
				t.Fatal(err)
			}
			got := map[string]int64{}
			for i := range s.Config.NumJobs() {
				j := s.Config.Job(i)
				got[string("abc"[j.Row-1])] = quotas.GPUsOf(&s.Config.Queues[QueueOf(s.Config, &j)]) / topology.Milli
			}
			if hasUnknown := e.Base.Facts.Has(notice.FactUnknownQuotas); !maps.Equal(got, c.want) || hasUnknown != c.hasUnknown {
				t.Errorf("%s by %s: quotas = %v and unknown names = %v, want %v and %v", c.given, column, got, hasUnknown, c.want, c.hasUnknown)
			}
		}
	}
}
