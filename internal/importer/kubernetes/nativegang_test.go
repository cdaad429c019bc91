package kubernetes

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestTheReleaseAndTheGangsOfADump(t *testing.T) {
	node := func(name, kubelet string) string {
		return fmt.Sprintf("--- {apiVersion: v1, kind: Node, metadata: {name: %s}, status: {nodeInfo: {kubeletVersion: %s}, "+
			"allocatable: {cpu: 64, memory: 1Ti, nvidia.com/gpu: 8}}}\n", name, kubelet)
	}
	job := func(name, scheduling string) string {
		return fmt.Sprintf("--- {apiVersion: batch/v1, kind: Job, metadata: {name: %s, uid: %[1]s, creationTimestamp: '2026-03-02T06:00:00Z'}, "+
			"spec: {parallelism: 2, %stemplate: {spec: {containers: [{resources: {limits: {nvidia.com/gpu: 4}}}]}}}}\n", name, scheduling)
	}
	const gang = "scheduling: {schedulingPolicy: {gang: {}}}, "
	const packs = "--- {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, " +
		"profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type: MostAllocated}}}]}]}\n"

	type result struct {
		policy, release, fit string
		isOtherRelease       bool
	}
	for objects, want := range map[string]result{
		node("a", "v1.33.2"):                                     {policy: "per-pod"},
		node("a", "v1.9.1") + node("b", "v1.36.1-eks-1"):         {policy: "per-pod", release: "1.36"},
		node("a", "v1.40.0"):                                     {policy: "per-pod", release: "1.38", isOtherRelease: true},
		node("a", "v1.36.0") + job("x", gang):                    {policy: "native-gang", release: "1.37"},
		node("a", "v1.38.0") + job("x", gang) + packs:            {policy: "native-gang", release: "1.38", fit: "MostAllocated"},
		node("a", "v1.38.0") + job("x", gang) + job("other", ""): {policy: "per-pod", release: "1.38"},
	} {
		f := importedText(t, objects).File
		p := f.Policies[0]
		if got := (result{p.Name, p.Params["kubernetes"], p.Params["fit"], f.Facts.Has(notice.FactOtherRelease)}); got != want {
			t.Errorf("%s\ngot %+v, want %+v", objects, got, want)
		}
	}
}

func TestTheJobsThatCannotBecomeNativeGangs(t *testing.T) {
	const template = "template: {spec: {containers: [{resources: {limits: {nvidia.com/gpu: 4}}}]}}"
	object := func(api, kind, name, owner, spec string) string {
		return fmt.Sprintf("--- {apiVersion: %s, kind: %s, metadata: {name: %s, uid: %[3]s, resourceVersion: '1', "+
			"creationTimestamp: '2026-03-02T06:00:00Z', ownerReferences: [%s]}, spec: {%s}}\n", api, kind, name, owner, spec)
	}
	job := func(pods int) string {
		return object("batch/v1", "Job", "j", "", fmt.Sprintf("parallelism: %d, %s", pods, template))
	}
	group := func(owner string) string {
		return object("scheduling.k8s.io/v1beta1", "PodGroup", "g", owner, "schedulingPolicy: {basic: {}}")
	}
	const node = "--- {apiVersion: v1, kind: Node, metadata: {name: a}, status: {allocatable: {cpu: 64, memory: 1Ti, nvidia.com/gpu: 8}}}\n"
	torch := object("kubeflow.org/v1", "PyTorchJob", "p", "", "pytorchReplicaSpecs: {Worker: {replicas: 2, "+template+"}}")
	ofJob, ofTorch := group("{apiVersion: batch/v1, kind: Job, name: j, uid: j}"), group("{apiVersion: kubeflow.org/v1, kind: PyTorchJob, name: p, uid: p}")

	for objects, want := range map[string][]string{
		job(1) + ofJob + torch:   {"PyTorchJob"},
		job(2) + ofJob + torch:   {"PyTorchJob"},
		job(40) + ofJob + torch:  nil,
		job(2) + ofJob:           nil,
		job(1) + ofTorch + torch: nil,
	} {
		if seen := importedText(t, node+objects).File.Seen; !seen.PodGroups || !slices.Equal(seen.KindsWithoutPodGroups, want) {
			t.Errorf("%s\ngot %+v, want the kinds %v", objects, seen, want)
		}
	}
	for completions, want := range map[int]int{4: 0, 6: 1, 8: 0} {
		waves := object("batch/v1", "Job", "j", "", fmt.Sprintf("parallelism: 4, completions: %d, %s", completions, template))
		if got := importedText(t, node+waves+ofJob).File.Seen.ShortLastWaves; len(got) != want {
			t.Errorf("%d completions: jobs with a short last wave = %v", completions, got)
		}
	}
}

