package scenario

import "testing"

const (
	tableLog = "id,submit_seconds,duration_seconds,gpus\n1,0,60,8\n"
	sacctLog = "JobID|Submit|Start|End|AllocTRES|State\n1|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T01:00:00|gres/gpu=8,node=1|COMPLETED\n"
	logAlone = "workload: {trace: log, logged: {policyFromFlag: true}}\n"
)

func jobManifest(labels, scheduler string) string {
	return "apiVersion: batch/v1\nkind: Job\nmetadata: {name: j, labels: {" + labels + "}, annotations: {gangplan.io/duration: 10m}}\n" +
		"spec: {template: {spec: {schedulerName: " + scheduler + ", containers: [{resources: {limits: {nvidia.com/gpu: 1}}}]}}}\n"
}

func TestTheFirstEvidenceDecidesToday(t *testing.T) {
	for _, c := range []struct {
		fields, log string
		want        Today
	}{
		{logAlone + "today: kueue", sacctLog, Today{"gang", Stated}},
		{logAlone + "today: backfill", sacctLog, Today{"backfill", FromFormat}},
		{logAlone + "today: backfill", tableLog, Today{"backfill", Stated}},
		{logAlone + "policies: [{name: volcano, as: ours}]", sacctLog, Today{"ours", Stated}},
		{logAlone, sacctLog, Today{"backfill", FromFormat}},
		{logAlone, tableLog, Today{"backfill", Assumed}},
		{logAlone, jobManifest("", "default-scheduler"), Today{"per-pod", FromDump}},
		{logAlone, jobManifest("kueue.x-k8s.io/queue-name: a", "default-scheduler"), Today{"gang", FromDump}},
		{logAlone, jobManifest("", "yunikorn"), Today{"yunikorn", FromDump}},
		{logAlone, jobManifest("", "kai-scheduler"), Today{"backfill", Assumed}},
		{"workload: {trace: log}\npolicies: [volcano, gang]", sacctLog, Today{"volcano", Assumed}},
		{"workload: {trace: log}\nassumedPolicy: gang-topology", tableLog, Today{"gang-topology", Assumed}},
		{"workload: {trace: log}\nassumedPolicy: gang-topology\npolicies: [volcano, gang]", tableLog, Today{"volcano", Assumed}},
		{"workload: {trace: log}\npolicies: [slurm, gang]\nslurm: {}", sacctLog, Today{"slurm", FromDump}},
	} {
		s, err := resolveWithLog(c.fields, c.log)
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Select([]string{"yunikorn", "gang"}); err != nil {
			t.Fatal(err)
		}
		if got := s.Today(); got != c.want {
			t.Errorf("got %v, want %v, for\n%s\n%s", got, c.want, c.fields, c.log)
		}
	}
}

func TestATablesPriorityCanBeKeptFromEvicting(t *testing.T) {
	const header = "id,submit_seconds,duration_seconds,gpus,priority,pod_priority\n"
	for _, c := range []struct {
		field, rows string
		preempts    bool
	}{
		{", priorities: order", "1,0,60,8,1,\n2,9,60,8,5,\n", false},
		{"", "1,0,60,8,1,\n2,9,60,8,5,\n", true},
		{", priorities: order", "1,0,60,8,1,1\n2,9,60,8,5,5\n", true},
		{", priorities: order", "1,0,60,8,5,\n2,9,60,8,5,\n", true}, // rules may give them priorities
	} {
		s, err := resolveWithLog("workload: {trace: {file: log"+c.field+"}}", header+c.rows)
		if err != nil {
			t.Fatal(err)
		}
		job := s.Config.Job(1)
		if job.NoPreempt == c.preempts || job.Priority != 5 || s.Assumptions.Has("priorities-order") == c.preempts {
			t.Errorf("%+v: the job is %+v", c, job)
		}
	}
}
