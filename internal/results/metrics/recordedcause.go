package metrics

// A RecordedCause is one for which the jobs of a log waited although the cluster had GPUs for them.
type RecordedCause string

// The causes, with the names that they have in an audit.
const (
	WaitedForLimits  RecordedCause = "limits"
	WaitedForOutages RecordedCause = "outages"
	WaitedWithRoom   RecordedCause = "held"
)

var recordedCauses = map[RecordedCause]struct{ words, remedy string }{
	WaitedForLimits:  {"for quota or another limit", "check the limits of users and queues"},
	WaitedForOutages: {"for outages", "look at maintenance and outages"},
	WaitedWithRoom:   {"while GPUs were free", "look for limits, reservations or drained nodes"},
}

// Words follow "waiting".
func (c RecordedCause) Words() string { return recordedCauses[c].words }

// Remedy is an imperative clause.
func (c RecordedCause) Remedy() string { return recordedCauses[c].remedy }
