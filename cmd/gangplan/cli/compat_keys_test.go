package cli

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/backtest"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// keysByObject has the keys of the objects in a document, by paths such as .runs[].setup. The document itself is ".".
type keysByObject map[string][]string

// addValue adds those of decoded JSON. The entries of a list count as one object.
func (keys keysByObject) addValue(path string, value any) {
	switch value := value.(type) {
	case map[string]any:
		object := cmp.Or(path, ".")
		keys[object] = slices.AppendSeq(keys[object], maps.Keys(value))
		for key, child := range value {
			keys.addValue(path+"."+key, child)
		}
	case []any:
		for _, child := range value {
			keys.addValue(path+"[]", child)
		}
	}
}

// addType adds all that a type can hold. It does not descend into one of the enclosing types again.
func (keys keysByObject) addType(path string, t reflect.Type, enclosing ...reflect.Type) {
	switch kind := t.Kind(); {
	case kind == reflect.Pointer:
		keys.addType(path, t.Elem(), enclosing...)
	case kind == reflect.Slice, kind == reflect.Array, kind == reflect.Map:
		keys.addType(path+"[]", t.Elem(), enclosing...)
	case kind == reflect.Struct && !slices.Contains(enclosing, t):
		object := cmp.Or(path, ".")
		for _, field := range reflect.VisibleFields(t) {
			key, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			if key != "" && key != "-" {
				keys[object] = append(keys[object], key)
				keys.addType(path+"."+key, field.Type, append(enclosing, t)...)
			}
		}
	}
}

// lostSince returns the paths of the released keys that are missing.
func (keys keysByObject) lostSince(released keysByObject) (lost []string) {
	for object, wanted := range released {
		for _, key := range wanted {
			if !slices.Contains(keys[object], key) {
				lost = append(lost, strings.TrimSuffix(object, ".")+"."+key)
			}
		}
	}
	slices.Sort(lost)
	return lost
}

// releasedKeys reads the keys of some commands or files, by their names.
func releasedKeys(t *testing.T, path string) (all map[string]keysByObject) {
	t.Helper()
	if err := json.Unmarshal([]byte(releasedFile(t, path)), &all); err != nil || len(all) == 0 {
		t.Fatalf("%s has no keys: %v", path, err)
	}
	return all
}

var storedTypes = map[string]reflect.Type{
	"advice.json":   reflect.TypeFor[advise.Answer](),
	"backtest.json": reflect.TypeFor[backtest.Report](),
	"plan.json":     reflect.TypeFor[plan.Plan](),
	"size.json":     reflect.TypeFor[size.Answer](),
	"summary.json":  reflect.TypeFor[metrics.Summary](),
	"sweep.json":    reflect.TypeFor[sweep.Sweep](),
}

// This covers the keys that are too rare for any of the stored files.
func TestEveryKeyThatAReleaseCouldStoreIsRead(t *testing.T) {
	for _, folder := range []string{seventhFolder, eighthFolder, ninthFolder, tenthFolder, eleventhFolder, twelfthFolder, thirteenthFolder, folder014} {
		for name, released := range releasedKeys(t, folder+"/storable-keys.json") {
			keys := keysByObject{}
			keys.addType("", storedTypes[name])
			if lost := keys.lostSince(released); lost != nil {
				t.Errorf("%s has no field for %v", name, lost)
			}
		}
	}
}

// dependsOnVerdict matches the keys that only some answers have.
var dependsOnVerdict = regexp.MustCompile(strings.Join([]string{
	`\.(losses|losers)\[\]`,         // if some group loses
	`\.corrected\.most_nodes$`,      // if the record bounds the size
	`^\.finding\.axes\[\]\.chosen$`, // if the log can tell what other sizes give
}, "|"))

// waysBack has the flags of the upgrade page for the commands whose corrected answers lack some optional keys.
var waysBack = map[string]string{
	"run ../98855af8/jobs.csv --nodes 3x4x8":                                                            " --infer=false",
	"run ../98855af8/jobs.csv --nodes 3x4x8 --policy kueue --quotas llm=48,speech=16,vision=32 --steps": " --set resourceQuotas=false",
}

func printedKeys(t *testing.T, line string) keysByObject {
	t.Helper()
	var out, messages strings.Builder
	execute(t.Context(), strings.Fields(line+" -o json"), strings.NewReader(""), &out, &messages)
	var document any
	if err := json.Unmarshal([]byte(out.String()), &document); err != nil {
		t.Fatalf("gangplan %s: %v\n%s", line, err, &messages)
	}

	keys := keysByObject{}
	keys.addValue("", document)
	return keys
}

func TestEveryKeyThatAReleasePrintedIsPrinted(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	later := map[string]string{
		eighthRelease:     releasedFile(t, eighthFolder+"/printed-keys.json"),
		ninthRelease:      releasedFile(t, ninthFolder+"/printed-keys.json"),
		tenthRelease:      releasedFile(t, tenthFolder+"/printed-keys.json"),
		eleventhRelease:   releasedFile(t, eleventhFolder+"/printed-keys.json"),
		twelfthRelease:    releasedFile(t, twelfthFolder+"/printed-keys.json"),
		thirteenthRelease: releasedFile(t, thirteenthFolder+"/printed-keys.json"),
		release014:        releasedFile(t, folder014+"/printed-keys.json"),
	}
	tiers := releasedFile(t, thirteenthFolder+"/inputs/tiers.txt")
	inSeventhRelease(t)
	for release, keys := range later {
		if err := os.Mkdir("../"+release, 0o755); err != nil {
			t.Fatal(err)
		}
		write(t, "../"+release+"/printed-keys.json", keys)
	}
	write(t, "tiers.txt", tiers)

	printed := map[string]keysByObject{}
	for _, release := range storedFolders(t, "../*/printed-keys.json") {
		for line, released := range releasedKeys(t, release+"/printed-keys.json") {
			if printed[line] == nil {
				printed[line] = printedKeys(t, line+waysBack[line])
			}
			if lost := slices.DeleteFunc(printed[line].lostSince(released), dependsOnVerdict.MatchString); len(lost) > 0 {
				t.Errorf("gangplan %s has lost these keys of %s: %v", line, release, lost)
			}
		}
	}
}
