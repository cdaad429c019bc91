package traces

import (
	"testing"

	"github.com/gangplan/gangplan/workloads"
)

func TestAnUnlimitedTimeIsNoUnknownOne(t *testing.T) {
	text := func(limit string) string {
		return "JobID|Submit|Start|End|State|Timelimit|AllocTRES\n" +
			"1|2026-05-04T01:00:00|2026-05-04T01:00:00|2026-05-04T02:00:00|COMPLETED|" + limit + "|gres/gpu=8,node=1\n"
	}
	json := func(limit string) string {
		return `{"jobs": [{"job_id": 1, "state": {"current": ["COMPLETED"]}, "tres": {"allocated": [{"type": "gres", "name": "gpu", "count": 8}]},
			"time": {"submission": 1772442000, "start": 1772442000, "end": 1772442300, "elapsed": 300, "limit": ` + limit + `}}]}`
	}
	for log, want := range map[string]int64{
		text("UNLIMITED"):       workloads.Unlimited,
		text("365-00:00:00"):    365 * day,
		text("Partition_Limit"): 0,
		text(""):                0,
		json(`{"set": false, "infinite": true, "number": 0}`): workloads.Unlimited,
		json("4294967295"): workloads.Unlimited,
		json(`{"set": false, "infinite": false, "number": 0}`): 0,
		json("4294967294"): 0,
		json("1440"):       day,
	} {
		if got := mustRead(t, log, "auto").Jobs[0].RequestedTime; got != want {
			t.Errorf("requested time = %d, want %d for\n%s", got, want, log)
		}
	}
}
