package slurm

import "regexp"

// EventKind says what a row of sacctmgr show event means for its node.
type EventKind int

// The kinds of event.
const (
	Outage      EventKind = iota // the whole node is down
	Drain                        // the node takes no further jobs, and those that it has go on
	PowerSaving                  // the node is switched off until a job needs it
	Future                       // the node does not exist yet
	Degraded                     // from 26.11: some GPUs, cores or memory are drained, and the node runs jobs on the rest
)

// stateWith matches a state of Slurm that has one of some flags. It does not match an operator's own words in a table of
// failures, such as "Power supply failed".
func stateWith(flags string) *regexp.Regexp {
	const others = `[A-Z_*~#%!]+`
	return regexp.MustCompile(`^(` + others + `\+)*(` + flags + `)[*~#%!]?(\+` + others + `)*$`)
}

var (
	downState       = stateWith(`(?i:down|fail|failg|failing)`)
	drainState      = stateWith(`(?i:drain|drained|draining|drng)`)
	powerState      = stateWith(`POWER|(?i:power(ed|ing)?_(down|up|save))`)
	shortPowerState = regexp.MustCompile(`^[A-Za-z_+*]+~$`)
	futureState     = stateWith(`FUTR|(?i:future)`)
	degradedState   = stateWith(`DEG|DEGRADED`)
)

// KindOfEvent returns the kind of an event by its state. A node that is down or drained is that whatever its other
// flags. A state that Slurm does not know is an outage.
func KindOfEvent(state string) EventKind {
	switch {
	case downState.MatchString(state):
		return Outage
	case drainState.MatchString(state):
		return Drain
	case powerState.MatchString(state), shortPowerState.MatchString(state):
		return PowerSaving
	case futureState.MatchString(state):
		return Future
	case degradedState.MatchString(state):
		return Degraded
	}
	return Outage
}
