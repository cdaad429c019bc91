package advise

import (
	"errors"
	"slices"
	"time"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
)

// An option is today's setup with a set of levers.
type option struct {
	*levers.Setup
	levers []string // with their prerequisites, in the order of Names
	steps  []*step  // that make them

	packsWithKueue bool // it installs Kueue for pods that kube-scheduler spreads, and that could be packed

	once, replayed *trial        // nil until it has had its first replay, and the later ones
	reached        time.Duration // the highest ceiling at which its first replay has stopped, or 0
	runs           int           // that it has taken from the budget
	from           *option       // the current setup when it first ran
	objection      metrics.DeclineReason
	loopRemedy     *metrics.LoopRemedy // see search.loopRemedyOf
}

func (o *option) has(lever string) bool { return slices.Contains(o.levers, lever) }

// oneLightLeverFrom returns those of oneLeverFrom that gain no heavy lever.
func (s *search) oneLightLeverFrom(o *option) []*option {
	return lists.Filter(s.oneLeverFrom(o), func(near *option) bool { return !slices.ContainsFunc(near.leversBeyond(o), isHeavy) })
}

// oneLeverFrom returns the setups with one lever more or less.
func (s *search) oneLeverFrom(o *option) (near []*option) {
	for _, lever := range s.switchable(o) {
		near = append(near, s.switched(o, lever))
	}
	return possible(near)
}

// twoLeversFrom returns the setups with two levers more or less, or with one in place of another.
func (s *search) twoLeversFrom(o *option) (near []*option) {
	names := s.switchable(o)
	for i, first := range names {
		for _, second := range names[i+1:] {
			near = append(near, s.switched(o, first, second))
		}
	}
	return possible(near)
}

// possible returns each setup once, and none that has both a shorter and a longer timeout. It also leaves out packing beside a
// first Kueue, which chooses the nodes itself.
func possible(all []*option) []*option {
	return lists.Filter(lists.Distinct(all), func(o *option) bool {
		return !(o.has("timeout") && o.has("longer-timeout")) && !(o.has(levers.Packing) && o.FirstKueue != nil)
	})
}

func (s *search) switchable(o *option) []string {
	return lists.Filter(levers.Names(), func(lever string) bool {
		return lever != levers.NativeGangs && (o.has(lever) || s.canAdd(o, lever)) // see nativegangs.go
	})
}

func (s *search) canAdd(o *option, lever string) bool {
	return !o.has(lever) && s.switched(o, lever).has(lever)
}

// switched returns a setup without those of some levers that it has, and with the others.
func (s *search) switched(from *option, names ...string) *option {
	return s.optionOf(lists.Filter(levers.Names(), func(lever string) bool { return from.has(lever) != slices.Contains(names, lever) }))
}

// optionOf returns the setup with those of some levers that apply. It always begins at today's setup and keeps the order
// of Names, so that a set has one meaning although some levers toggle.
func (s *search) optionOf(names []string) *option {
	o := &option{Setup: s.today.Setup}
	for _, lever := range levers.Names() {
		if !slices.Contains(names, lever) {
			continue
		}
		st := s.stepFrom(o.Setup, lever)
		if st == nil {
			continue
		}

		isUnlisted := func(needed string) bool { return !slices.Contains(names, needed) }
		if slices.ContainsFunc(st.includes, isUnlisted) { // a prerequisite takes its own place in the order
			return s.optionOf(slices.Concat(names, st.includes))
		}
		o.Setup = st.to
		o.levers = slices.Concat(o.levers, st.includes, []string{lever})
		o.steps = append(o.steps, st)
	}

	if s.options[o.Key] == nil {
		o.packsWithKueue = o.FirstKueue != nil && !o.has(levers.Packing) && s.today.Policy().Placement() == "spreads" && !study.PodsFillNodes(s.today.Config)
		s.options[o.Key] = o
	}
	return s.options[o.Key]
}

// stepFrom returns the step that applies a lever to a setup. It returns nil for a lever that is in place, has no effect or
// is left out, and records why a lever is left out.
func (s *search) stepFrom(from *levers.Setup, lever string) *step {
	key := stepKey{from.Key, lever}
	if st, isKnown := s.steps[key]; isKnown {
		return st
	}

	st, err := s.apply(lever, from)
	reason, isRefused := errors.AsType[levers.Refusal](err)
	switch {
	case isRefused:
		s.leaveOut(lever, string(reason))
	case errors.Is(err, errForbidden):
		s.leaveOut(lever, forbidden)
	case err != nil:
		s.leaveOut(lever, "it cannot be applied: "+err.Error())
	}
	s.steps[key] = st
	return st
}

type stepKey struct{ setup, lever string }

func (s *search) leaveOut(lever, reason string) {
	s.untried = lists.AppendNew(s.untried, Untried{lever, reason})
}
