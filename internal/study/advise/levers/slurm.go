package levers

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	slurmformat "github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// TurnOnFairShare is the Action of the edit that turns fair share on.
const TurnOnFairShare = "turn on fair share"

// The candidates of this file change the rules of a site, under the policy slurm.

const multifactor = "priority/multifactor"

func (s *Setup) site() *file.Slurm {
	return cmp.Or(s.File.Slurm, &file.Slurm{})
}

// confValue matches what a line of slurm.conf takes without quotes.
var confValue = regexp.MustCompile(`^[\w.,:=/@+-]*$`)

// seenConf returns slurm.conf as an import has seen it, if its values can be written back. Those of an anonymous dump
// cannot, because the dump has replaced some of them.
func (s *Setup) seenConf() *file.SlurmSeen {
	seen := s.site().Seen
	if seen == nil || slurmformat.IsAlias(seen.ClusterName) {
		return nil
	}
	if !confValue.MatchString(seen.PriorityType + seen.SchedulerType + seen.SchedulerParameters + seen.TopologyPlugin) {
		return nil
	}
	return seen
}

// A confChange is a new value of a setting in slurm.conf. An empty value is the setting's absence.
type confChange struct {
	key, from, to string
	seenAs        string // the field of slurm.seen that holds the value, if one does
}

// changeSlurmConf writes the lines and their undo. If seen is nil, the present values are not known.
func (e *Edit) changeSlurmConf(seen *file.SlurmSeen, changes ...confChange) {
	do, undo := e.Instructions(SlurmFile, seen != nil)
	set := func(in Instructions, key, value string) {
		if value == "" {
			in.Say("Remove the line that sets %s.", key)
		} else {
			in.configure("%s=%s", key, value)
		}
	}
	if seen == nil {
		do.Say("No import has seen slurm.conf. Write down its values of these settings, replace them, and restart Slurm's daemons:")
		undo.Say("Set the values that you wrote down, and restart Slurm's daemons.")
	} else {
		do.Say("In slurm.conf or a file that it includes, on every node, replace only these settings. Then restart Slurm's daemons.")
		undo.Say("Restore these settings, and restart Slurm's daemons.")
	}
	for _, c := range changes {
		if c.from == c.to {
			continue
		}
		set(do, c.key, c.to)
		if seen == nil {
			continue
		}
		set(undo, c.key, c.from)
		if c.seenAs != "" {
			e.set(strconv.Quote(c.to), "slurm.seen.%s", c.seenAs)
		}
	}
}

func useSiteTopology(s *Setup) *Edit {
	if plugin := s.site().Topology.Plugin; !s.gainsFromLocality() || plugin != "" && plugin != "none" {
		return nil
	}
	if c := s.Config.Cluster; s.site().Seen != nil && c.Levels[c.HostLevel()-1] == "block" {
		return refuse("the site's topology consists of blocks, which topology/tree cannot read")
	}
	e := topologyTree(s.seenConf())
	e.set("tree", "slurm.topology.plugin")
	return e
}

func topologyTree(seen *file.SlurmSeen) *Edit {
	e := &Edit{Text: "Place each job in the smallest network domain that holds it.", Caveat: networkCaveat}
	do, _ := e.Instructions(SlurmFile, seen != nil)
	do.Say("First describe the switches in topology.conf, beside slurm.conf. It must list every node, below one top\n" +
		"switch: Slurm starts no job across switches that nothing joins.")
	change := confChange{key: "TopologyPlugin", to: "topology/tree", seenAs: "topologyPlugin"}
	if seen != nil {
		change.from = seen.TopologyPlugin
	}
	e.changeSlurmConf(seen, change)
	return e
}

func useSiteBackfill(s *Setup) *Edit {
	if s.site().Scheduler.Type != "builtin" {
		return nil
	}
	e := &Edit{Text: "Let jobs start before older ones that they do not delay (backfill).", Action: "turn on backfill"}
	e.set("null", "slurm.scheduler.type")
	const off = "bf_interval=-1" // the other way to turn backfill off
	change := confChange{key: "SchedulerType", to: "sched/backfill", seenAs: "schedulerType"}
	seen := s.seenConf()
	if seen == nil {
		e.changeSlurmConf(nil, change)
		do, _ := e.Instructions(SlurmFile, false)
		do.Say("If SchedulerParameters has %s, remove that too.", off)
		return e
	}
	change.from = seen.SchedulerType
	kept := slices.DeleteFunc(strings.Split(seen.SchedulerParameters, ","), func(p string) bool { return strings.EqualFold(p, off) })
	e.changeSlurmConf(seen, change, schedulerParameters(seen, kept))
	return e
}

