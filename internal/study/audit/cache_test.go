package audit

import (
	"reflect"
	"testing"
)

func TestACacheRepeatsOnlyTheAuditOfAnEqualLog(t *testing.T) {
	limited := func() Log { return logOf(jobOf("a", 4, 0, 0, 2), jobOf("a", 4, 0, 2, 4), jobOf("a", 4, 0, 4, 6)) }
	var cache Cache
	first := cache.Of(limited())
	first.Detail.Limit.GPUs, first.EvidentLimits[0].User = 0, ""
	if again := cache.Of(limited()); again.Waiting != first.Waiting || !reflect.DeepEqual(again, Of(limited())) {
		t.Errorf("the second audit is new, or has the changes to the first: %+v", again.Summary)
	}

	smaller, later := limited(), limited()
	smaller.GPUs = 4000
	later.Jobs[2].Start += hour
	for _, log := range []Log{smaller, limited(), later} {
		if !reflect.DeepEqual(cache.Of(log), Of(log)) {
			t.Errorf("%+v has the audit of another log", log)
		}
	}
}
