package scenario

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"gopkg.in/yaml.v3"
)

// decoder applies the rules of gangplan's own files: no value is converted or ignored.
type decoder struct {
	decode.Walker
	file     *File
	scenario bool // false for other kinds of file
	errs     errorList
	earlier  *File // the one that file overrides; may be nil
}

func newDecoder(f *File) *decoder {
	d := &decoder{file: f}
	d.Report = func(n *yaml.Node, msg string) {
		d.errs.add(decode.Errorf(f.nameOf(n), n.Line, n.Column, decode.Dotted(d.Path), "%s", msg))
	}
	return d
}

// decode sets v from n. A Value keeps the node for later decoding.
func (d *decoder) decode(n *yaml.Node, v reflect.Value) {
	if v.Type() == reflect.TypeFor[Value]() {
		v.Set(reflect.ValueOf(Value{d.file.nameOf(n), n}))
	} else if !d.errs.full() {
		d.Value(n, v, d.set)
	}
}

var standardTags = []string{"!!map", "!!seq", "!!str", "!!int", "!!float", "!!bool", "!!timestamp", "!!merge"}

func (d *decoder) set(n *yaml.Node, v reflect.Value) {
	switch t := v.Type(); {
	case decode.IsNull(n):
		d.Fail(n, "empty: expected %s, or leave the field out", expected(t))
	case n.Kind == yaml.ScalarNode && t.Kind() == reflect.Struct && schemaOf(t).short != nil:
		short := schemaOf(t).short
		d.Step(short.name, func() { d.decode(n, v.FieldByIndex(short.index)) })
	case n.Kind != decode.KindFor(t):
		d.Fail(n, "expected %s, got %s", expected(t), decode.Describe(n))
	case !slices.Contains(standardTags, n.ShortTag()):
		d.Fail(n, "type %s: expected %s without a type", decode.Quote(n.ShortTag()), expected(t))
	case t.Kind() == reflect.Struct:
		d.structure(n, v)
	case t == reflect.TypeFor[[]Job]() && d.hasEarlierJobs(n):
		v.Set(reflect.ValueOf(d.earlier.Workload.Jobs))
	case t.Kind() == reflect.Slice:
		d.List(n, v, d.decode)
	case t.Kind() == reflect.Map:
		v.Set(reflect.MakeMap(t))
		d.eachField(n, func(key, value *yaml.Node) { d.entry(key, value, v, &field{}) })
	default:
		d.scalar(n, v)
	}
}

// hasEarlierJobs reports whether a list has the very nodes of the earlier file's jobs, as a long list
// does that no override touched. The files then share the decoded jobs too.
func (d *decoder) hasEarlierJobs(list *yaml.Node) bool {
	if d.earlier == nil || len(list.Content) == 0 {
		return false
	}
	return slices.Equal(list.Content, decode.Items(decode.Child(d.earlier.root, "workload", "jobs")))
}

func isTextual(v reflect.Value) bool {
	_, ok := v.Addr().Interface().(textual)
	return ok
}

// expected names the accepted form of a type, for messages.
func expected(t reflect.Type) string {
	const maxListed = 9
	t = decode.Indirect(t)
	if unit, ok := reflect.New(t).Interface().(textual); ok {
		return unit.description()
	}
	if t.Kind() == reflect.Struct && len(schemaOf(t).fields) <= maxListed {
		return "a mapping with some of " + strings.Join(schemaOf(t).names(), ", ")
	}
	return decode.Expected(t)
}

func (d *decoder) structure(n *yaml.Node, v reflect.Value) {
	s := schemaOf(v.Type())
	seen, suggested := make([]*yaml.Node, len(s.fields)), []string(nil)
	d.eachField(n, func(key, value *yaml.Node) {
		i := s.lookup(key.Value)
		switch {
		case i < 0 && s.rest != nil:
			rest := v.FieldByIndex(s.rest.index)
			if v.Type() != reflect.TypeFor[Policy]() || !d.packedField(n, key, value, rest) {
				d.restField(s, key, value, rest)
			}
		case i < 0:
			d.Fail(key, "unknown field%s", d.unknownFieldHint(s, key.Value))
			word, _ := text.Closest(key.Value, s.names())
			suggested = append(suggested, word)
		case seen[i] != nil:
			d.Duplicate(key, seen[i])
		default:
			seen[i], key.Value = key, s.fields[i].name
			d.field(&s.fields[i], value, v.FieldByIndex(s.fields[i].index))
		}
	})
	for i := range s.fields {
		if s.fields[i].required && seen[i] == nil && !slices.Contains(suggested, s.fields[i].name) {
			d.Missing(n, s.fields[i].name, expected(s.fields[i].typ))
		}
	}
}

