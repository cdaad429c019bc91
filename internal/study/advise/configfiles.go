package advise

import (
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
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
	volcanoFiles = configFiles{volcanoConfig, volcanoFile, "volcano-scheduler.conf", "volcano-scheduler.old.conf",
		"volcano-sh/volcano", "-scheduler-configmap", "custom.scheduler_config_override"}
	yunikornFiles = configFiles{yunikornConfig, yunikornFile, "yunikorn-queues.yaml", "yunikorn-queues.old.yaml",
		"yunikorn/yunikorn", "yunikorn-defaults", `yunikornDefaults.queues\.yaml`}
)

// A replacement is the advice as a whole new configuration.
type replacement struct {
	configFiles
	configMap *file.SeenConfigMap
	texts     map[string]string // by file name
}

// replacement returns nil if the advice changes no configuration whose whole text an import has seen.
func (a *Answer) replacement() *replacement {
	for _, files := range []configFiles{volcanoFiles, yunikornFiles} {
		edits := a.editsOf(files.holds)
		if edits == nil || a.advised.seen() == nil {
			continue
		}
		configMap, text, isEditable := a.advised.configText(files.holds)
		if isEditable && applyRewrites(text, edits) {
			old, _ := strconv.Unquote(configMap.Text) // configText has checked it
			return &replacement{files, configMap, map[string]string{files.advised: text.String(), files.old: old}}
		}
	}
	return nil
}

func (a *Answer) editsOf(holds string) []*edit {
	return lists.Filter(a.edits, func(e *edit) bool { return e.configures == holds })
}

// usesHelm reports whether the scheduler's own chart has made the ConfigMap. It accepts nil.
func (r *replacement) usesHelm() bool {
	return r != nil && r.configMap.Release != "" && strings.HasSuffix(r.configMap.Name, r.suffix)
}

// inPlaceOf merges the edits of the configuration into one, which comes last. It accepts nil.
func (r *replacement) inPlaceOf(edits []*edit) (rest []*edit) {
	if r == nil {
		return edits
	}
	whole := &edit{text: "Replace the scheduler's configuration."}
	do, undo := whole.instructions(r.instructions, true)
	do.say("%s is the configuration of the dump, and %s has these changes:", r.old, r.advised)
	for _, e := range edits {
		if e.configures != r.holds || e.changesJobs {
			rest = append(rest, e)
		}
		if e.configures == r.holds {
			do.say("  %s", e.text)
			whole.risks = append(whole.risks, e.risks...)
			whole.undoRisks = append(whole.undoRisks, e.undoRisks...)
		}
	}
	do.say("Either file overwrites any edit since the dump. Work in this folder, with the cluster of the dump as the current context.")
	r.install(do, r.advised)
	r.install(undo, r.old)
	return append(rest, whole)
}

func (r *replacement) install(in instructions, name string) {
	c := r.configMap
	namespace := "--namespace=" + c.Namespace
	switch {
	case c.Name == "" || c.Namespace == "":
		in.say("Put the text of %s into the entry %q of the scheduler's ConfigMap.", name, c.Key)
	case r.usesHelm():
		in.say("Set CHART_VERSION to the version that helm list shows, so that Helm does not upgrade the scheduler too.")
		upgrade := []string{"helm", "upgrade", c.Release, r.chart, namespace, "--reuse-values", "--set-file", r.value + "=" + name}
		in.writeWith("", `%s --version "${CHART_VERSION:?}"`, launch.ShellLine(upgrade))
	default: // a patch keeps the other entries
		create := []string{"kubectl", "create", "configmap", c.Name, namespace, "--from-file=" + c.Key + "=" + name, "--dry-run=client", "-o", "json"}
		patch := []string{"kubectl", "patch", "configmap", c.Name, namespace, "--type", "merge", "--patch-file", "/dev/stdin"}
		in.writeWith("", "%s | %s", launch.ShellLine(create), launch.ShellLine(patch))
	}
}
