package launch

import (
	"io"
	"strings"
	"testing"
)

func TestEngineLimits(t *testing.T) {
	for _, c := range []struct {
		format, want string
		change       func(*Job)
	}{
		{"github-matrix", "", func(j *Job) { j.Shards = 256 }},
		{"github-matrix", "at most 256", func(j *Job) { j.Shards = 257 }},
		{"github-matrix", "would evaluate", func(j *Job) { j.Study = "${{ env.A }}" }},
		{"github-matrix", "pattern", func(j *Job) { j.Out = "a*" }},
		{"slurm", "", func(j *Job) { j.Shards = 1001 }},
		{"slurm", "MaxArraySize", func(j *Job) { j.Shards = 1002 }},
		{"slurm", "control characters", func(j *Job) { j.Partition = "a\nb" }},
		{"slurm", "--partition", func(j *Job) { j.Partition = "a --exclusive" }},
		{"xargs", "standard input", func(j *Job) { j.Study = "-" }},
		{"indexed-job", "control characters", func(j *Job) { j.Study = "a\u2028b" }},
		{"indexed-job", "--memory", func(j *Job) { j.Memory = "512m" }},
		{"indexed-job", "--claim", func(j *Job) { j.Claim = "My claim" }},
		{"indexed-job", "--queue-name", func(j *Job) { j.Queue = "a/b" }},
		{"indexed-job", "--image", func(j *Job) { j.Image = "" }},
	} {
		j := six()
		c.change(j)
		got := j.Warning(c.format)
		if err := j.Write(io.Discard, c.format); err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: %q, want %q", c.format, got, c.want)
		}
	}
}

func TestLaunchersKeepUserText(t *testing.T) {
	j := six()
	j.Name, j.Memory, j.Study, j.Out = "2026", "2GiB", "a$1.yaml", "$(HOME)"
	for format, wants := range map[string][]string{
		"indexed-job":   {`name: "2026"`, `memory: "2Gi"`, `"a$$1.yaml"`, `"$$(HOME)"`},
		"github-matrix": {`name: "2026"`, `-f 'a$1.yaml' --out '$(HOME)'`},
		"slurm":         {`-f 'a$1.yaml' --out '$(HOME)'`},
		"xargs":         {`-f '\''a$1.yaml'\''`, `--shard $1/6`},
	} {
		text := written(t, j, format)
		for _, want := range wants {
			if !strings.Contains(text, want) {
				t.Errorf("%s: no %s in\n%s", format, want, text)
			}
		}
	}
}

func TestFlagsReachShardsAndMerge(t *testing.T) {
	j := six()
	j.Flags = []string{"--max-rows=7"}
	for _, format := range Formats() {
		if text := written(t, j, format); strings.Count(text, j.Flags[0]) != 2 {
			t.Errorf("%s: expected the flag twice in\n%s", format, text)
		}
	}
}
