package kube

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"
	"unique"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/kustomize"
	"github.com/gangplan/gangplan/internal/model/stuck"
)

// Dump holds the objects of a cluster in reading order. An identical duplicate counts once; a
// conflicting one is an error.
type Dump struct {
	Nodes             []Item[Node]
	Flavors           []Item[ResourceFlavor]
	Queues            []Item[ClusterQueue]
	Cohorts           []Item[Cohort]
	LocalQueues       []Item[LocalQueue]
	Topologies        []Item[Topology]
	PriorityClasses   []Item[PriorityClass]
	Workloads         []Item[Workload]
	Configuration     *Item[Configuration]
	Scheduler         *Object // a KubeSchedulerConfiguration, for Decode
	KueueVersion      string  // from the manager's image or its ConfigMap's label; "" if unknown
	KueueGates        string  // the manager's --feature-gates
	VolcanoRelease    string  // the minor release in the image of its scheduler, such as 1.13; "" if unknown
	YuniKornRelease   string  // likewise
	KubernetesRelease string  // likewise, from the image of kube-scheduler
	KubeletRelease    string  // the newest minor release among the nodes
	// GroupAPIRelease is the first release of Kubernetes that serves the dump's PodGroups, gangs or not. It is "" without any.
	GroupAPIRelease string
	// DefaultsPriorityClass gives manifests the WorkloadPriorityClass called default, as Kueue 0.20 does.
	DefaultsPriorityClass bool
	// Duration is ManifestOptions.Duration for Demand.
	Duration int64

	// NamespaceQueues names, as namespace/name, the objects of that kind of Volcano that limit GPUs. They are among Ignored.
	NamespaceQueues []string

	Ignored []Kind   // kinds that are unrelated to scheduling or not modelled
	Copies  []Object // identical duplicates

	manifests      []Object  // input of Manifests; counted as ignored until then
	batch          []*Object // see Batch
	selector       selector
	unknown        fieldSet
	installation   Installation
	sources        Sources
	lost           []Kind // see noteLost
	valid          formatCache
	seen           map[string]*occurrence
	text           string    // the file that is being read
	latest         time.Time // the latest time in any condition
	errs           Errors
	objects        int64     // read so far
	leftOut        int       // objects that tolerate let pass
	firstCreated   time.Time // see FirstCreated
	pods           podIndex
	expiry         expiry
	history        history
	lags           lags
	schedulers     []string           // that the pods name
	beforeKueue    BeforeKueue        // as far as the objects have been read
	scopedLimits   []stuck.QuotaLimit // of the ResourceQuotas whose scope is not evaluated; each has an empty list of PriorityClasses
	hasVolcanoJobs bool               // whose pods name none, and so get Volcano's
	packer         decode.Packer      // of the nodes that are kept
	recentPods     [][]PodSpec        // see sharedPods
	podRules       []PodRule
	nativeGangs    string // see Demand.NativeGangs
	native         nativeIndex
	topologyKeys   []string
	queued         []queuedJob              // see noteQueued
	ownedGroups    map[string]string        // the name of a PodGroup of Volcano, by the key of its owner
	ownedJobSets   map[string]*Object       // by the key of a TrainJob
	kaiRefusals    map[string]kaiRefusal    // by the key of a PodGroup
	lostGPUs       map[string]stuck.Amounts // by node; see noteLostGPUs
	followers      map[string]bool          // by the ID of a job; see followAdmissions
	references

	namespaceQuotas []namespaceQuota   // see TakeGPUQuotas
	quotaLimits     []stuck.QuotaLimit // of the same objects, for the jobs that lack pods now

	notes notice.List // see TypedNotes

	hasUnreadableTime bool // see checkTimes
	isHistory         bool // see IsHistory
}

// occurrence is the first occurrence of an object name.
type occurrence struct {
	file         string
	line, column int
	parts        []fieldHash
}

// Item is a decoded object with its position.
type Item[T any] struct {
	Object
	T T
}

// Kind is a number of objects of a kind.
type Kind struct {
	Name  string
	Count int
}

// TypedNotes returns the notes or warnings of the last call of Jobs, Manifests or Demand, with their codes
// and weights.
func (d *Dump) TypedNotes() notice.List { return d.notes }

