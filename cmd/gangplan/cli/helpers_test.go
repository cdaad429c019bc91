package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/dev/compat"
)

// inStoredFiles makes a copy of the files that a release wrote the working directory. commit is "" for the first release.
func inStoredFiles(t *testing.T, commit string) {
	t.Helper()
	t.Chdir(filepath.Join(compat.Unpack(t), commit))
}

// storedFile returns the absolute path of a copy of one file or folder that a release wrote.
func storedFile(t *testing.T, path string) string {
	t.Helper()
	return filepath.Join(compat.Unpack(t), path)
}

// expectCommand runs a command line and checks its exit code and output.
func expectCommand(t *testing.T, line string, code int, text string) {
	t.Helper()
	var out strings.Builder
	got := execute(t.Context(), strings.Fields(line), strings.NewReader(""), &out, &out)
	if got != code || !strings.Contains(out.String(), text) {
		t.Errorf("gangplan %s: exit code %d, want %d and %q in\n%s", line, got, code, text, &out)
	}
}

// reportedPage returns the page that report draws of a folder.
func reportedPage(t *testing.T, folder string) string {
	t.Helper()
	page, _ := gangplan(t, exitOK, "report", folder, "-o", "-")
	return page
}

func contentOf(t *testing.T, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// replaceIn replaces a text that a file must contain.
func replaceIn(t *testing.T, path, old, replacement string) {
	t.Helper()
	content := contentOf(t, path)
	if !strings.Contains(content, old) {
		t.Fatalf("%s lacks %q", path, old)
	}
	write(t, path, strings.ReplaceAll(content, old, replacement))
}

// jsonLeaves returns the values of a document that contain no others, by paths such as .runs[0].digest.
// An empty list or object counts as null.
func jsonLeaves(t *testing.T, text string) map[string]any {
	t.Helper()
	var document any
	if err := json.Unmarshal([]byte(text), &document); err != nil {
		t.Fatalf("%v in\n%.2000s", err, text)
	}

	leaves := map[string]any{}
	var visit func(path string, value any)
	visit = func(path string, value any) {
		before := len(leaves)
		switch value := value.(type) {
		case map[string]any:
			for key, child := range value {
				visit(path+"."+key, child)
			}
		case []any:
			for i, child := range value {
				visit(fmt.Sprintf("%s[%d]", path, i), child)
			}
		default:
			leaves[path] = value
		}
		if len(leaves) == before {
			leaves[path] = nil
		}
	}
	visit("", document)
	return leaves
}
