package admission

import "testing"

func TestAHeadThatLacksQuotaIsRefusedByItsCycle(t *testing.T) {
	var checked int
	for seed := range uint64(400) {
		k, cycle := changingCycles(seed, true)
		cycle() // some workloads now have flavors left to try
		for _, w := range k.waiting() {
			if !k.lacksQuota(w) {
				continue
			}
			checked++
			e := k.Cycle([]int32{w})[0]
			isInadmissible := e.Status == Waiting && e.Requeue == Generic && !k.Pending(w)
			if !isInadmissible || e.LacksPlace() {
				t.Fatalf("seed %d: the entry is %+v", seed, e)
			}
		}
	}
	if checked < 100 {
		t.Errorf("%d heads lacked quota: too few to prove anything", checked)
	}
}
