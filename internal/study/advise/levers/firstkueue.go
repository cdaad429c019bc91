package levers

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/firstkueue"
	"github.com/gangplan/gangplan/internal/study/quotagap"
)

// This file moves a site from kube-scheduler to Kueue. Package firstkueue has the files, and the reasons against them.

// A FirstKueue is the Kueue that a setup installs.
type FirstKueue struct {
	*firstkueue.Design

	hasFiles bool   // if not, the scenario keeps its own queues
	before   *Setup // which runs kube-scheduler alone
}

// HasFiles reports whether the setup is the replay of the design's files. It accepts nil.
func (k *FirstKueue) HasFiles() bool { return k != nil && k.hasFiles }

// notOfFirstKueue has the levers that a site should try only on a Kueue that runs.
var notOfFirstKueue = []string{"strategy", "reclaim", "timeout", "longer-timeout"}

// GetsFirstKueue reports whether a scenario is that of a site, whose gang admission is a FirstKueue. Made-up jobs on made-up nodes
// compare the schedulers as they come, in which gang admission and topology are two steps.
func GetsFirstKueue(f *file.File) bool {
	return f.Workload.Trace != nil || f.Workload.Synthetic == nil || f.Cluster.Imported
}

// WaitsForKueue reports whether a lever is for a Kueue that runs, which the setup has yet to install.
func (s *Setup) WaitsForKueue(lever string) bool {
	return (s.FirstKueue != nil || s.Policy().Root() == "per-pod") && slices.Contains(notOfFirstKueue, lever)
}

func installKueue(s *Setup) *Edit {
	if s.Policy().Root() != "per-pod" {
		return nil
	}
	root := "gang"
	if GetsFirstKueue(s.File) {
		root = "gang-topology"
	}
	policy, canMove := s.Policy().On(root)
	if !canMove {
		return s.cannotMove(root)
	}
	e := &Edit{Text: "Admit each job whole, against the quota of its queue, with Kueue."}
	e.moveToKueue(s, policy)
	if root == "gang" {
		e.say("Install Kueue, with a ClusterQueue for each queue of scenario.yaml. To get manifests for a real cluster, run advise on its dump.")
		return e
	}

	k := &FirstKueue{firstkueue.Of(s.Scenario, firstkueue.Options{}), firstkueue.HasFiles(s.Scenario), s}
	if why := cmp.Or(k.Refusal(s.Scenario), s.whyPodsStallWithTAS()); why != "" {
		return refuse("%s", why)
	}

	e.Text, e.Action = "Install Kueue, so that a job starts only when all its pods have a node.", metrics.InstallKueue
	e.setParam("mode", "unconstrained") // Kueue's request for a job that has none
	if k.hasFiles {
		return e.withFiles(s, k)
	}

	e.FirstKueue = k
	e.set(fmt.Sprintf("{timeout: %s, recoveryTimeout: 0s, blockAdmission: false}", file.Duration(k.Timeout)), "waitForPodsReady")
	e.set(file.BlockOrNull(s.File.Facts.With(notice.Fact{Code: notice.FactSharedRetries})), "facts")
	for i, q := range s.File.Queues {
		if k.Preempts && q.Preemption == nil && !s.File.HasTiers() { // tiers preempt under every policy
			e.set("LowerPriority", "queues[%d].preemption.withinClusterQueue", i)
		}
	}
	return e
}

// moveToKueue gives the setup a policy of Kueue, behind which kube-scheduler stays as it is.
func (e *Edit) moveToKueue(s *Setup, policy string) {
	e.set(policy, "policies[0].name")
	if _, isGiven := s.Policy().Params["preemption"]; isGiven {
		e.set("null", "policies[0].preemption")
	}
	e.setParam("podPreemption", s.param("preemption"))
}

// withFiles completes an edit of the policy with the objects of some files.
func (e *Edit) withFiles(s *Setup, k *FirstKueue) *Edit {
	only := OnlyPolicy(s.Policy())[0] // the file of a setup may still list other policies
	ofPolicy := []string{only.Path, only.Value}
	for _, set := range e.Sets {
		ofPolicy = append(ofPolicy, set.Path, set.Value)
	}
	pairs, err := k.Settings(s.Scenario, ofPolicy)
	if err != nil {
		return refuse("the files for Kueue do not fit this scenario: %v", err)
	}
	e.Sets, e.FirstKueue = SettingsOf(pairs), k
	return e
}

// redesigned completes an edit that gives the first Kueue of a setup a further option.
func (s *Setup) redesigned(e *Edit, change func(*firstkueue.Options)) *Edit {
	k := *s.FirstKueue
	options := k.Options
	change(&options)
	k.Design = firstkueue.Of(k.before.Scenario, options)
	if why := k.Refusal(k.before.Scenario); why != "" {
		return refuse("%s", why)
	}
	if k.hasFiles {
		return e.withFiles(s, &k)
	}
	e.FirstKueue = &k
	return e
}

// limitsGPUs reports whether some namespace of the files has a limit on GPUs.
func (k *FirstKueue) limitsGPUs() bool {
	return slices.ContainsFunc(k.Namespaces, func(n firstkueue.Namespace) bool { return n.Limits[k.GPU] != "" })
}

// liftResourceQuotas is borrowing for a first Kueue. One queue for all is as good as a queue for each team that may borrow everything.
func liftResourceQuotas(s *Setup) *Edit {
	if !s.FirstKueue.limitsGPUs() {
		return nil
	}
	e := &Edit{
		Text:   "Remove the limits on GPUs from the ResourceQuotas, so that the teams share all GPUs in one queue of Kueue.",
		Action: "remove the namespaces' limits on GPUs",
		Caveat: "The namespaces then have no limit on GPUs, so one team can fill the cluster.",
	}
	return s.redesigned(e, func(o *firstkueue.Options) { o.Borrows = true })
}

// raiseInFirstKueue raises the ResourceQuotas, and their ClusterQueues with them.
func raiseInFirstKueue(s *Setup) *Edit {
	if !s.FirstKueue.limitsGPUs() || s.FirstKueue.Raised != nil || !s.QuotaGap.RemainsIn(s.FirstKueue.before.Scenario) {
		return nil
	}
	raised := map[string]int64{}
	for _, a := range s.QuotaGap.Amounts() {
		if a.Resource == quotagap.GPU {
			raised[a.Owner] = a.To - a.Today
		}
	}
	action := quotagap.RaiseAction(s.QuotaGap)
	return s.redesigned(&Edit{Text: text.Sentence(action), Action: action}, func(o *firstkueue.Options) { o.Raised = raised })
}
