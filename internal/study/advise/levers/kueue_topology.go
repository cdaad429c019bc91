package levers

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/firstkueue"
	"github.com/gangplan/gangplan/internal/study/kueuescript"
	"github.com/gangplan/gangplan/topology"
)

const (
	hostnameLabel = "kubernetes.io/hostname"
	osLabel       = "kubernetes.io/os"
)

// hasRealLabels reports whether the nodes have the labels and the taints of the cluster. Those that stand for a shape beside
// manifests count as imported, but their labels are made up.
func (s *Setup) hasRealLabels() bool {
	for label := range s.File.Cluster.LevelLabels {
		if strings.HasPrefix(label, file.MadeUpLabelPrefix) {
			return false
		}
	}
	return s.File.Cluster.Imported
}

// listedFlavors returns the positions of the flavors that some queue lists.
func (s *Setup) listedFlavors() (positions []int) {
	listed := map[string]bool{}
	for _, q := range s.File.Queues {
		for _, f := range flavorQuotas(&q) {
			listed[f.Name] = true
		}
	}
	for i, f := range s.File.Flavors {
		if listed[f.Name] || len(listed) == 0 {
			positions = append(positions, i)
		}
	}
	return positions
}

// enableTAS gives every flavor of the queues a Topology. Kueue then places jobs by topology without any
// annotation, which it does only in a queue whose flavors all have one.
func enableTAS(s *Setup) *Edit {
	if s.Policy().Root() != "gang" {
		return nil
	}
	policy, canMove := s.Policy().On("gang-topology")
	if !canMove {
		return s.cannotMove("gang-topology")
	}
	labels, known := s.LevelLabels()
	levels := append(slices.Clone(labels), hostnameLabel)
	if why := cmp.Or(s.whyQueuesStallWithTAS(), s.whyFlavorsStallWithTAS(levels), s.whyPodsStallWithTAS()); why != "" {
		return refuse("%s, and a flavor's topologyName cannot be patched back", why)
	}

	e := &Edit{Text: "Turn on Kueue's topology-aware scheduling, which admits a job only with a node for every pod."}
	e.risk(Irreversible, "This cannot be undone: Kueue freezes the topologyName, nodeLabels and tolerations of each flavor, "+
		"and then admits jobs only to nodes that exist, so a pool no longer grows for them.")
	e.riskPreemption(s)
	if release, _ := kueueversion.Lookup(s.File.Kueue); len(labels) == 0 && s.Seen() != nil && (s.Seen().Configuration == nil || release.Minor < "0.20") { // without its manager, the release is a guess
		e.Caveat = "The Topology has no level above the host, and before Kueue 0.20 it can get none later: if the nodes have racks, import them with --levels first."
	}
	e.set(policy, "policies[0].name")
	e.setParam("mode", "unconstrained") // Kueue's request for a job that has none
	name, exists := s.topologyName(levels)
	if s.Seen() != nil {
		e.set(strconv.Quote(name), "cluster.topology")
	}
	// Kueue accepts a topologyName only beside a node label, so a flavor without one gets a label that
	// excludes no node.
	linux := map[string]string{osLabel: "linux"}
	for _, i := range s.listedFlavors() {
		e.set(strconv.Quote(name), "flavors[%d].topologyName", i)
		if known && labels != nil {
			e.set(file.Inline(labels), "flavors[%d].topologyLabels", i)
		}
		if len(s.File.Flavors[i].NodeLabels) == 0 && s.hasRealLabels() {
			e.set(file.Inline(linux), "flavors[%d].nodeLabels", i)
		}
	}

	e.say("Have a Topology with the node labels of the levels " + strings.Join(levels, ", ") + ", and name it in " +
		"spec.topologyName of every ResourceFlavor. Each ClusterQueue must have a single resource group, and each flavor " +
		"must have nodes, all with these labels. Otherwise Kueue stops admitting jobs.")
	e.Patch = func(p *kueuescript.Plan, seen *file.Seen) {
		version := seen.KueueAPI
		if release, _ := kueueversion.Lookup(s.File.Kueue); release.Minor == "0.13" {
			version = "v1alpha1"
		}
		if exists {
			p.ExpectLevels(version, name, levels)
		} else {
			created := p.Object(kueuescript.Topology, version, name)
			created.New, created.Permanent = true, true
			created.Set(kueuescript.Absent, kueuescript.Levels(levels), "levels")
		}
		for _, i := range s.listedFlavors() {
			f := &s.File.Flavors[i]
			nodeLabels, required := f.NodeLabels, levels
			if len(nodeLabels) == 0 {
				nodeLabels, required = linux, append(slices.Clone(levels), osLabel)
			}
			flavor := p.Object(kueuescript.ResourceFlavor, seen.KueueAPI, f.Name)
			flavor.Permanent = true
			flavor.Set(kueuescript.Absent, kueuescript.Text(name), "topologyName")
			flavor.Set(kueuescript.Labels(f.NodeLabels), kueuescript.Labels(nodeLabels), "nodeLabels")
			p.ExpectNodes(f.Name, text.Pairs(f.NodeLabels, ","), required)
		}
		p.ExpectFlavors(seen.KueueAPI, flavorsOfQueues(seen))
		p.ExpectNoPodRules()
		if seen.PodGroups {
			p.ExpectNoGroupConstraints()
		}
	}
	return e
}

