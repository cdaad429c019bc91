package scenario

import (
	"iter"

	"github.com/gangplan/gangplan/workloads"
)

// jobStore holds jobs while they are resolved: a jobSlice, or a joblist.List for generated jobs,
// which never exist as a slice. A job that either yields is valid until the next.
type jobStore interface {
	Len() int
	Job(i int) workloads.Job
	All() iter.Seq2[int, *workloads.Job]
	// Edit is All for a caller that changes the jobs.
	Edit() iter.Seq2[int, *workloads.Job]
}

type jobSlice []workloads.Job

func (s jobSlice) Len() int                             { return len(s) }
func (s jobSlice) Job(i int) workloads.Job              { return s[i] }
func (s jobSlice) Edit() iter.Seq2[int, *workloads.Job] { return s.All() }

func (s jobSlice) All() iter.Seq2[int, *workloads.Job] {
	return func(yield func(int, *workloads.Job) bool) {
		for i := 0; i < len(s) && yield(i, &s[i]); i++ {
		}
	}
}

// transform applies a function of the package workloads that treats each job of a slice separately.
// It stops, and returns false, once f does.
func transform(jobs jobStore, f func([]workloads.Job) bool) bool {
	if all, ok := jobs.(jobSlice); ok {
		return f(all)
	}
	one := make([]workloads.Job, 1)
	for _, j := range jobs.Edit() {
		one[0] = *j
		if !f(one) {
			return false
		}
		*j = one[0]
	}
	return true
}
