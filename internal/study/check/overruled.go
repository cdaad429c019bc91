package check

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
)

// hiddenEdits names the parameters whose edit the runs cannot show, because packing overrules them. Of the policy before
// the change, it takes the overruled values and the parameters with which it ran.
func hiddenEdits(overruled, params map[string]string, now *scenario.PolicyChoice) (names []string) {
	is := now.Declaration.Complete(now.Params)
	for name, stated := range now.Overruled() {
		byDefault := packedDefault(now, name)
		was := cmp.Or(params[name], byDefault)
		statedBefore, wasOverruled := overruled[name]

		// Packing only adds to a list such as Volcano's tiers, so the runs show an edit that changes the packed list.
		runsAsBefore := stated != statedBefore && was == is[name]
		packedByItself := !wasOverruled && was != byDefault
		if runsAsBefore || packedByItself {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// packedDefault returns the value that a parameter has under packing if it is not stated.
func packedDefault(p *scenario.PolicyChoice, name string) string {
	others := maps.Clone(p.Params)
	delete(others, name)
	packed, _ := p.Declaration.Packed(others)
	return p.Declaration.Complete(packed)[name]
}

func hiddenEditsProblem(names []string) string {
	return fmt.Sprintf("the runs cannot show the edit of %s, which packing overrules; remove `packing: true` or the edit", text.List(names))
}

// judgeOverruled fails an edit that packing hides. If the baseline does not say what was overruled, the scenario may
// have had both all along, so the parameters are only named.
func judgeOverruled(g *gate.Policy, base *basePolicy, p *policy) {
	g.Overruled = hiddenEdits(base.Overruled, base.Parameters, &p.PolicyChoice)
	switch {
	case g.Overruled == nil:
	case base.Overruled != nil:
		g.Problem = hiddenEditsProblem(g.Overruled)
	default:
		g.Notes = append(g.Notes, "the runs do not test "+text.List(g.Overruled)+", which `packing: true` overrules")
	}
}

// writeOverruled also writes an empty mapping, which tells a baseline with packing from one without.
func (p *basePolicy) writeOverruled(w *bytes.Buffer) {
	if p.Overruled == nil {
		return
	}
	fmt.Fprintf(w, "  overruled: {")
	for i, name := range slices.Sorted(maps.Keys(p.Overruled)) {
		if i > 0 {
			fmt.Fprintf(w, ", ")
		}
		fmt.Fprintf(w, "%s: %s", name, quoted(p.Overruled[name]))
	}
	fmt.Fprintf(w, "}\n")
}
