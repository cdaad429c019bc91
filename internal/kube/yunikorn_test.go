package kube

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/model/podsets"
)

func TestYuniKornSettingsBecomeLabels(t *testing.T) {
	const (
		ours     = "schedulerName: yunikorn"
		inGroup  = "labels: {applicationId: app}, annotations: {" + taskGroupName + ": w, "
		twoOfW   = taskGroups + `: '[{"name": "w", "minMember": 2, "minResource": {"nvidia.com/gpu": 1}}]'`
		hardIn60 = policyParameters + ": gangSchedulingStyle=Hard placeholderTimeoutInSeconds=60"
	)
	pod := func(spec string) string {
		return "{containers: [{name: c, resources: {limits: {nvidia.com/gpu: 1}}}], " + spec + "}"
	}
	job := func(metadata, spec string) string {
		return document("batch/v1", "Job", "name: j",
			"{parallelism: 3, template: {metadata: {"+metadata+"}, spec: "+pod(spec)+"}}")
	}
	single := func(name, metadata string) string {
		return document("v1", "Pod", "name: "+name+", "+metadata, pod("restartPolicy: Never, "+ours))
	}
	for _, c := range []struct {
		name, objects string
		want          string // pods, placeholders, style, timeout and allow-preemption of the first PodSet
		notice        string
	}{
		{"no task groups", job("", ours), "3 0", ""},
		{"written for another scheduler", job("", ""), "3", ""},
		{"task group and parameters", job(inGroup+twoOfW+", "+hardIn60+"}", ours), "3 2 Hard 60s", ""},
		{"no application ID", job("annotations: {"+taskGroupName+": w, "+twoOfW+"}", ours), "3 2", ""},
		{"one pod speaks for all", single("a", inGroup+twoOfW+", "+hardIn60+"}") + single("b", inGroup+"}"), "2 2 Hard 60s", ""},
		{"a placeholder is no member", single("a", inGroup+twoOfW+"}") + single("b", inGroup+"}") +
			single("tg", inGroup+"internal.yunikorn.apache.org/placeholder: 'true'}"), "2 2", ""},
		{"opted out", job("annotations: {"+podsets.AllowPreemptionLabel+": 'false'}", ours), "3 0 false", ""},
		{"other resources", job(inGroup+strings.Replace(twoOfW, `gpu": 1`, `gpu": 2`, 1)+"}", ours), "3 2", "minResource"},
		{"other constraints", job(inGroup+twoOfW+"}", ours+", nodeSelector: {pool: a}"), "3 2", "constraints"},
		{"namespace quota", job("", ours) + document("v1", "Namespace",
			"name: default, annotations: {yunikorn.apache.org/namespace.quota: '{}'}", "{}"), "3 0", "namespace.quota"},
		{"namespace queue of Volcano", job("", ours) + document("v1", "Namespace",
			"name: default, annotations: {"+volcanoQueue+": a}", "{}"), "3 0", volcanoQueue},
	} {
		m, d, err := manifests(t, c.objects, ManifestOptions{Duration: hour})
		if err != nil || len(m.Jobs) != 1 {
			t.Fatalf("%s: %v, %+v", c.name, err, m)
		}
		got := fmt.Sprint(m.Jobs[0].Pods())
		for _, key := range []string{podsets.PlaceholdersLabel, podsets.GangStyleLabel, podsets.GangTimeoutLabel,
			podsets.AllowPreemptionLabel} {
			got = strings.TrimSpace(got + " " + podsets.Label(&m.Jobs[0], 0, key))
		}
		notices := strings.Join(d.NotModelled(), "\n")
		if got != c.want || !strings.Contains(notices, c.notice) || c.notice == "" && notices != "" {
			t.Errorf("%s: got %q with notices %q, want %q with %q", c.name, got, notices, c.want, c.notice)
		}
	}
}