// FirstCreated returns the date of time 0 in the last call of Jobs, Manifests or Demand. It is zero if no job has a date.
func (d *Dump) FirstCreated() time.Time { return d.firstCreated }

// NotModelled lists what is set but not modelled, once each: fields as Kind.path, the rest in words.
func (d *Dump) NotModelled() []string { return d.unknown.list }

// Add reads a file of objects. The error is an Errors for this file only.
func (d *Dump) Add(name string, r io.Reader) error {
	if list := d.addFile(name, r, d.add); len(list) > 0 {
		return list
	}
	return nil
}

// addFile passes the objects of a file to each, and returns the errors of this file.
func (d *Dump) addFile(name string, r io.Reader, each func(*Object) error) Errors {
	var err error
	if d.text, err = readAll(r); err != nil {
		return Errors{{File: name, Msg: "cannot be read: " + err.Error()}}
	}
	const bytesPerKey = 200 // fitted to nodes, which need the most
	memory.NoteInput(int64(len(d.text)) + bytesPerKey*int64(strings.Count(d.text, ":")))
	before := len(d.errs)
	d.devices = nil
	defer func() { d.text, d.errs = "", d.errs[:before] }()
	if e, ok := errors.AsType[*Error](read(name, d.text, each)); ok {
		d.report(e)
	}
	return slices.Clone(d.errs[before:])
}

func (d *Dump) report(e *Error) {
	if len(d.errs) < MaxErrors {
		d.errs = append(d.errs, e)
	}
}

// errTooMany stops reading a file after MaxErrors.
var errTooMany = errors.New("too many errors")

// Kueue's API groups.
const (
	kueueGroup  = "kueue.x-k8s.io"
	configGroup = "config.kueue.x-k8s.io"
)

const (
	draGroup      = "resource.k8s.io"
	schedulerKind = "KubeSchedulerConfiguration"
)

// groups maps each kind outside kinds.go to its API group, since other groups reuse these names.
var groups = map[string]string{
	"ResourceFlavor": kueueGroup, "ClusterQueue": kueueGroup, "Cohort": kueueGroup, "LocalQueue": kueueGroup, "Topology": kueueGroup,
	"WorkloadPriorityClass": kueueGroup, "Workload": kueueGroup, "Configuration": configGroup,
	"Node": "", "ConfigMap": "", "PriorityClass": "scheduling.k8s.io", budgetKind: "policy",
	"LimitRange": "", "Namespace": "", "RuntimeClass": "node.k8s.io", schedulerKind: "kubescheduler.config.k8s.io",
	"Queue": "scheduling.volcano.sh", "HyperNode": "topology.volcano.sh", volcanoConfig: "", yunikornConfig: "",
	"DeviceClass": draGroup, "ResourceSlice": draGroup, "ResourceClaim": draGroup, "ResourceClaimTemplate": draGroup,
}

// versions are the supported API versions of Kueue's objects.
var versions = []string{"v1beta1", "v1beta2"}

func (d *Dump) add(o *Object) error {
	if len(d.errs) >= MaxErrors {
		return errTooMany
	}
	d.objects++
	if err := limits.Objects.Check(d.objects); err != nil {
		return o.Fail(nil, "the dump has %v", err)
	}
	if isOfKueue(o) {
		d.notePodRule(o, o)
	}
	group, known := groups[o.Kind]
	switch {
	case o.Kind == timesKind: // merge has read it
		return nil
	case kindIn(jobKinds, o) != nil || kindIn(auxiliaryKinds, o) != nil:
	case !known && !makesPods(Kind{Name: o.Kind}):
		d.skip(o, o.Kind)
		return nil
	case !known || group != o.group():
		d.skip(o, o.Kind+" of "+o.APIVersion)
		return nil
	case strings.HasSuffix(group, kueueGroup) && !d.checkAPIVersion(o):
		return nil
	case o.Kind == "ConfigMap":
		d.addConfigMap(o)
		return nil
	}
	if d.selector.leavesOut(o) {
		return nil
	}
	if again, named := d.checkDuplicate(o); !again && named {
		d.store(o)
	}
	return nil
}

