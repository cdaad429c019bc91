package notice

import (
	"slices"
	"testing"
)

func TestAKnownSettingIsDroppedForItsPolicyAlone(t *testing.T) {
	notes := List{Ignores([]string{"a", "b"}, []Setting{{Name: "quotas"}, SiteRule("QOS")}), {Text: "other"}}
	got := notes.WithoutIgnored(func(policy string, _ Setting) bool { return policy == "a" }).Strings()
	if want := []string{"a ignores Slurm's QOS", "b ignores quotas, Slurm's QOS", "other"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
