package all_test

import (
	"testing"

	"github.com/gangplan/gangplan/internal/model/hardware"
)

// Two jobs of 4 GPUs run at once only if the limit of their queue covers both.
func TestTheLimitsOfAQueueFollowTheCluster(t *testing.T) {
	for name, c := range map[string]struct {
		limit  string
		growth *hardware.LimitGrowth
		second int64 // start
	}{
		"as stated":         {"4", nil, 100},
		"a larger cluster":  {"4", &hardware.LimitGrowth{Factor: 2}, 0},
		"another GPU model": {"4", &hardware.LimitGrowth{Factor: 2, ByQueue: map[string]float64{"q": 1}}, 100},
		"a smaller cluster": {"8", &hardware.LimitGrowth{Factor: 0.5}, 0},
	} {
		for policy, queues := range map[string]string{"volcano": "q(capability.gpu=" + c.limit + ")", "yunikorn": "root.q(max.gpu=" + c.limit + ")"} {
			t.Run(name+"/"+policy, func(t *testing.T) {
				cfg := cluster(t, 1, 8, job(0, 100, 4), job(0, 100, 4))
				hardware.Of(cfg).LimitGrowth = c.growth
				run(t, cfg, policy, params{"queues": queues}).wantStarts(t, 0, c.second)
			})
		}
	}
}
