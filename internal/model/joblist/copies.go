package joblist

// Copies draws the copied jobs of a list anew. With 1.2 times the demand, a fifth of a log's jobs are copied, and which fifth
// that is can change a p95 wait by hours. So each replay has its own.
type Copies struct {
	// Factors names the factors of demand. Two lists can have the same jobs by chance, and other jobs in a later replay.
	Factors string
	// Draw returns the whole list for a later replay, counted from 1. Any number of goroutines may call it.
	Draw func(replay int) *List
}

// CopiesIn returns the Copies of a source of jobs. It returns nil if all replays of that source have the same jobs.
func CopiesIn(source any) *Copies {
	if jobs, isList := source.(*List); isList {
		return jobs.Copies
	}
	return nil
}

// WithCopies returns a list that shares its jobs with l, and has other Copies, which may be nil.
func (l *List) WithCopies(c *Copies) *List {
	other := *l
	other.Copies = c
	return &other
}

func (c *Copies) equal(other *Copies) bool {
	if c == nil || other == nil {
		return c == other
	}
	return c.Factors == other.Factors
}
