package traces

import (
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableread"
)

// phase is what the state of a row says of its job.
type phase uint8

const (
	phaseUnknown phase = iota
	phaseWaiting
	phaseRunning
	phaseEnded
)

// These match the tableread.Key of a state: words, the codes of Slurm, PBS and LSF, and the numbers of Slurm's database.
var (
	waitingState = regexp.MustCompile(`^(pending|queued|waiting|held|pend|pd|q|qw|h)$`)
	runningState = regexp.MustCompile(`^(running|run|r|active|started|executing|inprogress|suspended|completing|unfinished|incomplete|not(finished|completed?|done))$`)
	endedState   = regexp.MustCompile(`complete|finished|succe|fail|cancel|kill|terminated|timed?out|error|abort|crash|preempted|evicted|` +
		`requeued|stopped|deleted|removed|interrupted|expired|exceeded|revoked|outofmem|exit|` +
		`^(done|ended|pass|passed|ok|lost|dead|deadline|resizing|oom|bf|c|ca|cd|dl|f|nf|pr|rq|to|[3-9]|1[01])$`)
)

// phase returns that of the current row.
func (r *reading) phase() phase {
	state := r.cell(roleState)
	p, isKnown := r.phases[state]
	if isKnown || state == "" {
		return p
	}
	switch key := tableread.Key(state); {
	case waitingState.MatchString(key):
		p = phaseWaiting
	case runningState.MatchString(key):
		p = phaseRunning
	case endedState.MatchString(key):
		p = phaseEnded
	}
	const mostStates = 1 << 12 // "CANCELLED by 1001" differs by user
	if len(r.phases) < mostStates {
		r.phases[strings.Clone(state)] = p
	}
	return p
}
