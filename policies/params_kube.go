package policies

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/model/upstream"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/policies/kubescheduler"
	"github.com/gangplan/gangplan/topology"
)

var binderParams = slices.Concat([]Param{
	{Name: "profile", Values: []string{"spread", "pack", "custom", "random", "dot-product", "gpu-clustering", "gpu-packing", "best-fit", "fgd"}, Default: "spread",
		Doc: "node scoring: spread is kube-scheduler's default, pack is MostAllocated with GPU weight 5, custom uses the parameters below; the others come from the fragmentation study"},
	{Name: "ties", Values: []string{"first", "random"}, Default: "first",
		Doc: "choice among nodes with equal scores: the first in the cluster, or one at random (seeded)"},
	{Name: "sampling", Values: []string{"kube", "off"}, Default: "kube",
		Doc: "kube scores a rotating sample of feasible nodes in clusters of 100 nodes or more; off scores all"},
	{Name: "kubernetes", Values: []string{"1.32", "1.34", "1.35", "1.36", "1.37", "1.38"}, Default: upstream.DefaultKubernetes,
		Doc: "kube-scheduler version, which sets the defaults of backoff and balance, and the rules for the jobs that have a gang policy"},
	{Name: "backoff", Values: []string{"version", "early", "late"}, Default: "version",
		Doc: "early (1.33 and later) pops from the backoff queue when no pod is active; applies only if the timing has backoffs"},
	{Name: "balance", Values: []string{"version", "outcome", "change"}, Default: "version",
		Doc: "BalancedAllocation scores the outcome (up to 1.35) or the change (1.36 and later)"},
}, customParams)

func binderOptions(s Settings) kubescheduler.Options {
	version, backoff, balance := s.Get("kubernetes"), s.Get("backoff"), s.Get("balance")
	o := kubescheduler.Options{Profile: plugins.SpreadProfile(),
		RandomTies: s.Get("ties") == "random", NoSampling: s.Get("sampling") != "kube",
		LateBackoff: backoff == "late" || backoff == "version" && version == "1.32"}
	switch profile := s.Get("profile"); profile {
	case "spread":
	case "pack":
		o.Profile = plugins.PackProfile()
	case "custom":
		o.Profile = customProfile(s)
	case "random":
		o.Profile.Weights, o.RandomTies = plugins.Weights{}, true
	default:
		o.DeviceScorer = profile
	}
	o.Profile.Balanced.Compared = balance == "change" || balance == "version" && version >= "1.36"
	return o
}

const onlyCustom = "custom"

// customParams apply only to the custom profile. Lists are comma-separated NAME=NUMBER pairs.
var customParams = []Param{
	{Name: "fit", Doc: "strategy of NodeResourcesFit in profile custom", Only: onlyCustom,
		Values: []string{"LeastAllocated", "MostAllocated", "RequestedToCapacityRatio"}, Default: "LeastAllocated"},
	{Name: "resources", Doc: "resources of NodeResourcesFit and their weights", Only: onlyCustom,
		Syntax: "such as gpu=5,cpu=1,memory=1", Default: "cpu=1,memory=1", Packing: clauses.Packing{Form: clauses.Pairs},
		Validate: validator(parseResources)},
	{Name: "shape", Doc: "shape of RequestedToCapacityRatio: utilisation in percent = score from 0 to 10", Only: onlyCustom,
		Syntax: "such as 0=0,80=10,100=5", Default: "0=0,100=10", Packing: clauses.Packing{Form: clauses.Pairs},
		Validate: validator(parseShape)},
	{Name: "weights", Doc: "weights of score plugins that differ from kube-scheduler's", Only: onlyCustom,
		Syntax: "such as NodeResourcesFit=5,PodTopologySpread=0", Packing: clauses.Packing{Form: clauses.Pairs},
		Validate: validator(parseWeights)},
}

// customProfile is the profile that the parameters describe. They were checked.
func customProfile(s Settings) *plugins.Profile {
	p := plugins.SpreadProfile()
	p.Fit.Strategy = map[string]plugins.Strategy{"MostAllocated": plugins.MostAllocated,
		"RequestedToCapacityRatio": plugins.RequestedToCapacityRatio}[s.Get("fit")]
	p.Fit.Resources = must(parseResources(s.Get("resources")))
	p.Fit.Shape = must(parseShape(s.Get("shape")))
	p.Weights = must(parseWeights(s.Get("weights")))
	return p
}

// eachPair calls f for every NAME=NUMBER of a list; numbers are from 0 to most.
func eachPair(list string, most int64, f func(name string, number int64) error) error {
	if list == "" {
		return nil
	}
	for pair := range strings.SplitSeq(list, ",") {
		name, text, _ := strings.Cut(strings.TrimSpace(pair), "=")
		number, err := strconv.ParseInt(text, 10, 64)
		if err != nil || number < 0 || number > most {
			return fmt.Errorf("%q: expected NAME=NUMBER with a number from 0 to %d", pair, most)
		}
		if err := f(name, number); err != nil {
			return err
		}
	}
	return nil
}

// parseResources reads weights from 1 to 100, as kube-scheduler bounds them.
func parseResources(list string) (out []plugins.Weighted, err error) {
	known := map[string]topology.Resource{"gpu": topology.GPU, "cpu": topology.CPU, "memory": topology.Memory}
	err = eachPair(list, 100, func(name string, weight int64) error {
		r, ok := known[name]
		if !ok || weight == 0 {
			return fmt.Errorf("%q: expected gpu, cpu or memory with a weight from 1 to 100", name)
		}
		for _, other := range out {
			if other.Resource == r {
				return fmt.Errorf("%s is listed twice", name)
			}
		}
		out = append(out, plugins.Weighted{Resource: r, Weight: weight})
		return nil
	})
	if err == nil && len(out) == 0 {
		err = fmt.Errorf("expected at least one of gpu, cpu and memory with a weight")
	}
	return out, err
}

// parseShape reads points whose utilisation rises from at least 0 to at most 100.
func parseShape(list string) (out plugins.Shape, err error) {
	err = eachPair(list, 10, func(name string, score int64) error {
		at, err := strconv.ParseInt(name, 10, 64)
		if err != nil || at < 0 || at > 100 {
			return fmt.Errorf("%q: expected a utilisation from 0 to 100", name)
		}
		if n := len(out); n > 0 && out[n-1].Utilization >= at {
			return fmt.Errorf("%d after %d: expected ascending utilisations", at, out[n-1].Utilization)
		}
		out = append(out, plugins.Point{Utilization: at, Score: score})
		return nil
	})
	if err == nil && len(out) == 0 {
		err = fmt.Errorf("expected at least one point")
	}
	return out, err
}

func parseWeights(list string) (plugins.Weights, error) {
	out := plugins.DefaultWeights
	err := eachPair(list, 100, func(name string, weight int64) error {
		var names []string
		for p := range plugins.NumPlugins {
			if p.String() == name {
				out[p] = weight
				return nil
			}
			names = append(names, p.String())
		}
		return fmt.Errorf("unknown plugin %q: expected some of %s", name, strings.Join(names, ", "))
	})
	return out, err
}
