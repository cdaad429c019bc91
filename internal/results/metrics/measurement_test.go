package metrics

import (
	"reflect"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestAnUnsharedRunIsEqualAndHasItsOwnMemory(t *testing.T) {
	build := func() Run {
		return Run{
			Metrics:     Values{{Name: JobDelay, Number: 1}},
			Verdicts:    []Verdict{{Jobs: []string{"a"}}},
			Undone:      []string{},
			Cost:        &Cost{Causes: map[string]float64{"held": 1}},
			Groups:      []Group{{Metrics: Values{{Name: JobDelay, Number: 1}}}},
			TierFigures: &TierFigures{Waits: []TierWait{{P95: new(1.0)}}},
		}
	}
	kept := build()
	own := kept
	unshare(reflect.ValueOf(&own).Elem())
	if !reflect.DeepEqual(own, kept) {
		t.Fatalf("the copy is %+v, want %+v", own, kept)
	}

	own.Metrics[0].Number = 2
	own.Verdicts[0].Jobs[0] = "b"
	own.Cost.Causes["held"] = 2
	own.Groups[0].Metrics[0].Number = 2
	*own.TierFigures.Waits[0].P95 = 2
	if diff := cmp.Diff(build(), kept); diff != "" {
		t.Errorf("a change of the copy has reached the original:\n%s", diff)
	}
}

func TestUnshareReachesAllThatNewRunFills(t *testing.T) {
	isChecked := map[reflect.Type]bool{} // a Team has teams as its members
	var check func(path string, of reflect.Type, isExported bool)
	check = func(path string, of reflect.Type, isExported bool) {
		switch of.Kind() {
		case reflect.Struct:
			if isChecked[of] && isExported {
				return
			}
			isChecked[of] = true
			for field := range of.Fields() {
				check(path+"."+field.Name, field.Type, isExported && field.IsExported())
			}
		case reflect.Pointer, reflect.Slice, reflect.Map:
			if !isExported {
				t.Errorf("%s is not exported", path)
			}
			check(path, of.Elem(), isExported)
		case reflect.Array, reflect.Interface, reflect.Func, reflect.Chan:
			t.Errorf("%s has the kind %s", path, of.Kind())
		}
	}

	setByCallers := []string{"Setup", "Replays", "Packed", "Further", "Log"}
	for field := range reflect.TypeFor[Run]().Fields() {
		if !slices.Contains(setByCallers, field.Name) {
			check(field.Name, field.Type, field.IsExported())
		}
	}
}
