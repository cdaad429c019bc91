package figure

import "testing"

func TestALogarithmicAxisSaysSoOnce(t *testing.T) {
	for _, c := range []struct {
		axis Axis
		want string
	}{
		{Axis{Label: "wait", Scale: Seconds}, "wait"},
		{Axis{Label: "wait", Scale: LogSeconds}, "wait, log scale"},
		{Axis{Label: "GPUs (log scale)", Scale: Log}, "GPUs (log scale)"},
		{Axis{Scale: Log}, "log scale"},
	} {
		if got := c.axis.fullLabel(); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}