// checkAPIVersion rejects alpha API versions, except for Cohort and Topology, which reached beta later.
func (d *Dump) checkAPIVersion(o *Object) bool {
	v := o.version()
	alpha := v == "v1alpha1" && (o.Kind == "Cohort" || o.Kind == "Topology")
	if alpha || !strings.HasPrefix(v, "v1alpha") && v != "" {
		return true
	}
	d.report(o.Fail(At("apiVersion"), "%s: expected version %s", decode.Quote(o.APIVersion), text.Alternatives(versions)))
	return false
}

// nameKey identifies an object within a cluster.
func nameKey(o *Object) string { return o.group() + "/" + o.Kind + "/" + o.Namespace + "/" + o.Name }

// checkDuplicate reports whether o is a duplicate and whether it has a name. It records an error for a
// conflicting duplicate.
func (d *Dump) checkDuplicate(o *Object) (checkDuplicate, named bool) {
	if o.Name == "" && o.Kind != "Configuration" && o.Kind != schedulerKind && !isBatchConfig(o.Kind) {
		if kindIn(jobKinds, o) != nil || o.Kind == budgetKind {
			return false, true // generateName
		}
		d.report(o.Fail(At("metadata"), "name is missing"))
		return false, false
	}
	if d.seen == nil {
		d.seen = map[string]*occurrence{}
	}
	key, parts := nameKey(o), hashFields(o.node)
	f := d.seen[key]
	if f == nil {
		d.seen[key] = &occurrence{o.File, o.Line, o.Column, slices.Clone(parts)}
		return false, true
	}
	if names := differing(f.parts, parts); len(names) > 0 {
		at := At("metadata", "name")
		if o.Name == "" {
			at = nil
		}
		first := Error{File: f.file, Line: f.line, Column: f.column}
		d.report(o.Fail(at, "given a second time, with other %s: the first is at %s", decode.Printable(text.Few(names, maxListed)), first.Place()))
		return true, true
	}
	o.node = nil
	d.Copies = append(d.Copies, *o)
	return true, true
}

// fieldHash is a field name with a hash of its value.
type fieldHash struct {
	name unique.Handle[string]
	hash uint64
}

// hashFields hashes the fields of an object. It skips API server bookkeeping and unread status, so
// that a node is equal in two dumps taken at different times.
func hashFields(n *yaml.Node) (parts []fieldHash) {
	budget := decode.MaxAliased
	add := func(name string, value *yaml.Node) {
		if value != nil && !empty(value) {
			parts = append(parts, fieldHash{unique.Make(name), fingerprint(value, &budget)})
		}
	}
	each := func(prefix string, n *yaml.Node, without ...string) {
		for _, m := range decode.Members(n) {
			if !slices.Contains(without, m.Key.Value) {
				add(prefix+m.Key.Value, decode.Resolve(m.Value))
			}
		}
	}
	each("", n, "status", "metadata", "spec", "apiVersion")
	each("metadata.", decode.Child(n, "metadata"), "managedFields", "resourceVersion", "generation", "selfLink")
	each("spec.", decode.Child(n, "spec"))
	status := decode.Child(n, "status")
	add("status.allocatable", decode.Child(status, "allocatable"))
	for _, c := range decode.Items(decode.Child(status, "conditions")) {
		each("status.conditions."+scalar(decode.Child(c, "type"))+".", decode.Resolve(c), "lastHeartbeatTime", "message", "observedGeneration", "reason")
	}
	slices.SortStableFunc(parts, func(a, b fieldHash) int { return cmp.Compare(a.name.Value(), b.name.Value()) })
	return parts
}

// differing names the parts in which two objects differ.
func differing(a, b []fieldHash) (names []string) {
	for len(a)+len(b) > 0 {
		switch {
		case len(b) == 0 || len(a) > 0 && a[0].name.Value() < b[0].name.Value():
			names, a = append(names, a[0].name.Value()), a[1:]
		case len(a) == 0 || b[0].name.Value() < a[0].name.Value():
			names, b = append(names, b[0].name.Value()), b[1:]
		default:
			if a[0].hash != b[0].hash {
				names = append(names, a[0].name.Value())
			}
			a, b = a[1:], b[1:]
		}
	}
	return names
}

