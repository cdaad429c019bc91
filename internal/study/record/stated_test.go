package record

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestQuotasForAccountsAreNotTakenForAListThatLacksAPartition(t *testing.T) {
	dir := t.TempDir()
	const log = "submit_seconds,duration_seconds,gpus,queue,tenant\n0,60,8,gpu,vision\n0,60,8,debug,speech\n"
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("test", []byte("{apiVersion: gangplan/v1alpha1, kind: Scenario, cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {trace: log.csv}}"))
	if err != nil {
		t.Fatal(err)
	}

	for quotas, want := range map[string]string{"vision=8,speech=8": "vision is a tenant or account", "gpu=8,vision=8": "also has the queue debug"} {
		err := StateQuotas(&study.Evaluator{Base: f, Dir: dir}, quotas)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v", quotas, err)
		}
	}
}

func TestQuotasMayNameTheAccountsOfSacct(t *testing.T) {
	dir := t.TempDir()
	const log = `JobID|Account|Partition|Submit|Start|End|State|NNodes|AllocTRES
1|vision|gpu|2026-10-05T00:00:00|2026-10-05T00:00:00|2026-10-05T01:00:00|COMPLETED|1|gres/gpu=8,node=1
2|speech|gpu|2026-10-05T00:00:00|2026-10-05T00:00:00|2026-10-05T01:00:00|COMPLETED|1|gres/gpu=8,node=1
`
	if err := os.WriteFile(filepath.Join(dir, "sacct.txt"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	e := logIn(t, dir, "sacct.txt", "")
	if err := StateQuotas(e, "vision=8,speech=16"); err != nil {
		t.Fatal(err)
	}

	s, _, err := e.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	if first, second := s.Config.Job(0), s.Config.Job(1); first.Queue != "vision" || second.Queue != "speech" {
		t.Errorf("the jobs are in %s and %s", first.Queue, second.Queue)
	}
	if err := StateQuotas(logIn(t, dir, "sacct.txt", ""), "vision=8"); err == nil || !strings.Contains(err.Error(), "also has the queue speech") {
		t.Errorf("without one account: %v", err)
	}
}

func TestQuotasMayNameTheTenantsOfALogWithoutQueues(t *testing.T) {
	dir := t.TempDir()
	const log = "submit_seconds,duration_seconds,gpus,team\n0,60,8,vision\n1,60,8,speech\n"
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	e := logIn(t, dir, "log.csv", "")
	if err := StateQuotas(e, "vision=8,speech=16"); err != nil {
		t.Fatal(err)
	}

	s, _, err := e.Resolve(nil)
	if err != nil {
		t.Fatal(err)
	}
	if first, second := s.Config.Job(0), s.Config.Job(1); first.Queue != "vision" || second.Queue != "speech" {
		t.Errorf("the jobs are in %s and %s", first.Queue, second.Queue)
	}
	if err := StateQuotas(logIn(t, dir, "log.csv", ""), "other=8"); err == nil || !strings.Contains(err.Error(), "names no queue") {
		t.Errorf("with another name: %v", err)
	}
}
