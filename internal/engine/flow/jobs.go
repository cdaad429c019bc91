package flow

// Edge is what one iteration of a job sends from a rank to the next.
type Edge struct {
	Route  []int32
	Bytes  int64
	Weight int64 // 0 means 1
}

// Job is a training job. Each iteration computes and sends on all edges concurrently, and ends when
// both are done. Times are in picoseconds.
type Job struct {
	Start      int64
	Compute    []int64 // per iteration, repeated cyclically
	Hidden     int64   // how long before the end of the computation the sending begins
	Edges      []Edge
	Iterations int // 0: unlimited
	// Then lists further phases. The iterations take Compute, Hidden and Edges from the job and from
	// each of these in turn.
	Then []Job
}

// phase returns the job that describes an iteration.
func (j *Job) phase(iteration int) *Job {
	if k := iteration % (1 + len(j.Then)); k > 0 {
		return &j.Then[k-1]
	}
	return j
}

// Iterations runs the jobs together and returns when each iteration of each job ends, up
// to a time; iterations that end later are left out.
func Iterations(capacity []int64, jobs []Job, until int64) [][]int64 {
	r := runner{jobs: jobs, net: NewNet(capacity), state: make([]jobState, len(jobs))}
	r.ends = make([][]int64, len(jobs))
	for j := range jobs {
		r.first = append(r.first, int32(len(r.owner)))
		for k := range 1 + len(jobs[j].Then) {
			for range jobs[j].phase(k).Edges {
				r.owner = append(r.owner, int32(j))
			}
		}
		r.begin(int32(j), jobs[j].Start)
	}
	for {
		t := r.next()
		if t == Never || t > until {
			return r.ends
		}
		for _, edge := range r.net.AdvanceTo(t) {
			r.state[r.owner[edge]].open--
		}
		for j := range jobs {
			r.step(int32(j), t)
		}
	}
}

type runner struct {
	jobs  []Job
	net   *Net
	state []jobState
	owner []int32 // job by edge; edges are numbered job after job
	first []int32 // edge by job
	ends  [][]int64
}

// jobState is the progress of a job's current iteration.
type jobState struct {
	send, computed int64 // when the sending begins and the computation ends
	sent           bool
	open           int // edges that are still sending
	over           bool
}

func (r *runner) begin(j int32, t int64) {
	job, s := r.jobs[j].phase(len(r.ends[j])), &r.state[j]
	c := job.Compute[len(r.ends[j])%len(job.Compute)]
	*s = jobState{send: t + max(0, c-job.Hidden), computed: t + c}
}

// next returns the time of the next event.
func (r *runner) next() int64 {
	t := r.net.Next()
	for j := range r.state {
		switch s := &r.state[j]; {
		case s.over:
		case !s.sent:
			t = min(t, s.send)
		case s.open == 0:
			t = min(t, s.computed)
		}
	}
	return t
}

// step starts sending or ends the iteration, if due at t.
func (r *runner) step(j int32, t int64) {
	s := &r.state[j]
	if s.over {
		return
	}
	if !s.sent && s.send <= t {
		r.send(j)
	}
	if s.sent && s.open == 0 && s.computed <= t {
		r.ends[j] = append(r.ends[j], t)
		if s.over = len(r.ends[j]) == r.jobs[j].Iterations; !s.over {
			r.begin(j, t)
			r.step(j, t)
		}
	}
}

func (r *runner) send(j int32) {
	s := &r.state[j]
	s.sent = true
	for k, e := range r.jobs[j].phase(len(r.ends[j])).Edges {
		r.net.Join(r.first[j]+int32(k), e.Route, max(1, e.Weight), e.Bytes)
		s.open++
	}
}