// topologyName returns the name of a Topology with some levels. Those of an existing one are immutable, so
// it is an unused name unless one has them already.
func (s *Setup) topologyName(levels []string) (name string, exists bool) {
	seen := s.Seen()
	if seen == nil {
		return cmp.Or(s.File.Cluster.Topology, "default"), false
	}
	taken := map[string]bool{}
	for _, t := range seen.Topologies {
		if slices.Equal(t.Levels, levels) {
			return t.Name, true
		}
		taken[t.Name] = true
	}
	name = "default"
	for n := 2; taken[name]; n++ {
		name = fmt.Sprint("default-", n)
	}
	return name, false
}

// whyQueuesStallWithTAS returns why some ClusterQueue would admit no more jobs, or "".
func (s *Setup) whyQueuesStallWithTAS() string {
	if seen := s.Seen(); seen != nil && seen.WithoutTopology {
		return "Kueue's feature gate TopologyAwareScheduling is off"
	}
	for i, q := range s.File.Queues {
		seen := s.SeenQueue(q.Name)
		switch {
		case len(q.ResourceGroups) > 1 || len(seen.ResourceGroups) > 1:
			return "queue " + q.Name + " has several resource groups: Kueue would admit no pod that draws on two of them"
		case seen.AdmissionChecks:
			return "queue " + q.Name + " has admission checks, whose effect on placement is not simulated"
		case seen.WithoutRequests != "" && !s.Config.Queues[i].Resolved()[0].Covers[topology.Pods]:
			return "job " + seen.WithoutRequests + " has pods without requests: Kueue would admit no such job"
		case s.isStrict(s.Config.Queues[i]) && len(seen.NeverFit) > 0:
			return "queue " + q.Name + " is StrictFIFO, and " + text.Few(seen.NeverFit, MostNamesListed) + " in it can never run"
		}
	}
	return ""
}

// whyFlavorsStallWithTAS returns why Kueue would find too few nodes for some flavor, or "".
func (s *Setup) whyFlavorsStallWithTAS(levels []string) string {
	var empty []string
	for _, i := range s.listedFlavors() {
		f := &s.Config.Flavors[i]
		if f.TopologyName != "" {
			return "flavor " + f.Name + " has a Topology already, which only the policy gang-topology simulates"
		}
		hasNodes := false
		for n := range s.Config.Cluster.Nodes {
			node := &s.Config.Cluster.Nodes[n]
			if !f.Has(node) {
				continue
			}
			hasNodes = true
			if why := whyUnusedWithTAS(f, node, levels); why != "" && s.hasRealLabels() {
				return fmt.Sprintf("Kueue would no longer use node %s of flavor %s, which %s", node.Name, f.Name, why)
			}
		}
		if !hasNodes {
			empty = append(empty, f.Name)
		}
	}
	if len(empty) > 0 {
		return fmt.Sprintf("%s no nodes now (%s): Kueue would admit no job there, so no autoscaler would add one",
			text.CountOf(len(empty), "flavor has", "flavors have"), text.Few(empty, MostNamesListed))
	}
	return ""
}

func whyUnusedWithTAS(f *topology.Flavor, node *topology.Node, levels []string) string {
	for _, label := range levels {
		if _, has := node.Labels[label]; !has {
			return "lacks the label " + label
		}
	}
	if len(f.Labels) == 0 && node.Labels[osLabel] != "linux" {
		return "lacks " + osLabel + "=linux, the label that a flavor without nodeLabels would get"
	}
	// The API server adds the toleration of a GPU taint to each pod. Kueue reads only the pod template.
	for _, taint := range node.Taints {
		isOfResource := taint.Key == topology.GPU.String() || node.Extended[taint.Key] > 0
		if isOfResource && topology.Untolerated([]topology.Taint{taint}, f.Tolerations) != nil {
			return "has the taint " + taint.Key + " that the flavor does not tolerate"
		}
	}
	return ""
}

func flavorsOfQueues(seen *file.Seen) map[string][]string {
	flavors := map[string][]string{}
	for _, q := range seen.ClusterQueues {
		flavors[q.Name] = nil
		for _, g := range q.ResourceGroups {
			for _, f := range g.Flavors {
				flavors[q.Name] = append(flavors[q.Name], f.Name)
			}
		}
	}
	return flavors
}

// gainsFromLocality reports whether the jobs could ask for a domain above the host, and run faster in
// one. The jobs of an imported cluster that has Kueue state their own topology, which no setting of it changes.
func (s *Setup) gainsFromLocality() bool {
	return (!s.File.Cluster.Imported || s.FirstKueue != nil) && metrics.GainsFromOneDomain(s.Config)
}

const localityText = "Let jobs prefer the smallest network domain that holds them."

const annotationCaveat = "This is a setting of each job, which its template or an admission policy must add."

const networkCaveat = "The gain rests on the scenario's fabric and on its models of how jobs communicate, which no log records."

func preferTopology(s *Setup) *Edit {
	if !s.gainsFromLocality() || s.param("mode") != "unconstrained" {
		return nil
	}
	for j := range s.Config.DistinctTemplates() {
		if podsets.HidesTopologyFromKueue(j) {
			return refuse("some jobs require a topology in their PodGroup, and Kueue may then prefer nodes that kube-scheduler refuses")
		}
	}
	e := &Edit{Text: localityText, Caveat: annotationCaveat + " " + networkCaveat}
	e.setParam("mode", "preferred-for-gangs")
	if s.FirstKueue != nil {
		return s.redesigned(e, func(o *firstkueue.Options) { o.Locality = true })
	}
	labels, _ := s.LevelLabels()
	e.say("Annotate the pod template of each job of several pods with kueue.x-k8s.io/podset-preferred-topology, whose value is the node label " +
		"of the level " + labels[len(labels)-1] + ". To undo this, remove the annotation.")
	return e
}
