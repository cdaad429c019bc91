package manifests

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/kube"
)

// Set is one version of the manifests.
type Set struct {
	Path string

	dump    *kube.Dump // of the files as they are, for the positions of errors
	objects map[objectKey]*object
	isBase  bool                       // see AsBase
	nodes   *Nodes                     // on which it runs; nil until a Site has it
	sorted  []objectKey                // caches keys
	gates   map[*program][]statedGates // caches statedGates
}

// on returns a copy that runs on some nodes, since the logs of a corpus share a Set.
func (s *Set) on(nodes *Nodes) *Set {
	placed := *s
	placed.nodes = nodes
	return &placed
}

// keys returns those of the objects, in the order of sortedKeys.
func (s *Set) keys() []objectKey {
	if s.sorted == nil {
		s.sorted = sortedKeys(s.objects)
	}
	return s.sorted
}

// objectKey identifies an object across API versions.
type objectKey struct{ group, kind, namespace, name string }

// String names an object as kubectl does.
func (k objectKey) String() string {
	return (&kube.Object{Kind: k.kind, Namespace: k.namespace, Name: k.name}).String()
}

// fields is a YAML mapping. Its values are fields, []any, embedded and scalars.
type fields = map[string]any

// embedded is a YAML document in an entry of a ConfigMap.
type embedded fields

// MarshalYAML makes the document a string again.
func (e embedded) MarshalYAML() (any, error) {
	text, err := yaml.Marshal(fields(e))
	return string(text), err
}

type object struct {
	file string
	line int
	body fields
	text []byte // body as YAML, once the import has needed it

	apiVersion string // as written, while body has the canonical one
	mentions   *bool  // caches mentionsScheduling

	hides *object // the object with the same key that came before this one in the files
}

func (o *object) mentionsScheduling() bool {
	if o.mentions == nil {
		o.mentions = new(ofScheduling.MatchString(fmt.Sprint(o.body)))
	}
	return *o.mentions
}

// maxDepth bounds the nesting of an object, since the cost of a comparison grows with a power of it.
const maxDepth = 100

var (
	errTooDeep  = fmt.Errorf("the object is nested more than %d levels deep: leave it out of the manifests", maxDepth)
	errTooLarge = fmt.Errorf("aliases expand to more than %d values: write the object out", decode.MaxAliased)
)

// ErrEmpty is in the error of Read for files without any object.
var ErrEmpty = errors.New("has no objects")

// Read reads a file, or the YAML and JSON files under a folder. An error in a file has its line.
func Read(path string) (*Set, error) {
	names, err := kube.Files(path)
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(names, func(name string) bool { return filepath.Base(name) == "Chart.yaml" }) {
		return nil, fmt.Errorf("%s holds a Helm chart: expected rendered manifests, as `helm template` prints them", path)
	}
	s := &Set{Path: path, dump: &kube.Dump{}, objects: map[objectKey]*object{}}
	for _, name := range names {
		if strings.TrimSuffix(filepath.Base(name), filepath.Ext(name)) == "kustomization" {
			return nil, fmt.Errorf("%s:1: the folder is not rendered: expected the output of `kubectl kustomize %s`", name, filepath.Dir(name))
		}
	}
	for _, name := range names {
		if err := s.addFile(name); err != nil {
			return nil, err
		}
	}
	if len(s.objects) == 0 {
		return nil, fmt.Errorf("%s %w: expected rendered manifests; check the step that rendered them", path, ErrEmpty)
	}
	s.normalize()
	return s, nil
}

func (s *Set) addFile(name string) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	if err := s.dump.Add(name, f); err != nil { // it also bounds the size of the file
		return err
	}
	data, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	return s.addDocuments(name, data)
}

// Parse is Read for files that are not written yet. It takes their contents by their names below the path.
func Parse(path string, files map[string][]byte) (*Set, error) {
	s := &Set{Path: path, dump: &kube.Dump{}, objects: map[objectKey]*object{}}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := s.dump.Add(name, bytes.NewReader(files[name])); err != nil {
			return nil, err
		}
		if err := s.addDocuments(name, files[name]); err != nil {
			return nil, err
		}
	}
	s.normalize()
	return s, nil
}

func (s *Set) addDocuments(name string, data []byte) error {
	for document, invalid := range decode.Documents(name, string(data)) {
		if invalid != nil {
			return invalid
		}
		if err := s.addNode(name, document.Content[0]); err != nil {
			return err
		}
	}
	return nil
}

// addNode adds an object, or those of a list.
func (s *Set) addNode(file string, n *yaml.Node) error {
	n = decode.Resolve(n)
	if kind := decode.Child(n, "kind"); kind != nil && strings.HasSuffix(kind.Value, "List") && decode.Child(n, "items") != nil {
		n = decode.Child(n, "items")
	}
	if n.Kind != yaml.MappingNode {
		for _, item := range decode.Items(n) {
			if err := s.addNode(file, item); err != nil {
				return err
			}
		}
		return nil
	}
	body, err := valueOf(n)
	if err == nil && body["kind"] == "ConfigMap" {
		decompressQueues(body)
		err = parseEntries(mappingOf(body["data"]))
	}
	if err != nil {
		return decode.Errorf(file, n.Line, n.Column, "", "%v", err)
	}
	key := keyOf(body)
	s.objects[key] = &object{file: file, line: n.Line, body: body, apiVersion: textAt(body, "apiVersion"), hides: s.objects[key]}
	return nil
}