func TestWhenAJobThatAsksForAGangIsOne(t *testing.T) {
	dump := func(kubelet, metadata, spec string) string {
		return fmt.Sprintf("--- {apiVersion: v1, kind: Node, metadata: {name: a}, status: {nodeInfo: {kubeletVersion: %s}, "+
			"allocatable: {cpu: 64, memory: 1Ti, nvidia.com/gpu: 8}}}\n"+
			"--- {apiVersion: batch/v1, kind: Job, metadata: {name: j, uid: j, resourceVersion: '1', creationTimestamp: '2026-03-02T06:00:00Z'%s}, "+
			"spec: {%s, template: {spec: {containers: [{resources: {limits: {nvidia.com/gpu: 1}}}]}}}}\n", kubelet, metadata, spec)
	}
	const (
		gang      = "scheduling: {schedulingPolicy: {gang: {}}}, "
		ofCron    = ", ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: c, uid: c, controller: true}]"
		ofScaler  = ", ownerReferences: [{apiVersion: keda.sh/v1alpha1, kind: ScaledJob, name: c, uid: c, controller: true}]"
		ofSecret  = ", ownerReferences: [{apiVersion: v1, kind: Secret, name: c, uid: c}]"
		delegated = ", annotations: {scheduling.k8s.io/group-template-name: t}"
	)
	type result struct {
		isGang, lacksPods bool
		uncovered         string
	}
	for name, c := range map[string]struct {
		objects string
		want    result
	}{
		"no owner":                    {dump("v1.37.1", "", gang+"parallelism: 4"), result{isGang: true}},
		"a CronJob in 1.37":           {dump("v1.37.1", ofCron, gang+"parallelism: 4"), result{uncovered: "CronJob"}},
		"another controller in 1.37":  {dump("v1.37.1", ofScaler, gang+"parallelism: 4"), result{uncovered: "ScaledJob"}},
		"an owner that is none":       {dump("v1.37.1", ofSecret, gang+"parallelism: 4"), result{isGang: true}},
		"a controller that delegates": {dump("v1.37.1", ofScaler+delegated, gang+"parallelism: 4"), result{isGang: true}},
		"a CronJob in 1.38":           {dump("v1.38.0", ofCron, gang+"parallelism: 4"), result{isGang: true}},
		"fewer completions":           {dump("v1.38.0", "", gang+"parallelism: 8, completions: 4"), result{isGang: true, lacksPods: true}},
		"as many completions":         {dump("v1.38.0", "", gang+"parallelism: 4, completions: 4"), result{isGang: true}},
		"a minimum that fits them":    {dump("v1.38.0", "", "scheduling: {schedulingPolicy: {gang: {minCount: 4}}}, parallelism: 8, completions: 4"), result{isGang: true}},
		"fewer completions, no gang":  {dump("v1.38.0", "", "parallelism: 8, completions: 4"), result{}},
	} {
		im := importedText(t, c.objects)
		j := &im.Jobs[0]
		got := result{podsets.InNativeGroup(j), j.MinMember > j.Pods(), strings.Join(file.Or(im.File.Seen, file.Seen{}).KindsWithoutPodGroups, ",")}
		if got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}
