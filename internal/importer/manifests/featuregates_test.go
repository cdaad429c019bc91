package manifests

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
)

// The functions below return manifests in which RELEASE stands for the scheduler's release.

func kueueConfiguration(version, gates string) string {
	return "{apiVersion: config.kueue.x-k8s.io/" + version + ", kind: Configuration, featureGates: {" + gates + "}}"
}

func configuredKueue(version, gates string) string {
	return volcanoChild("unused", "weight: 1") + deployment("kueue:vRELEASE") + "\n---\n{apiVersion: v1, kind: ConfigMap, " +
		"metadata: {name: kueue-manager-config}, data: {controller_manager_config.yaml: '" + kueueConfiguration(version, gates) + "'}}"
}

func chartOfKueue(version, gates string) string {
	return volcanoChild("unused", "weight: 1") + "\n---\n{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: k}, " +
		"spec: {chart: {spec: {chart: kueue, version: RELEASE}}, values: {managerConfig: {controllerManagerConfigYaml: '" +
		kueueConfiguration(version, gates) + "'}}}}"
}

func kubeSchedulerWith(flags ...string) string {
	return plugins + edited(deployment("kube-scheduler:vRELEASE"), "--config=a", "'--feature-gates="+strings.Join(flags, "', '--feature-gates=")+"'")
}

func TestAnUpgradeAfterWhichASchedulerDoesNotStart(t *testing.T) {
	const gangs, workloads = "GenericWorkload=true,GangScheduling=true", "GenericWorkload=true"
	const withoutTopology = "TopologyAwareScheduling: false, TASFailedNodeReplacement: false, TASFailedNodeReplacementFailFast: false, " +
		"TASReplaceNodeOnPodTermination: false, TASReplaceNodeOnNodeTaints: false, TASMultiLayerTopology: false, " +
		"TASGroupedPodSetSlicing: false, TASNodeFeasibilityForAllLevels: false, TASLeaderPodSetFeasibility: false, " +
		"TASRecomputeAssignmentWithinSchedulingCycle: false, TASPartialSlices: false, TASResidualPodAccounting: false"
	enabledAt := func(point string) string {
		return deployment("kube-scheduler:vRELEASE") + "\n---\n{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, " +
			"profiles: [{schedulerName: default-scheduler, plugins: {" + point + ": {enabled: [{name: GangScheduling}]}}}]}"
	}
	workload := func(version string) string {
		return kubeSchedulerWith(workloads) + "\n---\n{apiVersion: scheduling.k8s.io/" + version + ", kind: Workload, metadata: {name: w}, spec: {}}"
	}
	for _, c := range []struct{ manifests, from, to, reason string }{
		{configuredKueue("v1beta1", ""), "0.19.2", "0.20.11", "keeps Kueue from starting, because its Configuration has the API version v1beta1"},
		{chartOfKueue("v1beta1", ""), "0.19.2", "0.21.2", "its Configuration has the API version v1beta1"},
		{configuredKueue("v1beta1", ""), "0.19.2", "0.19.16", ""},
		{configuredKueue("v1beta2", ""), "0.19.2", "0.20.11", ""},
		{configuredKueue("v1beta2", ""), "0.19.2", "0.21.2", ""},
		{configuredKueue("v1beta2", "TASReplaceNodeDueToNotReadyOverFixedTime: true"), "0.20.11", "0.21.2", "has been removed"},
		{chartOfKueue("v1beta2", "MultiKueueManagerQuotaAutomation: false"), "0.20.11", "0.21.0", "has been removed"},
		{configuredKueue("v1beta2", "TASProfileMixed: false"), "0.20.11", "0.21.2", "is locked to true"},
		{configuredKueue("v1beta2", "TASProfileMixed: true"), "0.20.11", "0.21.2", ""},
		{configuredKueue("v1beta2", withoutTopology), "0.20.11", "0.21.2", ""},
		{configuredKueue("v1beta2", withoutTopology), "0.21.2", "0.20.11", "TASProfileMixed must be off"},
		{configuredKueue("v1beta2", "FairSharingVerifyFinalTargets: false"), "0.20.11", "0.21.2", "Fallback must be off"},
		{configuredKueue("v1beta2", "TASAncestorCapacityTieBreak: false"), "0.20.11", "0.20.0", "does not exist"},

		{kubeSchedulerWith(gangs), "1.36.4", "1.37.1", "keeps kube-scheduler from starting, because the feature gate GangScheduling has been removed"},
		{kubeSchedulerWith("kube:GangScheduling=false", workloads), "1.36.4", "1.37.1", "GangScheduling has been removed"},
		{kubeSchedulerWith(gangs), "1.36.3", "1.36.4", ""},
		{kubeSchedulerWith(gangs), "1.35.0", "1.34.2", "does not exist"},
		{kubeSchedulerWith(workloads), "1.36.4", "1.38.0", ""},
		{kubeSchedulerWith(workloads, "PodGroupPreemptionPolicy=true"), "1.37.1", "1.38.0", "PodGroupPreemptionPolicy has been removed"},
		{kubeSchedulerWith(workloads, "CompositePodGroup=true"), "1.36.4", "1.37.0", "TopologyAwareWorkloadScheduling off"},
		{kubeSchedulerWith("AllAlpha=true", workloads, "CompositePodGroup=true"), "1.36.4", "1.37.0", ""},
		{kubeSchedulerWith("DRAPrioritizedList=false"), "1.36.4", "1.37.0", "is locked to true"},
		{kubeSchedulerWith("DRAPrioritizedList=true"), "1.36.4", "1.37.0", ""},
		{enabledAt("permit"), "1.37.1", "1.38.0", "extension point permit"},
		{enabledAt("permit"), "1.36.4", "1.37.1", ""},
		{enabledAt("multiPoint"), "1.37.1", "1.38.0", ""},
		{workload("v1alpha1"), "1.35.2", "1.36.0", "not served"},
		{workload("v1alpha2"), "1.36.4", "1.37.0", "not served"},
		{workload("v1alpha2"), "1.36.0", "1.36.4", ""},
		{workload("v1beta1"), "1.37.1", "1.38.0", ""},
	} {
		got := updateOf(t, edited(c.manifests, "RELEASE", c.from), edited(c.manifests, "RELEASE", c.to)).outages()
		if !strings.Contains(fmt.Sprint(got), c.reason) || c.reason == "" && got != nil {
			t.Errorf("%s to %s: expected %q, got %v in\n%s", c.from, c.to, c.reason, got, c.manifests)
		}
	}
}

