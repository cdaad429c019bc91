package notice

// The codes of the notes on a site that preempts.
const (
	PreemptedAttempts Code = "preempted-attempts" // they are no part of a job's work
	SeemsResumed      Code = "seems-resumed"      // some job completed in less time than it had run before
	LacksAttempts     Code = "lacks-attempts"     // the log has only the last run of each job
	LacksPreemption   Code = "lacks-preemption"   // the log has preemptions, and the replay has none
)

// SitePreemption is the stored name of the setting by which jobs evict those of a lower priority.
const SitePreemption = "the site's preemption"
