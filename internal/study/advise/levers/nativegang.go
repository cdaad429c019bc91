package levers

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/model/upstream"
	"github.com/gangplan/gangplan/internal/results/metrics"
)

// gangGate is the flag without which a kube-scheduler binds the pods of a gang one by one.
const gangGate = "--feature-gates=GenericWorkload=true"

// gangColumns makes kubectl tell the PodGroups with the gang policy from those with the basic policy.
const gangColumns = "NAMESPACE:.metadata.namespace,NAME:.metadata.name,GANG:.spec.schedulingPolicy.gang.minCount"

// firstWithJobs is the Kubernetes from which a Job can ask for a gang in its own spec. The feature gates for that and for a
// required topology are in alpha there, and in beta from the next release.
const firstWithJobs = "1.37"

// HasGangsInAlpha reports whether the cluster runs the release in which a Job's gang needs a feature gate in alpha.
func (s *Setup) HasGangsInAlpha() bool { return s.param("kubernetes") == firstWithJobs }

// ServesNativeGangs reports whether an import has seen that the jobs of the cluster can ask for a gang already.
func (s *Setup) ServesNativeGangs() bool {
	return s.hasGangAPI() && len(s.KindsWithoutPodGroups()) == 0
}

// hasGangAPI reports whether an import has seen that a batch Job can ask for a gang.
func (s *Setup) hasGangAPI() bool {
	return s.Seen() != nil && s.Seen().PodGroups && s.param("kubernetes") >= firstWithJobs
}

// KindsWithoutPodGroups returns the kinds of jobs whose controllers may be unable to ask for a gang, although the API is on.
func (s *Setup) KindsWithoutPodGroups() []string {
	if !s.hasGangAPI() {
		return nil
	}
	return s.Seen().KindsWithoutPodGroups
}

// JobsWithShortLastWave returns the IDs of some jobs that would never end as gangs, because their last wave has too few pods.
func (s *Setup) JobsWithShortLastWave() (ids []string) {
	if s.Seen() != nil && len(s.Seen().ShortLastWaves) > 0 { // an imported job that has run does not keep its completions
		return s.Seen().ShortLastWaves
	}
	for i := range s.Config.NumJobs() {
		if j := s.Config.Template(i); j.Completions > 0 && j.Completions%j.Pods() != 0 && podsets.LacksGangPolicy(j) {
			ids = append(ids, s.Config.Job(i).ID)
		}
	}
	return ids
}

// useNativeGangs gives every job of several pods Kubernetes' own gang policy. A cluster whose release is unknown or too old is
// taken to have the newest.
func useNativeGangs(s *Setup) *Edit {
	lacksGangs, priorities := false, map[int32]bool{}
	for j := range s.Config.DistinctTemplates() {
		lacksGangs = lacksGangs || podsets.LacksGangPolicy(j) && j.MinMember != 1
		priorities[j.PriorityOfPods()] = true
	}
	if isOwnPolicy := s.Policy().Declaration.Base != ""; isOwnPolicy || !lacksGangs {
		return nil
	}

	stage := "Kubernetes' own gang scheduling is in beta."
	if s.HasGangsInAlpha() {
		stage = "In Kubernetes 1.37, Kubernetes' own gang scheduling needs the feature gate WorkloadWithJob, which is in alpha."
	}
	e := &Edit{
		Text:        "Give each job of several pods Kubernetes' own gang policy, so that kube-scheduler binds all of its pods or none.",
		Action:      "admit whole gangs with Kubernetes' own gang policy",
		Caveat:      stage + " It has no queues, lends no quota, and reserves no nodes for a large job. " + annotationCaveat,
		ChangesJobs: true,
	}
	e.set("native-gang", "policies[0].name")
	release := s.param("kubernetes")
	if release < firstWithJobs {
		release = upstream.Kubernetes
		e.setParam("kubernetes", release)
	}
	preempts := len(priorities) > 1 && s.param("preemption") == "on"
	if preempts { // otherwise a gang that loses one pod keeps the GPUs of its other pods
		e.setParam("disruptionMode", "PodGroup")
		e.setParam("podFailurePolicy", "ignore-disruptions")
		e.Caveat += " Each gang also needs a podFailurePolicy that ignores DisruptionTarget, or one preemption can make its Job fail."
	}
	if preempts && release == firstWithJobs {
		e.risk(Evicts, "In Kubernetes 1.37, a gang that preempts can evict jobs although other nodes are free. Kubernetes 1.38 ends that.")
	}
	s.writeNativeGangs(e, preempts)
	return e
}