// eachField calls do for each field of a mapping, with the path leading to it.
func (d *decoder) eachField(n *yaml.Node, do func(key, value *yaml.Node)) {
	for i := 0; i+1 < len(n.Content) && !d.errs.full(); i += 2 {
		key, value := n.Content[i], n.Content[i+1]
		switch {
		case key.Kind != yaml.ScalarNode || key.ShortTag() == "!!null":
			d.Fail(key, "expected the name of a field, got %s", decode.Describe(key))
		case key.ShortTag() == "!!merge":
			d.Fail(key, "merge keys (<<) are not supported: write the fields out, or use an alias for a whole value")
		default:
			d.Step(key.Value, func() { do(key, value) })
		}
	}
}

// field decodes the value of a field and applies its bounds.
func (d *decoder) field(f *field, n *yaml.Node, v reflect.Value) {
	before := len(d.errs.list)
	d.decode(n, v)
	if len(d.errs.list) > before {
		return
	}
	v, n = reflect.Indirect(v), decode.Resolve(n)
	switch {
	case v.Kind() == reflect.String && f.required && v.Len() == 0:
		d.Fail(n, "expected a non-empty string")
	case v.CanInt() && f.positive && v.Int() < 1, v.Kind() == reflect.Float64 && f.positive && v.Float() <= 0:
		d.Fail(n, "%s: expected more than 0", decode.Quote(n.Value))
	case v.CanInt() && !f.signed && v.Int() < 0 && !isTextual(v), v.Kind() == reflect.Float64 && v.Float() < 0:
		d.Fail(n, "%s: expected 0 or more", decode.Quote(n.Value))
	}
}

// restField decodes an undeclared key into the struct's rest map. On failure it suggests a declared
// field, since the key may be a typo.
func (d *decoder) restField(s *structSchema, key, n *yaml.Node, m reflect.Value) {
	before := len(d.errs.list)
	d.entry(key, n, m, s.rest)
	if len(d.errs.list) > before {
		d.errs.list[before].Msg += text.Hint(key.Value, s.names())
	}
}

func (d *decoder) entry(key, n *yaml.Node, m reflect.Value, f *field) {
	d.Entry(key, m, func(v reflect.Value) bool {
		d.field(f, n, v)
		return true
	})
}

// scalar decodes the literal text regardless of its YAML type, so that a job can be named 007.
func (d *decoder) scalar(n *yaml.Node, v reflect.Value) {
	if t, ok := v.Addr().Interface().(textual); ok {
		if err := t.fromText(n.Value); err != nil {
			d.Fail(n, "%v", err)
		}
		return
	}
	plain := n.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle|yaml.LiteralStyle|yaml.FoldedStyle) == 0
	if v.Kind() != reflect.String && !plain || !setScalar(v, n.Value) {
		d.Fail(n, "%s: expected %s%s", decode.Quote(n.Value), expected(v.Type()), scalarHint(n, v, plain))
	}
}

func scalarHint(n *yaml.Node, v reflect.Value, plain bool) string {
	switch {
	case v.Kind() == reflect.String:
		return " without control characters"
	case !plain:
		return ", not in quotes"
	case isDecimal(n.Value) && v.CanInt():
		return fmt.Sprintf(" below 2^%d", v.Type().Bits()-1)
	case isDecimal(n.Value) && v.CanUint():
		return fmt.Sprintf(" below 2^%d", v.Type().Bits())
	}
	return ""
}

// setScalar parses s into v and reports success.
func setScalar(v reflect.Value, s string) bool {
	switch {
	case v.Kind() == reflect.String:
		v.SetString(s)
		return !strings.ContainsFunc(s, unicode.IsControl)
	case v.Kind() == reflect.Bool:
		v.SetBool(s == "true")
		return s == "true" || s == "false"
	case v.Kind() == reflect.Float64:
		x, err := strconv.ParseFloat(s, 64)
		v.SetFloat(x)
		return err == nil && isDecimal(strings.TrimPrefix(s, "-"))
	case v.CanUint():
		n, err := strconv.ParseUint(s, 10, v.Type().Bits())
		v.SetUint(n)
		return err == nil
	}
	n, err := strconv.ParseInt(s, 10, v.Type().Bits())
	v.SetInt(n)
	return err == nil && !strings.HasPrefix(s, "+")
}
