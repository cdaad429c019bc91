package clusters

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
)

var effects = []string{"NoSchedule", "NoExecute", "PreferNoSchedule"}

// TaintsOf converts taints. problem is empty on success.
func TaintsOf(given []file.Taint) (taints []topology.Taint, problem string) {
	for _, t := range given {
		if !slices.Contains(effects, t.Effect) {
			return nil, decode.Quote(t.Effect) + ": expected the effect NoSchedule, NoExecute or PreferNoSchedule" + text.Hint(t.Effect, effects)
		}
		taints = append(taints, topology.Taint(t))
	}
	return taints, ""
}

// TolerationsOf checks and converts the tolerations at p.
func TolerationsOf(p decode.Path, given []file.Toleration, r *stage.Report) (list []topology.Toleration) {
	for i, t := range given {
		at := p.To(i)
		exists := stage.Enum(r, at.To("operator"), t.Operator, []string{"Equal", "Exists"}, false, true)
		switch {
		case t.Effect != "" && !slices.Contains(effects, t.Effect):
			r.Fail(at.To("effect"), "%s: expected NoSchedule, NoExecute or PreferNoSchedule%s", decode.Quote(t.Effect), text.Hint(t.Effect, effects))
		case exists && t.Value != "":
			r.Fail(at.To("value"), "expected none where the operator is Exists")
		case !exists && t.Key == "":
			r.Fail(at.To("key"), "missing: expected the key of a taint, or the operator Exists to tolerate all")
		}
		list = append(list, topology.Toleration{Key: t.Key, Value: t.Value, Effect: t.Effect, Exists: exists})
	}
	return list
}
