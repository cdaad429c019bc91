package policies

import (
	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/policies/kubescheduler"
	"github.com/gangplan/gangplan/policies/kueue"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// parts says what a policy is made of, and so which settings reach it.
type parts struct {
	kueue      *kueue.Options         // nil if the Admitter is the user's alone
	scheduler  *kubescheduler.Options // likewise for the Binder
	readiness  bool                   // see sim.Policy
	namespaced bool                   // likewise
	gangs      Gangs
}

// parts returns false if the user's code fails. Register or the run reports that, with its line.
func (d *Declaration) parts(given map[string]string) (p parts, ok bool) {
	d, err := d.resolve()
	if err != nil {
		return parts{}, false
	}
	defer func() { ok = recover() == nil && ok }()
	if d.Configure != nil {
		var o Options
		d.Configure(Settings{d, given}, &o)
		return parts{&o.Kueue, &o.Scheduler, !o.Kueue.PassThrough, o.Kueue.PassThrough, o.Gangs}, true
	}
	return partsOf(d.Build(Settings{d, given}))
}

// partsOf resets a policy for a run without jobs. The shipped controllers then put their options into the log of
// the run, even if they are wrapped in a user's own.
func partsOf(policy sim.Policy) (parts, bool) {
	node := topology.Node{Name: "node", Path: []string{"rack"}, GPUModel: "gpu", Allocatable: topology.DefaultAllocatable(8)}
	cluster := must(topology.Build([]string{"rack", "host"}, []topology.Node{node}))
	e, err := sim.New(&sim.Config{Cluster: cluster}, policy, nil)
	if err != nil {
		return parts{}, false
	}
	v, _ := e.Inspect()
	log := extension.LogOf(v)

	p := parts{readiness: policy.Readiness, namespaced: policy.Namespaced}
	if o, isUsed := log.Kueue.(kueue.Options); isUsed {
		p.kueue = &o
	}
	if o, isUsed := log.Scheduler.(kubescheduler.Options); isUsed {
		p.scheduler = &o
	}
	return p, true
}
