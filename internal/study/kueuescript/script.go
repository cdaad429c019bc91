package kueuescript

import (
	_ "embed"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/study/launch"
)

// The names of the scripts. Each mentions the other.
const (
	File     = "kueue-patches.sh"
	UndoFile = "kueue-undo.sh"
)

//go:embed runtime.sh
var runtime string

const usage = `#
# The script stops before its first change unless the objects are as the dump showed them and the API
# server accepts every step. It saves the objects beside itself, and a second run changes nothing.
#
#   --dry-run       show and try the changes, and make none
#   --context=NAME  use this context of kubectl in place of the current one
#   --allow-managed change objects that Helm, Flux or Argo CD owns
`

// Script returns the script that makes the changes. The comments, which are lines that begin with #,
// say what they are.
func (p *Plan) Script(comments string) []byte {
	preconditions := append([][]string{{"expect_active"}}, p.preconditions...)
	if p.ExpectsNoPreemption {
		preconditions = append(preconditions, []string{"accept_preemption"})
	}
	return p.script(comments, UndoFile, "", p.Risks, preconditions, p.steps(false))
}

// UndoScript returns the script that takes the changes back.
func (p *Plan) UndoScript() []byte {
	comments := "# This script takes back the changes of " + File + ".\n"
	var permanent []string
	for _, o := range p.objects {
		if o.Permanent {
			permanent = append(permanent, string(o.kind)+" "+o.name)
		}
	}
	remains := ""
	if len(permanent) > 0 {
		remains = "Kueue allows no undo of the changes to " + strings.Join(permanent, ", ") + ": if they were made, they stay."
		comments += Comment(remains)
	}
	return p.script(comments, File, remains, p.UndoRisks, p.undoPreconditions, p.steps(true))
}

func (p *Plan) script(comments, opposite, remains string, risks []Risk, preconditions [][]string, steps [][][]string) []byte {
	var b strings.Builder
	b.WriteString("#!/bin/sh\n" + comments + usage)
	var accepted [][]string
	for _, r := range risks {
		b.WriteString("#\n" + Comment("It needs "+string(r.Option)+": "+r.Text))
		accepted = append(accepted, []string{"accept", string(r.Option), r.Text})
	}
	b.WriteString("set -eu\n\n")

	assign := func(name, value string) { fmt.Fprintf(&b, "%s=%s\n", name, text.ShellWord(value)) }
	assign("cluster", p.ClusterUID)
	assign("opposite", opposite)
	assign("remains", remains)
	if c := p.Configuration; c != nil {
		assign("namespace", c.Namespace)
		b.WriteString("namespace=${KUEUE_NAMESPACE:-$namespace}\n")
		assign("configmap", "configmap/"+c.ConfigMap)
		assign("manager", "deployment/"+c.Deployment)
	}

	var commands []string
	for _, step := range steps {
		commands = append(commands, strings.Join(lists.Map(step, launch.ShellLine), " \\\n    "))
	}
	writeFunction(&b, "steps", "Each step has the fields that it reads, their values before and after it, and its patch.", commands)
	writeFunction(&b, "preconditions", "What must still hold for the steps to be safe.", lists.Map(preconditions, launch.ShellLine))
	writeFunction(&b, "risks", "What the administrator must accept.", lists.Map(accepted, launch.ShellLine))
	b.WriteString("\n" + runtime)
	return []byte(b.String())
}

func writeFunction(b *strings.Builder, name, comment string, commands []string) {
	if len(commands) == 0 {
		commands = []string{":"}
	}
	fmt.Fprintf(b, "\n# %s\n%s() {\n  %s\n}\n", comment, name, strings.Join(commands, "\n  "))
}

// Refusal returns a script that changes nothing: it prints the reason and exits with 1.
func Refusal(comments, reason string) []byte {
	return []byte("#!/bin/sh\n" + comments + "\n" + launch.ShellLine([]string{"printf", `%s\n`, reason}) + " >&2\nexit 1\n")
}

// Comment returns a text as lines of comment. No line break in the text can end the comment.
func Comment(text string) string {
	const width = 100
	var b strings.Builder
	line := "#"
	for word := range strings.FieldsSeq(text) {
		if len(line)+len(word) >= width && line != "#" {
			b.WriteString(line + "\n")
			line = "#"
		}
		line += " " + word
	}
	return b.String() + line + "\n"
}
