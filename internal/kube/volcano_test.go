package kube

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/workloads"
)

// volcanoFields lists the fields of a job that say how Volcano and its controller treat it.
func volcanoFields(j *workloads.Job) string {
	var words []string
	add := func(set bool, format string, args ...any) {
		if set {
			words = append(words, fmt.Sprintf(format, args...))
		}
	}
	add(j.PodsAtOnce, "podsAtOnce")
	add(j.NoMinResources, "noMinResources")
	add(j.MinMember > 0, "minMember=%d", j.MinMember)
	add(j.MaxRetry > 0, "maxRetry=%d", j.MaxRetry)
	for _, p := range j.Policies {
		add(true, "%s:%s+%d@%s", p.Event, p.Action, p.Timeout/1e9, p.PodSet)
	}
	for _, s := range j.PodSets {
		add(s.NotPreemptable, "protected=%s", s.Name)
	}
	return strings.Join(words, " ")
}

func TestVolcanoFields(t *testing.T) {
	template := func(metadata, spec string) string {
		return "template: {metadata: {" + metadata + "}, spec: {" + spec + " containers: [{resources: {limits: {nvidia.com/gpu: 1}}}]}}"
	}
	volcanoJob := func(metadata, spec, task, pod string) string {
		return document("batch.volcano.sh/v1alpha1", "Job", "name: v, "+metadata,
			"{"+spec+" tasks: [{name: w, replicas: 2, "+task+template(pod, "")+"}]}")
	}
	batchJob := func(metadata, pod, scheduler string) string {
		return document("batch/v1", "Job", "name: b"+scheduler+", "+metadata,
			"{parallelism: 2, "+template(pod, "schedulerName: "+scheduler+",")+"}")
	}
	grouped := func(spec string) string {
		return batchJob("", "annotations: {scheduling.k8s.io/group-name: g}", "volcano") +
			document("scheduling.volcano.sh/v1beta1", "PodGroup", "name: g", spec)
	}
	for _, c := range []struct{ text, want, note string }{
		{volcanoJob("", "schedulerName: volcano, maxRetry: 5,", "", ""), "", ""},
		{volcanoJob("", "maxRetry: 5, policies: [{events: [PodEvicted, PodFailed], action: RestartJob}],",
			"policies: [{event: PodPending, action: AbortJob, timeout: 1m}, {event: TaskCompleted, action: CompleteJob}], ", ""),
			"maxRetry=5 PodPending:AbortJob+60@w PodEvicted:RestartJob+0@ PodFailed:RestartJob+0@", ""},
		{volcanoJob("", "policies: [{event: '*', action: AbortJob}],", "", ""), "PodEvicted:AbortJob+0@ PodFailed:AbortJob+0@",
			"the policy of a Volcano Job with the event TaskCompleted and the action AbortJob"},
		{volcanoJob("", "policies: [{exitCode: 3, action: RestartJob}],", "", ""), "", "policies of a Volcano Job for an exitCode"},
		{volcanoJob("", "policies: [{}],", "", ""), "", "policies of a Volcano Job without an action"},
		{volcanoJob("labels: {volcano.sh/preemptable: 'false'}", "", "", ""), "protected=w", ""},
		{volcanoJob("labels: {volcano.sh/preemptable: 'false'}", "", "", "annotations: {volcano.sh/preemptable: 'true'}"), "", ""},
		{volcanoJob("annotations: {volcano.sh/preemptable: never}", "", "", "annotations: {volcano.sh/preemptable: 'true'}"), "protected=w", ""},
		{volcanoJob("annotations: {sla-waiting-time: 1h}", "", "", ""), "", "the label or annotation sla-waiting-time"},
		{volcanoJob("", "", "", "labels: {volcano.sh/cooldown-time: 60s}"), "", "the label or annotation volcano.sh/cooldown-time"},
		{batchJob("", "", "default-scheduler"), "", ""},
		{batchJob("", "", "yunikorn"), "", ""},
		{batchJob("", "", "volcano"), "podsAtOnce minMember=1", ""},
		{batchJob("annotations: {scheduling.volcano.sh/group-min-member: '2'}", "", "volcano"), "podsAtOnce", ""},
		{batchJob("", "", "volcano") + batchJob("", "", "default-scheduler"), "podsAtOnce minMember=1", "schedulerName volcano"},
		{grouped("{minMember: 2}"), "podsAtOnce noMinResources", ""},
		{grouped("{minMember: 1}"), "podsAtOnce noMinResources minMember=1", ""},
		{grouped("{minMember: 2, minResources: {nvidia.com/gpu: 2}}"), "podsAtOnce", ""},
		{grouped("{minMember: 2, minResources: {nvidia.com/gpu: 1}}"), "podsAtOnce", "minResources of a PodGroup that differ"},
		{grouped("{minMember: 2, minResources: {nvidia.com/gpu: 1, amd.com/gpu: 1}}"), "podsAtOnce", ""}, // vendors count as one
		{grouped("{minMember: 1, minResources: {nvidia.com/gpu: 2}}"), "podsAtOnce minMember=1", "minResources of a PodGroup that differ"},
	} {
		m, d := mustMake(t, c.text, ManifestOptions{Duration: hour})
		got, notes := volcanoFields(&m.Jobs[0]), strings.Join(d.NotModelled(), "; ")
		if got != c.want || !strings.HasPrefix(notes, c.note) || c.note == "" && notes != "" {
			t.Errorf("%s got %q, %q\nwant %q, %q", c.text, got, notes, c.want, c.note)
		}
	}
}

func TestMPIJobWithALateLauncherNeedsAMinimum(t *testing.T) {
	const roles = "launcherCreationPolicy: WaitForWorkersReady, mpiReplicaSpecs: {Launcher: {TEMPLATE}, Worker: {TEMPLATE}}"
	for spec, warns := range map[string]bool{roles: true, roles + ", runPolicy: {schedulingPolicy: {minAvailable: 1}}": false} {
		m, _ := mustMake(t, document("kubeflow.org/v2beta1", "MPIJob", "name: m", "{"+spec+"}"), ManifestOptions{Duration: hour})
		if got := strings.Join(m.notes.Strings(), "; "); strings.Contains(got, "minAvailable") != warns {
			t.Errorf("%s: warnings %q", spec, got)
		}
	}
}