// writeNativeGangs gives an edit the flags of the control plane, the lines for the jobs, and the undo of both.
func (s *Setup) writeNativeGangs(e *Edit, evictsWholeGangs bool) {
	do, undo := e.Instructions(NativeGangsFile, false)
	if s.Policy().Placement() == "packs" {
		do.Say("The simulated kube-scheduler packs pods. If yours does not yet, make the change of %s first.", KubeSchedulerFile)
	} else {
		do.Say("If you also run pods that take only a part of a node, let kube-scheduler pack pods first (--require packing).")
	}
	do.Say("Small pods that are spread leave few whole nodes free at the same time, so a gang can then wait far longer than today.")

	undo.Say("Leave spec.scheduling out of new Jobs. The Jobs that exist stay gangs until they end.")
	if s.hasGangAPI() {
		do.Say("Your dump has PodGroups, so the control plane should have these flags already. Check that it also has WorkloadWithJob.")
		do.Say("If you have to add a value, that component must restart, and a managed control plane may not allow it.")
		undo.Say("If you have added no value to the flags, that is all. Otherwise go on.")
	} else {
		e.risk(Restarts, "kube-apiserver, kube-controller-manager and kube-scheduler must restart with new flags. "+
			"That needs Kubernetes 1.37 or later, and a managed control plane may not allow it.")
		do.Say("Add these flags to a control plane of Kubernetes 1.37 or later, in this order. Keep the values that the flags have already.")
	}
	undo.Say("Wait until no unfinished job has a PodGroup with the gang policy. This command shows a number under GANG for such a group:")
	undo.Say("  kubectl get podgroups.scheduling.k8s.io --all-namespaces -o custom-columns=%s", gangColumns)
	undo.Say("Do not wait for the other groups. With WorkloadWithJob, every new Job without an owner gets a group with the basic policy.")
	undo.Say("Then take the values that you added out of the flags: first in kube-controller-manager, then in kube-scheduler, and last in kube-apiserver.")
	undo.Say("Each of them must restart for that.")
	do.configure("kube-apiserver           --runtime-config=scheduling.k8s.io/v1beta1=true --feature-gates=GenericWorkload=true,WorkloadWithJob=true")
	do.configure("kube-scheduler           %s", gangGate)
	do.configure("kube-controller-manager  --feature-gates=GenericWorkload=true,WorkloadWithJob=true")
	do.Say("If a second kube-scheduler places these jobs, such as one that packs them, it needs the same flag as the first.")
	do.Say("Unless it has the ClusterRole system:kube-scheduler, also let it get, list and watch podgroups of scheduling.k8s.io,")
	do.Say("and let it patch and update podgroups/status.")

	do.Say("Add these lines to each new Job of several pods. Without the flags, the API server drops them and reports no error.")
	do.configure("spec:\n  scheduling:\n    schedulingPolicy:\n      gang: {}")
	if evictsWholeGangs {
		do.configure("    disruptionMode:\n      all: {}")
		do.configure("  podFailurePolicy:\n    rules:\n    - action: Ignore\n      onPodConditions:\n      - type: DisruptionTarget\n        status: \"True\"")
		do.Say("Your jobs have several priorities. With disruptionMode, kube-scheduler evicts a whole gang instead of single pods,")
		do.Say("so that the rest of a gang does not hold GPUs while it waits.")
		do.Say("Never add disruptionMode without the podFailurePolicy. Kubernetes counts each preempted pod towards the Job's backoffLimit,")
		do.Say("which is 6 by default, so a Job of seven or more pods would fail for good at its first preemption.")
		do.Say("If a Job has a podFailurePolicy already, make this rule its first. In a JobSet, add the rule to each replicated Job.")
		do.Say("A podFailurePolicy needs restartPolicy: Never in the pod template. If a Job must keep restartPolicy: OnFailure, give it a far")
		do.Say("higher backoffLimit instead, such as 100 times its number of pods. Its crashing containers then also restart more often.")
	}
	if s.HasGangsInAlpha() {
		do.Say("In Kubernetes 1.37, spec.scheduling does nothing for a Job that a CronJob or another controller owns. Kubernetes 1.38 mends that.")
		do.Say("The feature gate WorkloadWithJob is in alpha in 1.37, and in beta from 1.38.")
	} else if s.param("kubernetes") < firstWithJobs {
		do.Say("Prefer Kubernetes 1.38, which gangplan has simulated. In 1.37, WorkloadWithJob is in alpha, and spec.scheduling does nothing")
		do.Say("for a Job that a CronJob or another controller owns.")
	}
	do.Say("Leave these lines out of a Job whose completions are no multiple of its parallelism, because its last pods would never start.")
	if ids := s.JobsWithShortLastWave(); ids != nil {
		do.Say("Such Jobs of yours include %q.", text.Few(ids, 10))
		e.Caveat += " " + metrics.OnShortLastWaves(ids)
	}
	do.Say("Also leave them out of a Job that Kueue may admit in part.")
	do.Say("JobSet, LeaderWorkerSet, Kubeflow Trainer and KubeRay have a setting of their own, behind a feature gate of their controller.")
	if kinds := s.KindsWithoutPodGroups(); len(kinds) > 0 {
		e.Caveat = metrics.OnKindsWithoutPodGroups(kinds) + " " + e.Caveat
		do.Say("Take care: %s", metrics.OnKindsWithoutPodGroups(kinds))
		do.Say("The lines above change only batch Jobs. The simulated delays hold only if those other jobs become gangs too.")
	}
}