// decompressQueues puts YuniKorn's queues.yaml.gz in the place of the plain entry, which it overrides. The import
// reports a damaged one.
func decompressQueues(configMap fields) {
	const key = yunikornConfig + ".gz"
	text, err := kustomize.Decompress(textAt(configMap, "binaryData", key))
	if err != nil {
		return
	}
	configMap["data"] = lists.Merged(mappingOf(configMap["data"]), fields{yunikornConfig: text})
	delete(mappingOf(configMap["binaryData"]), key)
}

// valueOf converts a mapping. Of a repeated key the last counts, as in kubectl, since charts repeat labels.
func valueOf(mapping *yaml.Node) (_ fields, err error) {
	budget := decode.MaxAliased
	var convert func(n *yaml.Node, depth int) any
	convert = func(n *yaml.Node, depth int) any {
		budget--
		n = decode.Resolve(n)
		switch {
		case depth > maxDepth:
			err = errTooDeep
			return nil
		case budget < 0:
			err = errTooLarge
			return nil
		case n.Kind == yaml.MappingNode:
			out := fields{}
			for _, m := range decode.Members(n) {
				out[m.Key.Value] = convert(m.Value, depth+1)
			}
			return out
		case n.Kind == yaml.SequenceNode:
			out := []any{}
			for _, item := range n.Content {
				out = append(out, convert(item, depth+1))
			}
			return out
		}
		var scalar any
		if tag := n.ShortTag(); tag == "!!str" || tag == "!!timestamp" || n.Decode(&scalar) != nil {
			return n.Value
		}
		return scalar
	}
	body := mappingOf(convert(mapping, 0))
	return body, err
}

// clusterScoped lists, by group, the kinds that are known to have no namespace. Kustomize gives one to every custom resource,
// and the API server drops it from these. Any other kind keeps its namespace, so that a new kind hides no object of another team.
var clusterScoped = map[string][]string{
	kueueGroup: strings.Fields(`ClusterQueue Cohort ResourceFlavor Topology AdmissionCheck WorkloadPriorityClass
		ProvisioningRequestConfig MultiKueueCluster MultiKueueConfig`),
	volcanoGroup:                   {"Queue"},
	"apiextensions.k8s.io":         {definitionKind},
	"admissionregistration.k8s.io": {"MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"},
}

func keyOf(body fields) objectKey {
	k := objectKey{kind: textAt(body, "kind"), namespace: textAt(body, "metadata", "namespace")}
	k.name = cmp.Or(textAt(body, "metadata", "name"), textAt(body, "metadata", "generateName"))
	if group, _, hasGroup := strings.Cut(textAt(body, "apiVersion"), "/"); hasGroup {
		k.group = group
	}
	switch {
	case k.kind == "" && body["partitions"] != nil:
		k.kind = yunikornConfig
	case k.kind == "":
		k.kind = "volcano-scheduler.conf"
	case slices.Contains(clusterScoped[k.group], k.kind):
		k.namespace = ""
	case k.group == kueueGroup, k.group == volcanoGroup:
		k.namespace = cmp.Or(k.namespace, "default")
	}
	return k
}

// mappingOf returns nil for a value that is no mapping.
func mappingOf(v any) fields {
	if e, isEmbedded := v.(embedded); isEmbedded {
		return e
	}
	m, _ := v.(fields)
	return m
}

func valueAt(v any, path ...string) any {
	for _, key := range path {
		v = mappingOf(v)[key]
	}
	return v
}

func textAt(v any, path ...string) string {
	if v = valueAt(v, path...); v == nil {
		return ""
	}
	return fmt.Sprint(v)
}

// sortedKeys orders objects by kind and name, but ConfigMaps last: the import takes the first version of Kueue that
// it finds, and the image is more reliable than a chart's label.
func sortedKeys(objects map[objectKey]*object) []objectKey {
	order := make(map[objectKey]string, len(objects))
	for k := range objects {
		order[k] = fmt.Sprint(k.kind == "ConfigMap", k, k.group)
	}
	return slices.SortedFunc(maps.Keys(objects), func(a, b objectKey) int { return cmp.Compare(order[a], order[b]) })
}

// dumpOf hands canonical objects to the reader of package kube.
func dumpOf(objects map[objectKey]*object) (*kube.Dump, error) {
	d := &kube.Dump{}
	for _, key := range sortedKeys(objects) {
		o := objects[key]
		if key.kind == "Node" || isUnrelatedKind(key) {
			continue
		}
		if o.text == nil {
			text, err := yaml.Marshal(o.body)
			if err != nil {
				return nil, err
			}
			o.text = text
		}
		if err := d.Add(o.file, bytes.NewReader(o.text)); err != nil {
			return nil, err
		}
	}
	hasChart := slices.ContainsFunc(sortedKeys(objects), func(k objectKey) bool { return k.name == "yunikorn-defaults" })
	if hasChart && len(d.Batch(yunikornConfig)) == 0 {
		return d, d.Add(yunikornConfig, strings.NewReader(kube.YuniKornBuiltIn))
	}
	return d, nil
}

const yunikornConfig = "queues.yaml"
