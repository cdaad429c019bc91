package launch

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/template"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// Job describes a sharded sweep to launch. The command has checked its counts.
type Job struct {
	Name   string // letters, digits and dashes; see Name
	Study  string // path of the study as the shards see it
	Out    string // the folder the shards share
	Shards int
	CPUs   int      // runs at a time in each shard
	Retry  int      // retries per shard
	Flags  []string // further arguments of the shards and the merge

	Image     string // Kubernetes: the container's image
	Memory    string // Kubernetes: of a shard, a quantity
	Queue     string // Kubernetes: the LocalQueue of Kueue; "" is none
	Namespace string // Kubernetes: "" is the current one
	Claim     string // Kubernetes: the volume claim that holds the study and gets the results
	Partition string // Slurm: "" is the default
	Workers   int    // xargs: shards at a time
	Module    string // GitHub: the package for `go install`; "" if none is published
	Version   string // GitHub: of gangplan
}

//go:embed *.tmpl
var files embed.FS

var engines = []struct {
	name, file string
	check      func(*Job) error
}{
	{"indexed-job", "indexed-job.yaml.tmpl", (*Job).checkKubernetes},
	{"slurm", "slurm.sh.tmpl", (*Job).checkSlurm},
	{"xargs", "xargs.sh.tmpl", func(*Job) error { return nil }},
	{"github-matrix", "github-matrix.yaml.tmpl", (*Job).checkGitHub},
}

// Formats are the names of the engines.
func Formats() []string {
	names := make([]string, len(engines))
	for i := range engines {
		names[i] = engines[i].name
	}
	return names
}

// Write writes the launcher for one of the Formats.
func (j *Job) Write(w io.Writer, format string) error {
	engine := engines[slices.Index(Formats(), format)]
	if err := cmp.Or(j.check(), j.checkText(), engine.check(j)); err != nil {
		return err
	}
	t := template.Must(template.New(engine.file).Funcs(functions).ParseFS(files, engine.file))
	var b bytes.Buffer // a failing template must produce no output
	if err := t.Execute(&b, j); err != nil {
		return err
	}
	_, err := w.Write(b.Bytes())
	return err
}

// check validates the fields common to all engines.
func (j *Job) check() error {
	switch {
	case j.Study == "-":
		return fmt.Errorf("-f -: shards cannot read the study from standard input; name a file")
	case j.Namespace != "" && Name(j.Namespace) != j.Namespace:
		return fmt.Errorf("the namespace %q: expected lowercase letters, digits and dashes", j.Namespace)
	case Name(j.Name) != j.Name:
		return fmt.Errorf("the name %q: expected at most %d lowercase letters, digits and dashes, such as %s", j.Name, longestName, Name(j.Name))
	}
	return nil
}

// longestName leaves room for a suffix within the 63 characters of a Kubernetes name.
const longestName = 63 - len("-merge")

// Name derives a valid job name from a study's name.
func Name(study string) string {
	words := strings.FieldsFunc(strings.ToLower(study), func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9')
	})
	name := strings.Join(words, "-")
	name = strings.TrimRight(name[:min(len(name), longestName)], "-")
	return cmp.Or(name, "sweep")
}

// CronJobName is that of the CronJob which holds the merge. Kubernetes allows it fewer characters than a Job.
func (j *Job) CronJobName() string {
	const longest = 52 - len("-merge")
	return j.Name[:min(len(j.Name), longest)] + "-merge"
}

// Shard is the command line of a shard that reads its index from the environment.
func (j *Job) Shard() []string { return append(j.sweep(), j.shardFlags("auto")...) }

// ShardLine is a shard's command for a shell. index is an expression of the engine, and unlike
// the user's paths it is not quoted.
func (j *Job) ShardLine(index string) string {
	return ShellLine(j.sweep()) + " " + strings.Join(j.shardFlags(index), " ")
}

func (j *Job) sweep() []string {
	return append([]string{"gangplan", "sweep", "-f", j.Study, "--out", j.Out}, j.Flags...)
}

func (j *Job) shardFlags(index string) []string {
	shard := fmt.Sprintf("%s/%d", index, j.Shards)
	return []string{"--shard", shard, "--parallel", fmt.Sprint(j.CPUs)}
}

// Install is the step of a workflow that installs the command.
func (j *Job) Install() string {
	if j.Module == "" {
		return "go install -C tools/gangplan ./cmd/gangplan # a copy of gangplan's source"
	}
	return "go install " + j.Module + "@" + j.Tag()
}

// Tag is the version for `go install`; "latest" for an unversioned build.
func (j *Job) Tag() string {
	if !strings.HasPrefix(j.Version, "v") || strings.Contains(j.Version, "+") {
		return "latest"
	}
	return j.Version
}

// Merge is the command line that merges the shards.
func (j *Job) Merge() []string {
	return append([]string{"gangplan", "sweep", "merge", "-f", j.Study, "--out", j.Out}, j.Flags...)
}

var functions = template.FuncMap{
	"yaml":    tableprint.JSONLine,
	"shell":   text.ShellWord,
	"line":    ShellLine,
	"last":    func(n int) int { return n - 1 },
	"indices": indices,
	"runs":    newPod,
}

type pod struct {
	*Job
	Command []string
	Indent  string // of its key template
}

// newPod doubles dollar signs, because the kubelet expands $(NAME) and reduces $$ in a command.
func newPod(j *Job, command []string, indent int) pod {
	p := pod{Job: j, Indent: strings.Repeat(" ", indent)}
	for _, word := range command {
		p.Command = append(p.Command, strings.ReplaceAll(word, "$", "$$"))
	}
	return p
}

func indices(n int) string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprint(i)
	}
	return strings.Join(list, ", ")
}

// ShellLine joins arguments into a command line for a POSIX shell.
func ShellLine(words []string) string {
	quoted := lists.Map(words, text.ShellWord)
	return strings.Join(quoted, " ")
}
