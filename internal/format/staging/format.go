package staging

import (
	"bytes"
	"compress/gzip"
	"io"
	"path/filepath"
	"regexp"
	"strings"
)

// Format is a kind of file that gangplan writes. It decides how such a file is recognised.
type Format string

// The formats of files that the user names.
const (
	SVG   Format = "svg"
	PNG   Format = "png"
	PDF   Format = "pdf"
	HTML  Format = "html"
	JUnit Format = "junit"
	Trace Format = "trace" // never recognised: it may be the only copy of a log

	Markdown Format = "md"
)

// The formats of files that gangplan names, identified by name or suffix.
const (
	scenario    Format = "yaml"
	parquet     Format = "parquet"
	baseline    Format = "baseline.yaml"
	transitions Format = "transitions.gz"
	manifest    Format = "manifest.json"
	summary     Format = "summary.json"
	sweepIndex  Format = "sweep.json"
	replay      Format = "replay.json"
	brief       Format = "brief.json"
	sizing      Format = "size.json"
	inputs      Format = ".inputs.json"
	advice      Format = "advice.json"
	backtest    Format = "backtest.json"
	plan        Format = "plan.json"
	patches     Format = "-patches.sh"
	undo        Format = "-undo.sh"
	changes     Format = "-changes.txt"
	quotas      Format = "-quotas.txt"
	helmCheck   Format = "helm-check.sh"
)

func formatOf(path string) Format {
	for _, f := range []Format{baseline, transitions, manifest, summary, sweepIndex, replay, brief, sizing, inputs, advice, backtest, plan, patches, undo, changes, quotas, helmCheck} {
		if strings.HasSuffix(path, string(f)) {
			return f
		}
	}
	if filepath.Ext(path) == ".conf" { // Volcano's configuration is YAML
		return scenario
	}
	return Format(strings.TrimPrefix(filepath.Ext(path), "."))
}

// signatureBytes is how much of each end of a file is searched for a signature.
const signatureBytes = 16 << 10

// heads match the beginning of text files. Scenarios have none, since users write them too.
var heads = map[Format]*regexp.Regexp{
	manifest:   regexp.MustCompile(`^\{\s*"apiVersion": "gangplan/\w+",\s*"kind": "Run"`),
	sweepIndex: regexp.MustCompile(`^\{\s*"apiVersion": "gangplan/\w+",\s*"kind": "Sweep"`),
	summary:    regexp.MustCompile(`^\{\s*"policy": ".*",\s*"seed": \d+,\s*"digest": "\w{16}"`),
	replay:     regexp.MustCompile(`^\{\s*"apiVersion": "gangplan/\w+",\s*"kind": "Replay"`),
	brief:      regexp.MustCompile(`^\{\s*"apiVersion": "gangplan/\w+",\s*"kind": "Brief"`),
	sizing:     regexp.MustCompile(`^\{\s*"command": "gangplan size `),
	advice:     regexp.MustCompile(`^\{\s*"command": "gangplan advise `),
	backtest:   regexp.MustCompile(`^\{\s*"command": "gangplan backtest `),
	plan:       regexp.MustCompile(`^\{\s*"command": "gangplan (demo )?plan\b`),
	inputs:     regexp.MustCompile(`^\{\s*"gangplan_inputs": ?"`),
	baseline:   regexp.MustCompile(`(?ms)^apiVersion: "?gangplan/.*^kind: "?Baseline\b`),
	JUnit:      regexp.MustCompile(`^<\?xml .*\s*<testsuites name="gangplan check `),
}

// recognises reports whether a file without a stamp has gangplan's signature.
func (f Format) recognises(head, tail []byte) bool {
	switch f {
	case parquet:
		// A file that has pages and no footer was cut short, and no reader can open it.
		truncated := bytes.HasPrefix(head, []byte("PAR1\x15")) && !bytes.HasSuffix(tail, []byte("PAR1"))
		return truncated || bytes.Contains(tail, []byte("gangplan-columnar version"))
	case transitions:
		return unpacksTo(head, "gangplan transitions ")
	}
	return heads[f] != nil && heads[f].Match(head)
}

func unpacksTo(packed []byte, prefix string) bool {
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return false
	}
	got := make([]byte, len(prefix))
	_, err = io.ReadFull(z, got)
	return err == nil && string(got) == prefix
}
