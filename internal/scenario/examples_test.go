package scenario

import (
	"errors"
	"os"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/matrix"
)

// examples returns the fragments of testdata/examples.yaml as complete scenarios.
func examples(t *testing.T) (list []string) {
	for example := range strings.SplitSeq(readText(t, "testdata/examples.yaml"), "---\n") {
		if !strings.Contains("\n"+example, "\ncluster:") {
			example += "cluster: {synthetic: {racks: 4, hosts: 4, gpus: 8}}\n"
		}
		list = append(list, withHeader(example))
	}
	return list
}

func readText(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func TestExamplesUseEveryField(t *testing.T) {
	all := strings.Join(examples(t), "")
	for _, typ := range structsUnder(reflect.TypeFor[file.File](), nil) {
		for _, name := range file.SchemaOf(typ).Names() {
			needsImporter := name == "manifests" // TestCorpusWithManifests of package cli has its example
			if typ != reflect.TypeFor[file.Timing]() && !needsImporter && !regexp.MustCompile(`\b`+name+`:`).MatchString(all) {
				t.Errorf("%s.%s has no example", typ.Name(), name)
			}
		}
	}
}

// The examples, including those of the reference page, satisfy both the loader and the schema.
func TestExamplesAreValid(t *testing.T) {
	list, validate := examples(t), newValidator(t)
	blocks := regexp.MustCompile("(?s)```yaml\n(.*?)```")
	for _, m := range blocks.FindAllStringSubmatch(readText(t, referenceDir+"scenario.md"), -1) {
		list = append(list, m[1])
	}
	for _, text := range list {
		if err := errors.Join(loadText(text), validate(text)); err != nil {
			t.Errorf("%v\n%s", err, text)
		}
	}
}

// loadText resolves a scenario, or every cell of a study.
func loadText(text string) error {
	if !strings.Contains(text, "kind: Study") {
		_, err := resolveText(text)
		return err
	}
	s, err := matrix.ParseStudy("study.yaml", []byte(text), "testdata/files", nil)
	if err != nil {
		return err
	}
	for _, cell := range s.Cells() {
		var set []file.Override
		for axis, point := range cell {
			set = append(set, s.Axes[axis].Points[point].Set...)
		}
		f, err := s.Base.With(set...)
		if err == nil {
			_, err = Resolve(f, s.Dir)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
