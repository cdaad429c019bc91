package record

import "testing"

func TestTheWaitsOfTheWorkDecideBetweenTwoFits(t *testing.T) {
	type jobs struct{ count, gpuHours, recorded, inPool, withQuotas float64 }
	for name, c := range map[string]struct {
		jobs []jobs
		want bool
	}{
		"a false backlog of many small jobs": {[]jobs{{100, 100, 7200, 0, 7200}, {2000, 1, 0, 0, 14400}}, true},
		"a false backlog of most work":       {[]jobs{{100, 1, 7200, 0, 7200}, {100, 100, 0, 0, 14400}}, false},
		"the pool delays the wrong jobs":     {[]jobs{{100, 1, 7200, 0, 14400}, {100, 1, 0, 7200, 7200}}, true},
		"the quotas delay the wrong jobs":    {[]jobs{{100, 1, 7200, 0, 0}, {100, 1, 0, 0, 7200}}, false},
		"the quotas change nothing":          {[]jobs{{100, 1, 7200, 600, 600}}, false},
	} {
		var pool, limited Fit
		for _, j := range c.jobs {
			pool.workError.add(Pair{j.recorded, j.inPool}, j.count*j.gpuHours)
			limited.workError.add(Pair{j.recorded, j.withQuotas}, j.count*j.gpuHours)
		}
		if got := limited.DelaysTheSameWork(pool); got != c.want {
			t.Errorf("%s: the quotas stay = %t, want %t", name, got, c.want)
		}
	}
}
