package firstkueue

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"text/template"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Release is the version of Kueue for which the files are written and tested.
const Release = "0.21.2"

//go:embed readme.md.tmpl
var readmeText string

// Every name of the site passes sh in a command, and code in a sentence, so that it stays text.
var readme = template.Must(template.New("README").Funcs(template.FuncMap{
	"sh":   text.ShellWord,
	"code": func(name string) string { return "`" + strings.ReplaceAll(name, "`", "'") + "`" },
	"kinds": func(all []file.SeenJobKind) string {
		return text.List(lists.Map(all, func(k file.SeenJobKind) string { return k.Kind }))
	},
	"patch":   quotaPatch,
	"release": func() string { return Release },
}).Parse(readmeText))

// Steps returns the README, which has the steps and their undo.
func (d *Design) Steps() ([]byte, error) {
	var b bytes.Buffer
	err := readme.Execute(&b, d)
	return b.Bytes(), err
}

// quotaPatch returns the merge patch that gives a ResourceQuota a limit, or removes the limit for "".
func quotaPatch(key, limit string) (string, error) {
	hard := map[string]*string{key: nil}
	if limit != "" {
		hard[key] = &limit
	}
	patch, err := json.Marshal(map[string]map[string]map[string]*string{"spec": {"hard": hard}})
	return text.ShellWord(string(patch)), err
}

// Last returns the namespace that moves last. The design must have one.
func (d *Design) Last() string { return d.Namespaces[len(d.Namespaces)-1].Name }

// ChangesQuotas reports whether some ResourceQuota changes.
func (d *Design) ChangesQuotas() bool {
	return slices.ContainsFunc(d.Namespaces, func(n Namespace) bool { return n.Changes != nil })
}

// Uncovered returns the limits that no ClusterQueue can state.
func (d *Design) Uncovered() []file.SeenNamespaceLimit {
	return slices.Concat(lists.Map(d.Namespaces, func(n Namespace) []file.SeenNamespaceLimit { return n.Uncovered })...)
}

// Deprecated returns the managed kinds that Kueue has deprecated, which are those of Kubeflow's first training operator.
func (d *Design) Deprecated() []file.SeenJobKind {
	return lists.Filter(d.Kinds, func(k file.SeenJobKind) bool {
		return strings.HasPrefix(k.Integration, "kubeflow.org/") && k.Kind != "MPIJob"
	})
}

// Manages reports whether Kueue will manage the GPU jobs of a kind.
func (d *Design) Manages(kind string) bool {
	return slices.ContainsFunc(d.Kinds, func(k file.SeenJobKind) bool { return k.Kind == kind })
}

// LowestLevel returns the level that a gang prefers. The design must have one.
func (d *Design) LowestLevel() Level { return d.Levels[len(d.Levels)-1] }
