package advise

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/launch"
)

const inSlurmConf = "# In slurm.conf, followed by a restart of slurmctld:\n"

func useTopologyTree(s *setup) *edit {
	if !s.gainsFromLocality() || s.param("topology") == "on" {
		return nil
	}
	e := topologyTree()
	e.setParam("topology", "on")
	return e
}

func topologyTree() *edit {
	e := &edit{text: "Place each job in the smallest network domain that holds it.", caveat: networkCaveat}
	e.write(slurmFile, "# Describe the switches in topology.conf.\n"+inSlurmConf+"TopologyPlugin=topology/tree")
	return e
}

func switchFairShare(s *setup) *edit {
	if !s.hasSeveralTenants() {
		return nil
	}
	age, _ := strconv.ParseInt(s.param("ageWeight"), 10, 64) // the scenario has validated it
	e, weight := fairShare(age, s.param("fairShareWeight") != "0")
	e.setParam("fairShareWeight", strconv.FormatInt(weight, 10))
	if weight > 0 {
		e.caveat = "The tenants have equal shares here, of GPU time; Slurm counts CPU time unless TRESBillingWeights says otherwise."
	}
	return e
}

// fairShare turns fair share off if it is on, and otherwise gives it ten times the weight of age.
func fairShare(ageWeight int64, isOn bool) (e *edit, weight int64) {
	const least, most = 10_000, 1<<32 - 1
	e, weight = &edit{text: "Order waiting jobs without fair share."}, 0
	if !isOn {
		e.text, weight = "Order waiting jobs by fair share, so that light users go first.", min(most, max(least, 10*ageWeight))
	}
	e.write(slurmFile, inSlurmConf+"PriorityType=priority/multifactor\nPriorityWeightAge=%d\nPriorityWeightFairshare=%d", ageWeight, weight)
	return e, weight
}

func (s *setup) hasSeveralTenants() bool {
	for j := range s.Config.Templates() {
		if first := s.Config.Template(0); j.Tenant != first.Tenant || j.Queue != first.Queue {
			return true
		}
	}
	return false
}

func shareQueueLimits(s *setup) *edit {
	e := &edit{text: "Remove the GPU limit of each queue, so that it can use what the others do not."}
	e.shareQuota(s.file)
	if len(e.sets) == 0 {
		return nil
	}
	e.write(slurmFile, "# These lines take each queue for an account. For a QOS, write qos in place of account. For a partition\n"+
		"# with nodes of its own, let its Nodes in slurm.conf name those of the others too.")
	for _, q := range s.Config.Queues {
		e.removeGrpTRES("account", q.Name)
	}
	e.noteSharedLimit(s, slurmFile)
	return e
}

// The functions below change the rules of an imported site, under the policy slurm.

func (s *setup) site() *file.Slurm {
	if s.file.Slurm == nil {
		return &file.Slurm{}
	}
	return s.file.Slurm
}

func useSiteTopology(s *setup) *edit {
	if plugin := s.site().Topology.Plugin; !s.gainsFromLocality() || plugin != "" && plugin != "none" {
		return nil
	}
	e := topologyTree()
	e.set("tree", "slurm.topology.plugin")
	return e
}

func useSiteBackfill(s *setup) *edit {
	if s.site().Scheduler.Type != "builtin" {
		return nil
	}
	e := &edit{text: "Let jobs start before older ones that they do not delay (backfill)."}
	e.set("backfill", "slurm.scheduler.type")
	e.write(slurmFile, inSlurmConf+"SchedulerType=sched/backfill")
	return e
}

// widenBackfill lets every job that waits behind the longest time limit reserve its nodes.
func widenBackfill(s *setup) *edit {
	const day, longestWindow, depth = 24 * time.Hour, 30 * 24 * time.Hour, 2000
	given := s.site().Scheduler
	var longest time.Duration
	for j := range s.Config.Templates() {
		longest = max(longest, time.Duration(j.RequestedTime), time.Duration(j.TimeLimit))
	}
	window := min(longestWindow, longest+day-1).Truncate(day)
	e := &edit{text: "Let the backfill scheduler plan further ahead, and try more jobs.",
		caveat: "A real backfill cycle then takes longer, which is not simulated: watch it with sdiag."}
	var parameters []string
	if window > cmp.Or(time.Duration(given.BfWindow), day) {
		e.set(file.Duration(window).String(), "slurm.scheduler.bfWindow")
		parameters = append(parameters, fmt.Sprintf("bf_window=%.0f", window.Minutes()))
	}
	const slurmDepth = 500
	if tried := cmp.Or(given.BfMaxJobTest, slurmDepth); tried < min(depth, s.Config.NumJobs()) {
		e.set(strconv.Itoa(depth), "slurm.scheduler.bfMaxJobTest")
		parameters = append(parameters, fmt.Sprint("bf_max_job_test=", depth))
	}
	if given.Type == "builtin" || parameters == nil {
		return nil
	}
	e.write(slurmFile, inSlurmConf+"# add these to the others of SchedulerParameters.\nSchedulerParameters=%s", strings.Join(parameters, ","))
	return e
}

func switchSiteFairShare(s *setup) *edit {
	if !s.hasSeveralTenants() {
		return nil
	}
	p := s.site().Priority
	e, weight := fairShare(int64(p.WeightAge), p.WeightFairShare != 0)
	e.set(strconv.FormatInt(weight, 10), "slurm.priority.weightFairShare")
	return e
}

func removeGroupLimits(s *setup) *edit {
	e := &edit{text: "Remove the GPU limits of accounts and QOS (GrpTRES), so that each can use what the others do not."}
	remove := func(limits file.SlurmLimits, list string, i int, entity, name string) {
		if limits.GrpTRES.GPU == nil {
			return
		}
		e.set("null", "slurm.%s[%d].grpTRES.gpu", list, i)
		e.removeGrpTRES(entity, name)
	}
	for i, a := range s.site().Accounts {
		remove(a.SlurmLimits, "accounts", i, "account", a.Name)
	}
	for i, q := range s.site().QOS {
		remove(q.SlurmLimits, "qos", i, "qos", q.Name)
	}
	return e.orNil()
}

// plainName matches the names that sacctmgr takes as they are. It would read a,b as two accounts.
var plainName = regexp.MustCompile(`^[\w.@-]+$`)

func (e *edit) removeGrpTRES(entity, name string) {
	if !plainName.MatchString(name) {
		e.write(slurmFile, "# Set GrpTRES=gres/gpu=-1 for the %s that %q stands for.", entity, name)
		return
	}
	e.write(slurmFile, "%s", launch.ShellLine([]string{"sacctmgr", "modify", entity, "name=" + name, "set", "GrpTRES=gres/gpu=-1"}))
}
