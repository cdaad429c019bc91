package advise

import (
	"cmp"
	"errors"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// A step is a candidate, with those that it needs, applied to a setup.
type step struct {
	name     string
	includes []string       // the needed candidates that were not in place
	edits    []*levers.Edit // the candidate's own is the last
	to       *levers.Setup
}

// errForbidden says that a step needs a candidate that the user has forbidden.
var errForbidden = errors.New("forbidden")

// apply returns the step that makes a candidate on a setup, or nil if the candidate does not apply there. The error is
// errForbidden, a refusal, or that of the changed scenario.
func (q *Question) apply(name string, from *levers.Setup) (*step, error) {
	c := levers.LookUp(name, from.Policy().Root())
	if c == nil || from.WaitsForKueue(name) {
		return nil, nil
	}
	st := &step{name: name, to: from}
	for _, part := range append(slices.Clone(c.Needs), name) {
		e := levers.LookUp(part, st.to.Policy().Root()).Edit(st.to)
		switch {
		case e == nil && part == name:
			return nil, nil
		case e == nil:
			continue
		case part == "borrowing" && from.Assumptions.Has(notice.GuessedQuotas):
			return nil, nil // it would only lift a guess, so the answer asks whether the site has these limits
		case e.Refusal != "" && part != name: // the answer gives the reason for the needed candidate itself
			return nil, nil
		case e.Refusal != "" && slices.Contains(q.Forbid, name):
			return nil, errForbidden
		case e.Refusal != "":
			return nil, e.Refusal
		case e.Action == levers.TurnOnFairShare && q.hasFairShare && !slices.Contains(q.Forbid, name):
			return nil, fairShareSeemsOn
		case part != name:
			st.includes = append(st.includes, part)
		}
		var err error
		st.to, err = st.to.With(q.resolve, e.Sets)
		if err != nil {
			return nil, err
		}
		st.to.FirstKueue = cmp.Or(e.FirstKueue, st.to.FirstKueue)
		st.edits = append(st.edits, e)
	}
	addsLevels := name == levers.Locality && st.to.FirstKueue != nil // all that is left of topology, since a first Kueue has a Topology of hosts
	isForbidden := func(f string) bool {
		return f == name || slices.Contains(st.includes, f) || f == levers.Topology && addsLevels
	}
	if slices.ContainsFunc(q.Forbid, isForbidden) {
		return nil, errForbidden
	}
	if err := refuseHalt(from, st.to); err != nil {
		return nil, err
	}
	return st, nil
}
