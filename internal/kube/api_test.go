//go:build !short

package kube

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
)

// The structs list exactly the fields of the Kubernetes API types, so no valid field is reported as
// a typo.
func TestEveryFieldOfKubernetesIsKnown(t *testing.T) {
	for _, c := range []struct{ ours, theirs any }{
		{PodSpec{}, corev1.PodSpec{}}, {Container{}, corev1.Container{}}, {Resources{}, corev1.ResourceRequirements{}}, {PodTemplate{}, corev1.PodTemplateSpec{}},
		{Node{}.Spec, corev1.NodeSpec{}}, {Metadata{}, corev1.Pod{}.ObjectMeta}, {Toleration{}, corev1.Toleration{}}, {Taint{}, corev1.Taint{}},
		{PodSpec{}.Affinity, corev1.Affinity{}}, {PodAffinity{}, corev1.PodAffinity{}}, {PodTerm{}, corev1.PodAffinityTerm{}}, {NodeTerm{}, corev1.NodeSelectorTerm{}},
		{Expression{}, corev1.NodeSelectorRequirement{}}, {NodeExpression{}, corev1.NodeSelectorRequirement{}}, {SpreadConstraint{}, corev1.TopologySpreadConstraint{}},
		{PriorityClass{}, schedulingv1.PriorityClass{}}, {Budget{}.Spec, policyv1.PodDisruptionBudgetSpec{}},
	} {
		compareFields(t, reflect.TypeOf(c.ours), fieldsOfAPI(c.theirs), true)
	}
	// Controller covers several API types.
	for _, theirs := range []any{batchv1.JobSpec{}, appsv1.DeploymentSpec{}, appsv1.StatefulSetSpec{}, appsv1.ReplicaSetSpec{}, corev1.ReplicationControllerSpec{}} {
		compareFields(t, reflect.TypeOf(Controller{}.Spec), fieldsOfAPI(theirs), false)
	}
}

func fieldsOfAPI(v any) (names []string) {
	t := reflect.TypeOf(v)
	for i := range t.NumField() {
		if name, _, _ := strings.Cut(t.Field(i).Tag.Get("json"), ","); name != "" {
			names = append(names, name)
		}
	}
	return names
}

func compareFields(t *testing.T, ours reflect.Type, theirs []string, both bool) {
	t.Helper()
	known := schemaOf(ours).names()
	for _, name := range theirs {
		if !slices.Contains(known, name) {
			t.Errorf("%v has no %s", ours, name)
		}
	}
	theirs = append(theirs, "workloadRef") // only Kubernetes 1.35 has it
	for _, name := range known {
		if both && !slices.Contains(theirs, name) && !slices.Contains([]string{"apiVersion", "kind", "status"}, name) {
			t.Errorf("%v has %s, which there is not", ours, name)
		}
	}
}
