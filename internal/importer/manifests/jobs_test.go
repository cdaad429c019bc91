package manifests

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/results/gate"
)

// A chart may have a hook or a static Pod beside the configuration of any scheduler.
func TestJobsAndPodsAmongManifestsLeaveTheChangeAsItIs(t *testing.T) {
	const pod = "{restartPolicy: Never, containers: [{name: c, image: migrate}]}"
	bystanders := map[string]string{
		"Job":        "\n---\n{apiVersion: batch/v1, kind: Job, metadata: {name: j, namespace: tools}, spec: {template: {spec: " + pod + "}}}",
		"Pod":        "\n---\n{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: tools}, spec: " + pod + "}",
		"Deployment": "\n---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: tools}, spec: {template: {spec: " + pod + "}}}",
	}
	quota := hardLimit("team", "requests.nvidia.com/gpu: 16")
	for scheduler, c := range map[string]struct{ before, after string }{
		"Kueue":          {kueue, edited(kueue, "nominalQuota: 16", "nominalQuota: 8")},
		"Volcano":        {volcano, edited(volcano, "weight: 2", "weight: 3")},
		"YuniKorn":       {yunikorn, edited(yunikorn, "{name: team}", "{name: team, resources: {max: {nvidia.com/gpu: 8}}}")},
		"Coscheduling":   {plugins + quota, plugins + edited(quota, "16", "8")},
		"kube-scheduler": {service + quota, service + edited(quota, "16", "8")},
	} {
		want := changeOf(t, c.before, c.after)
		if want.Review.Changes[0].Effect != gate.Simulated {
			t.Errorf("%s: changes = %+v, want a simulated one", scheduler, want.Review.Changes)
		}
		for kind, object := range bystanders {
			got := changeOf(t, c.before+object, c.after+object)
			if !reflect.DeepEqual(got.Review.Changes, want.Review.Changes) || got.Before.Hash() != want.Before.Hash() || got.After.Hash() != want.After.Hash() {
				t.Errorf("%s beside a %s: changes = %+v, want %+v and the same scenarios", scheduler, kind, got.Review.Changes, want.Review.Changes)
			}
		}
	}
}
