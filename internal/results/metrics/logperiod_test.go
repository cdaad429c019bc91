package metrics

import (
	"strings"
	"testing"
)

func TestOnlyALongPeriodLosesTheHoursOfItsBounds(t *testing.T) {
	for to, want := range map[string]string{"208d7h29m32s": "208d", "150d7h": "150d7h"} {
		if got := (&LogPeriod{From: "150d", To: to, Jobs: 9}).JobsInWords(); !strings.HasSuffix(got, " "+want) {
			t.Errorf("the period is %q, want one that ends with %s", got, want)
		}
	}
}