func schedulerParameters(seen *file.SlurmSeen, to []string) confChange {
	return confChange{"SchedulerParameters", seen.SchedulerParameters, strings.Join(to, ","), "schedulerParameters"}
}

// widenBackfill lets every job that waits behind the longest time limit reserve its nodes.
func widenBackfill(s *Setup) *Edit {
	const day, longestWindow, depth = 24 * time.Hour, 30 * 24 * time.Hour, 2000
	given := s.site().Scheduler
	var longest time.Duration
	for j := range s.Config.Templates() {
		longest = max(longest, time.Duration(j.RequestedTime), time.Duration(j.TimeLimit))
	}
	if s.param("estimates") == "actual" { // the run times then stand for the limits
		for j := range s.Config.NumJobs() {
			longest = max(longest, min(longestWindow, time.Duration(s.Config.Job(j).Duration)))
		}
	}

	window := min(longestWindow, longest+day-1).Truncate(day)
	e := &Edit{Text: "Let the backfill scheduler plan further ahead, and try more jobs.",
		Caveat: "A real backfill cycle then takes longer, which is not simulated: watch it with sdiag."}
	var changed []string
	if window > cmp.Or(time.Duration(given.BfWindow), day) {
		e.set(file.Duration(window).String(), "slurm.scheduler.bfWindow")
		changed = append(changed, fmt.Sprintf("bf_window=%.0f", window.Minutes()))
	}
	const slurmDepth = 500
	if tried := cmp.Or(given.BfMaxJobTest, slurmDepth); tried < min(depth, s.Config.NumJobs()) {
		e.set(strconv.Itoa(depth), "slurm.scheduler.bfMaxJobTest")
		changed = append(changed, fmt.Sprint("bf_max_job_test=", depth))
	}
	if given.Type == "builtin" || changed == nil {
		return nil
	}
	seen := s.seenConf()
	if seen == nil {
		do, undo := e.Instructions(SlurmFile, false)
		do.Say("No import has seen slurm.conf. Write down its SchedulerParameters. Set %s among them,\n"+
			"keep the others, and restart slurmctld.", strings.Join(changed, " and "))
		undo.Say("Set the SchedulerParameters that you wrote down, and restart slurmctld.")
		return e
	}
	kept := slices.DeleteFunc(strings.Split(seen.SchedulerParameters, ","), func(parameter string) bool {
		name, _, _ := strings.Cut(strings.ToLower(parameter), "=")
		return name == "" || slices.ContainsFunc(changed, func(c string) bool { return strings.HasPrefix(c, name+"=") })
	})
	e.changeSlurmConf(seen, schedulerParameters(seen, append(kept, changed...)))
	return e
}

// hasSeveralTenants counts the queue of a job that has no tenant, as fair share does.
func (s *Setup) hasSeveralTenants() bool {
	return metrics.JobsDiffer(s.Config, func(j *workloads.Job) string { return cmp.Or(j.Tenant, j.Queue) })
}

func (s *Setup) hasSeveralUsers() bool {
	return metrics.JobsDiffer(s.Config, func(j *workloads.Job) string { return j.User })
}

// fairShare turns fair share off if it is on, and otherwise gives it ten times the weight of age.
func fairShare(ageWeight int64, isOn bool) (e *Edit, weight int64) {
	const least, most = 10_000, 1<<32 - 1
	if isOn {
		return &Edit{Text: "Order waiting jobs without fair share.", Action: "turn off fair share"}, 0
	}
	e = &Edit{Text: "Order waiting jobs by fair share, so that light users go first.", Action: TurnOnFairShare}
	return e, min(most, max(least, 10*ageWeight))
}

func switchSiteFairShare(s *Setup) *Edit {
	if !s.hasSeveralTenants() && !s.hasSeveralUsers() {
		return nil
	}
	site := s.site()
	isOn := site.Priority.WeightFairShare != 0
	lacksAccounting := site.Seen != nil && len(site.Accounts) == 0 && !strings.HasSuffix(site.Seen.AccountingStorageType, "slurmdbd")
	if !isOn && lacksAccounting {
		return refuse("fair share needs the accounts of slurmdbd, and the import shows none")
	}
	e, weight := fairShare(int64(site.Priority.WeightAge), isOn)
	to := strconv.FormatInt(weight, 10)
	e.set(to, "slurm.priority.weightFairShare")
	plugin := confChange{key: "PriorityType", to: multifactor, seenAs: "priorityType"}
	seen := s.seenConf()
	if seen != nil {
		plugin.from = seen.PriorityType
	}
	e.changeSlurmConf(seen, plugin, confChange{key: "PriorityWeightFairshare", from: fmt.Sprint(site.Priority.WeightFairShare), to: to})
	if seen == nil || strings.EqualFold(seen.PriorityType, "priority/basic") {
		do, _ := e.Instructions(SlurmFile, seen != nil)
		do.Say("Under priority/basic the other Priority settings have no effect. If you change from it, turn them into\n" +
			"comments, since they would begin to apply.")
	}
	return e
}

