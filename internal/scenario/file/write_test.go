package file

import "testing"

// As an override, null removes the field.
func TestAnAbsentValueIsWrittenAsNull(t *testing.T) {
	if got := Block[*Match](nil); got != "null\n" {
		t.Errorf("text = %q, want null", got)
	}
}
