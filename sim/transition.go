package sim

// TransitionKind identifies a state change.
type TransitionKind uint8

// The kinds. Their numbers are part of the digest.
const (
	Submit     TransitionKind = 1
	Admit      TransitionKind = 2
	Bind       TransitionKind = 3
	Ready      TransitionKind = 4
	Barrier    TransitionKind = 5
	Evict      TransitionKind = 6
	Requeue    TransitionKind = 7
	Deactivate TransitionKind = 8
	Finish     TransitionKind = 9
	Fail       TransitionKind = 10
	Verdict    TransitionKind = 11
	Release    TransitionKind = 12 // a held job becomes eligible
	Cancel     TransitionKind = 13
)

var transitionNames = [...]string{"", "submit", "admit", "bind", "ready", "barrier", "evict",
	"requeue", "deactivate", "finish", "fail", "verdict", "release", "cancel"}

// String returns the transition's name.
func (k TransitionKind) String() string {
	if int(k) < len(transitionNames) {
		return transitionNames[k]
	}
	return "unknown"
}

// Transition is one change of state. Job is the position in the sorted trace; Rank the
// pod's rank or -1; Place the node of a pod, the queue of a job, or -1; Count the pods,
// or the kind of a verdict. Why is for explanations and no part of the digest.
type Transition struct {
	Time  int64
	Kind  TransitionKind
	Job   int32
	Rank  int32
	Place int32
	Count int32
	Why   Why
}

// Same reports whether two transitions are the same to the digest.
func (t Transition) Same(o Transition) bool {
	t.Why, o.Why = 0, 0
	return t == o
}

// Why is the Cause of an Evict, Fail or Deactivate, or the Reason of the last claim before an Admit
// or Bind. It is 0 if the job claimed no free GPUs.
type Why uint8

// firstCause separates reasons, which are lower, from causes.
const firstCause Why = 32

func (c Cause) why() Why { return firstCause + Why(c) }

// WhyNamed is the inverse of String; it returns 0 for an unknown name.
func WhyNamed(name string) Why {
	for w := range firstCause + Why(NumCauses) {
		if w.String() == name {
			return w
		}
	}
	return 0
}

// String returns the name of the reason or the cause, "" if there is none.
func (w Why) String() string {
	switch {
	case w >= firstCause && w < firstCause+Why(NumCauses):
		return causeNames[w-firstCause]
	case int(w) < len(reasonNames):
		return reasonNames[w]
	}
	return ""
}

// Recorder gets every transition as it happens.
type Recorder interface {
	Record(t Transition)
}

// Transitions is a Recorder that keeps everything.
type Transitions []Transition

// Record appends t.
func (ts *Transitions) Record(t Transition) { *ts = append(*ts, t) }

// Digest is 64-bit FNV-1a over transitions, each six little-endian int64.
type Digest uint64

// NewDigest is the digest of no transition: FNV's offset basis.
const NewDigest Digest = 14695981039346656037

const fnvPrime = 1099511628211

// fnvPrimes are the powers of FNV's prime: a zero byte only multiplies, so the zeroes at
// the end of a small word are one multiplication.
var fnvPrimes = func() (p [9]Digest) {
	p[0] = 1
	for i := 1; i < len(p); i++ {
		p[i] = p[i-1] * fnvPrime
	}
	return p
}()

// fnvMinusOne is what the frequent word -1 adds beside eight multiplications. An XOR changes only
// the low byte, whose course depends on nothing else.
var fnvMinusOne = func() (table [256]Digest) {
	for low := range Digest(256) {
		d := low
		for range 8 {
			d = (d ^ 0xff) * fnvPrimes[1]
		}
		table[low] = d - low*fnvPrimes[8]
	}
	return table
}()

// Add returns the digest with one transition more.
func (d Digest) Add(t Transition) Digest {
	words := [6]int64{t.Time, int64(t.Kind), int64(t.Job), int64(t.Rank), int64(t.Place), int64(t.Count)}
	for _, w := range words {
		if w == -1 {
			d = d*fnvPrimes[8] + fnvMinusOne[byte(d)]
			continue
		}
		rest, left := uint64(w), 8
		for ; rest > 0xff; rest >>= 8 {
			d = (d ^ Digest(rest&0xff)) * fnvPrime
			left--
		}
		d = (d ^ Digest(rest)) * fnvPrimes[left]
	}
	return d
}

// VerdictKind says how a run, or a job in it, went wrong.
type VerdictKind uint8

// The verdicts. Their numbers are part of the digest.
const (
	Deadlock   VerdictKind = 1
	Livelock   VerdictKind = 2
	Starvation VerdictKind = 3
	NeverFits  VerdictKind = 4
)

var verdictNames = [...]string{"", "deadlock", "livelock", "starvation", "never_fits"}

// String returns the verdict's name in summary.json.
func (k VerdictKind) String() string { return verdictNames[k] }

// Finding is one verdict: what, when, and which jobs, by position in the sorted trace.
type Finding struct {
	Kind   VerdictKind
	Time   int64
	Jobs   []int32
	Detail string
}

// Cause says why a job was evicted.
type Cause uint8

// The causes, in the order of the metrics evictions.<cause>.
const (
	CausePodsReady Cause = iota
	CausePreempted
	CauseNode
	CauseFailure
	CauseDeadline
	CauseNotice
	CauseDeactivated
	NumCauses
)

var causeNames = [NumCauses]string{"pods_ready", "preempted", "node", "failure", "deadline", "notice", "deactivated"}

// String returns the cause's name in the metrics.
func (c Cause) String() string { return causeNames[c] }
