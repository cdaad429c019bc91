package file

import (
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// A random File survives encoding and parsing unchanged.
func TestRoundTrip(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	for seed := range uint64(300) {
		g := &writer{rand: rand.New(rand.NewPCG(seed, 0))}
		want := &File{}
		g.fill(reflect.ValueOf(want).Elem(), &Field{})
		want.APIVersion, want.Kind = APIVersion, Kind
		text := g.text(reflect.ValueOf(want).Elem())
		got, err := Parse("s.yaml", []byte(text))
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, text)
		}
		got.name, got.root = "", nil
		written, err := got.Text()
		if err != nil {
			t.Fatal(err)
		}
		again, err := Parse("s.yaml", written)
		if err != nil {
			t.Fatalf("seed %d: what was written is not read: %v\n%s", seed, err, written)
		}
		again.name, again.root = "", nil
		if !reflect.DeepEqual(again, got) {
			t.Fatalf("seed %d: read again, it differs (-first +again):\n%s", seed, cmp.Diff(got, again, cmp.Exporter(func(reflect.Type) bool { return true })))
		}
		if !reflect.DeepEqual(got, want) {
			t.Fatalf("seed %d: got\n%+v\nwant\n%+v\nof\n%s", seed, got, want, text)
		}
	}
}

// writer fills values at random and writes them as YAML.
type writer struct {
	rand *rand.Rand
}

// fill sets v to a random non-zero value that is valid for f.
func (g *writer) fill(v reflect.Value, f *Field) {
	switch {
	case v.Type() == reflect.TypeFor[Excerpt](): // it is YAML, and no free text
		v.SetString("{a: [1]}")
	case isTextual(v):
		v.SetInt(g.textual(v))
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		g.fill(v.Elem(), f)
	case v.Kind() == reflect.Struct:
		g.fillStruct(v)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), g.rand.IntN(3), 3))
		for i := range v.Len() {
			g.fill(v.Index(i), &Field{})
		}
	case v.Kind() == reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for range 1 + g.rand.IntN(2) {
			e := reflect.New(v.Type().Elem()).Elem()
			g.fill(e, f)
			v.SetMapIndex(reflect.ValueOf(fmt.Sprint("level-", g.rand.IntN(9))), e)
		}
	default:
		g.fillScalar(v, f)
	}
}

func (g *writer) fillStruct(v reflect.Value) {
	s := SchemaOf(v.Type())
	for i := range s.Fields {
		if f := &s.Fields[i]; f.Required || g.rand.IntN(2) == 0 {
			g.fill(v.FieldByIndex(f.Index), f)
		}
	}
	if s.Rest != nil && g.rand.IntN(2) == 0 {
		g.fill(v.FieldByIndex(s.Rest.Index), s.Rest)
	}
}

// textual draws a time or quantity of any magnitude.
func (g *writer) textual(v reflect.Value) int64 {
	n := 1 + g.rand.Int64N(1<<g.rand.IntN(60)+1)
	switch v.Type() {
	case reflect.TypeFor[NeverReady]():
		return []int64{-1, 7, 100_000}[g.rand.IntN(3)]
	case reflect.TypeFor[Share]():
		return []int64{-50, -100, 7}[g.rand.IntN(3)]
	case reflect.TypeFor[Bytes]():
		return max(n, 1<<20)
	}
	return n
}

func (g *writer) fillScalar(v reflect.Value, f *Field) {
	switch {
	case v.Kind() == reflect.String:
		words := []string{"a", "007", "no", "null", "~", "x: y", "# z", "- 1", "ü", `"`, "'", "1e3", " a ", "<<", "*a", "{", "true"}
		v.SetString(words[g.rand.IntN(len(words))])
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.Float64:
		v.SetFloat(math.Round(1+g.rand.Float64()*1e6) / 1000)
	case v.CanUint():
		v.SetUint(g.rand.Uint64())
	default:
		v.SetInt(1 + g.rand.Int64N(1<<31-1))
		if f.Signed && g.rand.IntN(2) == 0 {
			v.SetInt(-v.Int())
		}
	}
}

