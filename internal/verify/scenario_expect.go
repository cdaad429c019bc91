package verify

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/ledger"
	"github.com/gangplan/gangplan/topology"
)

// expectation is what a run must show. A field that is left out is not compared.
type expectation struct {
	Jobs       map[string]jobExpectation `yaml:"jobs"`            // by id; that of an entry with count stands for each copy
	Makespan   *instant                  `yaml:"makespan,signed"` // the last end of a job
	GPUSeconds map[string]float64        `yaml:"gpuSeconds"`      // see caseRun.gpuSeconds
	Counts     map[string]int            `yaml:"counts"`          // see caseRun.counts
	MoreThan   map[string]int            `yaml:"moreThan"`        // counts that grow without bound
	Findings   []findingExpectation      `yaml:"findings"`        // there may be others
	State      *stateExpectation         `yaml:"state"`

	Repeatable    *bool `yaml:"repeatable"`    // a second run reports the same
	QuotaBalances *bool `yaml:"quotaBalances"` // reserved quota always equals the requests of the admitted jobs
}

type jobExpectation struct {
	Start       *instant   `yaml:"start,signed"` // the first
	End         *instant   `yaml:"end,signed"`
	Wait        *instant   `yaml:"wait,signed"`
	LastStart   *instant   `yaml:"lastStart,signed"`
	Deactivated *instant   `yaml:"deactivated,signed"`
	Admitted    *[]instant `yaml:"admitted"`
	Evicted     *[]instant `yaml:"evicted"`
	Work        *instant   `yaml:"work"`  // its duration at ideal speed
	Pods        *int32     `yaml:"pods"`  // in its last admission
	Nodes       *[]string  `yaml:"nodes"` // by rank, where each pod was first bound
}

type findingExpectation struct {
	Kind   string    `yaml:"kind,required"`
	At     *instant  `yaml:"at"`
	Jobs   *[]string `yaml:"jobs"`
	Detail *string   `yaml:"detail"`
}

// instant is a time in seconds, or never.
type instant float64

const never instant = -1

// instantOf converts a time of the engine, which is negative for what has not happened.
func instantOf(ns int64) instant {
	if ns < 0 {
		return never
	}
	return instant(sec(ns))
}

func (t *instant) Description() string { return "seconds, or never" }

func (t *instant) FromText(text string) error {
	if text == "never" {
		*t = never
		return nil
	}
	if !file.IsDecimal(text) {
		return fmt.Errorf("%q: expected %s", text, t.Description())
	}
	s, err := strconv.ParseFloat(text, 64)
	*t = instant(s)
	return err
}

// caseRun is a finished run with its transitions.
type caseRun struct {
	*sim.Result
	transitions sim.Transitions
}

// runUntil runs the only policy of a scenario, to its last transition if until is 0.
func runUntil(s *scenario.Scenario, until int64) (*caseRun, error) {
	config, policy := *s.Config, s.Policies[0]
	config.Until = until
	r := &caseRun{}
	var err error
	r.Result, err = runToEnd(&config, policy.Declaration.New(policy.Params), &r.transitions)
	return r, err
}

func (e *expectation) compare(m *comparison, f *file.File, dir string) error {
	s, err := resolveCase(f, dir)
	if err != nil {
		return err
	}
	r, err := runUntil(s, s.Config.Until)
	if err != nil {
		return err
	}
	for id, want := range e.Jobs {
		jobs := r.jobsNamed(id)
		if len(jobs) == 0 {
			return fmt.Errorf("there is no job %q", id)
		}
		for _, j := range jobs {
			want.compare(m, r, j)
		}
	}
	expectValue(m, "makespan", e.Makespan, r.makespan())
	expectEntries(m, "gpuSeconds", e.GPUSeconds, r.gpuSeconds())
	counts := r.counts()
	expectEntries(m, "counts", e.Counts, counts)
	for name, bound := range e.MoreThan {
		m.record("moreThan."+name, counts[name] > bound, bound, counts[name])
	}
	if e.QuotaBalances != nil {
		expectValue(m, "quotaBalances", e.QuotaBalances, r.quotaBalances())
	}
	for _, want := range e.Findings {
		want.compare(m, r)
	}
	if e.Repeatable != nil {
		again, err := runUntil(s, s.Config.Until)
		if err != nil {
			return err
		}
		expectValue(m, "repeatable", e.Repeatable, r.equals(again))
	}
	if e.State != nil {
		return e.State.compare(m, s)
	}
	return nil
}

func (r *caseRun) jobID(j int32) string { return r.Config.Job(int(j)).ID }

// jobsNamed returns the job with an id, or the copies of the entry with that id.
func (r *caseRun) jobsNamed(id string) (jobs []int32) {
	for j := range int32(r.NumJobs()) {
		copyNumber, hasPrefix := strings.CutPrefix(r.jobID(j), id+"-")
		if r.jobID(j) == id || hasPrefix && file.IsDecimal(copyNumber) {
			jobs = append(jobs, j)
		}
	}
	return jobs
}