// borrowBesideNativeGangs installs Kueue for its borrowing. Kubernetes' own gangs have no queues, and a ResourceQuota cannot lend.
func borrowBesideNativeGangs(s *Setup) *Edit {
	hasOwnRules := s.param("requiredLevel") != "" || s.param("disruptionMode") != "Pod" || s.param("podFailurePolicy") != "by-job" // gang has none of them
	if s.Policy().Declaration.Base != "" || hasOwnRules {
		return nil
	}
	withQuotas := *s
	withQuotas.hadResourceQuotas = s.HasResourceQuotas(s.Policy())
	e := borrowWithKueue(&withQuotas)
	if e == nil {
		return nil
	}

	install := &Edit{}
	install.moveToKueue(s, "gang")
	for _, name := range []string{"requiredLevel", "disruptionMode", "podFailurePolicy"} {
		if _, isGiven := s.Policy().Params[name]; isGiven {
			install.set("null", "policies[0].%s", name)
		}
	}
	install.setParam("kubernetes", s.param("kubernetes"))
	e.Text, e.Sets = "Install Kueue. "+e.Text, slices.Concat(install.Sets, e.Sets)
	e.Patch, e.Lines = nil, nil
	e.Caveat = strings.TrimSpace(e.Caveat + " gangplan writes no files for a Kueue beside native gangs, and scenario.yaml has its queues.")
	if e.Action == "" {
		e.Action = "install Kueue and let the queues borrow"
	}
	return e
}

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
	gate := "It needs the feature gate TopologyAwareWorkloadScheduling, which is in beta."
	if s.param("kubernetes") <= firstWithJobs {
		gate = "It needs the feature gate TopologyAwareWorkloadScheduling, which is in alpha before Kubernetes 1.38."
	}
	e := &Edit{
		Text:        fmt.Sprintf("Let each gang that fits one %s require it in its PodGroup.", level),
		Action:      fmt.Sprintf("require one %s for each gang that fits one", level),
		Caveat:      annotationCaveat + " " + gate + " " + networkCaveat,
		ChangesJobs: true,
	}
	e.setParam("requiredLevel", level)

	key := "LABEL"
	if labels, areKnown := s.LevelLabels(); areKnown {
		key = labels[len(labels)-1]
	}

	// The file may also hold a part of the scheduler's configuration, so the lines for the jobs are comments.
	do, undo := e.Instructions(KubeSchedulerFile, false)
	do.Say("Enable the feature gate TopologyAwareWorkloadScheduling in kube-apiserver and kube-scheduler.")
	do.Say("Add these lines to spec.scheduling of each new Job with several pods and no such constraint.")
	do.Say("The Job controller copies them into the Job's PodGroup. If you write a PodGroup yourself, add them to its spec.")
	do.Say("The key is the node label of the level %q, which every node must have.", level)
	do.configure("schedulingConstraints:\n  topology:\n  - key: %q", key)
	do.Say("Leave them out of a gang that is larger than every domain, because it would never start.")
	undo.Say("Leave schedulingConstraints out of new Jobs and PodGroups again.")
	undo.Say("If you enabled TopologyAwareWorkloadScheduling for this change, wait until no unfinished job has a constraint.")
	undo.Say("Then disable that feature gate, first in kube-scheduler and then in kube-apiserver. Both must restart for that.")
	return e
}