// text writes a value in YAML's flow style.
func (g *writer) text(v reflect.Value) string {
	switch {
	case v.Kind() == reflect.Pointer:
		return g.text(v.Elem())
	case isTextual(v):
		return g.textOf(v)
	case v.Kind() == reflect.Struct:
		return "{" + strings.Join(g.fieldTexts(v), ", ") + "}"
	case v.Kind() == reflect.Slice:
		var items []string
		for i := range v.Len() {
			items = append(items, g.text(v.Index(i)))
		}
		return "[" + strings.Join(items, ", ") + "]"
	case v.Kind() == reflect.Map:
		return "{" + strings.Join(g.entryTexts(v), ", ") + "}"
	case v.Kind() == reflect.String:
		return strconv.Quote(v.String())
	case v.Kind() == reflect.Float64:
		return strconv.FormatFloat(v.Float(), 'f', -1, 64)
	}
	return fmt.Sprint(v.Interface())
}

// textOf formats a unit value in a randomly chosen notation.
func (g *writer) textOf(v reflect.Value) string {
	switch x := v.Addr().Interface().(type) {
	case *Duration:
		if g.rand.IntN(2) == 0 {
			return fmt.Sprintf("%d.%09d", int64(*x)/1e9, int64(*x)%1e9)
		}
		return x.String()
	case *Moment:
		return x.String()
	case *Interval:
		return x.String()
	case *Milli:
		if g.rand.IntN(2) == 0 {
			return fmt.Sprintf("%dm", int64(*x))
		}
		return fmt.Sprintf("%d.%03d", int64(*x)/1000, int64(*x)%1000)
	case *NeverReady:
		if *x == AllPods {
			return "true"
		}
	case *Share:
		if *x < 0 {
			return fmt.Sprint(-*x, "%")
		}
	}
	return fmt.Sprint(v.Int())
}

// fieldTexts writes the fields of a struct that are set, in any order.
func (g *writer) fieldTexts(v reflect.Value) []string {
	s := SchemaOf(v.Type())
	var texts []string
	for _, f := range s.Fields {
		value := v.FieldByIndex(f.Index)
		if value.IsZero() && !f.Required {
			continue
		}
		name := f.Name
		if f.Alias != "" && g.rand.IntN(2) == 0 {
			name = f.Alias
		}
		texts = append(texts, name+": "+g.text(value))
	}
	if s.Rest != nil {
		texts = append(texts, g.entryTexts(v.FieldByIndex(s.Rest.Index))...)
	}
	g.rand.Shuffle(len(texts), func(i, j int) { texts[i], texts[j] = texts[j], texts[i] })
	return texts
}

func (g *writer) entryTexts(m reflect.Value) []string {
	var texts []string
	for _, k := range m.MapKeys() {
		v := reflect.New(m.Type().Elem()).Elem() // map entries are not addressable
		v.Set(m.MapIndex(k))
		texts = append(texts, k.String()+": "+g.text(v))
	}
	slices.Sort(texts)
	return texts
}

func TestPathString(t *testing.T) {
	tests := []struct {
		path decode.Path
		want string
	}{
		{nil, ""},
		{decode.At("a"), "a"},
		{decode.At("a", 3, "b"), "a[3].b"},
		{decode.At("a", 3, 4), "a[3][4]"},
		{decode.At("a").To("b").To(0), "a.b[0]"},
	}
	for _, tt := range tests {
		if got := tt.path.String(); got != tt.want {
			t.Errorf("got %s, want %s", got, tt.want)
		}
	}
	above := decode.At("a")
	one, two := above.To("b"), above.To("c")
	if one.String() != "a.b" || two.String() != "a.c" {
		t.Errorf("paths from one place share their steps: %s, %s", one, two)
	}
}
