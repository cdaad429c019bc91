package plan

import "testing"

func TestAPlanNamesTheOperatorOfResourceQuotas(t *testing.T) {
	const site = "resourceQuotas: true\nqueues: [{name: q, quota: {gpu: 40}}]\nnotice: {after: 1h, action: suspend}\nreplays: 1\n"
	for policy, want := range map[string]int{"per-pod": 1, "gang": 0} {
		p := planSite(t, mixedLog(t, 1, 0), site+"policies: ["+policy+"]", 0, "p95<=100h")
		if got := p.Opening.Assumed; len(got) != want {
			t.Errorf("%s: assumed %v, want %d clauses", policy, got, want)
		}
	}
}
