package kubescheduler

import "testing"

// The version sets the defaults of backoff and balance.
func TestKubernetesVersions(t *testing.T) {
	for _, c := range []struct {
		params          map[string]string
		early, compared bool
	}{
		{nil, true, false},
		{map[string]string{"kubernetes": "1.32"}, false, false},
		{map[string]string{"kubernetes": "1.34"}, true, false},
		{map[string]string{"kubernetes": "1.35"}, true, false},
		{map[string]string{"kubernetes": "1.36"}, true, true},
		{map[string]string{"kubernetes": "1.37"}, true, true},
		{map[string]string{"kubernetes": "1.36", "balance": "outcome"}, true, false},
		{map[string]string{"kubernetes": "1.32", "backoff": "early", "balance": "change"}, true, true},
		{map[string]string{"backoff": "late"}, false, false},
	} {
		k := NewPolicy("per-pod", c.params).Binder.(*binder)
		if k.LateBackoff == c.early || k.Profile.Balanced.Compared != c.compared {
			t.Errorf("%v: early %v, compared %v", c.params, !k.LateBackoff, k.Profile.Balanced.Compared)
		}
	}
}
