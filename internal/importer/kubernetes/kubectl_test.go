package kubernetes

import (
	"os"
	"path/filepath"
	"runtime"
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
	if diff := cmp.Diff(want, allowed); diff != "" {
		t.Errorf("docs/guides/cluster.md differs from what a dump lists:\n%s", diff)
	}
}

func TestARefusedListReplacesNoObjects(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("kubectl is a shell script")
	}
	dir, kubectl := t.TempDir(), Kubectl{Program: filepath.Join(t.TempDir(), "kubectl")}
	check(t, os.WriteFile(kubectl.Program, []byte(`#!/bin/sh
[ "$2" != "$REFUSED" ] || { echo "Error from server (Forbidden)" >&2; exit 1; }
echo '{"items": [{"kind": "Pod", "metadata": {"name": "kept"}}]}'
`), 0o700))
	_, err := kubectl.Dump(t.Context(), dir)
	check(t, err)
	t.Setenv("REFUSED", "pods")
	_, err = kubectl.Dump(t.Context(), dir)
	pods, _ := os.ReadFile(filepath.Join(dir, "pods.json"))
	if err == nil || !strings.Contains(string(pods), "kept") {
		t.Errorf("the error is %v, and the pods are %s", err, pods)
	}
}
