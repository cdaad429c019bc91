package workload

import (
	"reflect"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

// keyOf encodes a Spec as JSON. A field that JSON leaves out would let scenarios with different jobs share them.
func TestTheKeySeesEveryFieldOfTheSpec(t *testing.T) {
	seen := map[reflect.Type]bool{}
	var visit func(reflect.Type)
	visit = func(of reflect.Type) {
		if seen[of] {
			return
		}
		seen[of] = true
		switch of.Kind() {
		case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
			visit(of.Elem())
		case reflect.Struct:
			for f := range of.Fields() {
				changesNoJob := of == reflect.TypeFor[file.Rule]() && f.Name == "Generated"
				if !f.IsExported() || f.Tag.Get("json") == "-" && !changesNoJob {
					t.Errorf("the key lacks %s.%s", of, f.Name)
				}
				visit(f.Type)
			}
		}
	}
	visit(reflect.TypeFor[Spec]())
}