func (d *Dump) ignore(kind string) { d.Ignored = countKind(d.Ignored, decode.Printable(kind)) }

// countKind increments the count of a kind, appending it if it is new.
func countKind(kinds []Kind, name string) []Kind {
	i := slices.IndexFunc(kinds, func(k Kind) bool { return k.Name == name })
	if i < 0 {
		return append(kinds, Kind{name, 1})
	}
	kinds[i].Count++
	return kinds
}

// store decodes an object into the list of its kind.
func (d *Dump) store(o *Object) {
	d.checkTimes(o)
	d.noteNativeGang(o)
	d.noteManaged(o)
	if kindIn(auxiliaryKinds, o) != nil {
		d.noteQueuedPodGroup(o)
		d.noteKAIRefusal(o)
		d.storeAuxiliary(o)
		return
	}
	switch o.Kind {
	case "Node":
		d.noteLostGPUs(o)
		d.noteKubelet(o)
		put(d, &d.Nodes, o)
	case "ResourceFlavor":
		put(d, &d.Flavors, o)
	case "ClusterQueue":
		put(d, &d.Queues, o)
	case "Cohort":
		put(d, &d.Cohorts, o)
	case "LocalQueue":
		put(d, &d.LocalQueues, o)
	case "Topology":
		put(d, &d.Topologies, o)
	case "WorkloadPriorityClass", "PriorityClass":
		put(d, &d.PriorityClasses, o)
	case "Workload":
		d.makeRoomForWorkloads()
		if put(d, &d.Workloads, o) {
			d.convertWorkload(&d.Workloads[len(d.Workloads)-1])
		}
	case "Configuration":
		var list []Item[Configuration]
		if put(d, &list, o) {
			d.Configuration = &list[0]
		}
	case "Queue", "HyperNode", volcanoConfig, yunikornConfig:
		d.storeBatch(o)
	case schedulerKind:
		d.Scheduler = o
	case "LimitRange":
		put(d, &d.limitRanges, o)
	case "RuntimeClass":
		put(d, &d.runtimeClasses, o)
	case "Namespace":
		put(d, &d.namespaces, o)
	case "ResourceClaim", "ResourceClaimTemplate":
		if len(ownersOf(o)) == 0 || o.Kind != "ResourceClaim" { // a pod's copy of a template adds nothing
			put(d, &d.claims, o)
		}
	case "DeviceClass":
		put(d, &d.deviceClasses, o)
	case "ResourceSlice":
		put(d, &d.slices, o)
	default:
		d.noteTimes(o)
		d.readManager(o)
		d.indexPods(o)
		d.expiry.noteRetention(o)
		o.node = d.packer.Pack(o.node)
		d.noteOwnedJobSet(o)
		d.manifests = append(d.manifests, *o)
		d.ignore(o.Kind)
	}
}

// put decodes and validates an object, and appends it to a list if it is valid.
func put[T any](d *Dump, to *[]Item[T], o *Object) bool {
	item := Item[T]{Object: *o}
	d.noteTimes(o)
	list := d.decode(o, &item.T)
	if c, ok := any(&item.T).(checked); ok {
		bySchema := len(list)
		c.check(&checker{o, func(e *Error) {
			// A rule violation at, inside or around a schema error may only be its consequence.
			overlaps := func(earlier *Error) bool {
				return strings.HasPrefix(e.Field, earlier.Field) || strings.HasPrefix(earlier.Field, e.Field)
			}
			switch {
			case slices.ContainsFunc(list[:bySchema], overlaps):
			case o.served && o.Kind != "Workload" && o.Kind != "Node", // the cluster runs with it
				strings.Contains(e.Field, ".onFlavors["): // older releases accept any flavor
				d.unknown.add(e.Field + ": " + e.Msg)
			default:
				list = append(list, e)
			}
		}})
	}
	if len(list) > 0 && o.Kind == "Workload" && d.tolerate(o, list[0]) {
		return false
	}
	if len(list) > 0 {
		slices.SortStableFunc(list, func(a, b *Error) int { return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column)) })
		for _, e := range list {
			d.report(e)
		}
		return false
	}
	switch budget := decode.MaxAliased; o.Kind {
	case "Node", "ResourceSlice", "Namespace": // too numerous to keep their YAML
		item.node = nil
	case "Workload": // released after conversion to a job
	default:
		item.node = d.packer.Pack(detached(o.node, &budget))
	}
	*to = append(*to, item)
	return true
}

