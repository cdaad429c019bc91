package policies

import (
	"errors"
	"slices"

	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies/internal/podgroup"
	"github.com/gangplan/gangplan/policies/kubescheduler"
	"github.com/gangplan/gangplan/policies/kueue"
	"github.com/gangplan/gangplan/sim"
)

var perPod = Declaration{
	Name: "per-pod",
	Pack: packByProfile,
	Doc:  "default kube-scheduler: pods are scheduled one by one, without gangs or timeout",
	Params: slices.Concat(binderParams, []Param{{Name: "preemption", Values: []string{"on", "off"},
		Default: "on", Doc: "whether an unschedulable pod preempts pods of lower priority"}}),
	Configure: func(s Settings, o *Options) {
		o.Kueue.PassThrough, o.Scheduler = true, binderOptions(s)
		o.Scheduler.Preemption = s.Get("preemption") == "on"
		o.Gangs.Release = s.Get("kubernetes")
	},
}

var podPreemption = []Param{{Name: "podPreemption", Values: []string{"off", "on"}, Default: "off",
	Doc: "whether kube-scheduler preempts among the pods of admitted jobs, by pod priority"}}

var gang = Declaration{
	Name:   "gang",
	Pack:   packByProfile,
	Doc:    "Kueue: a job is admitted whole against its quota; its pods are then bound one by one, which can fail",
	Params: slices.Concat([]Param{versionParam}, kueueParams, binderParams, podPreemption),
	Configure: func(s Settings, o *Options) {
		o.Kueue, o.Scheduler = kueueOptions(s), binderOptions(s)
		o.Scheduler.Preemption = s.Get("podPreemption") == "on"
		o.Gangs.Release = s.Get("kubernetes")
	},
}

var gangTopology = Declaration{
	Name:   "gang-topology",
	Pack:   packByTopology,
	Doc:    "Kueue with topology-aware scheduling: a job is admitted whole and only with a node for every pod",
	Params: slices.Concat(topologyParams, kueueParams, binderParams, podPreemption),
	Configure: func(s Settings, o *Options) {
		gang.Configure(s, o)
		o.Kueue.Topology = topologyOptions(s)
		if _, set := o.Kueue.Gates["TASBalancedPlacement"]; !set {
			o.Kueue.Gates["TASBalancedPlacement"] = s.Get("balanced") == "on"
		}
	},
}

// Options configures a policy that consists of the Kueue Admitter and the kube-scheduler Binder.
type Options struct {
	Kueue     kueue.Options
	Scheduler kubescheduler.Options
	Gangs     Gangs
}

// Gangs configures Kubernetes' own gang scheduling. With the zero value, the Binder applies the newest rules to the jobs that have
// the label podgroup.gangplan.io/policy, and places the pods of all others one by one.
type Gangs struct {
	Release        string // of Kubernetes, such as 1.37
	IsEveryJob     bool   // a job is a gang even without the label
	DisruptionMode string // Pod or PodGroup, for the gangs that do not say; "" is Pod
	RequiredLevel  string // if not empty, a gang that requires no level and fits one domain of this level requires it

	IgnoreDisruptions bool // see sim.Policy.GangsIgnoreDisruptions
}

// groups returns the rules for the jobs that have a PodGroup.
func (o Options) groups() podgroup.Options {
	rules := podgroup.Native(o.Gangs.Release)
	rules.Preemption, rules.OnlyMarked, rules.UnderKueue = o.Scheduler.Preemption, !o.Gangs.IsEveryJob, !o.Kueue.PassThrough
	rules.DisruptionMode = o.Gangs.DisruptionMode
	if rules.Topology {
		rules.DefaultLevel = o.Gangs.RequiredLevel
	}
	return rules
}

// Policy builds both controllers for one run, or returns an error if the options are invalid.
func (o Options) Policy() (sim.Policy, error) {
	admitter, err := kueue.New(o.Kueue)
	o.Scheduler.Groups = o.groups().Groups
	binder, binderErr := kubescheduler.New(o.Scheduler)
	version, _ := kueueversion.Lookup(o.Kueue.Version)
	p := sim.Policy{Admitter: admitter, Binder: binder,
		Readiness: !o.Kueue.PassThrough, NoGangs: o.Kueue.PassThrough && !o.Gangs.IsEveryJob, GPUs: o.Scheduler.DeviceScorer != "",
		Namespaced:   o.Kueue.PassThrough,
		TAS:          o.Kueue.Topology != nil,
		Blind:        o.Kueue.Topology != nil && !version.Has(kueueversion.NodeAffinity),
		OneTASFlavor: version.Has(kueueversion.OneTASFlavor)}
	p.GangsIgnoreDisruptions = o.Gangs.IgnoreDisruptions
	if k, is := admitter.(interface{ KeepsExitingPods() bool }); is {
		p.KeepsExitingPods = k.KeepsExitingPods()
	}
	if !o.Scheduler.NoSampling {
		p.Looks = plugins.SampleSize
	}
	return p, errors.Join(err, binderErr)
}
