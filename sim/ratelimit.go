package sim

// Clients holds the API rate limits of the controllers. A zero Client is unlimited.
type Clients struct {
	JobController Client // creates pods and removes their finalizers
	Kueue         Client // removes scheduling gates
	Scheduler     Client // binds pods
}

// Client may make Burst calls at once and QPS in a second.
type Client struct{ QPS, Burst int64 }

// limiter is a token bucket of a Client, kept as the time at which it is full again.
type limiter struct {
	Client
	full int64
}

// next takes a token for a call due at the given time and returns when the call can be made.
func (l *limiter) next(at int64) int64 {
	if l.QPS <= 0 {
		return at
	}
	token := 1e9 / l.QPS
	l.full = max(l.full, at) + token
	return max(at, l.full-max(1, l.Burst)*token)
}

// all takes n tokens and returns the time of the last call.
func (l *limiter) all(n int32, at int64) int64 {
	if l.QPS <= 0 {
		return at
	}
	last := at
	for range n {
		last = l.next(at)
	}
	return last
}

type limiters struct{ jobs, kueue, scheduler limiter }

func newLimiters(c *Clients) limiters {
	return limiters{limiter{Client: c.JobController}, limiter{Client: c.Kueue}, limiter{Client: c.Scheduler}}
}
