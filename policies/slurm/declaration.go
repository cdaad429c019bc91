package slurm

import (
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/slurmsite"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/policies/internal/param"
	"github.com/gangplan/gangplan/policies/internal/slurmcore"
	"github.com/gangplan/gangplan/policies/internal/unmapped"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/workloads"
)

var estimates = policies.Param{Name: "estimates", Values: []string{"requested", "actual"}, Default: "requested",
	Doc: "times to plan with; actual reads true run times, which no real scheduler knows, unless the site limits run minutes"}

func knowsRunTimes(s policies.Settings) bool { return s.Get(estimates.Name) == "actual" }

var defaultTime = param.Duration("defaultTime", "1d", "requested time of a job if neither it nor its partition has one")

// Declaration returns the policy slurm, for policies.Register.
func Declaration() policies.Declaration {
	return policies.Declaration{
		Name:   "slurm",
		Doc:    "Slurm with the partitions, limits, priorities, preemption and reservations in the scenario's field slurm",
		Params: []policies.Param{estimates, defaultTime.Param, param.QuotaLimits("GrpTRES")},
		Build: func(s policies.Settings) sim.Policy {
			a := &admitter{defaultTime: defaultTime.Get(s), unlimited: !param.HasQuotaLimits(s), knowsRunTimes: knowsRunTimes(s)}
			return sim.Policy{Admitter: a, Binder: slurmcore.NewBinder(), Batch: true}
		},
		SlurmRules: true,
		Assumes:    assumptions,
		Unmapped:   ignored,
		Pack:       func(policies.Settings) map[string]string { return nil }, // it takes the smallest gap
	}
}

// obeysQueues is false if the queues and the priorities of jobs were derived from the site's rules,
// for other policies.
func obeysQueues(site *slurmsite.Site) bool { return site == nil || site.Mapping == nil }

func ignored(_ policies.Settings, cfg *sim.Config) []string {
	features := []unmapped.Feature{unmapped.PodsReady, unmapped.PodTerms, unmapped.Slices, unmapped.MinCounts}
	if obeysQueues(cfg.Slurm) {
		features = append(features, unmapped.Flavors, unmapped.StrictFIFO, unmapped.Preemption, unmapped.Weights, unmapped.UsageBased)
	}
	return unmapped.Find(cfg, features...)
}

func assumptions(s policies.Settings, cfg *sim.Config) []string {
	site := cfg.Slurm
	if site == nil {
		site = slurmsite.Default()
	}
	partitionHasTime := func(j *workloads.Job) bool {
		return len(site.Partitions) > 0 && site.Partitions[partitionsOf(site, j)[0]].DefaultTime > 0
	}
	sentences := slurmcore.AssumedTimes(cfg, s.Get(defaultTime.Name), partitionHasTime)
	if knowsRunTimes(s) && !site.LimitsRunMinutes() {
		sentences = []string{"the scheduler plans with true run times, which no real scheduler knows"}
	}

	partitions, qos, reservations := map[string]bool{}, map[string]bool{}, map[string]bool{}
	for j := range cfg.DistinctTemplates() {
		for _, name := range j.Partitions() {
			partitions[name] = true
		}
		qos[j.QOS], reservations[j.Slurm.Reservation] = true, true
	}
	for i := range site.Partitions {
		delete(partitions, site.Partitions[i].Name)
	}
	for i := range site.QOS {
		delete(qos, site.QOS[i].Name)
	}
	for i := range site.Reservations {
		delete(reservations, site.Reservations[i].Name)
	}
	note := func(unknown map[string]bool, applies bool, sentence string) {
		delete(unknown, "")
		if applies && len(unknown) > 0 {
			sentences = append(sentences, sentence+": "+text.Few(slices.Sorted(maps.Keys(unknown)), 5))
		}
	}
	note(partitions, len(site.Partitions) > 0, "takes the default partition for those that the site lacks")
	note(qos, len(site.QOS) > 0, "gives no limits or priority to a QOS that the site lacks")
	note(reservations, true, "runs jobs on any nodes whose reservation the site lacks")
	return sentences
}
