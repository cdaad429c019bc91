package kube

import (
	"fmt"
	"strings"
	"testing"
)

func TestBackoffLimit(t *testing.T) {
	const disruption = "onPodConditions: [{type: DisruptionTarget}]"
	for fields, want := range map[string]string{
		"":                 "6",
		"backoffLimit: 0,": "0",
		"backoffLimit: 2, podFailurePolicy: {rules: [{action: Ignore, " + disruption + "}]},":                       "none",
		"backoffLimit: 2, podFailurePolicy: {rules: [{action: FailJob, " + disruption + "}]},":                      "0",
		"backoffLimit: 2, podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [1]}}]},": "2",
	} {
		m, _ := mustMake(t, strings.Replace(aTask, "parallelism: 2,", fields, 1), ManifestOptions{})
		got := "none"
		if limit := m.Jobs[0].BackoffLimit; limit != nil {
			got = fmt.Sprint(*limit)
		}
		if got != want {
			t.Errorf("%s gives the limit %s, want %s", fields, got, want)
		}
	}
}
