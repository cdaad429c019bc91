package workload_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Job 1 ran on a CPU node, and 2 was cancelled while it waited for one. Job 3 ran beside 4, which has a GPU and waited for 1.
const partitionsLog = `JobID|Partition|State|Submit|Eligible|Start|End|ReqTRES|AllocTRES|NodeList|Constraints|SubmitLine
1|cpu|COMPLETED|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T01:00:00|cpu=8,node=1|cpu=8,node=1|c1||sbatch a
2|cpu|CANCELLED|2026-03-02T00:00:00|2026-03-02T00:00:00|None|2026-03-02T01:00:00|cpu=8,node=1||None assigned||sbatch b
3|gpu|COMPLETED|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T01:00:00|cpu=8,node=2|cpu=8,node=2|c2,g1||sbatch c
4|gpu|COMPLETED|2026-03-02T00:00:00|2026-03-02T01:00:00|2026-03-02T01:00:00|2026-03-02T02:00:00|gres/gpu=1,node=1|gres/gpu=1,node=1|g1|fast|sbatch -d afterok:1 d
`

const pbsPartitionsLog = `03/02/2026 01:00:00;E;1;qtime=1772409600 start=1772409600 end=1772413200 exec_host=c1.site/0*8 Resource_List.ncpus=8
03/02/2026 01:00:00;E;3;qtime=1772409600 start=1772409600 end=1772413200 exec_host=g1.site/0*8 Resource_List.ncpus=8
03/02/2026 01:00:00;E;4;qtime=1772409600 start=1772409600 end=1772413200 exec_host=g1.site/1 Resource_List.ngpus=1
`

// withOtherNodesSkipped takes nodes of the form name,gpus.
func withOtherNodesSkipped(t *testing.T, log, nodes string) *scenario.Scenario {
	t.Helper()
	f, err := file.Parse("test", []byte(`{apiVersion: gangplan/v1, kind: Scenario,
		cluster: {from: {file: nodes}}, workload: {trace: {file: jobs}}}`))
	if err != nil {
		t.Fatal(err)
	}

	table := "name,gpus,cpus,memory\n"
	for node := range strings.FieldsSeq(nodes) {
		table += fmt.Sprintln(node + ",64,512GiB")
	}
	s, err := scenario.ResolveFS(f, fstest.MapFS{"nodes": {Data: []byte(table)}, "jobs": {Data: []byte(log)}}, ".")
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestJobsOfOtherNodesStayOffTheGPUNodes(t *testing.T) {
	for name, c := range map[string]struct{ log, nodes, kept, onCPUNodes string }{
		"GPU nodes":                   {partitionsLog, "g1,4", "34", ""},
		"GPU nodes of other names":    {partitionsLog, "n1,4", "34", ""},
		"a login node":                {partitionsLog, "g1,4 login,0", "34", ""},
		"CPU nodes":                   {partitionsLog, "g1,4 c1,0", "1234", "12"},
		"CPU nodes of other names":    {partitionsLog, "n1,4 n2,0", "1234", "12"},
		"a GPU node without GPU jobs": {partitionsLog, "g1,4 c1,4", "1234", ""},
		"a cut list of CPU hosts":     {strings.Replace(partitionsLog, "|c1|", "|c+|", 1), "g1,4", "1234", ""},
		"a cut list of GPU hosts":     {strings.Replace(partitionsLog, "|g1|", "|g+|", 1), "g1,4", "1234", ""},
		"PBS":                         {pbsPartitionsLog, "g1,4", "34", ""},
		"PBS with CPU nodes":          {pbsPartitionsLog, "g1,4 c1,0", "134", "1"},
	} {
		s := withOtherNodesSkipped(t, c.log, c.nodes)
		var kept, onCPUNodes string
		for i := range s.Config.NumJobs() {
			j := s.Config.Job(i)
			kept += j.ID
			if hardware.KeepsToCPUNodes(&j) {
				onCPUNodes += j.ID
			}
		}

		if kept != c.kept || onCPUNodes != c.onCPUNodes {
			t.Errorf("%s: jobs = %q with %q on CPU nodes, want %q with %q", name, kept, onCPUNodes, c.kept, c.onCPUNodes)
		}
		if isCounted := s.Warnings.Has(notice.JobsOfOtherNodes); isCounted != (c.kept == "34") {
			t.Errorf("%s: has a count of skipped jobs = %t", name, isCounted)
		}
	}
}

func TestAJobKeepsItsHoldAndConstraintsBesideSkippedOnes(t *testing.T) {
	s := withOtherNodesSkipped(t, partitionsLog, "g1,4")
	j := s.Config.Job(1)
	if got := time.Duration(j.Conditions.Begin); got != time.Hour {
		t.Errorf("hold = %v, want the recorded hour", got)
	}
	if got := s.Placements().Constraints[j.Row]; j.Row != 2 || got != "fast" {
		t.Errorf("row %d has the constraints %q, want fast in row 2", j.Row, got)
	}
}
