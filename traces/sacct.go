package traces

import (
	"cmp"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/rng"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

const (
	sacctCommand = "sacct -a -D -X -P -S START -o JobID,User,Account,State,Submit,Start,End,Elapsed,Timelimit,AllocTRES"
	sacctColumns = "id=JobID id=JobIDRaw tenant=Account tenant=User state=State submit=Submit start=Start " +
		"end=End duration_s=ElapsedRaw duration_s=Elapsed requested_time_min=Timelimit " +
		"requested_time_min=TimelimitRaw gpus=AllocTRES gpus=ReqTRES nodes=NNodes nodes=AllocNodes"

	// sameJobWithin separates the records of one job from those of a job with a recycled id.
	sameJobWithin = 7 * day
)

var sacctForScreen = regexp.MustCompile(`^[ \w]*JobID[ \w]*\r?\n-+ -+`)

// sacctShapes says which columns hold a user's text, and how those around them look.
var sacctShapes = []struct {
	columns string
	tableread.Shape
}{
	{"JobName SubmitLine Comment AdminComment SystemComment Constraints WorkDir Container Extra " +
		"Licenses StdIn StdOut StdErr", tableread.Shape{Free: true}},
	{"JobID JobIDRaw", tableread.Shape{Pattern: regexp.MustCompile(`^\d+([_+.]\S+)?$`)}},
	{"Submit Eligible Start End Elapsed Timelimit Suspended CPUTime",
		tableread.Shape{Pattern: regexp.MustCompile(`^([-\d:T./ +]*|Unknown|None|UNLIMITED|INVALID|Partition_Limit)$`)}},
	{"AllocTRES ReqTRES", tableread.Shape{Pattern: regexp.MustCompile(`^(\S+=\S+)?$`)}},
	{"State", tableread.Shape{Pattern: regexp.MustCompile(`^[A-Z_]+( by \S+)?$`)}},
	{"NNodes NCPUS AllocCPUS AllocNodes ElapsedRaw", tableread.Shape{Pattern: regexp.MustCompile(`^[-\d.KM]*$`)}},
	{"User Account Partition Cluster QOS", tableread.Shape{Pattern: regexp.MustCompile(`^\S*$`)}},
}

// sacct joins the records of Slurm's accounting into jobs.
type sacct struct {
	*reading
	user, cluster, eligible, requested int // columns, or -1

	interrupted map[string]*entry // jobs that may have a further attempt, by cluster and id
	components  map[string]*entry // heterogeneous jobs, likewise
	gpuTypes    map[string]bool
}

func readSacct(r *reading) error {
	shapes := make([]tableread.Shape, len(r.table.Header))
	for _, s := range sacctShapes {
		for name := range strings.FieldsSeq(s.columns) {
			if at := tableread.Column(r.table.Header, name); at >= 0 {
				shapes[at] = s.Shape
			}
		}
	}
	r.table.Unquoted(shapes)
	return readRecords(r, r.table.Header, func() error { return nil })
}

// readRecords reads rows that prepare has brought into the form of sacct -P.
func readRecords(r *reading, header []string, prepare func() error) error {
	s := &sacct{reading: r, user: tableread.Column(header, "User"), cluster: tableread.Column(header, "Cluster"),
		eligible: tableread.Column(header, "Eligible"), requested: tableread.Column(header, "ReqTRES"),
		interrupted: map[string]*entry{}, components: map[string]*entry{}, gpuTypes: map[string]bool{}}
	err := r.mapRows(header, func(e *entry) error {
		if err := prepare(); err != nil {
			return err
		}
		if err := s.record(e); err != nil {
			return err
		}
		return s.attempt(e)
	})
	for _, e := range byRow(s.interrupted) {
		err = cmp.Or(err, r.locate(s.component(e)))
	}
	for _, e := range byRow(s.components) {
		r.emit(&e.job)
	}
	r.unsorted = 0 // sacct promises no order
	if r.trace.Requeues > 0 {
		r.assume("a requeued job runs once, for the sum of its attempts")
	}
	if len(s.gpuTypes) > 1 {
		r.warn("jobs ran on several GPU types (%s), but may run on any in the simulation",
			text.Few(slices.Sorted(maps.Keys(s.gpuTypes)), maxListed))
	}
	if r.cpuJobs == r.jobs {
		r.warn("Slurm records GPUs only if AccountingStorageTRES has gres/gpu")
	}
	return err
}

func (s *sacct) optional(column int) string {
	if column < 0 {
		return ""
	}
	return s.cells[column]
}

// record reads one allocation.
func (s *sacct) record(e *entry) error {
	id, state, list := s.cell(roleID), s.cell(roleState), s.cell(roleGPUs)
	switch {
	case strings.Contains(id, "."):
		return jobStep
	case state == "PENDING", strings.Contains(id, "["):
		return neverStarted
	case state == "RUNNING", state == "SUSPENDED":
		return unfinished
	}
	s.readTimes(e)
	switch {
	case s.err != nil:
		return s.err
	case e.job.Duration == 0 && (list == "" ||
		s.roles[roleGPUs].column == s.requested && strings.HasPrefix(state, "CANCELLED")):
		return neverStarted // Slurm sets the start of such a job to its end
	case s.has(roleEnd) && e.end == absent:
		return unfinished
	}
	tres, err := slurm.ParseTRES(cmp.Or(list, s.optional(s.requested)))
	if err != nil {
		return &fieldError{"gpus", err.Error()}
	}
	s.allocate(e, tres)
	if s.readFields(e); s.err == nil && e.job.Tenant == "" {
		s.err = s.put(e, slots["tenant"], s.optional(s.user))
	}
	e.key = s.optional(s.cluster) + "/" + id
	if s.err == nil && !s.seen.add(rng.ID2(rng.StableID(e.key, e.job.Submit), uint64(e.end^e.job.Duration))) {
		return skip("repeated record") // exports of adjacent periods overlap
	}
	return s.validate(e)
}

func (s *sacct) allocate(e *entry, tres slurm.TRES) {
	if tres.GPUType != "" {
		s.gpuTypes[quoteName(tres.GPUType)] = true
	}
	if tres.Nodes == 0 {
		tres.Nodes = s.amount("nodes", s.cell(roleNodes), pods)
	}
	if tres.Nodes == 0 && !strings.Contains(s.cell(roleID), "+") {
		e.job.GPUs = int32(min(tres.GPUs, math.MaxInt32))
		e.seen.add(gpusSlot)
		return
	}
	e.sets = spread(topology.Resources{topology.GPU: tres.GPUs * topology.Milli,
		topology.CPU: tres.CPUs * topology.Milli, topology.Memory: tres.Memory}, max(1, tres.Nodes))
	for i := range e.sets { // a cluster that does not allocate memory lists only CPUs
		e.sets[i].None[topology.Memory] = tres.CPUs > 0 && tres.Memory == 0
	}
}

// attempt adds a record to the interrupted job that it continues, if there is one. Slurm gives a
// requeued job a new submission time.
func (s *sacct) attempt(e *entry) (err error) {
	before := s.interrupted[e.key]
	delete(s.interrupted, e.key)
	e.end, e.lastAttempt = max(e.end, e.job.Submit+e.job.RecordedWait.Or(0)+e.job.Duration), e.job.Duration
	switch {
	case before == nil:
		s.checkEligible(e)
	case e.job.Submit < before.job.Submit || e.job.Submit > before.end+sameJobWithin ||
		milliGPUs(&e.job) != milliGPUs(&before.job):
		err = s.component(before)
	default:
		s.trace.Requeues++
		s.trace.Skipped[string(furtherAttempt)]++
		s.trace.RequeuedGPUSeconds += float64(milliGPUs(&e.job)) * float64(before.lastAttempt) / 1e12
		before.job.Duration = min(before.job.Duration+e.job.Duration, workloads.MaxTime)
		e.job = before.job
	}
	switch s.cell(roleState) {
	case "REQUEUED", "PREEMPTED", "NODE_FAIL", "BOOT_FAIL":
		s.interrupted[e.key] = new(*e)
		return err
	}
	return cmp.Or(err, s.component(e))
}

func milliGPUs(j *job) int64 { return max(j.TotalGPUs(), int64(j.GPUs)*topology.Milli) }

// checkEligible finds waits that no scheduler caused.
func (s *sacct) checkEligible(e *entry) {
	if cell := s.optional(s.eligible); isMissing(cell) || cell == s.cell(roleSubmit) {
		return
	}
	if t, err := s.parseInstant(roleStart, s.cells[s.eligible], 0, e.job.Submit); err == nil && t > e.job.Submit+minute {
		s.suspect("held by a dependency or a begin time, which is not simulated; " +
			"--columns submit=Eligible leaves out that wait")
	}
}

// component emits a job, or keeps it if it is part of a heterogeneous job.
func (s *sacct) component(e *entry) error {
	id, offset, heterogeneous := strings.Cut(e.job.ID, "+")
	if !heterogeneous || id == "" {
		s.emit(&e.job)
		return nil
	}
	key := strings.TrimSuffix(e.key, offset)
	first := s.components[key]
	if first != nil && max(first.job.Submit-e.job.Submit, e.job.Submit-first.job.Submit) <= minute {
		s.trace.Skipped[string(furtherPart)]++
		first.job.Duration = max(first.job.Duration, e.job.Duration)
		first.job.RequestedTime = max(first.job.RequestedTime, e.job.RequestedTime)
		return addParts(&first.job, e.job.PodSets)
	}
	if first != nil {
		s.emit(&first.job)
	}
	e.job.ID = id
	s.components[key] = new(*e)
	return nil
}
