package slurm

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
)

const queue = `JOBID|STATE|REASON|USER|SUBMIT_TIME|NODES|TRES_ALLOC|REQ_NODES|FEATURES
5|PENDING|ReqNodeNotAvail, UnavailableNodes:dgx1|ann|2026-03-02T09:00:00|2|cpu=1,gres/gpu=4|dgx1|ib|fast
6_[1-9%2]|PENDING|JobArrayTaskLimit|ann|2026-03-02T09:00:00|1|cpu=1,gres/gpu=1||(null)
`

func TestTheQueueKeepsItsExcludedNodesAndFeatures(t *testing.T) {
	jobs, err := ReadSqueue("q", WithExcludedNodes([]byte(queue), []byte("5|dgx[2-3]\n6_[1-9%2]|\n")))
	if err != nil || len(jobs) != 2 {
		t.Fatalf("got %d jobs and %v, want 2", len(jobs), err)
	}
	if excluded, features := jobs[0].Get("exc_nodes"), jobs[0].Get("features"); excluded != "dgx[2-3]" || features != "ib|fast" {
		t.Errorf("excluded nodes %q, features %q", excluded, features)
	}
}

func TestTheQueueLosesOnlyItsNames(t *testing.T) {
	var a Anonymizer
	a.AddNode("dgx0")
	data, err := a.File("q", WithExcludedNodes([]byte(queue), []byte("5|dgx0")), false)
	const want = "5|node-000001|PENDING|ReqNodeNotAvail|user-000001|2026-03-02T09:00:00|2|cpu=1,gres/gpu=4|node-000002|feature-000001|feature-000002"
	if got := strings.Split(string(data), "\n"); err != nil || got[1] != want {
		t.Errorf("got %q and %v, want %q", got, err, want)
	}
}

func TestABadQueueIsRefusedAtItsLine(t *testing.T) {
	for name, c := range map[string]struct {
		text, position string
		mostJobs       int64
	}{
		"a short row":      {queue + "7|PENDING\n", "q:4:", 9},
		"a missing column": {strings.Replace(queue, "STATE", "ST", 1), "q:1:", 9},
		"too many jobs":    {queue, "q:3:", 1},
	} {
		t.Run(name, func(t *testing.T) {
			defer limits.Jobs.Set(limits.Jobs.Max())
			limits.Jobs.Set(c.mostJobs)
			if _, err := ReadSqueue("q", []byte(c.text)); err == nil || !strings.HasPrefix(err.Error(), c.position) {
				t.Errorf("got %v, want an error at %s", err, c.position)
			}
		})
	}
}

func FuzzSqueue(f *testing.F) {
	f.Add(queue, "5|dgx[2-3]")
	f.Fuzz(func(t *testing.T, text, excluded string) {
		data := WithExcludedNodes([]byte(text), []byte(excluded))
		jobs, err := ReadSqueue("q", data)
		if err != nil {
			return
		}
		if len(jobs) > strings.Count(text, "\n")+strings.Count(text, "\r") {
			t.Fatalf("%d jobs are more than the lines", len(jobs))
		}
		if _, err := new(Anonymizer).squeue("q", data); err != nil {
			t.Fatalf("a readable queue cannot be anonymised: %v", err)
		}
	})
}

func TestOnlySlurmsOwnReasonsStay(t *testing.T) {
	for reason, want := range map[string]bool{"MaxGRESPerAccount": true, "MaxCpuRunMinsPerUser": true, "InvalidQOS": true, "MaxMiller": false} {
		if got := new(Anonymizer).squeueValue("reason", reason); (got == reason) != want {
			t.Errorf("%s became %s", reason, got)
		}
	}
}

func TestOnlyANewSqueueIsAskedForExclusive(t *testing.T) {
	for version, want := range map[string]bool{"": false, "slurm-wlm 22.05.8": false, "slurm 25.11.2": false, "slurm 26.05.0": true, "slurm 27.02.1": true} {
		if got := strings.Contains(SqueueCommand(version), ",Exclusive:"); got != want {
			t.Errorf("%q: got %t, want %t", version, got, want)
		}
	}
}
