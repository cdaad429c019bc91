package verify

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestLookup(t *testing.T) {
	for _, s := range Suites() {
		if got, ok := Lookup(s.Name); !ok || got.Doc != s.Doc || s.Doc == "" || s.Run == nil {
			t.Errorf("%s is not found by its name, or has no doc", s.Name)
		}
	}
	if _, ok := Lookup("none"); ok {
		t.Error("a suite that does not exist was found")
	}
}

// Check counts every verdict once and keeps what was outside.
func TestCheckCounts(t *testing.T) {
	s := Suite{Name: "made up", Run: func(Options) ([]Outcome, error) {
		return []Outcome{{ID: "a", Verdict: Equal}, {ID: "b", Verdict: Within}, {ID: "c", Verdict: Skipped}, {ID: "d", Verdict: Outside, Want: 1, Got: 2}, {ID: "e", Verdict: "?"}}, nil
	}}
	r, err := s.Check(Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Cases != 5 || r.Exact != 1 || r.Within != 1 || r.Skipped != 1 || r.Outside != 2 {
		t.Errorf("%+v", r)
	}
	if len(r.Mismatches) != 2 || r.Mismatches[0] != (Mismatch{"d", 1, 2}) {
		t.Errorf("mismatches %+v", r.Mismatches)
	}
}

func TestEachLineErrors(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"nothing", "", "no cases"},
		{"not JSON", "{}\n\nx\n", ":3: expected one JSON object a line"},
		{"cut off gzip", "\x1f\x8b\x08", "unexpected EOF"},
	} {
		path := filepath.Join(t.TempDir(), "cases")
		if err := os.WriteFile(path, []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		err := eachLine(path, nil, func([]byte) error { return nil })
		if err == nil || !strings.HasPrefix(err.Error(), path) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v", c.name, err)
		}
	}
	if err := eachLine("", bytes.Repeat([]byte("{}\n"), 3), func([]byte) error { return nil }); err != nil {
		t.Error(err)
	}
	if err := eachLine("", []byte("\ufeff{}\n"), func(line []byte) error { return json.Unmarshal(line, &struct{}{}) }); err != nil {
		t.Errorf("with a byte order mark: %v", err)
	}
}

// Every suite of JSON Lines rejects a misspelt field with its line, and ignores unrelated fields.
func TestUnknownFields(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for _, s := range suitesOfLines() {
		path := filepath.Join(t.TempDir(), "cases.jsonl")
		line := append([]byte("\n"), firstLine(t, shippedCases[s.Name])...)
		name, _, _ := bytes.Cut(line[bytes.IndexByte(line, '"')+1:], []byte(`"`))
		typo := bytes.Replace(line, name, append(name[:len(name):len(name)], 'q'), 1)
		if err := os.WriteFile(path, typo, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Run(Options{Cases: path}); err == nil || !strings.HasPrefix(err.Error(), fmt.Sprintf(`%s:2: unknown field "%sq" (did you mean %s?)`, path, name, name)) {
			t.Errorf("%s: %v", s.Name, err)
		}
		remark := bytes.Replace(line, []byte("{"), []byte(`{"extra remark": "text", `), 1)
		if err := os.WriteFile(path, remark, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Run(Options{Cases: path}); err != nil && !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s with a remark: %v", s.Name, err)
		}
	}
}

func firstLine(t *testing.T, shipped []byte) (first []byte) {
	t.Helper()
	err := eachLine("", shipped, func(line []byte) error {
		if first == nil {
			first = bytes.Clone(line)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return first
}
