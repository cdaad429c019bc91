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
	guide, err := os.ReadFile("../../../docs/guides/cluster.md")
	check(t, err)
	_, block, _ := strings.Cut(string(guide), "```yaml\n# gangplan-dump.yaml\n")
	block, _, _ = strings.Cut(block, "```")
	allowed, want := map[string][]string{}, map[string][]string{}
	for document := range strings.SplitSeq(block, "---\n") {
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
		t.Errorf("docs/guides/cluster.md differs from what a dump lists:\n%s", diff)
	}
}
