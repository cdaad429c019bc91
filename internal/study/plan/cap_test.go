package plan

import (
	"strings"
	"testing"
)

func TestAPlanUnderACapHasBothWorkDelays(t *testing.T) {
	p := planOf(t, expectedWork+"maxTime: 2h")
	if p.Cap == nil || p.Cap.Nodes != *p.Nodes.AsIs || *p.Cap.WithSeconds <= *p.Cap.WithoutSeconds {
		t.Fatalf("cap = %+v, want a longer work delay with it, on the %d nodes to buy", p.Cap, *p.Nodes.AsIs)
	}
	if brief := briefOf(t, p); !strings.Contains(brief, "with the cap") {
		t.Errorf("the brief lacks the work delays: %s", brief)
	}
}
