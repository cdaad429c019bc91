package extension

// Hook is a function that a user gives to a shipped controller.
type Hook uint8

// The hooks, with the names of their fields.
const (
	QueueOrder Hook = iota
	HoldUntil
	VictimCost
	Domain
	Score
	numHooks
)

// String returns the name of the hook's field.
func (h Hook) String() string {
	return [numHooks]string{"QueueOrder", "HoldUntil", "VictimCost", "Domain", "Score"}[h]
}

// Log belongs to one run.
type Log struct {
	// Kueue and Scheduler are the kueue.Options and kubescheduler.Options of the shipped controllers that take part,
	// also inside a user's controller. Each is nil otherwise.
	Kueue, Scheduler any
	// ExceedsQuota says that a user's Admitter has admitted a job without quota.
	ExceedsQuota bool
	// HasHeld says that HoldUntil has set a job aside.
	HasHeld bool
	// Running is the call of the user's code that has not returned, or the zero value.
	Running Call

	hooks [numHooks]struct {
		code     any
		isCalled bool
	}
	caller Call // the user's controller around the hook that is running
}

// Call is a call of a hook, or the cycle of a controller.
type Call struct {
	Name string // of the hook, or the role of the controller
	Code any    // the function, or the controller
	Job  int32  // that a hook is asked about, or -1
}

// BadResult is the value of a panic over what a user's function has returned outside a run.
type BadResult struct {
	Call Call
	What string
}

func (b *BadResult) Error() string { return b.What }

// LogOf returns the Log of a sim.View. Package sim sets the function.
var LogOf func(view any) *Log

// Set records that the policy has a hook.
func (l *Log) Set(h Hook, code any) { l.hooks[h].code = code }

// Code returns the function of a hook, or nil if the policy has none.
func (l *Log) Code(h Hook) any { return l.hooks[h].code }

// HasHooks reports whether any hook is set.
func (l *Log) HasHooks() bool {
	for h := range numHooks {
		if l.hooks[h].code != nil {
			return true
		}
	}
	return false
}

// Enter precedes the call of a hook. Leave follows it, unless the hook panics.
func (l *Log) Enter(h Hook, job int32) {
	l.hooks[h].isCalled = true
	l.caller = l.Running
	l.Running = Call{h.String(), l.hooks[h].code, job}
}

// Leave ends the call that Enter began.
func (l *Log) Leave() { l.Running = l.caller }

// Uncalled returns the hooks that are set and were never called.
func (l *Log) Uncalled() (hooks []Hook) {
	for h := range numHooks {
		if l.hooks[h].code != nil && !l.hooks[h].isCalled {
			hooks = append(hooks, h)
		}
	}
	return hooks
}
