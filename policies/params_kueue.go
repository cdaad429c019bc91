package policies

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scheduler/admission"
	"github.com/gangplan/gangplan/internal/scheduler/tas"
	"github.com/gangplan/gangplan/policies/kueue"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/workloads"
)

var versionParam = Param{Name: "version", Doc: "Kueue release, which sets the rules and the default feature gates",
	Syntax: kueueversion.Spellings(), Validate: checkKueueVersion, Default: kueueversion.Default().Name}

func checkKueueVersion(name string) error {
	if _, ok := kueueversion.Lookup(name); !ok || name == "" {
		return fmt.Errorf("%q: expected %s", name, kueueversion.Spellings())
	}
	return nil
}

var kueueParams = []Param{
	{Name: "strategy", Values: []string{"queue", "BestEffortFIFO", "StrictFIFO"}, Default: "queue",
		Doc: "queueing strategy of every ClusterQueue; queue leaves each as configured"},
	{Name: "sorting", Values: []string{"priority", "age"}, Default: "priority",
		Doc: "order of heads with equal borrowing; age turns gate PrioritySortingWithinCohort off"},
	{Name: "fairSharing", Values: []string{"off", "on"}, Default: "off",
		Doc: "order and preempt by each ClusterQueue's share of borrowed quota"},
	{Name: "partialAdmission", Values: []string{"on", "off"}, Default: "on",
		Doc: "admit a job with min_pods at a reduced size, which becomes its gang size (gate PartialAdmission)"},
	{Name: "fairStrategies", Values: []string{"both", "LessThanOrEqualToFinalShare", "LessThanInitialShare"}, Default: "both",
		Doc: "preemptionStrategies of fair sharing: both in order, or one alone"},
	{Name: "gates", Syntax: "such as PartialAdmission=false,stickyPreemptor=true", Packing: clauses.Packing{Form: clauses.Pairs},
		Validate: validator(parseGates),
		Doc:      "feature gates that override the version's defaults: " + strings.Join(kueue.GateNames(), ", ")},
}

// replacementNames is indexed by kueue.Replacement.
var replacementNames = []string{"default", "none", "evict", "retry", "fail-fast"}

var topologyParams = []Param{
	{Name: "mode", Values: []string{"preferred-for-gangs", "preferred", "required", "unconstrained"}, Default: "preferred-for-gangs",
		Doc: "topology request of jobs that have none; preferred-for-gangs leaves a job of one pod unconstrained"},
	{Name: "level", Level: true, Doc: "the level of that request; by default the one above the host"},
	{Name: "placement", Values: append([]string{"kueue", "BestFit", "LeastFreeCapacity"}, tas.PlacementNames[1:]...), Default: "kueue",
		Doc: "domain selection: kueue is BestFit or, by version, LeastFreeCapacity for unconstrained requests; the last four are not in Kueue"},
	versionParam,
	{Name: "balanced", Values: []string{"off", "on"}, Default: "off",
		Doc: "spread preferred requests evenly over the domains they need (gate TASBalancedPlacement)"},
	{Name: "replacement", Values: replacementNames, Default: "default",
		Doc: "response to a failed node: none waits for the readiness timeout, evict evicts the job, retry searches until it finds a node, fail-fast searches once; default depends on the version"},
	{Name: "leaf", Level: true,
		Doc: "lowest topology level, by default the host; above it, capacity is summed and kube-scheduler picks the node"},
}

func kueueOptions(s Settings) kueue.Options {
	o := kueue.Options{Version: s.Get("version"), FairSharing: s.Get("fairSharing") == "on"}
	o.Gates = map[string]bool{
		"PartialAdmission":            s.Get("partialAdmission") == "on",
		"PrioritySortingWithinCohort": s.Get("sorting") != "age",
	}
	maps.Copy(o.Gates, must(parseGates(s.Get("gates"))))
	o.FairStrategies = map[string][]admission.Strategy{
		"LessThanOrEqualToFinalShare": {admission.FinalShare},
		"LessThanInitialShare":        {admission.InitialShare},
	}[s.Get("fairStrategies")]
	o.Strategy = map[string]*quota.Strategy{
		"StrictFIFO":     new(quota.StrictFIFO),
		"BestEffortFIFO": new(quota.BestEffortFIFO),
	}[s.Get("strategy")]
	return o
}

func topologyOptions(s Settings) *kueue.TopologyOptions {
	o := &kueue.TopologyOptions{Mode: workloads.TopologyPreferred, Level: s.Get("level"), Leaf: s.Get("leaf")}
	o.Replacement = kueue.Replacement(slices.Index(replacementNames, s.Get("replacement")))
	switch s.Get("mode") {
	case "preferred-for-gangs":
		o.OnlyGangs = true
	case "required":
		o.Mode = workloads.TopologyRequired
	case "unconstrained":
		o.Mode = workloads.TopologyUnconstrained
	}
	switch name := s.Get("placement"); name {
	case "BestFit":
		o.Algorithm = new(tas.BestFit)
	case "LeastFreeCapacity":
		o.Algorithm = new(tas.LeastFreeCapacity)
	default:
		o.Placement = tas.Placement(slices.Index(tas.PlacementNames[:], name))
	}
	return o
}

// parseGates reads the syntax of Kueue's --feature-gates flag.
func parseGates(text string) (map[string]bool, error) {
	gates := map[string]bool{}
	for part := range strings.SplitSeq(text, ",") {
		if part = strings.TrimSpace(part); part == "" {
			continue
		}
		name, value, _ := strings.Cut(part, "=")
		gates[name] = value == "true"
		if _, err := kueue.New(kueue.Options{Gates: gates}); err != nil {
			return nil, err
		}
		if value != "true" && value != "false" {
			return nil, fmt.Errorf("%q: expected %s=true or %s=false", part, name, name)
		}
	}
	return gates, nil
}
