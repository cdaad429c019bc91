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

// These begin the sentences of the fields of Inferred that concern preemption.
const (
	victimsText         = "jobs are preempted about as often as in the log, if the victims are those of "
	beyondQuotasText    = "preemptible jobs run on idle GPUs and count towards no team's quota, if they are those of "
	lacksPreemptionText = "the site preempts, but the replay does not: "
	discardsMoreText    = "with Slurm's default order of victims, the replay discards "
)

// AssumedPreemptorText is stored with a purchase for a site with tiers and quotas, whose scheduler nobody has named.
const AssumedPreemptorText = "the assumed Slurm does not preempt within a team's quota, so the waits of the tiers can be far off; if you run Kueue, give --policy kueue"
