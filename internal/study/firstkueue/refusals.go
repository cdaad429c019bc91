package firstkueue

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/importer/manifests"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/rental"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Refusal returns why a first Kueue could harm the site of a design, as a clause after "because". It returns "" if nothing speaks
// against it. The rules between pods, and the jobs that never start in the replay, are for the caller to find.
func (d *Design) Refusal(s *scenario.Scenario) string {
	seen := seenIn(s.Parsed())
	scheduler := d.seen.OtherScheduler
	if !slices.Contains([]string{"", "per-pod", "native-gang"}, seen.Policy) {
		scheduler = seen.Policy
	}
	unmanaged := lists.Sum(lists.Map(d.Unmanaged, func(k file.SeenJobKind) int { return k.Percent }))
	invalid := lists.Find(d.Namespaces, func(n *Namespace) bool { return !kube.IsNamespaceName(n.Name) })

	switch {
	case d.seen.HasKueue || seen.ClusterQueues != nil:
		return "the dump has objects of Kueue already, which the files could replace"
	case scheduler != "":
		return fmt.Sprintf("some pods with GPUs use the scheduler %s, which could take the nodes that Kueue has chosen for a job", scheduler)
	case d.seen.Autoscaler != "":
		return fmt.Sprintf("the dump shows %s, which adds no nodes for a job that waits in Kueue without pods", d.seen.Autoscaler)
	case len(rental.PoolsOf(s.Config)) > 0:
		return "the cluster rents nodes, and an autoscaler adds none for a job that waits in Kueue without pods"
	case d.seen.LabelledUnfinished != "":
		return fmt.Sprintf("%s has the label kueue.x-k8s.io/queue-name already, so Kueue would stop its pods as soon as it is installed", d.seen.LabelledUnfinished)
	case d.seen.WithClaims != "":
		return fmt.Sprintf("pods in the namespace %s get devices from DRA claims, with which the files have not been tested", d.seen.WithClaims)
	case unmanaged > manifests.MaxUnmanagedPercent:
		return fmt.Sprintf("Kueue would not manage the jobs of the kind %s, which have %d%% of the GPU time and would take free nodes before the gangs in Kueue",
			text.List(lists.Map(d.Unmanaged, func(k file.SeenJobKind) string { return k.Kind })), unmanaged)
	case invalid != nil:
		return fmt.Sprintf("the namespace %q has a name that Kubernetes does not allow", invalid.Name)
	}
	return d.refusalOfPreemption(prioritiesOf(s))
}

// refusalOfPreemption finds the preemption that would end or begin with Kueue. kube-scheduler no longer preempts for a job that waits
// without pods. Kueue does, but only among the jobs of one ClusterQueue, and whatever their preemptionPolicy.
func (d *Design) refusalOfPreemption(p priorities) string {
	if outside := d.seen.LowestOutside; outside != nil && p.highest > outside.Priority {
		return fmt.Sprintf("jobs of a higher priority can preempt %s today, and Kueue would not preempt it for them", outside.Name)
	}
	if !p.preempts() {
		return ""
	}
	if p.highestWaiting > p.lowest {
		return "some of the higher priority classes have preemptionPolicy: Never, and Kueue would let their jobs preempt too"
	}
	for _, from := range d.Namespaces {
		for _, to := range d.Namespaces {
			high, preempts := p.highestIn[from.Name]
			low, hasJobs := p.lowestIn[to.Name]
			if preempts && hasJobs && high > low && d.queueOf(from.Name) != d.queueOf(to.Name) {
				return fmt.Sprintf("jobs of the namespace %s can preempt jobs of %s today, and Kueue would not preempt across namespaces with ResourceQuotas",
					from.Name, to.Name)
			}
		}
	}
	return ""
}

// priorities describes those of the pods with GPUs.
type priorities struct {
	lowest         int32
	highest        int32 // of the pods that may preempt
	highestWaiting int32 // of the pods that may not

	lowestIn, highestIn map[string]int32 // as lowest and highest, by namespace
}

func (p priorities) preempts() bool { return p.highest > p.lowest }

func prioritiesOf(s *scenario.Scenario) priorities {
	p := priorities{math.MaxInt32, math.MinInt32, math.MinInt32, map[string]int32{}, map[string]int32{}}
	policy := &s.Policies[0]
	if policy.Declaration.Complete(policy.Params)["preemption"] == "off" {
		return p
	}
	for j := range s.Config.DistinctTemplates() {
		if j.TotalGPUs() == 0 {
			continue
		}
		priority, namespace := j.PriorityOfPods(), cmp.Or(j.Namespace, strings.ToLower(j.Tenant))
		p.lowest = min(p.lowest, priority)
		if low, isKnown := p.lowestIn[namespace]; !isKnown || priority < low {
			p.lowestIn[namespace] = priority
		}
		if j.NoPreempt {
			p.highestWaiting = max(p.highestWaiting, priority)
			continue
		}
		p.highest = max(p.highest, priority)
		if high, isKnown := p.highestIn[namespace]; !isKnown || priority > high {
			p.highestIn[namespace] = priority
		}
	}
	return p
}
