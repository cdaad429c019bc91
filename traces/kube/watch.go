package kube

import (
	"bufio"
	"bytes"
	"cmp"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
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
	for i := range s.OwnerReferences {
		if o := &s.OwnerReferences[i]; o.Controller {
			return o
		}
	}
	return nil
}

// Condition returns a condition of the object, or nil.
func (s *WatchEvent) Condition(name string) *ConditionState {
	for i := range s.Conditions {
		if c := &s.Conditions[i]; c.Type == name {
			return c
		}
	}
	return nil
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

// entry is a top-level value of the stream: an object, a list or an event. At, the time of receipt,
// is added by a filter outside kubectl.
type entry struct {
	At         json.RawMessage
	Type       string
	Object     json.RawMessage
	APIVersion string
	Kind       string
	Items      []json.RawMessage
}

type watchReader struct {
	each     func(*WatchEvent) error
	ignored  []Kind
	file     *progressReader
	forecast memory.Forecast // measures what the caller keeps of the events
}

// ReadWatch reads the output of `kubectl get --watch -o json`, optionally gzipped, with or without
// `--output-watch-events` and a time of receipt in "at". Objects, lists and events may come in any
// order. It calls each for every Pod, batch Job, Kueue Workload and Node, and counts other kinds.
// The error is an *Error or the one that each returned.
func ReadWatch(name string, r io.Reader, each func(*WatchEvent) error) (ignored []Kind, err error) {
	file := &progressReader{r: r, size: fileSize(r)}
	plain, err := decompress(name, file)
	if err != nil {
		return nil, err
	}
	w, in := &watchReader{each: each, file: file}, newValues(name, plain)
	for {
		v, err := in.next()
		if errors.Is(err, io.EOF) {
			return w.ignored, nil
		}
		if err == nil {
			err = w.value(v, time.Time{}, 0)
		}
		if err != nil {
			return nil, err
		}
	}
}

// decompress returns the text of a file without compression and byte order mark.
func decompress(name string, r io.Reader) (io.Reader, error) {
	b := bufio.NewReader(r)
	if head, _ := b.Peek(2); bytes.Equal(head, []byte("\x1f\x8b")) {
		z, err := gzip.NewReader(b)
		if err != nil {
			return nil, decode.Errorf(name, 1, 1, "", "cannot be decompressed: %v", err)
		}
		b = bufio.NewReader(z)
	}
	if head, _ := b.Peek(3); string(head) == "\xef\xbb\xbf" {
		b.Discard(3)
	}
	return limits.InputBytes.Reader(b), nil
}

// maxDepth bounds the nesting of lists in lists.
const maxDepth = 4

// value handles one JSON value, flattening arrays and lists.
func (w *watchReader) value(v value, received time.Time, depth int) error {
	if depth > maxDepth {
		return v.fail(0, "", "expected a Kubernetes object, not lists nested more than %d deep", maxDepth)
	}
	if v.text[0] == '[' {
		var items []json.RawMessage
		if err := v.decode(&items, ""); err != nil {
			return err
		}
		return w.items(v, items, received, depth)
	}
	var e entry
	if err := v.decode(&e, ""); err != nil {
		return err
	}
	at, err := v.received(e.At, received)
	switch {
	case err != nil:
		return err
	case e.Object != nil:
		return w.event(v, &e, at)
	case e.APIVersion == "" || e.Kind == "":
		return v.fail(0, "", "expected a Kubernetes object, with apiVersion and kind, or an event of a watch, with type and object")
	case e.Items != nil && strings.HasSuffix(e.Kind, "List"):
		return w.items(v, e.Items, at, depth)
	}
	return w.object(v, &e, at, false)
}

func (w *watchReader) items(v value, items []json.RawMessage, received time.Time, depth int) error {
	rest := v // the text after the previous item, so that a long list is scanned once
	for _, text := range items {
		item := rest.part(text)
		rest = rest.after(item)
		if text[0] != '{' && text[0] != '[' {
			return item.fail(0, "", "expected a Kubernetes object")
		}
		if err := w.value(item, received, depth+1); err != nil {
			return err
		}
	}
	return nil
}

func (w *watchReader) event(v value, e *entry, received time.Time) error {
	if !slices.Contains(eventTypes, e.Type) {
		return v.fail(bytes.Index(v.text, []byte(`"type"`)), "type", "%q: expected one of %s%s", e.Type,
			strings.Join(eventTypes, ", "), text.Hint(e.Type, eventTypes))
	}
	if e.Type == "BOOKMARK" || e.Type == "ERROR" {
		w.ignored = countKind(w.ignored, strings.ToLower(e.Type))
		return nil
	}
	object := v.part(e.Object)
	var inner entry
	if err := object.decode(&inner, "object"); err != nil {
		return err
	}
	if inner.APIVersion == "" || inner.Kind == "" {
		return object.fail(0, "object", "expected a Kubernetes object: apiVersion or kind is missing")
	}
	return w.object(object, &inner, received, e.Type == "DELETED")
}

// received parses a time of receipt: Unix seconds, as from jq's now, or RFC 3339. It defaults to
// the time of the enclosing list.
func (v value) received(text json.RawMessage, around time.Time) (time.Time, error) {
	if text == nil {
		return around, nil
	}
	word := strings.Trim(string(text), `"`)
	if t, err := time.Parse(time.RFC3339Nano, word); err == nil {
		return t, nil
	}
	if s, err := strconv.ParseFloat(word, 64); err == nil && s > 0 && s < 1<<33 {
		whole, rest := math.Modf(s)
		return time.Unix(int64(whole), int64(math.Round(rest*1e6))*1e3).UTC(), nil
	}
	return around, v.fail(bytes.Index(v.text, text), "at", "%s: expected a time of receipt: seconds since 1970, or such as 2025-06-01T12:00:00.123Z", text)
}

func (w *watchReader) object(v value, e *entry, received time.Time, gone bool) error {
	group, _, _ := strings.Cut(e.APIVersion, "/")
	read := readers[e.Kind+"."+group]
	if read == nil {
		w.ignored = countKind(w.ignored, e.Kind)
		return nil
	}
	s := &WatchEvent{File: v.file, Line: v.line, Column: v.column, Received: received, Gone: gone, Kind: e.Kind}
	if err := read(v, s); err != nil {
		return err
	}
	if err := w.forecast.Add(w.file.share()); err != nil {
		return &Error{File: v.file, Msg: err.Error()}
	}
	return w.each(s)
}

// readers are the kinds that are read, by kind and API group.
var readers = map[string]func(value, *WatchEvent) error{
	"Pod.v1": readPod, "Job.batch": readJob, "Workload.kueue.x-k8s.io": readWorkload, "Node.v1": readNode,
}

// head fills the fields common to all kinds.
func (s *WatchEvent) head(v value, m *Metadata, conditions []Condition) (err error) {
	s.Metadata = *m
	if m.Name == "" {
		return v.fail(0, s.Kind, "metadata.name is missing")
	}
	s.Version, _ = strconv.ParseUint(m.ResourceVersion, 10, 64)
	if s.Created, err = v.time(s, "metadata.creationTimestamp", m.CreationTimestamp); err != nil {
		return err
	}
	if m.DeletionTimestamp != "" {
		if s.Terminated, err = v.time(s, "metadata.deletionTimestamp", m.DeletionTimestamp); err != nil {
			return err
		}
		if grace := m.DeletionGracePeriodSeconds; grace != nil {
			s.Terminated = s.Terminated.Add(-time.Duration(*grace) * time.Second)
		}
	}
	for _, c := range conditions {
		seen := ConditionState{Type: c.Type, True: c.Status == "True", Reason: c.Reason}
		if c.LastTransitionTime != "" {
			if seen.Since, err = v.time(s, "status.conditions: "+c.Type, c.LastTransitionTime); err != nil {
				return err
			}
		} else if s.Received.IsZero() {
			return v.fail(0, s.String(), "status.conditions: %s has no lastTransitionTime, and the event has no time of receipt", cmp.Or(c.Type, "a condition"))
		}
		s.Conditions = append(s.Conditions, seen)
	}
	return nil
}

// time reads a time of an object.
func (v value) time(s *WatchEvent, field, text string) (time.Time, error) {
	t, err := time.Parse(time.RFC3339, text)
	if err == nil {
		return t, nil
	}
	if text == "" {
		return t, v.fail(0, s.String(), "%s is missing: expected a time such as 2025-06-01T12:00:00Z", field)
	}
	return t, v.fail(bytes.Index(v.text, []byte(strconv.Quote(text))), s.String(), "%s %q: expected a time such as 2025-06-01T12:00:00Z", field, text)
}
