package kube

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology"
)

// references holds the objects that pods and queues refer to.
type references struct {
	limitRanges    []Item[limitRange]
	runtimeClasses []Item[runtimeClass]
	namespaces     []Item[namespace]
	claims         []Item[resourceClaim]
	deviceClasses  []Item[deviceClass]
	slices         []Item[resourceSlice]
	devices        map[string][]Device // cache of Devices
	auxiliary      map[string]*Object  // by key; decoded when a job refers to them
}

func find[T any](list []Item[T], kind, namespace, name string) *T {
	for i := range list {
		if o := &list[i]; o.Name == name && o.Kind == kind && (namespace == "" || o.Namespace == namespace) {
			return &o.T
		}
	}
	return nil
}

// SelectsNamespace evaluates a namespaceSelector. known is false if that needs the labels of a
// Namespace that the dump lacks.
func (d *Dump) SelectsNamespace(s *LabelSelector, name string) (selects, known bool) {
	const nameLabel = "kubernetes.io/metadata.name"
	labels := map[string]string{nameLabel: name}
	terms, err := requirements(&Object{}, nil, s)
	known = !slices.ContainsFunc(terms, func(r topology.Requirement) bool { return r.Key != nameLabel })
	if n := find(d.namespaces, "Namespace", "", name); n != nil {
		maps.Copy(labels, n.Metadata.Labels)
		known = true
	}
	return topology.MatchAll(terms, labels), known && err == nil
}

// classDefaultingGate makes Kueue apply the WorkloadPriorityClass called default.
const classDefaultingGate = "WorkloadPriorityClassDefaulting"

// Defaults returns, as YAML for Inherit, the objects that later manifests may refer to: priority
// classes, LimitRanges, RuntimeClasses, claims, DeviceClasses, training runtimes and Kueue's
// mappings. It is empty if there are none.
func (d *Dump) Defaults() ([]byte, error) {
	documents := slices.Concat(documentsOf(d.PriorityClasses), documentsOf(d.limitRanges),
		documentsOf(d.runtimeClasses), documentsOf(d.claims), documentsOf(d.deviceClasses))
	for _, key := range sortedKeys(d.auxiliary) {
		if o := d.auxiliary[key]; o.group() == trainerGroup {
			documents = append(documents, decode.Resolve(o.node))
		}
	}
	config := map[string]any{}
	if d.Configuration != nil {
		if n := decode.Child(d.Configuration.node, "resources", "deviceClassMappings"); n != nil {
			config["resources"] = map[string]any{"deviceClassMappings": n}
		}
	}
	if d.DefaultsPriorityClass && len(documents) > 0 {
		config["featureGates"] = map[string]bool{classDefaultingGate: true}
	}
	if len(config) > 0 {
		config["apiVersion"], config["kind"] = configGroup+"/v1beta2", "Configuration"
		documents = append(documents, config)
	}
	var parts [][]byte
	for _, document := range documents {
		text, err := yaml.Marshal(document)
		if err != nil {
			return nil, err
		}
		parts = append(parts, text)
	}
	return bytes.Join(parts, []byte("---\n")), nil
}

func documentsOf[T any](list []Item[T]) []any {
	return lists.Map(list, func(item Item[T]) any { return decode.Resolve(item.node) })
}

// Inherit adds the output of Defaults. Objects that the dump already has take precedence. The
// error is an Errors.
func (d *Dump) Inherit(name, defaults string) error {
	var from Dump
	if err := from.Add(name, strings.NewReader(defaults)); err != nil {
		return err
	}
	d.PriorityClasses = append(d.PriorityClasses, from.PriorityClasses...)
	d.limitRanges = append(d.limitRanges, from.limitRanges...)
	d.runtimeClasses = append(d.runtimeClasses, from.runtimeClasses...)
	for _, key := range sortedKeys(from.auxiliary) {
		d.storeAuxiliary(from.auxiliary[key])
	}
	d.claims = append(d.claims, from.claims...)
	d.deviceClasses = append(d.deviceClasses, from.deviceClasses...)
	if d.Configuration = cmp.Or(d.Configuration, from.Configuration); d.Configuration != nil {
		d.DefaultsPriorityClass = d.Configuration.T.FeatureGates[classDefaultingGate]
	}
	return nil
}
