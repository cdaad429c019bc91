package levers

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/demand"
	"github.com/gangplan/gangplan/internal/model/recorded"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// leastQOSShare is the part of the GPU-hours from which the limits of a QOS are tried. A smaller QOS, such as
// one for debugging, usually has its privileges because of its limits.
const leastQOSShare = 0.1

// doubleUserLimits doubles the limits for each user that some user's jobs reach. It leaves those of associations
// alone: sacctmgr shows an inherited limit like one's own, so no undo could restore it.
func doubleUserLimits(s *Setup) *Edit {
	site := s.site()
	e := &Edit{Caveat: "One user can then take more of the cluster, and a QOS belongs to every cluster of the accounting database."}
	do, undo := e.Instructions(SlurmFile, site.Seen != nil)
	var names []string
	for i := range site.QOS {
		q := &site.QOS[i]
		jobs, share := s.jobsUnder(q)
		if share < leastQOSShare {
			continue
		}
		var before, after qosSettings
		for _, l := range userLimitsOf(q) {
			if l.most > 0 && l.isExceededBy(jobs) { // a limit of 0 is a ban
				e.set(strconv.FormatInt(2*l.most, 10)+l.unit, "slurm.qos[%d].%s", i, l.field)
				before.add(l.tres, l.most)
				after.add(l.tres, 2*l.most)
			}
		}
		if before.words() == nil {
			continue
		}
		names = append(names, q.Name)
		do.Say("The QOS %q must still have %s, which the undo restores.", q.Name, strings.Join(before.words(), " "))
		s.modifySlurm(do, "qos", q.Name, after.words()...)
		s.modifySlurm(undo, "qos", q.Name, before.words()...)
	}
	e.Text = fmt.Sprintf("Double the limits for each user that hold jobs back (QOS %s).", decode.Printable(strings.Join(names, ", ")))
	e.riskSlurmPreemption(s.File)
	return e.orNil()
}

// jobsUnder returns the jobs to which a QOS applies, as their own or their partition's, and their part of all work.
func (s *Setup) jobsUnder(q *file.SlurmQOS) (jobs []userJob, share float64) {
	partitions := map[string]bool{}
	for i, p := range s.Config.Slurm.Partitions {
		if s.site().Partitions[i].QOS == q.Name {
			partitions[p.Name] = true
			partitions[""] = partitions[""] || p.Default
		}
	}
	var all, own float64
	for i := range s.Config.NumJobs() {
		j := s.Config.Job(i)
		work := demand.ArrivingWork(&j)
		all += work
		partition, _, _ := strings.Cut(j.Partition, ",")
		if cmp.Or(j.QOS, "normal") == q.Name || partitions[partition] {
			own, jobs = own+work, append(jobs, userJobOf(&j, s.Recorded()))
		}
	}
	return jobs, own / max(1, all)
}

// userJob is a job from its submission to its end, with its wait if that was recorded.
type userJob struct {
	user, gpuType string
	from, to      int64
	nodes         int64
	request       topology.Resources
}

func userJobOf(j *workloads.Job, log *recorded.Log) userJob {
	own := userJob{user: cmp.Or(j.User, j.Tenant), gpuType: j.Slurm.GPUType, nodes: int64(j.Pods()),
		from: j.Submit, to: j.Submit + j.Duration}
	if last, hasStarted := log.Last(j); hasStarted {
		own.to = last.End()
	}
	for i := range j.PodSets {
		own.request = own.request.Plus(j.PodSets[i].Request.Times(int64(j.PodSets[i].Count)))
	}
	return own
}

// userLimit is one limit for each user, in the units of sacctmgr.
type userLimit struct {
	field, unit string // in the scenario
	tres        string // "" for the number of jobs
	most        int64
	amount      func(*userJob) int64
}

func userLimitsOf(q *file.SlurmQOS) []userLimit {
	const mebibyte = 1 << 20
	t := &q.MaxTRESPerUser
	of := func(r topology.Resource, unit int64) func(*userJob) int64 {
		return func(j *userJob) int64 { return j.request[r] / unit }
	}
	limits := []userLimit{
		{"maxJobsPerUser", "", "", file.Or(q.MaxJobsPerUser, 0), func(*userJob) int64 { return 1 }},
		{"maxTRESPerUser.cpu", "", "cpu", int64(file.Or(t.CPU, 0)) / topology.Milli, of(topology.CPU, topology.Milli)},
		{"maxTRESPerUser.memory", "Mi", "mem", int64(file.Or(t.Memory, 0)) / mebibyte, of(topology.Memory, mebibyte)},
		{"maxTRESPerUser.node", "", "node", file.Or(t.Node, 0), func(j *userJob) int64 { return j.nodes }},
		{"maxTRESPerUser.gpu", "", "gres/gpu", int64(file.Or(t.GPU, 0)) / topology.Milli, of(topology.GPU, topology.Milli)},
	}
	for _, name := range slices.Sorted(maps.Keys(t.GPUTypes)) {
		ofType := func(j *userJob) int64 {
			if !strings.EqualFold(j.gpuType, name) {
				return 0
			}
			return j.request[topology.GPU] / topology.Milli
		}
		if plainType.MatchString(name) {
			limits = append(limits, userLimit{"maxTRESPerUser.gpuTypes." + name, "", "gres/gpu:" + name, int64(t.GPUTypes[name]) / topology.Milli, ofType})
		}
	}
	return limits
}

// isExceededBy reports whether the jobs that one user has in the system ever ask for more than the limit.
func (l *userLimit) isExceededBy(jobs []userJob) bool {
	for _, own := range lists.GroupBy(jobs, func(j userJob) string { return j.user }) {
		var steps []demand.Step
		for _, j := range own {
			steps = demand.Hold(steps, j.from, j.to-j.from, l.amount(&j))
		}
		if demand.Peak(steps) > l.most {
			return true
		}
	}
	return false
}

// qosSettings holds limits for each user as sacctmgr takes them. It changes only the resources that it is given.
type qosSettings struct{ jobs, tres []string }

func (s *qosSettings) add(tres string, most int64) {
	if tres == "" {
		s.jobs = []string{fmt.Sprint("MaxJobsPerUser=", most)}
	} else {
		s.tres = append(s.tres, fmt.Sprintf("%s=%d", tres, most))
	}
}

func (s *qosSettings) words() []string {
	if s.tres == nil {
		return s.jobs
	}
	return append(slices.Clone(s.jobs), "MaxTRESPerUser="+strings.Join(s.tres, ","))
}
