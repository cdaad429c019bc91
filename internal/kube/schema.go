package kube

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// schema holds the per-field validation of the API server and Kueue's webhooks, from struct tags:
//
//	yaml:"name"     the field name, or ",inline"
//	in:"v1beta1"    the API versions that have the field; now:"..." is its other name, or a hint
//	need:"yes"      required
//	is:"duration"   the format of a string, of list items or of map values
//	keys:"key"      the format of map keys
//	one:"A B C"     enum values; C@v1beta1 restricts one to an API version
//	min:"1" max:"8" bounds on a number or on the count of entries
//	whole:"yes"     not modelled; only nested field names are checked
//	irrelevant:"yes" validated, but irrelevant to scheduling
//
// On a blank field, also:"..." lists existing fields that are reported as not modelled, and
// quiet:"..." lists those irrelevant to scheduling (* for all others). core:"yes" marks Kubernetes
// types, which may have newer fields. internal/dev/archtest fails if any other field is never read.
type schema struct {
	fields      []field
	also, quiet []string
	core        bool
}

type field struct {
	name            string
	index           []int
	in              []string
	now             string
	required, whole bool
	format, keys    *stringFormat
	enum            []string
	least, most     *int64
}

var schemas sync.Map // reflect.Type to *schema

func schemaOf(t reflect.Type) *schema {
	if s, ok := schemas.Load(t); ok {
		return s.(*schema)
	}
	s := &schema{}
	for _, f := range decode.Fields(t) {
		tag := f.Tag.Get
		s.also = append(s.also, strings.Fields(tag("also"))...)
		s.quiet = append(s.quiet, strings.Fields(tag("quiet"))...)
		s.core = s.core || tag("core") != ""
		if f.Key != "" {
			s.fields = append(s.fields, field{
				name: f.Key, index: f.Index, in: strings.Fields(tag("in")), now: tag("now"),
				required: tag("need") != "", whole: tag("whole") != "",
				format: formats[tag("is")], keys: formats[tag("keys")], enum: strings.Fields(tag("one")),
				least: numberOf(tag("min")), most: numberOf(tag("max")),
			})
		}
	}
	schemas.Store(t, s)
	return s
}

func numberOf(s string) *int64 {
	n, err := strconv.ParseInt(s, 10, 64)
	if err != nil {
		return nil
	}
	return &n
}

func (s *schema) field(name string) *field {
	return lists.Find(s.fields, func(f *field) bool { return f.name == name })
}

func (s *schema) names() []string {
	names := lists.Map(s.fields, func(f field) string { return f.name })
	return append(append(names, s.also...), s.quiet...)
}

// existsIn reports whether the field exists in an API version.
func (f *field) existsIn(version string) bool {
	return len(f.in) == 0 || hasVersion(f.in, version)
}

// hasVersion looks up an API version, treating alpha as v1beta1 and newer versions as v1beta2.
func hasVersion(list []string, version string) bool {
	like := "v1beta2"
	if version == "v1beta1" || strings.HasPrefix(version, "v1alpha") {
		like = "v1beta1"
	}
	return slices.Contains(list, like)
}

// versionHint returns a hint for a field that belongs to another API version.
func (f *field) versionHint() string {
	switch {
	case f.now == "":
		return ": it is one of " + strings.Join(f.in, " and ")
	case strings.Contains(f.now, " "):
		return ": " + f.now
	}
	return ": it is called " + f.now
}

// allowed returns the enum values of an API version.
func (f *field) allowed(version string) (words []string) {
	for _, w := range f.enum {
		word, only, limited := strings.Cut(w, "@")
		if !limited || hasVersion([]string{only}, version) {
			words = append(words, word)
		}
	}
	return words
}

// bounds describes the valid range, for messages.
func (f *field) bounds() string {
	switch {
	case f.most == nil:
		return fmt.Sprintf("at least %d", *f.least)
	case f.least == nil:
		return fmt.Sprintf("at most %d", *f.most)
	}
	return fmt.Sprintf("%d to %d", *f.least, *f.most)
}

// item returns the rules for the entries of a list or mapping.
func (f *field) item() *field { return &field{format: f.format, enum: f.enum, required: true} }

// expected describes the valid values, for messages.
func (f *field) expected(t reflect.Type) string {
	switch isString := decode.Indirect(t).Kind() == reflect.String; {
	case isString && f.format != nil:
		return f.format.description
	case isString && len(f.enum) > 0:
		return text.Alternatives(f.enum)
	}
	return decode.Expected(t)
}
