package firstkueue

import (
	"cmp"
	"fmt"
	"math"
	"slices"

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
	case unmanaged+d.reservedPercent > manifests.MaxUnmanagedPercent:
		return fmt.Sprintf("Kueue cannot manage the jobs in %s, so that %d%% of the GPU time would stay outside Kueue", text.List(d.Reserved), unmanaged+d.reservedPercent)
	case d.seen.TooLarge != "":
		return fmt.Sprintf("the job %s has run, but its pods never fit at once, so Kueue would never start such a job", d.seen.TooLarge)
	case d.lacksLevel != "":
		return d.lacksLevel
	case invalid != nil:
		return fmt.Sprintf("the namespace %q has a name that Kubernetes does not allow", invalid.Name)
	}
	return cmp.Or(lists.Map(d.priorities, d.refusalOfPreemption)...)
}

// refusalOfPreemption finds the preemption that would end or begin with Kueue. kube-scheduler no longer preempts for a job that waits
// without pods. Kueue does, but only among the jobs of one ClusterQueue, and whatever their preemptionPolicy.
func (d *Design) refusalOfPreemption(all []file.SeenJobPriority) string {
	for _, high := range all {
		if outside := d.seen.LowestOutside; outside != nil && !high.Waits && high.Priority > outside.Priority {
			return fmt.Sprintf("jobs of a higher priority can preempt %s today, and Kueue would not preempt it for them", outside.Name)
		}
	}
	if !preempts(all) {
		return ""
	}
	for _, high := range all {
		for _, low := range all {
			switch {
			case high.Priority <= low.Priority:
			case high.Waits:
				return "some of the higher priority classes have preemptionPolicy: Never, and Kueue would let their jobs preempt too"
			case d.queueOf(high.Namespace) != d.queueOf(low.Namespace):
				return fmt.Sprintf("jobs of the namespace %s can preempt jobs of %s today, and Kueue would not preempt across namespaces with ResourceQuotas",
					high.Namespace, low.Namespace)
			}
		}
	}
	return ""
}

// preempts reports whether some jobs may preempt others.
func preempts(all []file.SeenJobPriority) bool {
	lowest := int32(math.MaxInt32)
	for _, p := range all {
		lowest = min(lowest, p.Priority)
	}
	return slices.ContainsFunc(all, func(p file.SeenJobPriority) bool { return !p.Waits && p.Priority > lowest })
}

// prioritiesOf returns the priorities of the replayed jobs, and those of the dump's own jobs. The two stay apart, because a log may
// lack its priorities. It returns nil if kube-scheduler does not preempt.
func prioritiesOf(s *scenario.Scenario, seen file.SeenBeforeKueue) [][]file.SeenJobPriority {
	if policy := &s.Policies[0]; policy.Declaration.Complete(policy.Params)["preemption"] == "off" {
		return nil
	}
	return [][]file.SeenJobPriority{s.JobPriorities(), seen.Priorities}
}
