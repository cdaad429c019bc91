package cli

import (
	"encoding/json"
	"strings"
	"testing"
)

// In this history, job 1 is rerun after 10 hours. Job 2 waits for an hour, and is suspended for 8 while job 3 runs.
// Job 4 has its node to itself.
const (
	historyOfPBS = `03/02/2026 10:00:00;R;1;user=ann qtime=1772409600 start=1772409600 end=1772445600 exec_host=g0/0 Resource_List.ngpus=4 resources_used.walltime=10:00:00
03/02/2026 10:00:00;z;2;resources_used.walltime=09:00:00
03/02/2026 13:00:00;E;1;user=ann qtime=1772409600 start=1772449200 end=1772456400 exec_host=g2/0 Resource_List.ngpus=4 resources_used.walltime=02:00:00
03/02/2026 18:00:00;E;3;user=cy qtime=1772445600 start=1772445600 end=1772474400 exec_host=g1/0 Resource_List.ngpus=4 resources_used.walltime=08:00:00
03/02/2026 18:00:00;r;2;
03/02/2026 20:00:00;E;2;user=bo qtime=1772409600 start=1772413200 end=1772481600 exec_host=g1/0 Resource_List.ngpus=4 resources_used.walltime=11:00:00
03/02/2026 21:00:00;E;4;user=cy qtime=1772474400 start=1772481600 end=1772485200 exec_host=g1/0 Resource_List.ngpus=1 Resource_List.place=excl
`
	historyOfSacct = `JobID|User|State|Submit|Start|End|Elapsed|AllocTRES|SubmitLine
1|ann|REQUEUED|2026-03-02T00:00:00|2026-03-02T00:00:00|2026-03-02T10:00:00|10:00:00|gres/gpu=4,node=1|
1|ann|COMPLETED|2026-03-02T10:00:00|2026-03-02T11:00:00|2026-03-02T13:00:00|02:00:00|gres/gpu=4,node=1|
2|bo|COMPLETED|2026-03-02T00:00:00|2026-03-02T01:00:00|2026-03-02T20:00:00|11:00:00|gres/gpu=4,node=1|
3|cy|COMPLETED|2026-03-02T10:00:00|2026-03-02T10:00:00|2026-03-02T18:00:00|08:00:00|gres/gpu=4,node=1|
4|cy|COMPLETED|2026-03-02T18:00:00|2026-03-02T20:00:00|2026-03-02T21:00:00|01:00:00|gres/gpu=1,node=1|sbatch --exclusive
`
)

// loggedJob has what the GPU-hours and the recorded waits of a log follow from.
type loggedJob struct {
	ID        string
	Submit    float64 `json:"submit_seconds"`
	Duration  float64 `json:"duration_seconds"`
	Wait      float64 `json:"recorded_wait_seconds"`
	Pods      int
	GPUs      int  `json:"gpus_per_pod"`
	Exclusive bool `json:"slurm_exclusive"`
}

func askPBSAndSacct(t *testing.T) {
	t.Chdir(t.TempDir())
	jobsOf := func(log string) (jobs []loggedJob) {
		write(t, "log", log)
		out, _ := gangplan(t, exitOK, words("trace convert log -o jsonl")...)
		for line := range strings.Lines(out) {
			var j loggedJob
			if err := json.Unmarshal([]byte(line), &j); err != nil {
				t.Fatal(err)
			}
			jobs = append(jobs, j)
		}
		return jobs
	}

	const hour = 3600
	expectOneAnswer(t,
		way[[]loggedJob]{"the history", []loggedJob{{"1", 0, 12 * hour, 0, 1, 4, false}, {"2", 0, 11 * hour, hour, 1, 4, false},
			{"3", 10 * hour, 8 * hour, 0, 1, 4, false}, {"4", 18 * hour, hour, 2 * hour, 1, 1, true}}},
		way[[]loggedJob]{"PBS", jobsOf(historyOfPBS)},
		way[[]loggedJob]{"sacct", jobsOf(historyOfSacct)})
}
