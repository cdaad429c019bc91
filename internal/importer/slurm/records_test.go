package slurm

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestOverlappingOutputsOfSacctAreOneLog(t *testing.T) {
	const header = "JobID|Submit|Start|AllocTRES|State|End|Elapsed\n"
	const began = "|2026-03-01T08:00:00|2026-03-01T08:00:00|node=1,gres/gpu=1|"
	const ended, running = began + "COMPLETED|2026-03-01T10:00:00|02:00:00\n", began + "RUNNING|Unknown|01:00:00\n"
	dir, anonymous := t.TempDir(), filepath.Join(t.TempDir(), "dump")
	for name, text := range map[string]string{
		"slurm.conf":  "NodeName=n1 CPUs=64 RealMemory=999999 Gres=gpu:8\n",
		"sacct-1.txt": header + "10" + running + "9" + ended + "8" + ended,
		"sacct-2.txt": header + "9" + ended + "10" + ended,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	check := func(dir string) *Files {
		files, err := Read(dir)
		if err != nil {
			t.Fatal(err)
		}
		start, err := files.Start(dir, 0)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		err = eachAttempt(&importedLog{paths: files.logs}, []string{"JobID", "State"}, nil, func(cell func(string) string) {
			got = append(got, cell("JobID")+" "+cell("State"))
		})
		want := []string{"8 COMPLETED", "9 COMPLETED", "10 COMPLETED"}
		if err != nil || !slices.Equal(got, want) || start.Config.NumJobs() != len(want) {
			t.Errorf("%s: %d jobs, attempts %q, error %v", dir, start.Config.NumJobs(), got, err)
		}
		return files
	}
	if _, err := check(dir).WriteAnonymous(anonymous); err != nil {
		t.Fatal(err)
	}
	check(anonymous)
}

func TestADumpIsReadInItsEncoding(t *testing.T) {
	dir := t.TempDir()
	for name, content := range map[string]string{
		"slurm.conf": "NodeName=a Gres=gpu:8 CPUs=9 RealMemory=9000\nPartitionName=p Nodes=ALL Default=YES\n",
		"assoc.txt":  "Cluster|Account|User|Share|GrpTRES\nc|b\xfcro||1|gres/gpu=8\nc|b\xfcro|zo\xeb|1|\n",
		"sacct.txt": "JobID|User|Account|Partition|Submit|Start|End|State|AllocTRES\n" +
			"1|zo\xeb|b\xfcro|p|2026-05-04T01:00:00|2026-05-04T01:00:00|2026-05-04T02:00:00|COMPLETED|cpu=1,gres/gpu=8,node=1\n",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o666); err != nil {
			t.Fatal(err)
		}
	}

	for encoding, isRead := range map[string]bool{"windows-1252": true, "": false} {
		files, err := ReadIn(encoding, dir)
		if err != nil {
			t.Fatal(err)
		}
		start, err := files.Start(dir, 0)
		if (err == nil) != isRead {
			t.Fatalf("encoding %q: error = %v", encoding, err)
		}
		if isRead && (start.Config.Job(0).Account != "büro" || !slices.ContainsFunc(start.Parsed().Slurm.Accounts, isOffice)) {
			t.Errorf("the job has the account %q, and the site has %+v", start.Config.Job(0).Account, start.Parsed().Slurm.Accounts)
		}
	}
}

func isOffice(account file.SlurmAccount) bool { return account.Name == "büro" }
