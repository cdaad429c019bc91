package kube

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/kustomize"
)

// Sources says where the settings of a cluster come from, for those who change them.
type Sources struct {
	Managed    []ManagedObject
	ConfigMaps []ConfigText
}

// ManagedObject is an object that Helm, Flux or Argo CD keeps equal to its manifest.
type ManagedObject struct{ Kind, Name, Owner string }

// ConfigText is the entry of a ConfigMap that configures Kueue or a scheduler, without what may be a credential.
type ConfigText struct {
	// Holds is Configuration, KubeSchedulerConfiguration, volcano-scheduler.conf or queues.yaml.
	Holds           string
	Name, Key, Text string
	Namespace       string
	Release         string // of Helm, if that owns the ConfigMap
}

// isCopyOf reports whether c is a plain file with the text of an entry. Only that entry shows where a change must go.
func (c ConfigText) isCopyOf(entry ConfigText) bool { return c.Name == "" && c.Text == entry.Text }

// Sources returns the owners of the queues, flavors and configurations, and the text of the last.
func (d *Dump) Sources() Sources { return d.sources }

// ownerOfSettings returns the tool that manages an object, or "". Flux and Argo CD also deploy Helm charts, so they
// come first. The function owner_of in kueuescript/runtime.sh has the same rules.
func ownerOfSettings(o *Object) string {
	label := func(name string) string { return o.text("metadata", "labels", name) }
	annotation := func(name string) string { return o.text("metadata", "annotations", name) }
	switch manager := label("app.kubernetes.io/managed-by"); {
	case label("kustomize.toolkit.fluxcd.io/name")+label("helm.toolkit.fluxcd.io/name") != "":
		return "Flux"
	case annotation("argocd.argoproj.io/tracking-id")+label("argocd.argoproj.io/instance") != "":
		return "Argo CD"
	case manager == "Helm", annotation("meta.helm.sh/release-name") != "":
		return "Helm"
	case manager == "" && label("app.kubernetes.io/instance") != "": // its only mark before version 3
		return "probably Argo CD"
	}
	return ""
}

func (d *Dump) noteManaged(o *Object) {
	if !slices.Contains([]string{"ClusterQueue", "Cohort", "ResourceFlavor", "Queue", "ConfigMap"}, o.Kind) {
		return
	}
	if owner := ownerOfSettings(o); owner != "" {
		d.sources.Managed = append(d.sources.Managed, ManagedObject{o.Kind, o.Name, owner})
	}
}

func (d *Dump) noteConfigText(configMap *Object, holds, key, text string) {
	entry := ConfigText{Holds: holds, Name: configMap.Name, Key: strings.Clone(key), Namespace: configMap.Namespace}
	entry.Text = strings.Clone(kustomize.Redact(holds, text))
	if ownerOfSettings(configMap) == "Helm" {
		entry.Release = strings.Clone(configMap.text("metadata", "annotations", "meta.helm.sh/release-name"))
	}
	switch at := slices.IndexFunc(d.sources.ConfigMaps, func(c ConfigText) bool { return c.Holds == holds }); {
	case at < 0:
		d.sources.ConfigMaps = append(d.sources.ConfigMaps, entry)
	case entry.isCopyOf(d.sources.ConfigMaps[at]):
		return
	case d.sources.ConfigMaps[at].Name == yunikornDefaults, d.sources.ConfigMaps[at].isCopyOf(entry):
		d.sources.ConfigMaps[at] = entry
	default:
		return
	}
	d.noteManaged(configMap)
}
