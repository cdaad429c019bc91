package prometheus

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/model/coverage"
	"github.com/prometheus/common/model"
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
	h := newHistory(nil, nil)
	h.sampling.spans = []span{{epoch, epoch + 86400}}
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

func TestPodsThatAreAddedLaterAreJobsOfTheirOwn(t *testing.T) {
	log := logOf(t, historyOf(
		ranPod("w0", "RayCluster", "ray", 8, 100, 9100), ranPod("w1", "RayCluster", "ray", 8, 5000, 5600),
		// Here the late pod replaces another.
		ranPod("t0", "PyTorchJob", "t", 1, 10000, 14000), ranPod("t1", "PyTorchJob", "t", 1, 10000, 12000),
		ranPod("t2", "PyTorchJob", "t", 1, 12000, 14000)))
	expectJobs(t, log,
		outline{"ml/ray", 1, 8, 100, 0, 9000, false},
		outline{"ml/w1", 1, 8, 5000, 0, 600, false},
		outline{"ml/t", 2, 1, 10000, 0, 4000, false})
	expectNote(t, log, "1 job (ml/ray): pods were added")
}

func TestAPodOnADeadNodeEndsWithItsGracePeriod(t *testing.T) {
	p := ranPod("a", "", "", 8, 100, 86400)
	p.addDeletion(nil, []model.SamplePair{{Timestamp: (epoch + 4000) * 1000, Value: epoch + 4030}})
	expectJobs(t, logOf(t, historyOf(p)), outline{"ml/a", 1, 8, 100, 0, 3930, false})
}

func TestAPodOfAShardThatIsScrapedEarlierStillRuns(t *testing.T) {
	p := ranPod("a", "", "", 8, 100, 86400-20) // its last sample is 50 s before that of all
	expectJobs(t, logOf(t, historyOf(p)), outline{"ml/a", 1, 8, 100, 0, 86250, true})
}

func TestTheLogBeginsWithTheSamples(t *testing.T) {
	h := historyOf(ranPod("old", "", "", 8, 100, 50000))
	h.sampling.spans[0].from = epoch + 40000
	expectJobs(t, logOf(t, h), outline{"ml/old", 1, 8, 40000, -1, 10000, true})
}

func TestPlaceholdersAreLeftOut(t *testing.T) {
	log := logOf(t, historyOf(ranPod("a-0", "Job", "a", 8, 100, 700), ranPod("tg-a-w-x", "Pod", "a-0", 8, 50, 110)))
	expectJobs(t, log, outline{"ml/a", 1, 8, 100, 0, 600, false})
	expectNote(t, log, "1 pod: placeholders")
}

func TestJobSetsWithoutOwners(t *testing.T) {
	a, b := ranPod("a", "Job", "llm-workers-0", 8, 100, 700), ranPod("b", "Job", "llm-workers-1", 8, 100, 700)
	expectNote(t, logOf(t, historyOf(a, b)), "as perhaps ml/llm: keep the series kube_job_owner")
	a.jobSet, b.jobSet = "llm", "llm"
	log := logOf(t, historyOf(a, b))
	expectJobs(t, log, outline{"ml/llm", 2, 8, 100, 0, 600, false})
	if log.Holes != nil {
		t.Error(log.Holes)
	}
}

func TestSharedAndRenamedGPUs(t *testing.T) {
	named, err := newGPUResources([]string{"nvidia.com/a100"})
	if err != nil {
		t.Fatal(err)
	}
	for want, requests := range map[int64][]request{
		250:  {{"c", "nvidia_com_gpu", 1}, {"c", hamiCores, 25}},
		1000: {{"c", koordinatorGPU, 100}, {"c", koordinatorCore, 100}},
		2000: {{"c", "nvidia_com_gpu", 3}, {"c", hamiCores, 50}},
		4000: {{"c", "nvidia_com_a100", 4}},
		0:    {{"c", "nvidia_com_gpu_shared", 1}, {"c", "cpu", 1}},
	} {
		if got := named.milliGPUs(requests); got != want {
			t.Errorf("%v: %d thousandths of a GPU, want %d", requests, got, want)
		}
	}
	sliced := ranPod("b", "", "", 1, 100, 700)
	sliced.requests[0].resource = "gpu_intel_com_i915"
	expectNote(t, logOf(t, historyOf(ranPod("a", "", "", 1, 100, 700), sliced)), "the pods that request gpu_intel_com_i915 (1 pod)")
}

func TestTheHoleOfUnknownResourcesGrowsWithTheirPods(t *testing.T) {
	for known, want := range map[int]coverage.Kind{1: coverage.Load, 3: coverage.Uncounted, 9: coverage.Jobs} {
		renamed := ranPod("renamed", "", "", 1, 100, 700)
		renamed.requests[0].resource = "nvidia_com_a100"
		pods := []*pod{renamed}
		for i := range known {
			pods = append(pods, ranPod(fmt.Sprint("known", i), "", "", 1, 100, 700))
		}
		holes := logOf(t, historyOf(pods...)).Holes
		if len(holes) != 1 || holes[0].Lacks != want {
			t.Errorf("beside %d known pods: got %v, want a hole of kind %s", known, holes, want)
		}
	}
}

func TestOnlyLabelsOfClustersDivideThePods(t *testing.T) {
	var reply model.Matrix
	for _, site := range []model.LabelValue{"east", "west"} {
		for i, namespace := range []model.LabelValue{"ml", "ml", "web"} {
			for _, replica := range []model.LabelValue{"a", "b"} {
				index := model.LabelValue(fmt.Sprint(i))
				reply = append(reply, &model.SampleStream{Metric: model.Metric{"namespace": namespace, "pod": index, "uid": site + index,
					"site": site, "ha": replica, "team": namespace, "instance": index}})
			}
		}
	}
	if got := newHistory(nil, nil).newClusterLabels(reply); !slices.Equal(got, []model.LabelName{"site"}) {
		t.Errorf("the labels of clusters are %v", got)
	}
	if got := newHistory(nil, []model.LabelName{"site"}).newClusterLabels(reply); got != nil {
		t.Errorf("%v are found again", got)
	}
}

func TestPodsWithGPUsSideBySideShowClusters(t *testing.T) {
	series := func(site, name model.LabelValue, from model.Time) *model.SampleStream {
		return &model.SampleStream{Metric: model.Metric{"site": site, "namespace": "ml", "pod": name, "uid": "0"},
			Values: []model.SamplePair{{Timestamp: from}, {Timestamp: from + 60_000}}}
	}
	h := historyOf(ranPod("a", "", "", 8, 0, 60), ranPod("b", "", "", 8, 0, 60))
	for later, want := range map[model.Time]bool{1000: true, 90_000: false} { // one replica may have followed another
		reply := model.Matrix{series("x", "dns", 1000), series("y", "dns", 1000), series("x", "a", 1000), series("y", "b", later)}
		if got := h.dividesClusters(reply, "site"); got != want {
			t.Errorf("with the second pod from %d ms on: %v", later, got)
		}
	}
}
