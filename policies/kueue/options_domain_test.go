package kueue

import (
	"strings"
	"testing"
)

func TestADomainHookOfAnotherTypeIsRefused(t *testing.T) {
	_, err := New(Options{Topology: &TopologyOptions{Domain: func() int32 { return -1 }}})
	if err == nil || !strings.Contains(err.Error(), "expected a func(v sim.View") {
		t.Errorf("the error is %v", err)
	}
}
