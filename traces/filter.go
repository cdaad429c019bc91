package traces

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology"
)

// nodeLabel reads a label that a node must have, such as pool=spot.
func nodeLabel(c *context, item string) (topology.Requirement, error) {
	key, value, err := c.label(item, "pool=spot")
	return topology.Requirement{Key: key, Operator: topology.In, Values: []string{value}}, err
}

func nodeLabelText(r topology.Requirement) string { return r.Key + "=" + strings.Join(r.Values, ",") }

// everyTaint is the wildcard toleration key.
const everyTaint = "*"

// toleration parses KEY=VALUE, KEY (any value) or * (any key), each with an optional :EFFECT.
func toleration(c *context, item string) (t topology.Toleration, err error) {
	rest, effect, hasEffect := strings.Cut(item, ":")
	key, value, hasValue := strings.Cut(rest, "=")
	if key == "" || hasEffect && effect == "" || key == everyTaint && hasValue {
		return t, fmt.Errorf("%s is not a toleration: expected KEY=VALUE:EFFECT, KEY:EFFECT, KEY or *", decode.Quote(item))
	}
	if hasEffect && effect != "NoSchedule" && effect != "NoExecute" && effect != "PreferNoSchedule" {
		return t, fmt.Errorf("%s: expected the effect NoSchedule, NoExecute or PreferNoSchedule", decode.Quote(item))
	}
	t = topology.Toleration{Effect: effect, Exists: !hasValue}
	if key != everyTaint {
		t.Key, err = c.intern(key)
	}
	if err == nil {
		t.Value, err = c.intern(value)
	}
	return t, err
}

func tolerationText(t topology.Toleration) string {
	item := cmp.Or(t.Key, everyTaint)
	if !t.Exists {
		item += "=" + t.Value
	}
	if t.Effect != "" {
		item += ":" + t.Effect
	}
	return item
}
