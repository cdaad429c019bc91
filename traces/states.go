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

// A rowState is what the cell of a state means.
type rowState struct {
	phase   phase
	outcome outcome
}

// phase returns that of the current row.
func (r *reading) phase() phase { return r.state().phase }

func (r *reading) state() rowState {
	state := r.cell(roleState)
	meaning, isKnown := r.states[state]
	if isKnown || state == "" {
		return meaning
	}

	key := tableread.Key(state)
	meaning.outcome = outcomesOfTable[key]
	switch {
	case waitingState.MatchString(key):
		meaning.phase = phaseWaiting
	case runningState.MatchString(key):
		meaning.phase = phaseRunning
	case endedState.MatchString(key):
		meaning.phase = phaseEnded
	}
	const mostStates = 1 << 12 // "CANCELLED by 1001" differs by user
	if len(r.states) < mostStates {
		r.states[strings.Clone(state)] = meaning
	}
	return meaning
}
