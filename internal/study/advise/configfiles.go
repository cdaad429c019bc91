package advise

import (
	_ "embed"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/launch"
)

// configFiles name the whole configuration of Volcano or YuniKorn, after and before the advice.
type configFiles struct {
	holds                      string
	instructions, advised, old string
	// The Helm chart, the end of the name of its ConfigMap, and the value that fills that.
	chart, suffix, value string
}

var (
	volcanoFiles = configFiles{levers.VolcanoConfig, levers.VolcanoFile, "volcano-scheduler.conf", "volcano-scheduler.old.conf",
		"volcano-sh/volcano", "-scheduler-configmap", "custom.scheduler_config_override"}
	yunikornFiles = configFiles{levers.YuniKornConfig, levers.YuniKornFile, "yunikorn-queues.yaml", "yunikorn-queues.old.yaml",
		"yunikorn/yunikorn", "yunikorn-defaults", `yunikornDefaults.queues\.yaml`}
)

const helmCheckFile = "helm-check.sh"

// helmCheck guards the Helm command, because a dump shows neither the chart of a release nor edits of its other objects.
//
//go:embed helm-check.sh
var helmCheck string

// A replacement is the advice as a whole new configuration.
type replacement struct {
	configFiles
	configMap *file.SeenConfigMap
	texts     map[string]string // by file name
}

// replacement returns the whole configuration before and after the advice, if the advice changes one whose whole text an
// import has seen.
func (a *Answer) replacement() *replacement {
	for _, files := range []configFiles{volcanoFiles, yunikornFiles} {
		edits := a.editsOf(files.holds)
		if edits == nil || a.advised.Seen() == nil {
			continue
		}
		configMap, text, isEditable := a.advised.ConfigText(files.holds)
		if isEditable && levers.ApplyRewrites(text, edits) {
			old, _ := strconv.Unquote(configMap.Text) // configText has checked it
			r := &replacement{files, configMap, map[string]string{files.advised: text.String(), files.old: old}}
			if r.usesHelm() {
				r.texts[helmCheckFile] = helmCheck
			}
			return r
		}
	}
	return nil
}

func (a *Answer) editsOf(holds string) []*levers.Edit {
	return lists.Filter(a.edits, func(e *levers.Edit) bool { return e.Configures == holds })
}

// usesHelm reports whether the scheduler's own chart has made the ConfigMap. The chart's value fills only the usual
// entry, and would remove one of another name, which the scheduler reads. It accepts nil.
func (r *replacement) usesHelm() bool {
	return r != nil && r.configMap.Release != "" && strings.HasSuffix(r.configMap.Name, r.suffix) && r.configMap.Key == r.holds
}

// inPlaceOf merges the edits of the configuration into one, which comes last. It accepts nil.
func (r *replacement) inPlaceOf(edits []*levers.Edit) (rest []*levers.Edit) {
	if r == nil {
		return edits
	}
	whole := &levers.Edit{Text: "Replace the scheduler's configuration."}
	do, undo := whole.Instructions(r.instructions, true)
	do.Say("%s is the configuration of the dump, and %s has these changes:", r.old, r.advised)
	for _, e := range edits {
		if e.Configures != r.holds || e.ChangesJobs {
			rest = append(rest, e)
		}
		if e.Configures == r.holds {
			do.Say("  %s", e.Text)
			whole.Risks = append(whole.Risks, e.Risks...)
			whole.UndoRisks = append(whole.UndoRisks, e.UndoRisks...)
		}
	}
	do.Say("Either file overwrites any edit since the dump. Work in this folder, with the cluster of the dump as the current context.")
	r.install(do, r.advised)
	r.install(undo, r.old)
	return append(rest, whole)
}

func (r *replacement) install(in levers.Instructions, name string) {
	c := r.configMap
	namespace := "--namespace=" + c.Namespace
	prepare, content := "", "the text of "+name
	if kustomize.IsCompressed(c.Key) { // kubectl puts such a file into binaryData
		prepare, content = "gzip -c "+name+" > "+name+".gz && ", "the output of gzip -c "+name
		name += ".gz"
	}
	// A patch keeps the other entries.
	create := []string{"kubectl", "create", "configmap", c.Name, namespace, "--from-file=" + c.Key + "=" + name, "--dry-run=client", "-o", "json"}
	patch := []string{"kubectl", "patch", "configmap", c.Name, namespace, "--type", "merge", "--patch-file", "/dev/stdin"}
	withKubectl := prepare + launch.ShellLine(create) + " | " + launch.ShellLine(patch)
	switch {
	case c.Name == "" || c.Namespace == "":
		in.Say("Put %s into the entry %q of the scheduler's ConfigMap.", content, c.Key)
	case r.usesHelm():
		check := []string{"sh", helmCheckFile, c.Release, r.chart, c.Namespace, r.value}
		upgrade := []string{"helm", "upgrade", c.Release, r.chart, namespace, "--reuse-values", "--set-file", r.value + "=" + name}
		in.Say("%s finds the installed version of the chart, and stops if Helm would change other settings.", helmCheckFile)
		if r.holds == levers.VolcanoConfig {
			in.Say("Take care: Any upgrade of this chart can restart Volcano's admission webhook, so a submission may fail meanwhile.")
		}
		in.WriteWithPrefix("", `version=$(%s) && %s --version "$version"`, launch.ShellLine(check), launch.ShellLine(upgrade))
		in.Say("If it stops, put the file into the values of your own chart. Or patch the ConfigMap, which a later upgrade\n"+
			"reverts or fails on: %s", withKubectl)
	default:
		in.WriteWithPrefix("", "%s", withKubectl)
	}
}
