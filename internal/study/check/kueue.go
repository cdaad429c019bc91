package check

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/format/upgrade"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
)

// A name such as 0.20, and the default, stand for a later release of Kueue after an upgrade of gangplan. A baseline therefore
// always has the exact release in this parameter.
const kueueParam = "version"

// kueueOf returns the exact release of Kueue under which a policy runs, or "" for another scheduler.
func kueueOf(c *scenario.PolicyChoice) string {
	if c.Declaration.Complete(nil)[kueueParam] != kueueversion.Default().Name {
		return ""
	}
	v, _ := kueueversion.Lookup(c.Declaration.Complete(c.Params)[kueueParam]) // the scenario has checked it
	return v.Exact()
}

// otherKueue names a change of Kueue's release, unless all runs are as in the baseline.
func otherKueue(base *basePolicy, p *policy, digests []gate.Digest) []string {
	was, is := upgrade.KueueOfBaseline(base.Parameters[kueueParam]), kueueOf(&p.PolicyChoice)
	hasChanged := slices.ContainsFunc(digests, func(d gate.Digest) bool { return d.Verdict != gate.OK })
	if base.Policy != p.Name || is == "" || was == is || !hasChanged {
		return nil
	}
	return []string{fmt.Sprintf("the baseline has the rules of Kueue %s, and this run has those of %s", was, is)}
}
