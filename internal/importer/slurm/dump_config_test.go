package slurm

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestTheConfigurationKeepsNoCredential(t *testing.T) {
	got := redactConfig([]byte(`Configuration data as of 2026-03-03T00:00:00
AuthInfo                = socket=/hidden,cred_expire=11
JobCompLoc              = https://elastic:hidden@example.invalid/slurm
SettingOfALaterRelease  = hidden
`))
	if bytes.Contains(got, []byte("hidden")) || !bytes.Contains(got, []byte("JobCompLoc")) || !credExpire.Match(got) {
		t.Errorf("the dump has\n%s", got)
	}
}

func TestARedactedConfigurationGivesTheSameScenario(t *testing.T) {
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"campus", "blocks"} {
		dir := t.TempDir()
		check(os.CopyFS(dir, os.DirFS("testdata/24.11/"+name)))
		scenario := func() string {
			site, err := Read(dir)
			check(err)
			start, err := site.Start(dir, 0)
			check(err)
			saved, err := start.File()
			check(err)
			text, err := saved.Text()
			check(err)
			return string(text)
		}
		want := scenario()
		config, err := os.ReadFile(filepath.Join(dir, configFile))
		check(err)
		check(os.WriteFile(filepath.Join(dir, configFile), redactConfig(config), 0o666))
		if diff := cmp.Diff(want, scenario()); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestTheNodesKeepNoURL(t *testing.T) {
	const scontrol = `#!/bin/sh
[ "$3" = nodes ] || exit 1
echo 'NodeName=a CPUTot=8 Gres=gpu:8 State=IDLE+DRAIN'
echo '   Reason=https://check:hidden@example.invalid/a failed [root@2026-03-03T00:00:00]'
`
	commands, dir := t.TempDir(), t.TempDir()
	if err := os.WriteFile(filepath.Join(commands, "scontrol"), []byte(scontrol), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", commands)
	if _, _, err := (Dump{Since: march(1)}).Write(t.Context(), dir); err != nil {
		t.Fatal(err)
	}
	nodes, err := os.ReadFile(filepath.Join(dir, nodesFile))
	if err != nil || !bytes.Contains(nodes, []byte("Reason=URL failed")) {
		t.Errorf("nodes = %q, error = %v; want the reason without its URL", nodes, err)
	}
}
