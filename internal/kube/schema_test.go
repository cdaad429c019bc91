package kube

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

// No type lists a field twice, and every format in a tag exists.
func TestTagsAreValid(t *testing.T) {
	for _, v := range []any{Node{}, ResourceFlavor{}, ClusterQueue{}, Cohort{}, LocalQueue{}, Topology{}, PriorityClass{}, Workload{}, Configuration{}, Controller{}, Pod{}, Budget{}} {
		checkTags(t, reflect.TypeOf(v), map[reflect.Type]bool{})
	}
}

func checkTags(t *testing.T, typ reflect.Type, seen map[reflect.Type]bool) {
	for typ.Kind() == reflect.Pointer || typ.Kind() == reflect.Slice {
		typ = typ.Elem()
	}
	if typ.Kind() != reflect.Struct || seen[typ] {
		return
	}
	seen[typ] = true
	for i := range typ.NumField() {
		f := typ.Field(i)
		for _, tag := range []string{"is", "keys"} {
			if form := f.Tag.Get(tag); form != "" && formats[form] == nil {
				t.Errorf("%v.%s: there is no form %s", typ, f.Name, form)
			}
		}
		if f.Tag.Get("yaml") != "" {
			checkTags(t, f.Type, seen)
		}
	}
	names := schemaOf(typ).names()
	for i, name := range names {
		if slices.Contains(names[:i], name) && name != "status" { // also listed by Head
			t.Errorf("%v names %s twice", typ, name)
		}
	}
}

func TestFormats(t *testing.T) {
	for _, c := range []struct{ form, good, bad string }{
		{"name", "a a-1 a.b-c.d 0", "|A|a_b|-a|a-|a..b|.a|" + strings.Repeat("a", 254)},
		{"label", "a a-1", "a.b|A|" + strings.Repeat("a", 64)},
		{"key", "a A_b.c example.com/rack nvidia.com/gpu", "|/a|a/|Example.com/a|a/b/c|-a|a b"},
		{"value", "a A-1_b.c true", "-a|a-|a b|a/b|" + strings.Repeat("a", 64)},
		{"quantity", "8 500m 96Gi 1e3 -1 0.5", "|eight|8 Gi|8GB"},
		{"amount", "0 8 500m", "-1|x"},
		{"duration", "1h30m -5s 0s", "|5|soon"},
		{"span", "0s 5m", "-5s|5"},
		{"longer", "1ns", "0s|-1s"},
		{"time", "2025-06-01T12:00:00Z 2025-06-01T12:00:00.5+02:00", "|2025-06-01|now"},
		{"intorpart", "0 5 50%", "|%|-1|5.5|a"},
	} {
		for good := range strings.FieldsSeq(c.good) {
			if !formats[c.form].ok(good) {
				t.Errorf("%s: %q is refused", c.form, good)
			}
		}
		for bad := range strings.SplitSeq(c.bad, "|") {
			if formats[c.form].ok(bad) {
				t.Errorf("%s: %q is taken", c.form, bad)
			}
		}
	}
	if !formats["value"].ok("") {
		t.Error("a label may be empty")
	}
}

// A string cached for one format must still be checked against another.
func TestFormatCacheSeparatesFormats(t *testing.T) {
	var cache formatCache
	for range 2 {
		if !cache.matches(formats["key"], "a/b") || cache.matches(formats["value"], "a/b") {
			t.Error("a/b must be a valid label key and an invalid label value")
		}
	}
}
