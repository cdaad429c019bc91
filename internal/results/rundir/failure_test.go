package rundir

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// staged opens a stage in which directories block the given file names.
func staged(t *testing.T, taken ...string) *stage {
	t.Helper()
	s, err := newStage(filepath.Join(t.TempDir(), "out"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.close() })
	for _, name := range taken {
		if err := os.MkdirAll(filepath.Join(s.runs, name), 0o777); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func TestStageRefusesANameTwice(t *testing.T) {
	r := recordOf(t, "gang", "gang")
	s := staged(t, "gang")
	if _, err := s.write("gang", &r); !os.IsExist(err) {
		t.Errorf("error %v", err)
	}
}

// A file that cannot be created is named in the error.
func TestWriteFileNamesTheFile(t *testing.T) {
	s := staged(t, "gang/summary.json")
	err := writeFile(filepath.Join(s.runs, "gang", "summary.json"), nil)
	if err == nil || !strings.Contains(err.Error(), "summary.json") {
		t.Errorf("error %v", err)
	}
}

func TestWriteRunsIntoAnImpossibleFolder(t *testing.T) {
	parent := t.TempDir()
	write(t, filepath.Join(parent, "file"), "")
	dir := filepath.Join(parent, "file", "out")
	if _, err := Write(dir, []Record{recordOf(t, "gang", "gang")}); err == nil {
		t.Error("runs were written below a file")
	}
	if err := Check(dir, &Manifest{}, []string{"gang"}); err == nil {
		t.Error("CheckRunDirs allows a folder below a file")
	}
}

func TestReadForeignManifest(t *testing.T) {
	for content, want := range map[string]string{
		`{`: "unexpected end", `[]`: "is not a run manifest", `{"kind": "Run", "inputs": 3}`: "damaged: json: cannot unmarshal",
		`{"apiVersion": "gangplan/v2", "kind": "Run"}`: "gangplan/v2 is newer",
		`{"kind": "Run"}`: "expected apiVersion", `{"apiVersion": "gangplan/v1", "kind": "Sweep"}`: `got "gangplan/v1" and "Sweep"`,
	} {
		dir := t.TempDir()
		write(t, filepath.Join(dir, "manifest.json"), content)
		if _, err := ReadManifest(dir); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), dir) {
			t.Errorf("%s: error %v, want %q", content, err, want)
		}
	}
}

// A corrupt Parquet file gives an error that names it.
func TestDiffOfABrokenFile(t *testing.T) {
	dir := t.TempDir()
	mustWrite(t, dir, script("a", opening...), script("b", opening...))
	for _, broken := range []string{"", "PAR1 and nothing else PAR1"} {
		write(t, filepath.Join(dir, "b", decisionsFile), broken)
		if _, err := Diff(filepath.Join(dir, "a"), filepath.Join(dir, "b")); err == nil || !strings.Contains(err.Error(), decisionsFile) {
			t.Errorf("%q: error %v", broken, err)
		}
	}
}
