package kube

import (
	"cmp"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology"
)

// The configurations of Volcano and YuniKorn have no kind, so their usual file names stand in.
const (
	volcanoConfig  = "volcano-scheduler.conf"
	yunikornConfig = "queues.yaml"
)

// yunikornDefaults is the ConfigMap of YuniKorn's Helm chart, which yunikorn-configs overrides.
const yunikornDefaults = "yunikorn-defaults"

// YuniKornBuiltIn applies if neither ConfigMap has a queues.yaml: each namespace gets a queue without limits.
const YuniKornBuiltIn = `partitions:
- name: default
  placementrules: [{name: tag, value: namespace, create: true}]
  queues: [{name: root, submitacl: '*'}]
`

func isBatchConfig(kind string) bool { return kind == volcanoConfig || kind == yunikornConfig }

// batchConfigKind recognises such a configuration by its fields, or returns "".
func batchConfigKind(n *yaml.Node) string {
	switch {
	case decode.Child(n, "partitions") != nil:
		return yunikornConfig
	case decode.Child(n, "actions") != nil || decode.Child(n, "tiers") != nil:
		return volcanoConfig
	}
	return ""
}

// holdsBatchConfig reports whether an entry of a ConfigMap is such a configuration.
func holdsBatchConfig(key string) bool {
	return key == yunikornConfig || strings.HasPrefix(key, "volcano-scheduler") && strings.HasSuffix(key, ".conf")
}

// Batch returns the objects of Volcano or YuniKorn of one kind, for Decode: Queue, HyperNode,
// volcano-scheduler.conf or queues.yaml. A plugin's arguments are among its own fields.
func (d *Dump) Batch(kind string) []*Object {
	objects := slices.DeleteFunc(slices.Clone(d.batch), func(o *Object) bool { return o.Kind != kind })
	if kind == yunikornConfig && len(objects) > 1 {
		return slices.DeleteFunc(objects, func(o *Object) bool { return o.Name == yunikornDefaults })
	}
	return objects
}

func (d *Dump) storeBatch(o *Object) {
	isWholeFile := isBatchConfig(o.Kind) && !strings.Contains(d.text, "apiVersion")
	if isWholeFile {
		d.noteConfigText(o, o.Kind, o.Kind, d.text)
	}
	budget := decode.MaxAliased
	o.node = copyWithout(o.node, "", &budget) // the status says whether a Queue is open
	for _, tier := range decode.Items(decode.Child(o.node, "tiers")) {
		for _, plugin := range decode.Items(decode.Child(tier, "plugins")) {
			flattenArguments(decode.Resolve(plugin))
		}
	}
	d.batch = append(d.batch, o)
}

func (d *Dump) noteNamespaceQueue(o *Object) {
	isGPU := func(m decode.Member) bool { return labels.IsGPU(m.Key.Value) }
	if slices.ContainsFunc(decode.Members(decode.Child(o.node, "spec", "capability")), isGPU) {
		d.NamespaceQueues = append(d.NamespaceQueues, cmp.Or(o.Namespace, "default")+"/"+o.Name)
	}
}

// flattenArguments turns a plugin into a mapping of scalars. No modelled argument is nested.
func flattenArguments(plugin *yaml.Node) {
	arguments := decode.Child(plugin, "arguments")
	if arguments == nil || arguments.Kind != yaml.MappingNode {
		return
	}
	members := slices.Concat(decode.Members(plugin), decode.Members(arguments))
	plugin.Content = nil
	for _, m := range members {
		value := decode.Resolve(m.Value)
		if value.Kind != yaml.ScalarNode {
			value = &yaml.Node{Kind: yaml.ScalarNode, Value: "...", Line: value.Line, Column: value.Column}
		}
		if m.Key.Value != "arguments" {
			plugin.Content = append(plugin.Content, m.Key, value)
		}
	}
}

// Requirements converts a label selector at a path of the object. The error is an *Error.
func (o *Object) Requirements(p Path, s *LabelSelector) ([]topology.Requirement, error) {
	return requirements(o, p, s)
}
