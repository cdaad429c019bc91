package notice

import (
	"reflect"
	"slices"
	"testing"
)

// The sentences are literals, because stored results hold them in these forms.
func TestStoredSentences(t *testing.T) {
	assumptions := []string{"timing instant", "guessed: 5 % of the GPU-hours", "not imported: reservations"}
	warnings := []string{
		"coscheduling ignores queue quotas, waitForPodsReady, preemption by priority",
		"volcano: queues have equal weights",
		"not modelled: a gate that ignores taints",
		`my volcano ignores waitForPodsReady, the settings of "a, b" (no such queue, sorry)`,
		`per-pod ignores waitForPodsReady, queue quotas`,
		`yunikorn ignores the settings of "a, c" (no such queue, sorry)`,
		"guessed: 5 % of the GPU-hours",
	}
	want := []Notice{
		{KindGuessed, "guessed: 5 % of the GPU-hours", nil},
		{KindNotImported, "not imported: reservations", nil},
		{KindNotModelled, "not modelled: a gate that ignores taints", nil},
		{KindIgnored, "coscheduling and per-pod ignore queue quotas", []string{"coscheduling", "per-pod"}},
		{KindIgnored, "coscheduling, my volcano and per-pod ignore waitForPodsReady", []string{"coscheduling", "my volcano", "per-pod"}},
		{KindIgnored, "coscheduling ignores preemption by priority", []string{"coscheduling"}},
		{KindIgnored, `my volcano ignores the settings of "a, b" (no such queue, sorry)`, []string{"my volcano"}},
		{KindIgnored, `yunikorn ignores the settings of "a, c" (no such queue, sorry)`, []string{"yunikorn"}},
	}
	got := Of(assumptions, warnings)
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q\nwant %q", got, want)
	}
	for i, n := range got {
		if n.FailsStrict() != (i == 2) {
			t.Errorf("%s: FailsStrict is %v", n.Text, n.FailsStrict())
		}
	}
	if rest := Without(warnings); !slices.Equal(rest, warnings[1:2]) {
		t.Errorf("other sentences: %q", rest)
	}
}

func TestPoliciesThatIgnoreTheSameShareASentence(t *testing.T) {
	got := Texts(Of([]string{PolicyIgnores("a", []string{"x", "y"}), PolicyIgnores("b", []string{"y", "x"})}))
	if want := []string{"a and b ignore x, y"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
