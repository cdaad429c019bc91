package tas

import (
	"slices"

	"github.com/gangplan/gangplan/topology"
)

// Filter holds a PodSet's node constraints. Only the required terms of Affinity apply.
type Filter struct {
	Tolerations []topology.Toleration
	Selector    []topology.Requirement
	Affinity    topology.NodeAffinity
}

// Verdict is the result of a Filter for one node.
type Verdict uint16

// The verdicts. Tainted+i denotes the i-th distinct untolerated taint.
const (
	Accepted Verdict = iota
	NotSelected
	NotAffine
	Tainted
)

// Verdicts holds the results of a Filter for all nodes.
type Verdicts struct {
	of     []Verdict
	Skip   []bool // true for rejected nodes, for Leaves.Fill
	taints []string
}

// Apply filters every node by taints, then by selector, then by affinity.
func (f *Filter) Apply(c *topology.Cluster) *Verdicts {
	v := &Verdicts{of: make([]Verdict, len(c.Nodes)), Skip: make([]bool, len(c.Nodes))}
	for i := range c.Nodes {
		n := &c.Nodes[i]
		switch taint := topology.Untolerated(n.Taints, f.Tolerations); {
		case taint != nil:
			v.of[i] = Tainted + v.taint(taint)
		case !topology.MatchAll(f.Selector, n.Labels):
			v.of[i] = NotSelected
		case !f.Affinity.Allows(n.Labels):
			v.of[i] = NotAffine
		}
		v.Skip[i] = v.of[i] != Accepted
	}
	return v
}

// taint numbers a taint by its text.
func (v *Verdicts) taint(t *topology.Taint) Verdict {
	text := t.Key
	if t.Value != "" {
		text += "=" + t.Value
	}
	text += ":" + t.Effect
	i := slices.Index(v.taints, text)
	if i < 0 {
		i = len(v.taints)
		v.taints = append(v.taints, text)
	}
	return Verdict(i)
}