// makeRoomForWorkloads grows a long list once for the whole file. A list that grows step by step is
// held twice each time, and a Workload is large.
func (d *Dump) makeRoomForWorkloads() {
	const long = 4096
	if len(d.Workloads) < max(long, cap(d.Workloads)) {
		return
	}
	inFile := strings.Count(d.text, `"Workload"`) + strings.Count(d.text, "kind: Workload")
	d.Workloads = slices.Grow(d.Workloads, max(0, min(inFile, limits.Objects.Int())-len(d.Workloads)))
}

func (d *Dump) convertWorkload(w *Item[Workload]) {
	d.noteQueuedWorkload(w)
	for _, p := range []Path{At("metadata", "creationTimestamp"), specPath.To("queueName"), specPath.To("priorityClassName"), specPath.To("priorityClassRef", "name")} {
		w.mark(p)
	}
	if e, ok := errors.AsType[*Error](d.makeJob(w)); ok && d.tolerate(&w.Object, e) {
		d.Workloads = d.Workloads[:len(d.Workloads)-1]
	} else if ok {
		d.report(e)
	}
	w.T.trace.requeues = countRequeues(w)
	w.node, w.T.Spec.PodSets = nil, nil
}

// checkTimes reports the first unreadable time that dates the dump or a wait, and might thus hide that wait.
// Jobs and Workloads are checked when they are converted.
func (d *Dump) checkTimes(o *Object) {
	if o.Kind != "Node" && o.Kind != "Pod" && o.Kind != "PodGroup" {
		return
	}
	check := func(parent *yaml.Node, section, field string) {
		value := scalar(decode.Child(parent, field))
		if value == "" || d.hasUnreadableTime {
			return
		}
		if _, err := time.Parse(time.RFC3339, value); err != nil {
			d.hasUnreadableTime = true
			cause := o.Fail(At(section), "%s is %s: expected a time such as 2025-06-01T12:00:00Z", field, decode.Quote(value))
			d.unknown.add("an unreadable time, which may hide or misdate a wait: " + cause.Error())
		}
	}

	check(decode.Child(o.node, "metadata"), "metadata", "creationTimestamp")
	for _, c := range decode.Items(decode.Child(o.node, "status", "conditions")) {
		check(c, "status", "lastTransitionTime")
		check(c, "status", "lastHeartbeatTime")
	}
}

// noteTimes advances d.latest to the times in the object's status.
func (d *Dump) noteTimes(o *Object) {
	for _, c := range decode.Items(decode.Child(o.node, "status", "containerStatuses")) {
		d.latest = later(d.latest, parseTime(scalar(decode.Child(c, "state", "running", "startedAt"))))
		d.latest = later(d.latest, parseTime(scalar(decode.Child(c, "state", "terminated", "finishedAt"))))
	}
	for _, field := range []string{"startTime", "completionTime", "endTime", "terminationTime"} {
		d.latest = later(d.latest, parseTime(o.text("status", field)))
	}
	for _, c := range decode.Items(decode.Child(o.node, "status", "conditions")) {
		for _, field := range []string{"lastTransitionTime", "lastHeartbeatTime"} {
			d.latest = later(d.latest, parseTime(scalar(decode.Child(c, field))))
		}
	}
}

// configKey is where Kueue's configuration is in the ConfigMap that its manager mounts.
const configKey = "controller_manager_config.yaml"

// compressedQueues is the entry of a ConfigMap's binaryData that YuniKorn prefers to the queues.yaml in its data.
const compressedQueues = yunikornConfig + ".gz"

