package cli

import (
	"encoding/json"
	"io/fs"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The page on troubleshooting is indexed by messages, so a reader finds nothing under one that was reworded.
func TestTheProgramHasTheMessagesOfTheTroubleshootingPage(t *testing.T) {
	source := strings.ToLower(programSource(t))
	quotes := regexp.MustCompile(`\*\*"([^"]+)"\*\*`).FindAllStringSubmatch(contentOf(t, absolute(t, "docs/troubleshooting.md")), -1)
	if len(quotes) == 0 {
		t.Fatal("the page quotes no message")
	}
	for _, quote := range quotes {
		for part := range strings.SplitSeq(quote[1], "…") {
			if part = strings.Trim(part, " ."); !strings.Contains(source, strings.ToLower(part)) {
				t.Errorf("docs/troubleshooting.md quotes %q, which the program does not have", part)
			}
		}
	}
}

// programSource returns the lines of the program that have a string, without its comments and its tests.
func programSource(t *testing.T) string {
	t.Helper()
	var source strings.Builder
	repository := os.DirFS("../../..")
	for _, folder := range []string{"cmd", "internal", "traces"} {
		err := fs.WalkDir(repository, folder, func(path string, _ fs.DirEntry, err error) error {
			isProgram := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go")
			if err != nil || !isProgram || strings.HasPrefix(path, "internal/format/upgrade/") { // that has the words of older releases
				return err
			}
			text, err := fs.ReadFile(repository, path)
			for line := range strings.Lines(string(text)) {
				if code, _, _ := strings.Cut(line, "// "); strings.Contains(code, `"`) {
					source.WriteString(code)
				}
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	return source.String()
}

// Each annotated sample of the JSON page begins with its command, and is a part of what that command prints.
func TestTheSamplesOfTheJSONPage(t *testing.T) {
	if testing.Short() {
		t.Skip("replays a month for each sample")
	}
	page := contentOf(t, absolute(t, "docs/reference/json.md"))
	samples := regexp.MustCompile("(?s)```jsonc\n// gangplan ([^\n]+)\n(.*?)```").FindAllStringSubmatch(page, -1)
	if len(samples) != 3 {
		t.Fatalf("the page has %d samples, want those of run, plan and check", len(samples))
	}

	t.Chdir(scratchCheckout(t))
	comment := regexp.MustCompile(` // .*`)
	for _, sample := range samples {
		args := words(sample[1])
		printed, _ := gangplan(t, map[string]int{"check": exitFailed}[args[0]], args...)
		var got, want map[string]any
		if err := json.Unmarshal([]byte(printed), &got); err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal([]byte(comment.ReplaceAllString(sample[2], "")), &want); err != nil {
			t.Fatalf("the sample of %s: %v", args[0], err)
		}
		for key, value := range want {
			if !isExcerptOf(value, got[key]) {
				t.Errorf("%s prints the key %s as\n%v\nbut the sample has\n%v", args[0], key, got[key], value)
			}
		}
	}
}

// isExcerptOf reports whether a decoded JSON value equals another, except that it may lack keys and entries, and round to whole numbers.
func isExcerptOf(excerpt, whole any) bool {
	switch excerpt := excerpt.(type) {
	case map[string]any:
		object, _ := whole.(map[string]any)
		for key, value := range excerpt {
			if full, has := object[key]; !has || !isExcerptOf(value, full) {
				return false
			}
		}
		return true
	case []any:
		list, _ := whole.([]any)
		for _, value := range excerpt {
			if !slices.ContainsFunc(list, func(full any) bool { return isExcerptOf(value, full) }) {
				return false
			}
		}
		return true
	case float64:
		number, isNumber := whole.(float64)
		return isNumber && (excerpt == number || excerpt == math.Round(number))
	}
	return excerpt == whole
}
