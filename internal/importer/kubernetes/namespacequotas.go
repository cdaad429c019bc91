package kubernetes

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/topology"
)

// YuniKorn takes the max of a queue that a placement rule has created from an annotation of the pod's namespace.

// placementRule has the fields of a rule that say which queue it chooses.
type placementRule struct {
	Name   string `yaml:"name"`
	Value  string `yaml:"value"`
	Create bool   `yaml:"create"`
	Parent any    `yaml:"parent"`
	Filter any    `yaml:"filter"`
}

func readPlacementRules(config *kube.Object, partition int) []placementRule {
	var c struct {
		Partitions []struct {
			Rules []placementRule `yaml:"placementrules"`
		} `yaml:"partitions"`
	}
	if config.Read(&c) != nil { // YuniKorn rejects such rules too
		return nil
	}
	return c.Partitions[partition].Rules
}

// placesByNamespace reports whether each pod that names no queue gets one below root that is called as its namespace is.
func placesByNamespace(rules []placementRule) bool {
	for _, r := range rules {
		if !strings.EqualFold(r.Name, "provided") {
			return strings.EqualFold(r.Name, "tag") && r.Value == "namespace" && r.Create && r.Parent == nil && r.Filter == nil
		}
	}
	return false
}

// addNamespaces gives a leaf to each namespace that has a quota and no queue of its own. Under other rules than
// placesByNamespace, nothing says which queue gets that quota.
func (t *yunikornTree) addNamespaces(rules []placementRule) {
	namespaces := t.im.dump.TakeYuniKornNamespaces()
	limited := lists.Filter(namespaces, func(n kube.YuniKornNamespace) bool { return n.Max != nil && !t.defines(n.Name) })
	createsQueues := slices.ContainsFunc(rules, func(r placementRule) bool { return r.Create })
	if limited == nil || !createsQueues && t.leaves != nil {
		return
	}
	if !placesByNamespace(rules) {
		t.im.noteUnplacedQuotas(limited)
		return
	}

	for _, n := range limited {
		t.addLeaf(n.Object, n.Name, t.limits("root."+n.Name, "max", n.Max))
		t.im.file.Facts = t.im.file.Facts.With(notice.Fact{Code: notice.FactNamespaceQuota, Value: n.Name})
	}

	// Without a queue of their own, the jobs of the other namespaces would be put under one of those limits.
	for _, name := range t.im.namespacesOfJobs(namespaces) {
		if !t.defines(name) {
			t.addLeaf(t.origin, name, clauses.Limits{})
		}
	}
}

// defines reports whether root has a child of a name.
func (t *yunikornTree) defines(name string) bool {
	return slices.ContainsFunc(t.specs, func(c *clauses.Clause) bool { return c.Name == "root."+name })
}

func (t *yunikornTree) addLeaf(origin *kube.Object, name string, most clauses.Limits) {
	c := &clauses.Clause{Name: "root." + name}
	c.SetLimits("max", most)
	t.specs = append(t.specs, c)
	t.leaves = append(t.leaves, batchQueue{origin: origin, name: name, weight: 1, max: most[topology.GPU]})
}

// systemNamespace matches the namespaces in which a cluster runs its own programs.
var systemNamespace = regexp.MustCompile(`^kube-|-(system|operator)$|^(yunikorn|default)$`)

// namespacesOfJobs returns those that have jobs. For a dump without any, it returns those in which a log may have some.
// The gate creates the queues of a log itself, so settings get none.
func (im *importer) namespacesOfJobs(all []kube.YuniKornNamespace) []string {
	names := map[string]bool{}
	for i := range im.Jobs {
		names[im.Jobs[i].Namespace] = true
	}
	if isDump := im.Present != nil; isDump && len(im.Jobs) == 0 {
		for _, n := range all {
			if !systemNamespace.MatchString(n.Name) {
				names[n.Name] = true
			}
		}
	}
	return sorted(names)
}

// noteUnplacedQuotas stops a purchase if one of the quotas is on GPUs, since no job may be able to use the new nodes.
func (im *importer) noteUnplacedQuotas(namespaces []kube.YuniKornNamespace) {
	im.notModelled("%s", kube.NamespaceAnnotation(kube.NamespaceQuotaAnnotation))
	var names []string
	for _, n := range namespaces {
		if slices.ContainsFunc(slices.Collect(maps.Keys(n.Max)), labels.IsGPU) {
			names = append(names, n.Name)
		}
	}
	if names != nil && (im.scheduler == "" || im.scheduler == "yunikorn") {
		im.file.Facts = im.file.Facts.With(notice.Fact{Code: notice.FactUnplacedQuotas, Value: text.Few(names, maxListed)})
	}
}
