package file

import (
	"os"
	"testing"
)

func TestAFabricComesFromAFile(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, content := range map[string]string{"ours": "fabric: {profile: hpn7}\n# errors", "hpn7": "name: other"} {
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

	o, err := SetFabricFrom("--set", "fabric", "ours")
	if err != nil || o.Value.String() != "{profile: hpn7}" {
		t.Errorf("value = %v, error %v, want the field fabric", o.Value, err)
	}
	if _, err := SetFabricFrom("--set", "fabric", "hpn7"); err == nil {
		t.Error("a file without a fabric is accepted")
	}
}
