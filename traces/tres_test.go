package traces

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

const rowsWithTRES = `
1,2026-03-02 00:00:00,2026-03-02 00:01:00,2026-03-02 01:01:00,"cpu=8,gres/gpu=4,node=2"
2,2026-03-02 00:30:00,2026-03-02 00:30:00,2026-03-02 01:30:00,"cpu=8,gres/gpu:h100=1,node=1"
`

func TestAColumnOfTRESIsKnownByItsValues(t *testing.T) {
	const want = "1 0+3600 2x2 wait=60\n2 1800+3600 1x1 wait=0"
	const times = ",submit_time,start_time,end_time,"
	for name, c := range map[string]struct {
		log     string
		columns map[string]string
	}{
		"sacct's title":   {log: "job_id" + times + "req_tres" + rowsWithTRES},
		"another id":      {log: "job_number" + times + "req_tres" + rowsWithTRES},
		"any title":       {log: "id" + times + "resources" + rowsWithTRES},
		"a title of GPUs": {log: "id" + times + "gpus" + rowsWithTRES},
		"a mapped column": {"id" + times + "resources" + rowsWithTRES, map[string]string{"gpus": "resources"}},
		"a mapped time":   {"id,Eingang,start,end,resources" + rowsWithTRES, map[string]string{"submit": "Eingang"}},
		"beside a request": {log: "id" + times + "tres_req,tres_used" +
			strings.ReplaceAll(rowsWithTRES, `:00,"`, `:00,"cpu=1,gres/gpu=1,node=1","`)},
		"after other lists": {log: "id" + times + "tres_per_task,tres_per_job,tres_alloc_str" +
			strings.ReplaceAll(rowsWithTRES, `:00,"`, `:00,gres/gpu=1,gres/gpu=1,"`)},
		"a request after a task's": {log: "id" + times + "tres_per_task,tres_req_str" +
			strings.ReplaceAll(rowsWithTRES, `:00,"`, `:00,gres/gpu=1,"`)},
		"beside a count": {log: "id" + times + "resources,gpus,nodes" +
			strings.NewReplacer(`=4,node=2"`, `=9",4,2`, `node=1"`, `node=1",1,1`).Replace(rowsWithTRES)},
	} {
		tr, err := readFiles(Options{Columns: c.columns}, c.log)
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if got := describe(tr.Jobs); got != want {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestTheTRESOfOneTaskAreDoubted(t *testing.T) {
	for _, c := range []struct {
		title   string
		columns map[string]string
		doubts  int
	}{
		{"tres_per_task", nil, 1},
		{"tres_per_task", map[string]string{"gpus": "tres_per_task"}, 0},
		{"tres_per_job", nil, 0},
	} {
		tr, err := readFiles(Options{Columns: c.columns}, "id,submit,start,end,"+c.title+rowsWithTRES)
		if err != nil {
			t.Fatal(err)
		}
		if got := tr.warnings.Only(notice.AssumedUnit); len(got) != c.doubts {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestAColumnOfGPUTypesAppliesBesideTRES(t *testing.T) {
	rows := strings.NewReplacer(`node=2"`, `node=2",a100`, `node=1"`, `node=1",`).Replace(rowsWithTRES)
	jobs := mustRead(t, "id,submit,start,end,resources,gpu_type"+rows, "").Jobs
	if first, second := jobs[0].Slurm.GPUType, jobs[1].Slurm.GPUType; first != "a100" || second != "h100" {
		t.Errorf("types %q and %q, want a100 from the column and h100 from the TRES", first, second)
	}
}

func TestTheJSONOfTheQueuePointsToSacct(t *testing.T) {
	_, err := readFiles(Options{}, `{"jobs": [{"job_id": 1, "job_state": "RUNNING", "nice": 0, "submit_time": 1772409600}]}`)
	if err == nil || !strings.HasSuffix(err.Error(), sacctCommand) {
		t.Errorf("got %v, want the command of sacct and no mapping", err)
	}
}

func TestTheFirstGPUsMayComeLate(t *testing.T) {
	withoutGPUs := strings.Repeat("\n0,2026-03-02 00:00:00,2026-03-02 00:00:00,2026-03-02 01:00:00,\"cpu=8,node=1\"", 2*sampledRows)
	tr, err := readFiles(Options{GPUJobsOnly: true}, "id,submit,start,end,resources"+withoutGPUs+rowsWithTRES)
	if err != nil || len(tr.Jobs) != 2 {
		t.Errorf("got %v and %v, want 2 jobs", tr, err)
	}
}

func TestATableWithTRESGetsAProposal(t *testing.T) {
	byIDs := strings.NewReplacer("cpu=8,gres/gpu", "1=8,1001", ":h100", "", "node", "4").Replace(rowsWithTRES)
	for log, want := range map[string][2]string{
		"id,enqueued,start,end,resources" + rowsWithTRES:    {"submit", "enqueued"},
		"JobID,enqueued,start,end,AllocTRES" + rowsWithTRES: {"submit", "enqueued"},
		"id,submit,start,end,resources" + byIDs:             {"gpus", "resources[ID]"},
	} {
		var o Options
		var proposal tableread.Proposal
		*tableread.ProposalOf(&o.proposalOptions) = &proposal
		if _, err := readFiles(o, log); err == nil || len(proposal.Columns) != 1 || proposal.Columns[want[0]] != want[1] {
			t.Errorf("got %v with %v, want %v", err, proposal.Columns, want)
		}
	}
}
