package notice

import (
	"strings"
)

// The codes of the notes on a site that preempts.
const (
	PreemptedAttempts   Code = "preempted-attempts"   // they are no part of a job's work
	SeemsResumed        Code = "seems-resumed"        // some job completed in less time than it had run before
	LacksAttempts       Code = "lacks-attempts"       // the log has only the last run of each job
	LacksPreemption     Code = "lacks-preemption"     // the log has preemptions, and the replay has none
	VictimOrder         Code = "victim-order"         // the replay discards far more work than the log, and no order of the victims is stated
	UntestedCheckpoints Code = "untested-checkpoints" // a what-if on checkpoints meets LacksAttempts or LacksPreemption; it begins the headline
)

// SitePreemption is the stored name of the setting by which jobs evict those of a lower priority.
const SitePreemption = "the site's preemption"

// IsQueuePreemption reports whether a setting is the preemption of Kueue's queues, or the rule of Slurm that those stand for.
func (s Setting) IsQueuePreemption() bool {
	return strings.HasPrefix(s.Name, "queue preemption") || s == SiteRule("preemption between queues")
}
