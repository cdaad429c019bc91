//go:build !short

package kubernetes

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbac "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"
)

func TestRolesOfTheGuideAllowExactlyTheDump(t *testing.T) {
	roles, err := os.ReadFile("../../../docs/gangplan-dump.yaml")
	check(t, err)
	allowed, want := map[string][]string{}, map[string][]string{}
	for document := range strings.SplitSeq(string(roles), "---\n") {
		var role rbac.Role // a ClusterRole has the same fields
		check(t, yaml.UnmarshalStrict([]byte(document), &role))
		for _, rule := range role.Rules {
			if rule.ResourceNames != nil {
				allowed[strings.Join(slices.Concat(rule.Verbs, rule.Resources), " ")] = rule.ResourceNames
				continue
			}
			if !slices.Equal(rule.Verbs, []string{"list"}) {
				t.Errorf("the verbs %v, want only list", rule.Verbs)
			}
			for _, group := range rule.APIGroups {
				for _, resource := range rule.Resources {
					allowed[role.Kind] = append(allowed[role.Kind], strings.TrimSuffix(resource+"."+group, "."))
				}
			}
		}
		slices.Sort(allowed[role.Kind])
	}
	for _, resource := range slices.Sorted(slices.Values(dumped)) {
		kind := "ClusterRole"
		if ofKueueNamespace(resource) {
			kind = "Role"
		}
		want[kind] = append(want[kind], resource)
	}
	for _, q := range schedulerConfigMaps(nil) {
		want["get configmaps"] = append(want["get configmaps"], q.name)
	}
	if diff := cmp.Diff(want, allowed); diff != "" {
		t.Errorf("docs/gangplan-dump.yaml differs from what a dump lists:\n%s", diff)
	}
}
