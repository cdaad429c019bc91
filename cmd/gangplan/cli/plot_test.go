package cli

import (
	"bytes"
	"encoding/xml"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/review/plots"
)

var (
	shBlock = regexp.MustCompile("(?s)```sh\n(.*?)```")
	picture = regexp.MustCompile(`!\[[^\]]+\]\(plots/([a-z-]+\.svg)\)`)
)

// The plot guide's commands reproduce its images, which serve as golden files for every kind.
func TestPlotsPage(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	page, err := os.ReadFile("../../../docs/guides/report.md")
	if err != nil {
		t.Fatal(err)
	}
	shown, err := filepath.Abs("../../../docs/guides/plots")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(scratchCheckout(t))
	kinds := map[string]bool{}
	for _, block := range shBlock.FindAllStringSubmatch(string(page), -1) {
		for line := range strings.Lines(block[1]) {
			args := words(line)
			gangplan(t, exitOK, args[1:]...)
			if i := slices.Index(args, "--kind"); i > 0 {
				kinds[args[i+1]] = true
			} else if args[1] == "plot" {
				kinds[plots.DefaultKind] = true
			}
		}
	}
	for _, name := range plots.Names() {
		if !kinds[name] {
			t.Errorf("the page has no picture of %s", name)
		}
	}
	var names []string
	for _, m := range picture.FindAllStringSubmatch(string(page), -1) {
		names = append(names, m[1])
		comparePicture(t, filepath.Join(shown, m[1]), m[1])
	}
	drawn, _ := filepath.Glob("*.svg")
	kept, _ := filepath.Glob(filepath.Join(shown, "*"))
	if len(drawn) != len(names) || len(kept) != len(names) {
		t.Errorf("%d pictures on the page, %d drawn, %d kept", len(names), len(drawn), len(kept))
	}
}

// comparePicture compares a plot with its golden file, or updates that file.
func comparePicture(t *testing.T, kept, drawn string) {
	t.Helper()
	got, err := os.ReadFile(drawn)
	if err != nil {
		t.Error(err)
		return
	}
	if os.Getenv("GANGPLAN_UPDATE") != "" {
		if err := os.WriteFile(kept, got, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(kept)
	if err != nil || !bytes.Equal(got, want) {
		t.Errorf("%s differs from the command's output, %v (GANGPLAN_UPDATE=1 rewrites it; review the result)", drawn, err)
	}
	for d := xml.NewDecoder(bytes.NewReader(got)); ; {
		if _, err := d.Token(); err == io.EOF {
			return
		} else if err != nil {
			t.Fatalf("%s: %v", drawn, err)
		}
	}
}
