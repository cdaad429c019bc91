package yunikorn

import (
	"github.com/gangplan/gangplan/internal/verify/probe"
	"github.com/gangplan/gangplan/sim"
)

var _ probe.YuniKorn = (*binder)(nil)

func (b *binder) Attach(s probe.Shim) { b.shim = s }

func (b *binder) FireTimer(job int32) {
	if a := *b.apps.At(job); a != nil && a.deadline != sim.Never {
		b.setDeadline(a, b.v.Now())
	}
}

func (b *binder) Application(job int32) probe.Application {
	a := *b.apps.At(job)
	if a == nil {
		return probe.Application{Rejection: b.rejection(job)}
	}
	p := probe.Application{State: "Completing", Timer: a.deadline != sim.Never}
	for _, g := range a.groups {
		p.Pending = append(p.Pending, g.asks)
		if g.asks+g.charged > 0 {
			p.State = "Running"
		}
	}
	if !a.running {
		p.State = "Accepted"
	}
	return p
}
