package file

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// Decoder applies the rules of gangplan's own files: no value is converted or ignored.
type Decoder struct {
	decode.Walker
	File     *File
	scenario bool // false for other kinds of file
	Errs     ErrorList
	earlier  *File // the one that file overrides; may be nil
}

func newDecoder(f *File) *Decoder {
	d := &Decoder{File: f}
	d.Report = func(n *yaml.Node, msg string) {
		d.Errs.Add(decode.Errorf(f.nameOf(n), n.Line, n.Column, decode.Dotted(d.Path), "%s", msg))
	}
	return d
}

// Decode sets v from n. A Value keeps the node for later decoding.
func (d *Decoder) Decode(n *yaml.Node, v reflect.Value) {
	if v.Type() == reflect.TypeFor[Value]() {
		v.Set(reflect.ValueOf(Value{d.File.nameOf(n), n}))
	} else if v.Type() == reflect.TypeFor[Excerpt]() {
		v.SetString(string(excerptOf(decode.Resolve(n))))
	} else if !d.Errs.Full() {
		d.Value(n, v, d.set)
	}
}

var standardTags = []string{"!!map", "!!seq", "!!str", "!!int", "!!float", "!!bool", "!!timestamp", "!!merge"}

func (d *Decoder) set(n *yaml.Node, v reflect.Value) {
	switch t := v.Type(); {
	case decode.IsNull(n):
		d.Fail(n, "empty: expected %s, or leave the field out", Expected(t))
	case n.Kind == yaml.ScalarNode && t == reflect.TypeFor[RunTime](): // its errors must not name a median that nobody has written
		d.Decode(n, v.FieldByName("Median"))
	case n.Kind == yaml.ScalarNode && t.Kind() == reflect.Struct && SchemaOf(t).Short != nil:
		short := SchemaOf(t).Short
		d.Step(short.Name, func() { d.Decode(n, v.FieldByIndex(short.Index)) })
	case n.Kind != decode.KindFor(t):
		d.Fail(n, "expected %s, got %s", Expected(t), decode.Describe(n))
	case !slices.Contains(standardTags, n.ShortTag()):
		d.Fail(n, "type %s: expected %s without a type", decode.Quote(n.ShortTag()), Expected(t))
	case t.Kind() == reflect.Struct:
		d.structure(n, v)
	case t == reflect.TypeFor[[]Job]() && d.hasEarlierJobs(n):
		v.Set(reflect.ValueOf(d.earlier.Workload.Jobs))
	case t.Kind() == reflect.Slice:
		d.List(n, v, d.Decode)
	case t.Kind() == reflect.Map:
		v.Set(reflect.MakeMap(t))
		d.EachField(n, func(key, value *yaml.Node) { d.entry(key, value, v, &Field{}) })
	default:
		d.scalar(n, v)
	}
}

// hasEarlierJobs reports whether a list has the very nodes of the earlier file's jobs, as a long list
// does that no override touched. The files then share the decoded jobs too.
func (d *Decoder) hasEarlierJobs(list *yaml.Node) bool {
	if d.earlier == nil || len(list.Content) == 0 {
		return false
	}
	return slices.Equal(list.Content, decode.Items(decode.Child(d.earlier.root, "workload", "jobs")))
}

func isTextual(v reflect.Value) bool {
	_, ok := v.Addr().Interface().(Textual)
	return ok
}

// Expected names the accepted form of a type, for messages.
func Expected(t reflect.Type) string {
	const maxListed = 11
	t = decode.Indirect(t)
	if unit, ok := reflect.New(t).Interface().(Textual); ok {
		return unit.Description()
	}
	if t.Kind() == reflect.Struct && len(SchemaOf(t).Fields) <= maxListed {
		return "a mapping with some of " + strings.Join(SchemaOf(t).Names(), ", ")
	}
	return decode.Expected(t)
}

func (d *Decoder) structure(n *yaml.Node, v reflect.Value) {
	s := SchemaOf(v.Type())
	seen, suggested := make([]*yaml.Node, len(s.Fields)), []string(nil)
	d.EachField(n, func(key, value *yaml.Node) {
		i := s.Lookup(key.Value)
		switch {
		case i < 0 && s.Rest != nil:
			rest := v.FieldByIndex(s.Rest.Index)
			if v.Type() != reflect.TypeFor[Policy]() || !d.packedField(n, key, value, rest) {
				d.restField(s, key, value, rest)
			}
		case i < 0:
			d.Fail(key, "unknown field%s", d.unknownFieldHint(s, key, value))
			word, _ := text.Closest(key.Value, s.Names())
			suggested = append(suggested, word)
		case seen[i] != nil:
			d.Duplicate(key, seen[i])
		default:
			seen[i], key.Value = key, s.Fields[i].Name
			d.field(&s.Fields[i], value, v.FieldByIndex(s.Fields[i].Index))
		}
	})
	for i := range s.Fields {
		if s.Fields[i].Required && seen[i] == nil && !slices.Contains(suggested, s.Fields[i].Name) {
			d.Missing(n, s.Fields[i].Name, Expected(s.Fields[i].Type))
		}
	}
}

