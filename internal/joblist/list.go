package joblist

import (
	"iter"
	"strings"

	"github.com/gangplan/gangplan/workloads"
)

// List is a sequence of jobs. It is safe for concurrent use except during Edit.
type List struct {
	pages []page
	size  int
	templates
}

const pageJobs = 256

type page struct {
	entries []entry
	ids     string // concatenated
}

// entry holds the fields of a job that its template lacks.
type entry struct {
	row, submit, duration int64
	recordedWait          workloads.Delay
	template              int32
	idEnd                 uint32
}

// Collect copies the jobs of a sequence, which may reuse the job that it yields.
func Collect(jobs iter.Seq[*workloads.Job]) *List {
	l := &List{}
	l.fill(jobs)
	return l
}

// Of takes over a slice of jobs, which the caller must no longer use. If most of them are unlike all
// others, the slice itself holds the templates.
func Of(jobs []workloads.Job) *List {
	l := &List{templates: templates{inPlace: true}}
	l.fill(func(yield func(*workloads.Job) bool) {
		for i := 0; i < len(jobs) && yield(&jobs[i]); i++ {
		}
	})
	if l.inPlace = false; len(l.all) <= len(jobs)/2 {
		for i, t := range l.all {
			l.all[i] = new(*t)
		}
	}
	return l
}

func (l *List) fill(jobs iter.Seq[*workloads.Job]) {
	var ids strings.Builder
	for j := range jobs {
		if l.size%pageJobs == 0 {
			l.pages = append(l.pages, page{entries: make([]entry, 0, pageJobs)})
			room := ids.Len()
			ids.Reset()
			ids.Grow(room)
		}
		ids.WriteString(j.ID)
		p, e := &l.pages[len(l.pages)-1], entry{j.Row, j.Submit, j.Duration, j.RecordedWait, 0, uint32(ids.Len())}
		e.template = l.intern(j)
		p.entries, p.ids = append(p.entries, e), ids.String()
		l.size++
	}
}

func (l *List) entry(i int) *entry { return &l.pages[uint(i)/pageJobs].entries[uint(i)%pageJobs] }

// Len returns the number of jobs.
func (l *List) Len() int { return l.size }

// Template returns job i with a zero ID, Row, Submit, Duration and RecordedWait. It is shared.
func (l *List) Template(i int) *workloads.Job { return l.all[l.entry(i).template] }

// Times returns the Submit and the Duration of job i, in ns.
func (l *List) Times(i int) (submit, duration int64) {
	e := l.entry(i)
	return e.submit, e.duration
}

// Job returns job i, whose slices and maps are shared.
func (l *List) Job(i int) (j workloads.Job) {
	l.read(i, &j)
	return j
}

func (l *List) read(i int, j *workloads.Job) {
	e, from := l.entry(i), uint32(0)
	if i%pageJobs > 0 {
		from = l.entry(i - 1).idEnd
	}
	*j = *l.all[e.template]
	j.ID, j.Row, j.Submit = l.pages[i/pageJobs].ids[from:e.idEnd], e.row, e.submit
	j.Duration, j.RecordedWait = e.duration, e.recordedWait
}

// All yields a copy of each job, which is valid until the next.
func (l *List) All() iter.Seq2[int, *workloads.Job] {
	return func(yield func(int, *workloads.Job) bool) {
		var j workloads.Job
		for i := range l.size {
			if l.read(i, &j); !yield(i, &j) {
				return
			}
		}
	}
}

// Edit is All, but keeps what the caller changes, except in the ID.
func (l *List) Edit() iter.Seq2[int, *workloads.Job] {
	return func(yield func(int, *workloads.Job) bool) {
		became := make([]int32, len(l.all)) // jobs with one template mostly change alike
		for i, j := range l.All() {
			more, e := yield(i, j), l.entry(i)
			if !sameTemplate(l.all[became[e.template]], j) {
				became[e.template] = l.intern(j)
			}
			if *e = (entry{j.Row, j.Submit, j.Duration, j.RecordedWait, became[e.template], e.idEnd}); !more {
				return
			}
		}
	}
}
