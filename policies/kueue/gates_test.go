package kueue

import (
	"reflect"
	"testing"
)

// Every gate changes the Admitter, and its last value wins.
func TestEveryGateSwitches(t *testing.T) {
	admitter := func(gates string) *admitter {
		return NewPolicy("gang-topology", map[string]string{"gates": gates}).Admitter.(*admitter)
	}
	for _, name := range GateNames() {
		on, off := admitter(name+"=true"), admitter(name+"=false")
		if reflect.DeepEqual(on.rules, off.rules) && on.partial == off.partial && on.flushNow == off.flushNow && on.checksNodes == off.checksNodes && on.wakeAll == off.wakeAll &&
			on.keepsExiting == off.keepsExiting && on.replacementWaits == off.replacementWaits &&
			reflect.DeepEqual(on.placer.preset, off.placer.preset) {
			t.Errorf("%s switches nothing", name)
		}
		if again := admitter(name + "=true," + name + "=false"); !reflect.DeepEqual(again.rules, off.rules) {
			t.Errorf("%s: the last word does not count", name)
		}
	}
}
