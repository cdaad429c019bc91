package nativegang

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/upstream"
	"github.com/gangplan/gangplan/policies"
)

// Declaration returns the policy native-gang, for policies.Register.
func Declaration() policies.Declaration {
	perPod, _ := policies.Lookup("per-pod")
	release := policies.Param{Name: "kubernetes", Values: []string{"1.35", "1.36", "1.37", "1.38"}, Default: upstream.Kubernetes,
		Doc: "in 1.35 the pods of a gang keep their nodes in Permit for up to 5 minutes; from 1.37 only a timer retries a gang; " +
			"1.37 evicts more pods than a gang needs"}
	inherited := slices.DeleteFunc(slices.Clone(perPod.Params), func(p policies.Param) bool { return p.Name == release.Name })
	own := []policies.Param{
		{Name: "disruptionMode", Values: []string{"Pod", "PodGroup"}, Default: "Pod",
			Doc: "from 1.36, whether the scheduler evicts single pods or whole jobs, for jobs whose PodGroup does not say"},
		{Name: "podFailurePolicy", Values: []string{"by-job", "ignore-disruptions"}, Default: "by-job",
			Doc: "with ignore-disruptions, no job of several pods counts a preempted pod, or a pod on a lost node, towards its backoffLimit"},
		{Name: "requiredLevel", Level: true,
			Doc: "from 1.36, the level that a gang requires if it names none and fits one domain of it; by default none"},
	}

	return policies.Declaration{
		Name:   "native-gang",
		Doc:    "kube-scheduler with Kubernetes' own gang policy on every job: it binds all pods of a job or none",
		Params: slices.Concat([]policies.Param{release}, inherited, own),
		Pack:   perPod.Pack,
		Configure: func(s policies.Settings, o *policies.Options) {
			perPod.Configure(s, o)
			o.Gangs.IsEveryJob, o.Gangs.DisruptionMode, o.Gangs.RequiredLevel = true, s.Get("disruptionMode"), s.Get("requiredLevel")
			o.Gangs.IgnoreDisruptions = s.Get("podFailurePolicy") == "ignore-disruptions"
		},
	}
}