// plainName matches the names that sacctmgr takes as they are. It would read a,b as two accounts.
var plainName = regexp.MustCompile(`^[\w.@-]+$`)

func isSiteName(name string) bool { return plainName.MatchString(name) && !slurmformat.IsAlias(name) }

// plainType matches the GPU types that both sacctmgr and an override take as they are.
var plainType = regexp.MustCompile(`^[\w-]+$`)

// modifySlurm writes the command that gives an account or a QOS some settings.
func (s *Setup) modifySlurm(in Instructions, entity, name string, settings ...string) {
	// Without the cluster's name, an account would change in every cluster of the database.
	cluster := file.Or(s.site().Seen, file.SlurmSeen{}).ClusterName
	if !isSiteName(name) || !isSiteName(cluster) {
		in.Say("With sacctmgr, set %s for the %s that %q stands for, and for no other cluster's.", strings.Join(settings, " "), entity, name)
		return
	}
	words := []string{"sacctmgr", "-i", "modify", entity, "name=" + name}
	if entity == "account" {
		words = append(words, "cluster="+cluster)
	}
	in.run(slices.Concat(words, []string{"set"}, settings)...)
}

// riskSlurmPreemption is for a change that lets more jobs start.
func (e *Edit) riskSlurmPreemption(f *file.File) {
	if kind := file.Or(f.Slurm, file.Slurm{}).Preemption.Type; f.Preempts() || kind != "" && kind != "none" {
		e.risk(Evicts, "Preemption is on, so a job that a limit kept waiting can preempt running jobs at once.")
	}
}

func removeGroupLimits(s *Setup) *Edit {
	e := removeSiteLimits(s)
	queuesRepeatRules := s.Config.Slurm != nil && s.Config.Slurm.Mapping != nil
	if e != nil || queuesRepeatRules {
		return e
	}
	return shareQueueLimits(s)
}

func removeSiteLimits(s *Setup) *Edit {
	e := &Edit{Text: "Remove the GPU limits of accounts and QOS (GrpTRES), so that each can use what the others do not."}
	site := s.site()
	do, undo := e.Instructions(SlurmFile, site.Seen != nil)
	// sacctmgr changes only the resources that it is given, and -1 removes a limit.
	remove := func(limits file.SlurmTRES, list string, i int, entity, name string) {
		var removed, present []string
		add := func(field, tres string, limit file.Milli) {
			if limit < topology.Milli { // a limit of 0 is a ban, and no share
				return
			}
			e.set("null", "slurm.%s[%d].grpTRES.%s", list, i, field)
			removed, present = append(removed, tres+"=-1"), append(present, fmt.Sprintf("%s=%d", tres, limit/topology.Milli))
		}
		add("gpu", "gres/gpu", file.Or(limits.GPU, 0))
		untyped := len(removed)
		for _, gpuType := range slices.Sorted(maps.Keys(limits.GPUTypes)) {
			if plainType.MatchString(gpuType) {
				add("gpuTypes."+gpuType, "gres/gpu:"+gpuType, limits.GPUTypes[gpuType])
			}
		}
		if typed := len(removed) - untyped; typed > 0 && typed == len(limits.GPUTypes) {
			e.set("null", "slurm.%s[%d].grpTRES.gpuTypes", list, i)
		}
		if removed != nil {
			s.modifySlurm(do, entity, name, "GrpTRES="+strings.Join(removed, ","))
			s.modifySlurm(undo, entity, name, "GrpTRES="+strings.Join(present, ","))
		}
	}
	for i, a := range site.Accounts {
		if a.Name != slurmsite.RootAccount { // its limit is that of the whole site
			remove(a.GrpTRES, "accounts", i, "account", a.Name)
		}
	}
	ofAccounts := len(e.Sets)
	for i, q := range site.QOS {
		remove(q.GrpTRES, "qos", i, "qos", q.Name)
	}
	if len(e.Sets) > ofAccounts {
		e.Caveat = qosIsShared
	}
	e.riskSlurmPreemption(s.File)
	return e.orNil()
}

const qosIsShared = "A QOS belongs to every cluster of the accounting database, so their limits change too."