// EachField calls do for each field of a mapping, with the path leading to it.
func (d *Decoder) EachField(n *yaml.Node, do func(key, value *yaml.Node)) {
	for i := 0; i+1 < len(n.Content) && !d.Errs.Full(); i += 2 {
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
func (d *Decoder) field(f *Field, n *yaml.Node, v reflect.Value) {
	if f.IsRemovable && decode.IsNull(n) && decode.Resolve(n).Value != "" { // an empty value is more likely a slip
		return
	}
	before := d.Errs.Len()
	if given := decode.Resolve(n); f.IsRatio && strings.Contains(given.Value, ":") {
		d.ratio(given, v)
	} else {
		d.Decode(n, v)
	}
	if d.Errs.Len() > before {
		return
	}
	v, n = reflect.Indirect(v), decode.Resolve(n)
	switch {
	case v.Kind() == reflect.String && f.Required && v.Len() == 0:
		d.Fail(n, "expected a non-empty string")
	case v.CanInt() && f.Positive && v.Int() < 1, v.Kind() == reflect.Float64 && f.Positive && v.Float() <= 0:
		d.Fail(n, "%s: expected more than 0", decode.Quote(n.Value))
	case v.CanInt() && !f.Signed && v.Int() < 0 && !isTextual(v), v.Kind() == reflect.Float64 && !f.Signed && v.Float() < 0:
		d.Fail(n, "%s: expected 0 or more", decode.Quote(n.Value))
	}
}

// ratio decodes a number that is written as answers print it, such as 3:1.
func (d *Decoder) ratio(n *yaml.Node, v reflect.Value) {
	number, isToOne := strings.CutSuffix(n.Value, ":1")
	if !isToOne || !SetScalar(v, number) {
		d.Fail(n, "%s: expected a ratio to 1 such as 3:1, or a number such as 3", decode.Quote(n.Value))
	}
}

// restField decodes an undeclared key into the struct's rest map. On failure it suggests a declared
// field, since the key may be a typo.
func (d *Decoder) restField(s *Schema, key, n *yaml.Node, m reflect.Value) {
	before := d.Errs.Len()
	d.entry(key, n, m, s.Rest)
	if d.Errs.Len() > before {
		d.Errs.list[before].Msg += text.Hint(key.Value, s.Names())
	}
}

func (d *Decoder) entry(key, n *yaml.Node, m reflect.Value, f *Field) {
	d.Entry(key, m, func(v reflect.Value) bool {
		d.field(f, n, v)
		return true
	})
}

// scalar decodes the literal text regardless of its YAML type, so that a job can be named 007.
func (d *Decoder) scalar(n *yaml.Node, v reflect.Value) {
	if t, ok := v.Addr().Interface().(Textual); ok {
		if err := t.FromText(n.Value); err != nil {
			d.Fail(n, "%v", err)
		}
		return
	}
	plain := n.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle|yaml.LiteralStyle|yaml.FoldedStyle) == 0
	if v.Kind() != reflect.String && !plain || !SetScalar(v, n.Value) {
		d.Fail(n, "%s: expected %s%s", decode.Quote(n.Value), Expected(v.Type()), scalarHint(n, v, plain))
	}
}

func scalarHint(n *yaml.Node, v reflect.Value, plain bool) string {
	switch {
	case v.Kind() == reflect.String:
		return " without control characters"
	case !plain:
		return ", not in quotes"
	case IsDecimal(n.Value) && v.CanInt():
		return fmt.Sprintf(" below 2^%d", v.Type().Bits()-1)
	case IsDecimal(n.Value) && v.CanUint():
		return fmt.Sprintf(" below 2^%d", v.Type().Bits())
	}
	return ""
}

// SetScalar parses s into v and reports success.
func SetScalar(v reflect.Value, s string) bool {
	switch {
	case v.Kind() == reflect.String:
		v.SetString(s)
		return !strings.ContainsFunc(s, unicode.IsControl)
	case v.Kind() == reflect.Bool:
		v.SetBool(strings.EqualFold(s, "true"))
		return slices.Contains([]string{"true", "True", "TRUE", "false", "False", "FALSE"}, s)
	case v.Kind() == reflect.Float64:
		x, err := strconv.ParseFloat(s, 64)
		v.SetFloat(x)
		return err == nil && IsDecimal(strings.TrimPrefix(s, "-"))
	case v.CanUint():
		n, err := strconv.ParseUint(s, 10, v.Type().Bits())
		v.SetUint(n)
		return err == nil
	}
	n, err := strconv.ParseInt(s, 10, v.Type().Bits())
	v.SetInt(n)
	return err == nil && !strings.HasPrefix(s, "+")
}
