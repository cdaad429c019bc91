package kubernetes

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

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
