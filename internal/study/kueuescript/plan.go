package kueuescript

import (
	"slices"
	"strings"
)

// A Plan is a set of changes to one cluster. Its zero value changes nothing.
type Plan struct {
	ClusterUID string // of the namespace kube-system; empty if the dump does not show it

	Configuration *Configuration // nil if it stays
	objects       []*Object

	preconditions, undoPreconditions [][]string // commands of the runtime

	// Risks and UndoRisks keep a script from running without their options.
	Risks, UndoRisks []Risk
	// ExpectsNoPreemption makes the script need AllowEvictions if some ClusterQueue preempts when it runs.
	ExpectsNoPreemption bool
}

// A Risk is a sentence that the administrator accepts with an option.
type Risk struct {
	Option Option
	Text   string
}

// Option is an option of both scripts.
type Option string

// The options that accept a risk.
const (
	AllowIrreversible Option = "--allow-irreversible"
	AllowEvictions    Option = "--allow-evictions"
)

// Kind is a kind of Kueue's objects.
type Kind string

// The kinds that a plan can change.
const (
	Topology       Kind = "Topology"
	ResourceFlavor Kind = "ResourceFlavor"
	Cohort         Kind = "Cohort"
	ClusterQueue   Kind = "ClusterQueue"
)

// kinds is in the order of the steps: an object comes after those that it names.
var kinds = []Kind{Topology, ResourceFlavor, Cohort, ClusterQueue}

var resources = map[Kind]string{
	Topology: "topologies", ResourceFlavor: "resourceflavors", Cohort: "cohorts", ClusterQueue: "clusterqueues",
}

// An Object gets all its changes in one request, so that the dry run tries exactly what is made.
type Object struct {
	kind          Kind
	version, name string

	Fields []Field
	Limits []Limit // of a ClusterQueue

	New       bool // the script creates it with the Fields, and the undo deletes it
	Permanent bool // the undo leaves it as it is
}

// A Field is one value of an object or configuration.
type Field struct {
	Path     []string // the keys that lead to it
	From, To Value
	// Default is the value that the field has if it is absent. A field whose From equals its To is only checked.
	Default Value
}

// A Limit is the change of a nominalQuota, borrowingLimit or lendingLimit.
type Limit struct {
	Group, Flavor, Resource  int // positions in their lists
	FlavorName, ResourceName string
	Key, Quantity            string
	To                       string // the new quantity; "" removes the limit
}

// Configuration is a change of Kueue's configuration, which takes a restart of its manager.
type Configuration struct {
	Namespace, ConfigMap, Deployment string

	Fields []Field
	// TurnsTimeoutOn makes the script load a timeout that never passes first, until the running jobs have
	// reported their readiness.
	TurnsTimeoutOn bool
	// AddsTimeout says that the configuration has no waitForPodsReady. The undo then removes all of it,
	// because an empty one does not mean the same.
	AddsTimeout bool
}

// Object returns the changes of an object, in a version of Kueue's API such as v1beta2.
func (p *Plan) Object(kind Kind, version, name string) *Object {
	at := slices.IndexFunc(p.objects, func(o *Object) bool { return o.kind == kind && o.name == name })
	if at >= 0 {
		return p.objects[at]
	}
	o := &Object{kind: kind, version: version, name: name}
	p.objects = append(p.objects, o)
	return o
}

// Set adds the change of a field of the object's spec.
func (o *Object) Set(from, to Value, keys ...string) {
	o.Fields = append(o.Fields, Field{Path: append([]string{"spec"}, keys...), From: from, To: to})
}

// ExpectAbsent makes the script stop if an object has been created since the dump.
func (p *Plan) ExpectAbsent(kind Kind, version, name string) {
	o := Object{kind: kind, version: version, name: name}
	p.require("expect", string(kind)+" "+name, "", o.reference(), "--ignore-not-found", "-o", "name")
}

// ExpectLevels makes the script stop unless a Topology still has the levels with some node labels.
func (p *Plan) ExpectLevels(version, name string, labels []string) {
	o := Object{kind: Topology, version: version, name: name}
	p.require("expect", "Topology "+name, strings.Join(labels, " "), o.reference(), "--ignore-not-found", "-o", "jsonpath={.spec.levels[*].nodeLabel}")
}

// ExpectNodes makes the script stop unless a selector has nodes, all of which have the labels.
func (p *Plan) ExpectNodes(flavor, selector string, labels []string) {
	p.require(append([]string{"expect_nodes", flavor, selector}, labels...)...)
}

// ExpectNoPodRules makes the script stop if a Workload, finished or not, has a hard rule between pods.
func (p *Plan) ExpectNoPodRules() { p.require("expect_no_pod_rules") }

// ExpectNoGroupConstraints makes the script stop if a PodGroup of Kubernetes requires a topology of which Kueue does not know.
func (p *Plan) ExpectNoGroupConstraints() { p.require("expect_no_group_constraints") }

// ExpectAdmissible makes the script stop if one of the ClusterQueues holds a Workload that Kueue can
// never admit.
func (p *Plan) ExpectAdmissible(queues []string) {
	p.require(append([]string{"expect_admissible"}, queues...)...)
}

// ExpectAdmissibleOnUndo is ExpectAdmissible for the undo.
func (p *Plan) ExpectAdmissibleOnUndo(queues []string) {
	p.undoPreconditions = append(p.undoPreconditions, append([]string{"expect_admissible"}, queues...))
}

// ExpectFlavors makes the script stop unless the ClusterQueues are still the given ones, each with one
// resource group of the given flavors and without admission checks.
func (p *Plan) ExpectFlavors(version string, flavorsOfQueue map[string][]string) {
	const template = `jsonpath={range .items[*]}{.metadata.name}{range .spec.resourceGroups[*]}[{.flavors[*].name}]{end}` +
		`{.spec.admissionChecks[*]}{.spec.admissionChecksStrategy.admissionChecks[*].name};{end}`
	p.require("expect", "the flavors and admission checks of the ClusterQueues", listFlavors(flavorsOfQueue),
		resourceOf(ClusterQueue, version), "-o", template)
}

func (p *Plan) require(command ...string) { p.preconditions = append(p.preconditions, command) }
