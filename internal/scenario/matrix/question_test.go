package matrix

import (
	"testing"
)

func TestWhatIfsAndTodayComeTogether(t *testing.T) {
	const inline = "{cluster: {synthetic: {hosts: 1, gpus: 8}}, workload: {trace: jobs.csv}}\n"
	const head = "apiVersion: gangplan/v1\nkind: Study\nmatrix: {seed: 1..2}\nscenario: " + inline
	for fields, isValid := range map[string]bool{
		"whatIfs: [more]\ntoday: " + inline:   true,
		"whatIfs: [more]\ntoday: absent.yaml": false,
		"whatIfs: [more]":                     false,
		"today: " + inline:                    false,
	} {
		s, err := ParseStudy("study.yaml", []byte(head+fields), t.TempDir(), nil)
		if (err == nil) != isValid || isValid && s.TodayBase == nil {
			t.Errorf("%q: error = %v", fields, err)
		}
	}
}

func TestInferIsNoAxis(t *testing.T) {
	const head = "apiVersion: gangplan/v1\nkind: Study\nscenario: {cluster: {synthetic: {hosts: 1, gpus: 8}}, workload: {trace: jobs.csv}}\n"
	for axis, isValid := range map[string]bool{"infer: [true, false]": false, "packing: [true, false]": true} {
		if _, err := ParseStudy("study.yaml", []byte(head+"matrix: {"+axis+"}"), t.TempDir(), nil); (err == nil) != isValid {
			t.Errorf("%s: error = %v, want valid = %t", axis, err, isValid)
		}
	}
}
