package prometheus

import (
	"fmt"
	"testing"
)

func TestWhatAnEdgeHidesIsGuessed(t *testing.T) {
	cluster := &fakeCluster{
		interval: 60,
		outage:   [2]int{3000, 4800},
		dropped:  []string{"kube_pod_created", "kube_pod_container_state_started", "kube_pod_completion_time"},
		pods: []fakePod{
			system,
			{"ran-before", "", "", 0, 0, 1200, true},
			{"waited-before", "", "", 0, 900, 1200, true},
			{"ends-in-gap", "", "", 600, 600, 4700, true},
			{"starts-in-gap", "", "", 1200, 3100, 6000, true},
			{"whole", "", "", 5400, 5460, 6060, true},
		},
	}
	log := fetch(t, serve(t, cluster), epoch+310, epoch+7200)
	expectJobs(t, log,
		outline{"ml/monitor", 1, 8, 20, -1, 6870, true},
		outline{"ml/ran-before", 1, 8, 20, -1, 840, true},
		outline{"ml/waited-before", 1, 8, 50, -1, 300, false},
		outline{"ml/ends-in-gap", 1, 8, 260, 0, 2370, true},
		outline{"ml/starts-in-gap", 1, 8, 890, -1, 1200, true},
		outline{"ml/whole", 1, 8, 5090, 30, 600, false})
	expectNote(t, log, "already running when the samples begin or resume")
}

// historyOf is a day that is sampled each minute.
func historyOf(pods ...*pod) *history {
	h := newHistory()
	h.coverage.spans = []span{{epoch, epoch + 86400}}
	for _, p := range pods {
		h.pods[p.podKey] = p
	}
	return h
}

// ranPod started at its creation and was deleted when it ended.
func ranPod(name, ownerKind, owner string, gpus, start, end float64) *pod {
	return &pod{
		podKey:    podKey{objectKey{"", "ml", name}, fmt.Sprint(start)},
		requests:  []request{{"main", "nvidia_com_gpu", gpus}},
		ownerKind: ownerKind, ownerName: owner,
		created: epoch + start, started: epoch + start,
		firstSeen: epoch + start, firstRunning: epoch + start,
		lastSeen: epoch + end - 30, lastRunning: epoch + end - 30,
	}
}

func logOf(t *testing.T, h *history) *Log {
	t.Helper()
	log, err := h.log(epoch, epoch+86400, nil)
	if err != nil {
		t.Fatal(err)
	}
	return log
}

func TestOnlyGangsAreJoined(t *testing.T) {
	h := historyOf(
		ranPod("a", "Job", "scaled-a", 1, 100, 700), ranPod("b", "Job", "scaled-b", 1, 200, 800),
		ranPod("c", "Job", "set-a", 8, 1000, 1600), ranPod("d", "Job", "set-b", 8, 1000, 1600),
		ranPod("step-1", "Workflow", "flow", 1, 2000, 2600), ranPod("step-2", "Workflow", "flow", 8, 2600, 3200),
		// A trial fails, and its name is used again for the real run.
		ranPod("t-0", "PyTorchJob", "t", 1, 4000, 4600), ranPod("t-0", "PyTorchJob", "t", 8, 9000, 12600))
	for _, name := range []string{"a", "b"} {
		h.jobs[objectKey{"", "ml", "scaled-" + name}] = &jobName{ownerKind: "ScaledJob", ownerName: "scaled"}
		h.jobs[objectKey{"", "ml", "set-" + name}] = &jobName{ownerKind: "JobSet", ownerName: "set"}
	}
	expectJobs(t, logOf(t, h),
		outline{"ml/scaled-a", 1, 1, 100, 0, 600, false},
		outline{"ml/scaled-b", 1, 1, 200, 0, 600, false},
		outline{"ml/set", 2, 8, 1000, 0, 600, false},
		outline{"ml/step-1", 1, 1, 2000, 0, 600, false},
		outline{"ml/step-2", 1, 8, 2600, 0, 600, false},
		outline{"ml/t", 1, 1, 4000, 0, 600, false},
		outline{"ml/t#2", 1, 8, 9000, 0, 3600, false})
}

func TestAnEarlyContainerDoesNotEndItsPod(t *testing.T) {
	p := ranPod("a", "", "", 8, 100, 7300)
	p.final, p.completed = true, epoch+160
	expectJobs(t, logOf(t, historyOf(p)), outline{"ml/a", 1, 8, 100, 0, 7200, false})
}
