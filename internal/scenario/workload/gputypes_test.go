package workload

import "testing"

func TestAbbreviatesComparesWholeWords(t *testing.T) {
	for short, want := range map[string]bool{"a100": true, "A100 80GB": true, "a10": false, "a100-40gb": false} {
		if got := abbreviates(short, "NVIDIA-A100-SXM4-80GB"); got != want {
			t.Errorf("%s: got %t", short, got)
		}
	}
}
