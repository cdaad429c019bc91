package verify

import (
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

func newPolicy(name string, params map[string]string) sim.Policy {
	d, _ := policies.Lookup(name)
	return d.New(params)
}

// unlimitedConfig is a run on a cluster whose one queue never lacks quota.
func unlimitedConfig(c *topology.Cluster) *sim.Config {
	q := quota.Queue{Name: "default"}
	for r := range q.Covers {
		q.Covers[r], q.Nominal[r] = true, 1<<50
	}
	return &sim.Config{Cluster: c, Queues: []quota.Queue{q}}
}

// runToEnd simulates a configuration. The recorder may be nil.
func runToEnd(cfg *sim.Config, p sim.Policy, recorder sim.Recorder) (*sim.Result, error) {
	e, err := sim.New(cfg, p, recorder)
	if err != nil {
		return nil, err
	}
	return e.Run(), nil
}

// noBinder leaves every pod pending, for recordings of Kueue without a scheduler behind it.
type noBinder struct{}

func (noBinder) Reset(sim.View)                 {}
func (noBinder) Signals([]sim.Signal)           {}
func (noBinder) Cycle(*sim.Tx) bool             { return false }
func (noBinder) NextWake() int64                { return sim.Never }
func (noBinder) Why(sim.View, int32) sim.Reason { return sim.ReasonLatency }
func (noBinder) Undecided() bool                { return true }
