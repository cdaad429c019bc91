package cli

import (
	"bytes"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// kueueLoad writes the scenario of docs/kueue-load.sh.
func kueueLoad(t testing.TB, shape string) (file string) {
	t.Helper()
	sh, err := exec.LookPath("sh")
	if err != nil {
		t.Skip("the load is made by a shell script")
	}
	text, err := exec.Command(sh, append([]string{"../../../docs/kueue-load.sh"}, strings.Fields(shape)...)...).Output()
	if err != nil {
		t.Fatal(err)
	}
	file = filepath.Join(t.TempDir(), "load.yaml")
	if err := os.WriteFile(file, text, 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

func runLoad(t testing.TB, file, policy string) string {
	t.Helper()
	var out, errOut bytes.Buffer
	if code := execute(context.Background(), []string{"run", "-f", file, "--policy", policy, "-o", "json"}, nil, &out, &errOut); code != exitOK {
		t.Fatalf("exit code %d: %s", code, errOut.String())
	}
	return out.String()
}

func TestKueueLoad(t *testing.T) {
	out := runLoad(t, kueueLoad(t, "2 3 20"), "classical,fair")
	for _, run := range []string{"0", "1"} {
		if got := valueAt(t, out, "runs/"+run+"/metrics/jobs.finished"); got != "120" {
			t.Errorf("%s jobs finish in run %s, want 120", got, run)
		}
	}
}