func TestGatesThatNeedTheSameGateMakeOneOutage(t *testing.T) {
	at := func(gates string) string { return edited(configuredKueue("v1beta2", gates), "RELEASE", "0.21.2") }
	got := updateOf(t, at(""), at("TopologyAwareScheduling: false")).outages()
	if len(got) != 1 || strings.Count(got[0].Reason, "TAS") != 11 {
		t.Errorf("outages = %+v, want one that names 11 gates", got)
	}
}

func TestGatesThatTheTablesCannotVouchFor(t *testing.T) {
	plainKueue := edited(kueue, "v0.19.2", "vRELEASE")
	gatedKueue := edited(plainKueue, "--qps=50", "--feature-gates=MultiKueue=true")
	for _, c := range []struct {
		manifests, from, to string
		isUnjudged, isNamed bool
	}{
		{gatedKueue, "0.21.2", "0.22.0", true, false},
		{gatedKueue, "0.22.0", "0.22.1", false, false},
		{gatedKueue, "0.20.11", "0.21.2", false, false},
		{plainKueue, "0.21.2", "0.22.0", false, false},
		{kubeSchedulerWith("GenericWorkload=true"), "1.38.0", "1.39.0", true, false},
		{kubeSchedulerWith("GenericWorkload=true"), "1.37.0", "1.38.0", false, false},
		{kubeSchedulerWith("Unheard=true"), "1.37.0", "1.38.0", false, true},
		{kubeSchedulerWith("Unheard=true"), "1.37.0", "1.37.1", false, false},
	} {
		review := changeOf(t, edited(c.manifests, "RELEASE", c.from), edited(c.manifests, "RELEASE", c.to)).Review
		isUnjudged := slices.ContainsFunc(review.Changes, func(c gate.FieldChange) bool { return c.Effect == gate.NotModelled })
		isNamed := notice.List(review.Findings).Where(notice.Note.InHeadline).Has("untested-feature-gates")
		if isUnjudged != c.isUnjudged || isNamed != c.isNamed {
			t.Errorf("%s to %s: changes = %+v, findings = %v", c.from, c.to, review.Changes, review.Findings)
		}
	}
}
