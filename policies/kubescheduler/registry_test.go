package kubescheduler_test

import (
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/kubescheduler"
	"github.com/gangplan/gangplan/sim"
)

func init() {
	kubescheduler.NewPolicy = func(name string, params map[string]string) sim.Policy {
		d, _ := policies.Lookup(name)
		return d.New(params)
	}
}
