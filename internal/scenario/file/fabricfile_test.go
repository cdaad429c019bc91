package file

import (
	"os"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
)

func TestAFabricComesFromAFile(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, content := range map[string]string{"ours": "fabric: {profile: hpn7, inter: {a0: 1us}, levels: {rack: {hostGBps: 9}}}\n# errors", "hpn7": "name: other"} {
		if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}

	for value, want := range map[string]bool{"ours": true, "absent.yaml": true, "hpn7": false, "typo": false, "{profile: hpn7}": false} {
		if got := NamesFabricFile("fabric", value); got != want {
			t.Errorf("%q names a file: %v, want %v", value, got, want)
		}
	}
	if NamesFabricFile("name", "ours") {
		t.Error("another field takes a file")
	}

	overrides, err := SetFabricFrom("ours")
	got := lists.Map(overrides, func(o Override) string { return o.Path.String() + "=" + o.Value.String() })
	want := []string{"fabric.profile=hpn7", "fabric.inter={a0: 1us}", "fabric.levels.rack.hostGBps=9"}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("overrides = %q, error %v, want %q", got, err, want)
	}
	if _, err := SetFabricFrom("hpn7"); err == nil {
		t.Error("a file without a fabric is accepted")
	}
}
