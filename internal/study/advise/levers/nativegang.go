package levers

import (
	"fmt"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// requireDomain is the lever of topology for Kubernetes' own gangs. A PodGroup can require one domain, but cannot prefer it.
func requireDomain(s *Setup) *Edit {
	if !metrics.GainsFromOneDomain(s.Config) || s.param("requiredLevel") != "" {
		return nil
	}
	if s.param("kubernetes") == "1.35" {
		return refuse("a PodGroup can require a topology only from Kubernetes 1.36")
	}

	cluster := s.Config.Cluster
	level := cluster.Levels[cluster.HostLevel()-1]
	e := &Edit{
		Text:        fmt.Sprintf("Let each gang that fits one %s require it in its PodGroup.", level),
		Action:      fmt.Sprintf("require one %s for each gang that fits one", level),
		Caveat:      annotationCaveat + " It needs the feature gate TopologyAwareWorkloadScheduling. " + networkCaveat,
		ChangesJobs: true,
	}
	e.setParam("requiredLevel", level)

	key := "LABEL"
	if labels, areKnown := s.levelLabels(); areKnown {
		key = labels[len(labels)-1]
	}

	// The file may also hold a part of the scheduler's configuration, so the lines for the jobs are comments.
	do, undo := e.Instructions(KubeSchedulerFile, false)
	do.Say("Enable the feature gate TopologyAwareWorkloadScheduling in kube-apiserver and kube-scheduler.")
	do.Say("Add these lines to the spec of each new PodGroup with several pods and no such constraint.")
	do.Say("The key is the node label of the level %q, which every node must have.", level)
	do.configure("schedulingConstraints:\n  topology:\n  - key: %q", key)
	do.Say("Leave them out of a gang that is larger than every domain, because it would never start.")
	undo.Say("Leave schedulingConstraints out of new PodGroups again.")
	return e
}