// addConfigMap reads Kueue's or a scheduler's configuration out of a ConfigMap.
func (d *Dump) addConfigMap(o *Object) {
	key, text := configKey, decode.Child(o.node, "data", configKey)
	if text != nil {
		d.KueueVersion = cmp.Or(d.KueueVersion, strings.Clone(o.text("metadata", "labels", "app.kubernetes.io/version")))
		d.installation.Namespace, d.installation.ConfigMap = o.Namespace, o.Name
	} else {
		for _, m := range decode.Members(decode.Child(o.node, "data")) {
			if m.Key.Value == "service.disableGangScheduling" && m.Value.Value == "true" {
				d.unknown.add(m.Key.Value + ": give the policy yunikorn the style none")
			}
			if m.Key.Value == "service.schedulingInterval" && m.Value.Value != "1s" {
				d.unknown.add(m.Key.Value + ": give the policy yunikorn the same schedulingInterval")
			}
			if strings.HasPrefix(m.Key.Value, "admissionController.filtering.") {
				d.unknown.add(decode.Printable(m.Key.Value) + ": the policy yunikorn schedules all pods, each job as one application")
			}
			if d.Scheduler == nil && strings.Contains(m.Value.Value, "kind: "+schedulerKind) || holdsBatchConfig(m.Key.Value) {
				key, text = m.Key.Value, m.Value
			}
		}
	}
	field := At("data", key)
	compressed := decode.Child(o.node, "binaryData", compressedQueues)
	if !decode.IsNull(compressed) {
		key, field = compressedQueues, At("binaryData", compressedQueues)
		plain, err := kustomize.Decompress(compressed.Value)
		if err != nil {
			d.report(o.Fail(field, "expected queues.yaml, compressed with gzip and encoded in base64: %v", err))
			return
		}
		text = &yaml.Node{Kind: yaml.ScalarNode, Value: plain, Line: compressed.Line, Column: compressed.Column}
	}
	if text == nil && o.Name == yunikornDefaults {
		key, text = yunikornConfig, &yaml.Node{Kind: yaml.ScalarNode, Value: YuniKornBuiltIn, Line: o.Line, Column: o.Column}
	}
	if text == nil {
		d.ignore(o.Kind)
		return
	}
	err := read(o.File, text.Value, func(inner *Object) error {
		if inner.served = o.served; inner.group() != configGroup && inner.Kind != schedulerKind && !isBatchConfig(inner.Kind) {
			return o.Fail(field, "expected %s of %s, got %s", "Configuration", configGroup, decode.Quote(inner.APIVersion+" "+inner.Kind))
		}
		if o.Name == yunikornDefaults && inner.Kind == yunikornConfig {
			inner.Name = yunikornDefaults // so that it is no duplicate of the one that overrides it
		}
		d.noteConfigText(o, inner.Kind, key, text.Value)
		d.reposition(inner.node, text)
		inner.Line, inner.Column = inner.node.Line, inner.node.Column
		return d.add(inner)
	})
	if e, ok := errors.AsType[*Error](err); ok {
		if e.Field == "" { // a syntax error in the embedded text
			inner := &yaml.Node{Kind: yaml.ScalarNode, Line: e.Line, Column: max(1, e.Column)}
			d.reposition(inner, text)
			e.Line, e.Column, e.Field = inner.Line, inner.Column, o.fieldName(field)
		}
		d.report(e)
	}
}

// reposition translates positions in an embedded document to the enclosing file. Only a literal block
// has exact positions; otherwise every node gets the position of the string.
func (d *Dump) reposition(n, text *yaml.Node) {
	if n.Kind == yaml.AliasNode {
		return
	}
	if text.Style&yaml.LiteralStyle != 0 && n.Line > 0 {
		line := text.Line + n.Line
		n.Column += indentOf(lineOf(d.text, line)) - indentOf(lineOf(text.Value, n.Line))
		n.Line = line
	} else {
		n.Line, n.Column = text.Line, text.Column
	}
	for _, c := range n.Content {
		d.reposition(c, text)
	}
}

// lineOf returns a line of a text, counted from 1.
func lineOf(text string, line int) string {
	for ; line > 1; line-- {
		_, text, _ = strings.Cut(text, "\n")
	}
	text, _, _ = strings.Cut(text, "\n")
	return text
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }

func sortedKeys[K cmp.Ordered, V any](m map[K]V) []K { return slices.Sorted(maps.Keys(m)) }

// String writes the count and the kind, as in 3 Pod.
func (k Kind) String() string { return fmt.Sprintf("%d %s", k.Count, k.Name) }
