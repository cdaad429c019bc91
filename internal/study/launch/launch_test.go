package launch

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	yamlv3 "gopkg.in/yaml.v3"
)

// six is six shards of a study whose name needs shell quoting.
func six() *Job {
	return &Job{Name: "ready", Study: "my study.yaml", Out: "results", Shards: 6, CPUs: 2, Retry: 3,
		Image: "registry/gangplan:1", Memory: "2Gi", Queue: "research", Namespace: "ml", Claim: "traces",
		Partition: "gpu", Workers: 4, Module: "example.com/gangplan", Version: "v1.2.3"}
}

func written(t *testing.T, j *Job, format string) string {
	t.Helper()
	var b strings.Builder
	if err := j.Write(&b, format); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestGolden(t *testing.T) {
	for _, format := range Formats() {
		got, path := written(t, six(), format), filepath.Join("testdata", format)
		if os.Getenv("GANGPLAN_UPDATE") != "" {
			if err := os.WriteFile(path, []byte(got), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		want, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(string(want), got); diff != "" {
			t.Errorf("%s (make golden rewrites it):\n%s", format, diff)
		}
	}
}

// A workflow runs every shard with its own index, and the merge needs all of them.
func TestGithubMatrix(t *testing.T) {
	var workflow struct {
		On   string
		Jobs map[string]struct {
			Needs    string
			Strategy struct{ Matrix struct{ Shard []int } }
			Steps    []struct {
				Run  string
				Uses string
				With map[string]string
			}
		}
	}
	if err := yamlv3.Unmarshal([]byte(written(t, six(), "github-matrix")), &workflow); err != nil {
		t.Fatal(err)
	}
	build, shard, merge := workflow.Jobs["build"], workflow.Jobs["shard"], workflow.Jobs["merge"]
	if !slices.Equal(shard.Strategy.Matrix.Shard, []int{0, 1, 2, 3, 4, 5}) || shard.Needs != "build" || merge.Needs != "shard" {
		t.Errorf("%+v", workflow)
	}
	if got := shard.Steps[3].Run; got != "gangplan sweep -f 'my study.yaml' --out results --shard ${{ matrix.shard }}/6 --parallel 2" {
		t.Errorf("a shard runs %s", got)
	}
	if got := merge.Steps[4].Run; got != "gangplan sweep merge -f 'my study.yaml' --out results shards/*" {
		t.Errorf("the merge runs %s", got)
	}
	if !strings.HasSuffix(build.Steps[2].Run, "@v1.2.3") {
		t.Errorf("it installs %s", build.Steps[2].Run)
	}
	if builds := strings.Count(written(t, six(), "github-matrix"), "go install"); builds != 1 {
		t.Errorf("builds = %d, want 1", builds)
	}
}

// The action puts a single artifact directly into its path, where shards/* would not name its folder.
func TestTheOnlyShardGetsAFolder(t *testing.T) {
	j := six()
	j.Shards = 1
	if workflow := written(t, j, "github-matrix"); !strings.Contains(workflow, "path: shards/0,") {
		t.Errorf("the download of the shard lacks the path shards/0:\n%s", workflow)
	}
}

func TestTheNameOfTheCronJobFits(t *testing.T) {
	j := Job{Name: strings.Repeat("x", longestName)}
	if name := j.CronJobName(); len(name) != 52 {
		t.Errorf("name = %s, want 52 characters", name)
	}
}

func TestTag(t *testing.T) {
	for version, want := range map[string]string{"v1.2.3": "v1.2.3", "devel": "latest", "v0.0.0-2026-abc+dirty": "latest"} {
		if got := (&Job{Version: version}).Tag(); got != want {
			t.Errorf("%s is installed as %s, expected %s", version, got, want)
		}
	}
}

// The scripts parse for any names.
func TestScriptsParse(t *testing.T) {
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Skip("there is no bash")
	}
	for _, study := range []string{"study.yaml", "it's a $study \"file\".yaml", "a;b.yaml"} {
		for _, format := range []string{"slurm", "xargs"} {
			j := six()
			j.Study = study
			c := exec.Command(bash, "-n")
			c.Stdin = strings.NewReader(written(t, j, format))
			if out, err := c.CombinedOutput(); err != nil {
				t.Errorf("%s of %s: %v\n%s", format, study, err, out)
			}
		}
	}
}

// The xargs script runs each index, retries failures and merges only on success.
func TestXargsRuns(t *testing.T) {
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Skip("there is no bash")
	}
	for _, c := range []struct {
		fails string // tries of shard 3 that fail
		want  string // lines, sorted
		ok    bool
	}{
		{"1", "merge shard0 shard1 shard2 shard3 shard3 shard4 shard5", true},
		{"99", "shard0 shard1 shard2 shard3 shard3 shard3 shard3 shard4 shard5", false},
	} {
		dir := t.TempDir()
		// A fake gangplan that logs its arguments.
		fake := "#!/bin/bash\n" + `if [ "$2" = merge ]; then echo merge >> log; exit; fi
i=${7%/6}
[ "$3" = "my study.yaml" ] || exit 9
echo shard$i >> log
if [ $i = 3 ] && [ $(grep -c shard3 log) -le ` + c.fails + ` ]; then exit 1; fi
`
		if err := os.WriteFile(filepath.Join(dir, "gangplan"), []byte(fake), 0o777); err != nil {
			t.Fatal(err)
		}
		run := exec.Command(bash, "-c", written(t, six(), "xargs"))
		run.Dir, run.Env = dir, append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"))
		out, err := run.CombinedOutput()
		if (err == nil) != c.ok {
			t.Errorf("%v\n%s", err, out)
		}
		log, _ := os.ReadFile(filepath.Join(dir, "log"))
		lines := strings.Fields(string(log))
		slices.Sort(lines)
		if got := strings.Join(lines, " "); got != c.want {
			t.Errorf("it ran %s, expected %s", got, c.want)
		}
	}
}

func TestName(t *testing.T) {
	for study, want := range map[string]string{
		"readiness timeout": "readiness-timeout", "A/B: 50 %": "a-b-50", "": "sweep", "äö": "sweep",
		strings.Repeat("long ", 20): "long-long-long-long-long-long-long-long-long-long-long-lo",
	} {
		got := Name(study)
		if got != want || Name(got) != got {
			t.Errorf("%q is called %q, expected %q", study, got, want)
		}
	}
}

func TestRefusals(t *testing.T) {
	for want, change := range map[string]func(*Job){
		`"My_Job"`:           func(j *Job) { j.Name = "My_Job" },
		`"a b"`:              func(j *Job) { j.Namespace = "a b" },
		"control characters": func(j *Job) { j.Study = "a\nrm -rf b" },
	} {
		j := six()
		change(j)
		var b bytes.Buffer
		if err := j.Write(&b, "slurm"); err == nil || !strings.Contains(err.Error(), want) || b.Len() > 0 {
			t.Errorf("%v and %q, expected %q and nothing", err, b.String(), want)
		}
	}
}

func TestAnUnpublishedModuleIsBuiltFromSource(t *testing.T) {
	job := six()
	job.Module = ""
	if got := written(t, job, "github-matrix"); strings.Count(got, "run: go install -C tools/gangplan ./cmd/gangplan") != 1 {
		t.Errorf("one job must build the source:\n%s", got)
	}
}
