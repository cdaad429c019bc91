package file

import (
	"reflect"
	"testing"
)

func TestBooleansHaveEachSpellingOfYAML(t *testing.T) {
	for s, want := range map[string]bool{"TRUE": true, "True": true, "FALSE": false, "False": false} {
		got := !want
		if !SetScalar(reflect.ValueOf(&got).Elem(), s) || got != want {
			t.Errorf("%s is not read as %t", s, want)
		}
	}
}
