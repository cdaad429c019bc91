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
