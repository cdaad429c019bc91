package metrics

// An IdleCause has a share of the GPU-hours that are idle while jobs wait.
type IdleCause struct {
	Cause string  `json:"cause"` // words that follow "due to"
	Share float64 `json:"share"`
}

// idleCauses groups the accounts of those hours as a director would.
var idleCauses = []struct {
	words    string
	accounts []string
}{
	{"quotas", []string{"blocked_quota"}},
	{"fragmented nodes", []string{"blocked_shape", "blocked_topology"}},
	{"too few free GPUs", []string{"blocked_insufficient"}},
	{"incomplete gangs", []string{"held"}},
	{"reservations", []string{"blocked_reserved"}},
	{"other causes", []string{"blocked_backoff", "blocked_gate", "blocked_order", "blocked_latency", "blocked_preemption"}},
}

// IdleCausesOf divides those of one run's window. It is nil if there are none.
func IdleCausesOf(values Values) (causes []IdleCause) {
	var all float64
	for _, c := range idleCauses {
		cause := IdleCause{Cause: c.words}
		for _, account := range c.accounts {
			hours, _ := values.Get("window.gpu_hours." + account)
			cause.Share += hours
		}
		all += cause.Share
		if cause.Share > 0 {
			causes = append(causes, cause)
		}
	}

	for i := range causes {
		causes[i].Share /= all
	}
	return causes
}
