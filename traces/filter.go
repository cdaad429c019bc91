package traces

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology"
)

// setNodeSelector reads labels that a node must have, as in pool=spot|gen=h100.
func setNodeSelector(c *context, p *podSet, s string) error {
	p.NodeSelector = nil
	return c.eachLabel(s, "pool=spot", func(key, value string) {
		p.NodeSelector = append(p.NodeSelector, topology.Requirement{Key: key, Operator: topology.In, Values: []string{value}})
	})
}

func getNodeSelector(p *podSet) string {
	var parts []string
	for _, r := range p.NodeSelector {
		parts = append(parts, r.Key+"="+strings.Join(r.Values, ","))
	}
	return strings.Join(parts, "|")
}

// everyTaint is the wildcard toleration key.
const everyTaint = "*"

// setTolerations parses KEY=VALUE, KEY (any value) or * (any key), each with an optional :EFFECT.
func setTolerations(c *context, p *podSet, s string) error {
	p.Tolerations = nil
	for part := range strings.SplitSeq(s, "|") {
		rest, effect, hasEffect := strings.Cut(part, ":")
		key, value, hasValue := strings.Cut(rest, "=")
		if key == "" || hasEffect && effect == "" || key == everyTaint && hasValue {
			return fmt.Errorf("%s is not a toleration: expected KEY=VALUE:EFFECT, KEY:EFFECT, KEY or *", decode.Quote(part))
		}
		if hasEffect && effect != "NoSchedule" && effect != "NoExecute" && effect != "PreferNoSchedule" {
			return fmt.Errorf("%s: expected the effect NoSchedule, NoExecute or PreferNoSchedule", decode.Quote(part))
		}
		t := topology.Toleration{Effect: effect, Exists: !hasValue}
		var err error
		if key != everyTaint {
			t.Key, err = c.intern(key)
		}
		if err == nil {
			t.Value, err = c.intern(value)
		}
		if err != nil {
			return err
		}
		p.Tolerations = append(p.Tolerations, t)
	}
	return nil
}

func getTolerations(p *podSet) string {
	var parts []string
	for _, t := range p.Tolerations {
		part := cmp.Or(t.Key, everyTaint)
		if !t.Exists {
			part += "=" + t.Value
		}
		if t.Effect != "" {
			part += ":" + t.Effect
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "|")
}