func (e *jobExpectation) compare(m *comparison, r *caseRun, j int32) {
	row := r.Row(int(j))
	times := map[sim.TransitionKind][]instant{}
	nodes := make([]string, row.Pods)
	for _, t := range r.transitions {
		if t.Job != j || evictsOnePod(t) {
			continue
		}
		times[t.Kind] = append(times[t.Kind], instantOf(t.Time))
		if t.Kind == sim.Bind && nodes[t.Rank] == "" {
			nodes[t.Rank] = r.Config.Cluster.Nodes[t.Place].Name
		}
	}
	last := func(kind sim.TransitionKind) instant { return slices.Max(append(times[kind], never)) }

	name := "jobs." + r.jobID(j) + "."
	expectValue(m, name+"start", e.Start, instantOf(row.FirstStart))
	expectValue(m, name+"end", e.End, instantOf(row.Finish))
	expectValue(m, name+"wait", e.Wait, instantOf(row.FirstStart-row.Submit))
	expectValue(m, name+"lastStart", e.LastStart, last(sim.Barrier))
	expectValue(m, name+"deactivated", e.Deactivated, last(sim.Deactivate))
	expectList(m, name+"admitted", e.Admitted, times[sim.Admit])
	expectList(m, name+"evicted", e.Evicted, times[sim.Evict])
	expectValue(m, name+"work", e.Work, instantOf(row.Work))
	expectValue(m, name+"pods", e.Pods, row.Admitted)
	expectList(m, name+"nodes", e.Nodes, nodes)
}

func evictsOnePod(t sim.Transition) bool { return t.Kind == sim.Evict && t.Rank >= 0 }

// endsAdmission reports whether a job gives up its quota and all its pods.
func endsAdmission(t sim.Transition) bool {
	return t.Rank < 0 && (t.Kind == sim.Evict || t.Kind == sim.Finish || t.Kind == sim.Fail || t.Kind == sim.Deactivate)
}

func (r *caseRun) makespan() instant {
	last := never
	for _, row := range r.Rows() {
		last = max(last, instantOf(row.Finish))
	}
	return last
}

// gpuSeconds has each account of the ledger, and three further sums.
func (r *caseRun) gpuSeconds() map[string]float64 {
	sums := map[string]ledger.Uint128{"reservedUnused": r.Reserved}
	for _, a := range ledger.Accounts() {
		names := []string{a.String()}
		if a.Unallocated() {
			names = append(names, "unallocated")
		}
		if a == ledger.Held || a == ledger.Starting {
			names = append(names, "heldIdle")
		}
		for _, name := range names {
			sum := sums[name]
			for model := range r.Books.Models() {
				sum.Add(r.Books.Sum(model, a))
			}
			sums[name] = sum
		}
	}
	inSeconds := map[string]float64{}
	for name, sum := range sums {
		inSeconds[name] = sum.Float64() / (topology.Milli * 1e9)
	}
	return inSeconds
}

func (r *caseRun) counts() map[string]int {
	var started, finished, requeues, evictions, preemptions, concurrent int
	starts := map[int64]bool{}
	for _, row := range r.Rows() {
		starts[row.FirstStart] = true
		if row.FirstStart >= 0 {
			started++
		}
		if row.State == sim.Finished {
			finished++
		}
		requeues += int(row.Requeues)
		evictions += int(lists.Sum(row.Evictions[:]))
		preemptions += int(row.Evictions[sim.CausePreempted])
	}
	running := map[int32]bool{}
	for _, t := range r.transitions {
		if t.Kind == sim.Barrier {
			running[t.Job] = true
		} else if endsAdmission(t) {
			delete(running, t.Job)
		}
		concurrent = max(concurrent, len(running))
	}
	return map[string]int{
		"started": started, "notStarted": r.NumJobs() - started, "finished": finished,
		"requeues": requeues, "evictions": evictions, "preemptions": preemptions, "findings": len(r.Findings),
		"waves":      len(starts), // distinct times of first starts
		"concurrent": concurrent,  // the most jobs that ran at once
	}
}

// compare takes the run's first finding of that kind.
func (e *findingExpectation) compare(m *comparison, r *caseRun) {
	name := "findings." + e.Kind
	got := lists.Find(r.Findings, func(f *sim.Finding) bool { return f.Kind.String() == e.Kind })
	m.record(name, got != nil, "found", "none")
	if got != nil {
		expectValue(m, name+".at", e.At, instantOf(got.Time))
		expectList(m, name+".jobs", e.Jobs, lists.Map(got.Jobs, r.jobID))
		expectValue(m, name+".detail", e.Detail, got.Detail)
	}
}

// quotaBalances recomputes, from the transitions, the engine's integral of quota that is reserved but not bound.
func (r *caseRun) quotaBalances() bool {
	var unused ledger.Uint128
	var reserved, since int64
	bound := boundPods{}
	for _, t := range r.transitions {
		unbound := reserved
		for pod := range bound {
			unbound -= r.podSetOf(pod).Request[topology.GPU]
		}
		unused.AddProduct(uint64(t.Time-since), uint64(unbound))
		since = t.Time
		bound.apply(t)
		if t.Kind == sim.Admit {
			reserved += r.Row(int(t.Job)).GPUs
		} else if endsAdmission(t) {
			reserved -= r.Row(int(t.Job)).GPUs
		}
	}
	return unused == r.Reserved
}

// equals compares everything that two runs report.
func (r *caseRun) equals(other *caseRun) bool {
	return r.Digest == other.Digest && r.End == other.End && slices.Equal(r.rows(), other.rows()) && reflect.DeepEqual(r.Books, other.Books)
}

func (r *caseRun) rows() (rows []sim.JobRow) {
	for _, row := range r.Rows() {
		rows = append(rows, *row)
	}
	return rows
}
