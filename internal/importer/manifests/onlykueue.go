package manifests

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/results/gate"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// A scenario that lists a policy of Kueue beside its manifests takes only Kueue's objects from them. Its nodes and its jobs stay as
// they are written, and so do the parameters of the policy, which describe kube-scheduler and the annotations of the jobs. So such a
// scenario differs from the same one without Kueue only by those objects.

func listsOnlyKueue(f *file.File) bool {
	return len(f.Policies) == 1 && slices.Contains([]string{"gang", "gang-topology"}, scenario.RootOf(f.Policies[0].Name))
}

// A Field is a path of a scenario with its value in YAML.
type Field struct{ Path, Value string }

// FieldsOfKueue are the paths that KueueFields sets, other than the policy and workload.queues. A scenario that names manifests lacks them.
var FieldsOfKueue = []string{"queues", "resourceQuotas", "cohorts", "flavors", "localQueues", "kueue", "waitForPodsReady", "admissionFairSharing", "borrowing"}

// KueueFields returns the fields that a file with one policy of Kueue gets if it names some manifests. like reads the inputs of the file.
func KueueFields(base *file.File, like *scenario.Scenario, manifests *Set) ([]Field, error) {
	_, fields, err := (&Site{Base: base, like: like, onlyKueue: true}).kueueFields(manifests)
	return fields, err
}

func (s *Site) kueueFields(manifests *Set) (*pair, []Field, error) {
	p, err := s.newPair(manifests, manifests)
	if err != nil {
		return nil, nil, err
	}
	v, policy := p.before, s.Base.Policies[0]
	if given := v.File.Policies[0].Name; v.Scheduler != kubernetes.Kueue || given != scenario.RootOf(policy.Name) {
		return nil, nil, fmt.Errorf("the scenario lists the policy %s, but the manifests in %s give %s: remove the field policies", policy.Name, manifests.Path, given)
	}
	if err := p.routeJobs(); err != nil {
		return nil, nil, err
	}
	p.tolerated = nil // the nodes keep their taints

	f := *v.File
	if v.routesTo(gate.NoQueue) {
		addNoQueue(&f)
	}
	f.Flavors = slices.Clone(f.Flavors)
	if !hasRealLabels(s.Base, p.pooled.Config.Cluster) { // no node may drop out for the lack of a label that its shape cannot have
		for i := range f.Flavors {
			f.Flavors[i].TopologyLabels = nil
		}
	}
	own, given := file.Or(s.Base.Resources, file.Resources{}), file.Or(f.Resources, file.Resources{})
	given.GPU, given.QuotaOnly = own.GPU, own.QuotaOnly
	if given.QuotaCheckStrategy == file.BlockUndeclared {
		given.ExcludeResourcePrefixes = slices.Concat(given.ExcludeResourcePrefixes, p.uncounted)
	}
	ofManifests := p.policyOf(v).Params
	delete(ofManifests, "leaf") // it is that of a sample of the nodes
	policy.Params = lists.Merged(ofManifests, policy.Params)

	return p, []Field{
		fieldOf("queues", f.Queues), fieldOf("cohorts", f.Cohorts), fieldOf("flavors", f.Flavors), fieldOf("localQueues", f.LocalQueues),
		fieldOf("kueue", f.Kueue), fieldOf("waitForPodsReady", f.WaitForPodsReady), fieldOf("admissionFairSharing", f.AdmissionFairSharing),
		fieldOf("resources", given), fieldOf("workload.queues", v.routes), fieldOf("policies", []file.Policy{policy}),
	}, nil
}

// expandKueue is expand for a scenario that lists its policy.
func (s *Site) expandKueue(manifests *Set) (*pair, *file.File, error) {
	p, fields, err := s.kueueFields(manifests)
	if err != nil {
		return nil, nil, err
	}
	o := &overrides{origin: manifests.Path}
	set(o, "manifests", "")
	for _, field := range fields {
		o.Set(o.origin, field.Path, field.Value)
	}
	set(o, "notModelled", slices.Concat(s.Base.NotModelled, p.before.File.NotModelled))
	set(o, "assumed", append(p.notes(nil).Strings(), s.Base.Assumed...))
	expanded, err := o.Apply(s.Base)
	return p, expanded, err
}
