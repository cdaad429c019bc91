package slurm

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// pendingIn returns the passages for a site on which ann runs 8 GPUs at noon. The rows have further jobs.
func pendingIn(t *testing.T, rows string) string {
	return strings.Join(siteWithPending(t, rows).Pending.Notes().Sentences(), " ")
}

func siteWithPending(t *testing.T, rows string) *Files {
	return imported(t, map[string]string{
		"slurm.conf": "NodeName=g[0-3] CPUs=64 RealMemory=512000 Gres=gpu:h100:8\nPartitionName=main Nodes=g[0-3] Default=YES MaxTime=1-0\n",
		"qos.txt": "Name|Priority|Preempt|PreemptMode|Flags|UsageFactor|MaxTRES|MaxTRESPU\n" +
			"normal|0||cluster||1.0||gres/gpu=12,gres/gpu:h100=9\nsmall|0||cluster||1.0|gres/gpu=2|\n",
		"assoc.txt": "Cluster|Account|ParentName|User|Share|GrpTRES\nc|root|||1|\nc|org|root||1|gres/gpu=16\nc|lab|org||1|\n",
		"sacct.txt": "JobID|User|QOS|State|Reason|Eligible|Timelimit|ReqTRES|Account|Submit|Start|End|Elapsed|AllocTRES\n" +
			"1|ann|normal|RUNNING|None||20:00:00||lab|2026-03-02T01:00:00|2026-03-02T01:00:00|Unknown|11:00:00|gres/gpu:h100=8,node=1\n" +
			strings.ReplaceAll(rows+"\n", "\n", "|lab|2026-03-02T09:00:00|Unknown|Unknown|00:00:00|\n"),
	})
}

// imported reads a site from the contents of its files.
func imported(t testing.TB, contents map[string]string) *Files {
	t.Helper()
	dir := t.TempDir()
	for name, content := range contents {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	files, err := Read(dir)
	if err == nil {
		_, err = files.Start(dir, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func TestPendingJobsAreNamed(t *testing.T) {
	for name, c := range map[string]struct{ row, end string }{
		"a user's limit": {"2|ann|normal|PENDING|QOSMaxGRESPerUser||10|gres/gpu=8", "Job 2 has waited for 3.0 hours. Slurm's last recorded reason is QOSMaxGRESPerUser. " +
			"User ann in QOS normal is at its limit: MaxTRESPU is 12 GPUs, 8 are in use, and the job needs 8."},
		"the recorded one of two":      {"2|ann|normal|PENDING|AssocGrpGRES||10|gres/gpu=12", "Account org is at its limit: GrpTRES is 16 GPUs, 8 are in use, and the job needs 12."},
		"a type":                       {"2_[1-9]|ann|normal|PENDING|None||10|gres/gpu:h100=2", "MaxTRESPU is 9 GPUs of h100, 8 are in use, and the job needs 2. 9 jobs (18 GPUs) wait in this way."},
		"a limit on each job":          {"2|bo|small|PENDING|None||10|gres/gpu=4", "MaxTRES of QOS small is 2 GPUs, and the job needs 4."},
		"a time limit":                 {"2|bo|normal|PENDING|PartitionTimeLimit||2-00:00:00|gres/gpu=4", "MaxTime of Partition main is 24 hours, and the job needs 48."},
		"a limit that no longer binds": {"2|bo|normal|PENDING|QOSMaxGRESPerUser||10|gres/gpu=8", "UTC. The dump cannot tell which nodes it may use, as it lacks the output of scontrol show nodes."},
		"a held job comes last":        {"2|ann|normal|PENDING|JobHeldUser|Unknown|10|gres/gpu=8\n3|bo|normal|PENDING|Licenses||10|gres/gpu=1", "reason is JobHeldUser."},
	} {
		if got := pendingIn(t, c.row); !strings.HasSuffix(got, c.end) {
			t.Errorf("%s: expected %q at the end of %q", name, c.end, got)
		}
	}

	const youngAndWithoutGPUs = "2|ann|normal|PENDING|None|2026-03-02T11:55:00|10|gres/gpu=8\n3|ann|normal|PENDING|None||10|cpu=1"
	if got := pendingIn(t, youngAndWithoutGPUs); got != "" {
		t.Error(got)
	}
}

func TestAPendingJobWithoutAReadableRequestGetsANotice(t *testing.T) {
	for _, tres := range []string{"gres/gpu=1x", "cpu=-4,gres/gpu=8", ""} {
		notes := siteWithPending(t, "2|ann|normal|PENDING|None||10|"+tres).Notes.Strings()
		if !strings.Contains(strings.Join(notes, " "), "1 pending job is not explained (2)") {
			t.Errorf("%q: %v", tres, notes)
		}
	}
}
