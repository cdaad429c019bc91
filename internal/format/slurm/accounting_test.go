package slurm

import "testing"

func TestBillingWeightsFollowTheLog(t *testing.T) {
	for name, c := range map[string]struct {
		lists    []string
		cpu, gpu float64
	}{
		"GPUs alone":         {[]string{"billing=100,cpu=2,gres/gpu=1", "billing=100,cpu=12,gres/gpu=1"}, 0, 100},
		"one shape of job":   {[]string{"billing=100,cpu=4,gres/gpu=1", "billing=200,cpu=8,gres/gpu=2"}, 0, 100},
		"CPUs and GPUs":      {[]string{"billing=8,cpu=8", "billing=36,cpu=4,gres/gpu=2", "billing=28,cpu=12,gres/gpu=1"}, 1, 16},
		"CPUs at two each":   {[]string{"billing=4,cpu=2,gres/gpu=1", "billing=24,cpu=12,gres/gpu=1"}, 2, 0},
		"Slurm's default":    {[]string{"billing=2,cpu=2,gres/gpu=1", "billing=12,cpu=12,gres/gpu=1"}, 0, 0},
		"no billing":         {[]string{"cpu=2,gres/gpu=1"}, 0, 0},
		"an unreadable cell": {[]string{"billing=x,cpu=2,gres/gpu=1"}, 0, 0},
	} {
		var a Accounting
		for _, list := range c.lists {
			tres, err := ParseTRES(list)
			if err != nil {
				t.Fatal(err)
			}
			a.AddCharge(tres)
		}
		if cpu, gpu := a.BillingWeights(); cpu != c.cpu || gpu != c.gpu {
			t.Errorf("%s: a CPU costs %g and a GPU %g, want %g and %g", name, cpu, gpu, c.cpu, c.gpu)
		}
	}
}
