package levers

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/kustomize"
)

// The configurations that ConfigMaps hold, as in file.SeenConfigMap.
const (
	KueueConfig         = "Configuration"
	KubeSchedulerConfig = "KubeSchedulerConfiguration"
	VolcanoConfig       = "volcano-scheduler.conf"
	YuniKornConfig      = "queues.yaml"
)

// A rewrite changes the text of a configuration, and reports whether that has the place for it.
type rewrite func(text kustomize.Node) bool

// ApplyRewrites makes some edits in the text of a configuration, and reports whether the text has the places for all of
// them.
func ApplyRewrites(text kustomize.Node, edits []*Edit) bool {
	for _, e := range edits {
		for _, apply := range e.rewrites {
			if !apply(text) {
				return false
			}
		}
	}
	return true
}

// A place finds a part of a configuration.
type place func(text kustomize.Node) (kustomize.Node, bool)

// rewriteAt adds the change of one place in a configuration.
func (e *Edit) rewriteAt(holds string, find place, change func(kustomize.Node)) {
	e.Configures = holds
	e.rewrites = append(e.rewrites, func(text kustomize.Node) bool {
		part, found := find(text)
		if found {
			change(part)
		}
		return found
	})
}

func wholeText(text kustomize.Node) (kustomize.Node, bool) { return text, true }

// fitArguments finds or adds the arguments of NodeResourcesFit in a profile of kube-scheduler.
func fitArguments(scheduler string) place {
	return func(text kustomize.Node) (kustomize.Node, bool) {
		if text.Items("profiles") == nil {
			text.Append("profiles", "{schedulerName: default-scheduler}")
		}
		for _, profile := range text.Items("profiles") {
			if cmp.Or(profile.Text("schedulerName"), "default-scheduler") != scheduler {
				continue
			}
			fit, found := profile.Named("pluginConfig", "NodeResourcesFit")
			if !found {
				fit = profile.Append("pluginConfig", "{name: NodeResourcesFit}")
			}
			return fit.At("args"), true
		}
		return text, false
	}
}

// volcanoPlugin finds a plugin, or adds it: gang to the first tier, and any other to the last.
func volcanoPlugin(name string) place {
	return func(text kustomize.Node) (kustomize.Node, bool) {
		tiers := text.Items("tiers")
		for _, tier := range tiers {
			if plugin, found := tier.Named("plugins", name); found {
				return plugin, true
			}
		}
		if tiers == nil {
			return text, false
		}
		if name != "gang" {
			slices.Reverse(tiers)
		}
		return tiers[0].Append("plugins", "{name: "+name+"}"), true
	}
}

// yunikornPartition finds the partition that an import reads.
func yunikornPartition(text kustomize.Node) (kustomize.Node, bool) {
	partition, found := text.Named("partitions", "default")
	if all := text.Items("partitions"); !found && all != nil {
		return all[0], true
	}
	return partition, found
}

// yunikornQueue finds a queue by its path. A configuration may leave out the queue root.
func yunikornQueue(path string) place {
	return func(text kustomize.Node) (kustomize.Node, bool) {
		queue, found := yunikornPartition(text)
		if !found {
			return text, false
		}
		for i, name := range strings.Split(path, ".") {
			child, found := queue.Named("queues", name)
			if found {
				queue = child
			} else if i > 0 || path == "root" {
				return text, false
			}
		}
		return queue, true
	}
}
