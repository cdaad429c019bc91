package kubernetes

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestAServiceThatStartedAfterTheLog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const api = "--- {apiVersion: kueue.x-k8s.io/v1beta2, "
	kueue := func(cohort string, train, serve int) string {
		objects := racksOf(1, 4) + api + "kind: ResourceFlavor, metadata: {name: f}}\n"
		for name, gpus := range map[string]int{"train": train, "serve": serve} {
			objects += fmt.Sprintf(api+"kind: ClusterQueue, metadata: {name: %s}, spec: {cohortName: '%s', namespaceSelector: {}, resourceGroups: "+
				"[{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, nominalQuota: %d}]}]}]}}\n"+
				api+"kind: LocalQueue, metadata: {name: %[1]s, namespace: lab}, spec: {clusterQueue: %[1]s}}\n", name, cohort, gpus)
		}
		return objects
	}
	service := func(name, node, queue string) string {
		return lonePod(name, node, "labels: {kueue.x-k8s.io/queue-name: "+queue+"}", "")
	}
	notebooks := func(count int) (pods string) {
		for i := range count {
			pods += strings.ReplaceAll(service(fmt.Sprint("notebook", i), "n0", "train"), "nvidia.com/gpu: 8", "nvidia.com/gpu: 1")
		}
		return pods
	}
	const ofDeployment = "ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: serve-1, uid: rs, controller: true}]"
	const inTrain = "labels: {kueue.x-k8s.io/queue-name: train}, "
	bare := lonePod("m", "n0", "labels: {}", "")
	replica := func(name, node, labels string) string { return lonePod(name, node, labels+ofDeployment, "") }
	oneGPU := strings.NewReplacer("nvidia.com/gpu: 8", "nvidia.com/gpu: 1").Replace
	older := strings.NewReplacer("2026-03-02", "2026-01-02").Replace
	yunikorn := racksOf(1, 4) + "--- {partitions: [{name: default, queues: [{name: root, queues: [{name: train}]}]}]}\n" +
		lonePod("m", "n0", "labels: {applicationId: m, queue: root.train}, "+ofDeployment, "schedulerName: yunikorn,")
	earlier := strings.ReplaceAll(service("earlier", "n1", "train"), "2026-03-02", "2026-01-02")

	type gpus struct{ ofNodes, heldInQueues int }
	for name, c := range map[string]struct {
		dump            string
		peak            int // of the log, in the queue train
		logged, fromNow gpus
	}{
		"it restarted in its own queue":   {kueue("", 24, 8) + service("m", "n0", "serve"), 24, gpus{24, 8}, gpus{24, 8}},
		"it restarted beside the jobs":    {kueue("", 24, 8) + service("m", "n0", "train"), 16, gpus{24, 8}, gpus{24, 8}},
		"the jobs used its quota":         {kueue("", 24, 8) + service("m", "n0", "train"), 24, gpus{32, 0}, gpus{24, 8}},
		"the jobs borrowed its quota":     {kueue("all", 16, 8) + service("m", "n0", "serve"), 24, gpus{32, 0}, gpus{24, 8}},
		"the jobs used its node":          {kueue("", 32, 8) + service("m", "n0", "serve"), 32, gpus{32, 0}, gpus{24, 8}},
		"an earlier one shares the queue": {kueue("", 32, 8) + earlier + service("m", "n0", "train"), 24, gpus{24, 8}, gpus{16, 16}},
		"a notebook":                      {kueue("", 24, 8) + notebooks(1), 24, gpus{32, 0}, gpus{32, 0}},
		"small pods that fill a node":     {kueue("", 24, 8) + notebooks(8), 24, gpus{32, 0}, gpus{24, 8}},
		"a new pod outside the queues":    {kueue("", 32, 8) + bare, 32, gpus{32, 0}, gpus{24, 0}},
		"a restarted pod outside them":    {kueue("", 32, 8) + bare, 24, gpus{24, 0}, gpus{24, 0}},
		"a notebook outside them":         {kueue("", 32, 8) + oneGPU(bare), 24, gpus{32, 0}, gpus{32, 0}},
		"a new Deployment":                {kueue("", 32, 8) + replica("m", "n0", ""), 32, gpus{32, 0}, gpus{24, 0}},
		"a new Deployment in a queue":     {kueue("", 24, 8) + replica("m", "n0", inTrain), 24, gpus{32, 0}, gpus{24, 8}},
		"a new Deployment without queues": {racksOf(1, 4) + replica("m", "n0", ""), 32, gpus{32, 0}, gpus{24, 0}},
		"a new replica of one GPU":        {kueue("", 32, 8) + oneGPU(replica("m", "n0", "")), 32, gpus{32, 0}, gpus{31, 0}},
		"a rollout":                       {kueue("", 32, 8) + replica("m", "n0", ""), 24, gpus{24, 0}, gpus{24, 0}},
		"a rollout in a queue":            {kueue("", 24, 8) + replica("m", "n0", inTrain), 16, gpus{24, 8}, gpus{24, 8}},
		"a rollout of one GPU":            {kueue("", 24, 8) + oneGPU(replica("m", "n0", inTrain)), 16, gpus{31, 1}, gpus{31, 1}},
		"a rollout with one more replica": {kueue("", 32, 8) + replica("m", "n0", "") + replica("n", "n1", ""), 24, gpus{24, 0}, gpus{16, 0}},
		"a Deployment older than the log": {kueue("", 32, 8) + older(replica("m", "n0", "")), 32, gpus{24, 0}, gpus{24, 0}},
		"a rollout under YuniKorn":        {yunikorn, 24, gpus{24, 8}, gpus{24, 8}},
		"a new Deployment under YuniKorn": {yunikorn, 32, gpus{32, 0}, gpus{24, 8}},
		"no service":                      {kueue("", 24, 8), 24, gpus{32, 0}, gpus{32, 0}},
	} {
		dir := t.TempDir()
		_, err := importedText(t, c.dump).Save(dir)
		check(t, err)
		log := "submit,start,duration_seconds,gpus,queue\n" + strings.Repeat("2026-02-01T00:00:00Z,2026-02-01T00:01:00Z,600,8,train\n", c.peak/8)
		check(t, os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600))
		f, err := file.Load(filepath.Join(dir, ScenarioFile))
		check(t, err)

		logged, err := ForLog(f, &file.File{Workload: file.Workload{Trace: &file.Trace{File: "log.csv"}}}, dir, nil)
		check(t, err)
		source, err := logged.Source()
		check(t, err)
		stored, err := file.Parse("stored", source)
		check(t, err)
		fromNow, err := LaterServices(stored).Changes(stored).Apply(stored)
		check(t, err)
		if again := LaterServices(fromNow).Words(); again != nil {
			t.Errorf("%s: %q would lose their GPUs a second time", name, again)
		}
		gpusIn := func(f *file.File) gpus {
			ofNodes := lists.Sum(lists.Map(f.Cluster.Nodes, func(n file.Node) int { return n.GPUs }))
			return gpus{ofNodes, int(f.ServiceQuota("train") + f.ServiceQuota("serve"))}
		}
		if gpusIn(logged) != c.logged || gpusIn(fromNow) != c.fromNow {
			t.Errorf("%s: GPUs = %+v during the log and %+v from now on, want %+v and %+v", name, gpusIn(logged), gpusIn(fromNow), c.logged, c.fromNow)
		}
	}
}

func TestAServiceIsLaterOnlyIfAllItsPodsAre(t *testing.T) {
	const before, after = "2026-03-01T00:00", "2026-03-22T00:00"
	pods := []file.ServicePod{{Job: "notebook", Since: after}, {Job: "ray", Since: before}, {Job: "ray", Since: after}, {Job: "undated"}}
	for last, want := range map[time.Time][]string{
		time.Date(2026, 3, 15, 0, 0, 0, 0, time.UTC): {"ray", "ray", "undated"},
		{}: {"notebook", "ray", "ray", "undated"},
	} {
		earlier, _ := Services{pods: pods}.splitAt(last)
		if got := lists.Map(earlier.pods, func(p file.ServicePod) string { return p.Job }); !slices.Equal(got, want) {
			t.Errorf("with a log until %v, the pods are those of %q, want %q", last, got, want)
		}
	}
}
