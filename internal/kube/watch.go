package kube

import (
	"cmp"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// WatchEvent is one observed state of an object.
type WatchEvent struct {
	File         string
	Line, Column int
	Received     time.Time // when kubectl printed it; zero if not recorded
	Gone         bool      // a DELETED event, with the final state
	Kind         string
	Metadata
	Version    uint64    // resourceVersion, increasing across all objects; 0 if unknown
	Created    time.Time // to the second
	Terminated time.Time // when deletion was requested, to the second, or zero

	Conditions []ConditionState
	Pod        *PodState // Kind determines which of these four is set
	Job        *JobState
	Workload   *WorkloadState
	Node       *NodeState
}

// String names the object as kubectl does.
func (s *WatchEvent) String() string {
	return (&Object{Kind: s.Kind, Namespace: s.Namespace, Name: s.Name}).String()
}

// Controller returns the controlling owner reference, or nil.
func (s *WatchEvent) Controller() *Owner {
	return lists.Find(s.OwnerReferences, func(o *Owner) bool { return o.Controller })
}

// Condition returns a condition of the object, or nil.
func (s *WatchEvent) Condition(name string) *ConditionState {
	return lists.Find(s.Conditions, func(c *ConditionState) bool { return c.Type == name })
}

// Is reports whether a condition of the object holds.
func (s *WatchEvent) Is(name string) bool {
	c := s.Condition(name)
	return c != nil && c.True
}

// ConditionState is a status condition. Since is its lastTransitionTime, or zero if unknown.
type ConditionState struct {
	Type   string
	True   bool
	Reason string
	Since  time.Time
}

// The watch event types. BOOKMARK carries no change; ERROR means that the server ended the watch.
var eventTypes = []string{"ADDED", "MODIFIED", "DELETED", "BOOKMARK", "ERROR"}

type watchReader struct {
	name     string
	decoder  Dump // keeps what it learns of the fields, and no object
	each     func(*WatchEvent) error
	ignored  []Kind
	file     *progressReader
	forecast memory.Forecast // measures what the caller keeps of the events
}

// ReadWatch reads the output of `kubectl get --watch -o json`, compressed or not, with or without
// `--output-watch-events` and a time of receipt in "at". Objects, lists and events may come in any
// order. It calls each for every Pod, batch Job, Kueue Workload and Node, and counts other kinds.
// The error is an *Error or the one that each returned.
func ReadWatch(name string, r io.Reader, each func(*WatchEvent) error) (ignored []Kind, err error) {
	file := &progressReader{r: r, size: fileSize(r)}
	plain, err := tableread.Open(file, name, limits.InputBytes)
	if err != nil {
		return nil, err
	}
	plain.AllowLongLines()
	w := &watchReader{name: name, each: each, file: file}
	err = streamJSON(name, plain, func(n *yaml.Node, items itemSource) error { return w.value(n, items, time.Time{}, 0) })
	if err != nil {
		return nil, err
	}
	return w.ignored, nil
}

// maxDepth bounds the nesting of lists in lists.
const maxDepth = 4

func (w *watchReader) fail(n *yaml.Node, field, format string, args ...any) error {
	return decode.Errorf(w.name, n.Line, n.Column, field, format, args...)
}

// value handles an object, a list, an array or an event. received is the time of the enclosing list.
func (w *watchReader) value(n *yaml.Node, items itemSource, received time.Time, depth int) error {
	if depth > maxDepth {
		return w.fail(n, "", "expected a Kubernetes object, not lists nested more than %d deep", maxDepth)
	}
	if at := decode.Child(n, "at"); at != nil { // added by a filter outside kubectl
		var ok bool
		received, ok = parseReceipt(at.Value)
		if !ok {
			return w.fail(at, "at", "%s: expected a time of receipt: seconds since 1970, or such as 2025-06-01T12:00:00.123Z", decode.Quote(at.Value))
		}
	}
	kind := stringField(n, "kind")
	switch {
	case n.Kind == yaml.SequenceNode || decode.Child(n, "items") != nil && strings.HasSuffix(kind, "List"):
		return items(func(item *yaml.Node) error { return w.value(item, itemsOf(item), received, depth+1) })
	case decode.Child(n, "object") != nil:
		return w.event(n, received)
	case kind == "" || stringField(n, "apiVersion") == "":
		return w.fail(n, "", "expected a Kubernetes object, with apiVersion and kind, or an event of a watch, with type and object")
	}
	return w.object(n, received, false)
}

// itemsOf is the itemSource of a list or an array within another, which is parsed whole.
func itemsOf(n *yaml.Node) itemSource {
	return func(each func(*yaml.Node) error) error {
		for _, item := range decode.Items(cmp.Or(decode.Child(n, "items"), n)) {
			if err := each(item); err != nil {
				return err
			}
		}
		return nil
	}
}

func (w *watchReader) event(n *yaml.Node, received time.Time) error {
	kind, object := stringField(n, "type"), decode.Child(n, "object")
	switch {
	case !slices.Contains(eventTypes, kind):
		return w.fail(cmp.Or(decode.Child(n, "type"), n), "type", "%q: expected one of %s", kind, text.ListAndHint(kind, eventTypes))
	case kind == "BOOKMARK" || kind == "ERROR":
		w.ignored = countKind(w.ignored, strings.ToLower(kind))
		return nil
	case stringField(object, "apiVersion") == "" || stringField(object, "kind") == "":
		return w.fail(object, "object", "expected a Kubernetes object: apiVersion or kind is missing")
	}
	return w.object(object, received, kind == "DELETED")
}

// parseReceipt parses a time of receipt: Unix seconds, as from jq's now, or RFC 3339.
func parseReceipt(word string) (t time.Time, ok bool) {
	if t, err := time.Parse(time.RFC3339Nano, word); err == nil {
		return t, true
	}
	s, err := strconv.ParseFloat(word, 64)
	whole, rest := math.Modf(s)
	return time.Unix(int64(whole), int64(math.Round(rest*1e6))*1e3).UTC(), err == nil && s > 0 && s < 1<<33
}

func (w *watchReader) object(n *yaml.Node, received time.Time, gone bool) error {
	meta := decode.Child(n, "metadata")
	o := &Object{File: w.name, Line: n.Line, Column: n.Column, node: n, served: true,
		APIVersion: stringField(n, "apiVersion"), Kind: stringField(n, "kind"),
		Name: stringField(meta, "name"), Namespace: stringField(meta, "namespace")}
	group, _, _ := strings.Cut(o.APIVersion, "/")
	read := readers[o.Kind+"."+group]
	if read == nil {
		w.ignored = countKind(w.ignored, o.Kind)
		return nil
	}
	s := &WatchEvent{File: o.File, Line: o.Line, Column: o.Column, Received: received, Gone: gone, Kind: o.Kind}
	if err := read(sighting{s, o, &w.decoder}); err != nil {
		return err
	}
	if err := w.forecast.Add(w.file.share()); err != nil {
		return &Error{File: o.File, Msg: err.Error()}
	}
	return w.each(s)
}

// A sighting is an event while it is filled from its object.
type sighting struct {
	*WatchEvent
	object  *Object
	decoder *Dump
}

// readers are the kinds that are read, by kind and API group.
var readers = map[string]func(sighting) error{
	"Pod.v1": readPod, "Job.batch": readJob, "Workload.kueue.x-k8s.io": readWorkload, "Node.v1": readNode,
}

// decode fills a struct from the object, and then the fields common to all kinds from two of its parts.
func (s sighting) decode(into any, m *Metadata, conditions *[]Condition) error {
	if errs := s.decoder.decode(s.object, into); len(errs) > 0 {
		return errs[0]
	}
	switch {
	case m.Name == "":
		return s.object.Fail(nil, "metadata.name is missing")
	case m.CreationTimestamp == "":
		return s.object.Fail(nil, "metadata.creationTimestamp is missing: expected a time such as 2025-06-01T12:00:00Z")
	}
	s.Metadata = *m
	s.Version, _ = strconv.ParseUint(m.ResourceVersion, 10, 64)
	s.Created, s.Terminated = parseTime(m.CreationTimestamp), parseTime(m.DeletionTimestamp)
	if grace := m.DeletionGracePeriodSeconds; grace != nil && m.DeletionTimestamp != "" {
		s.Terminated = s.Terminated.Add(-time.Duration(*grace) * time.Second)
	}
	for _, c := range *conditions {
		if c.LastTransitionTime == "" && s.Received.IsZero() {
			return s.object.Fail(nil, "status.conditions: %s has no lastTransitionTime, and the event has no time of receipt", c.Type)
		}
		s.Conditions = append(s.Conditions, ConditionState{c.Type, c.Status == "True", c.Reason, parseTime(c.LastTransitionTime)})
	}
	return nil
}
