package kubernetes

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/podsets"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies/yunikorn"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

type yunikornConfig struct {
	Partitions []yunikornPartition `yaml:"partitions" need:"yes" min:"1"`

	_ struct{} `quiet:"checksum"`
}

type yunikornPartition struct {
	Name     string          `yaml:"name"`
	Queues   []yunikornQueue `yaml:"queues" need:"yes"`
	NodeSort struct {
		Type    string             `yaml:"type" one:"fair binpacking"`
		Weights map[string]float64 `yaml:"resourceweights"`
	} `yaml:"nodesortpolicy"`
	Preemption struct {
		Enabled *bool `yaml:"enabled"`
	} `yaml:"preemption"`

	_ struct{} `also:"placementrules limits" quiet:"usergroupresolver statedumpfilepath"`
}

type yunikornQueue struct {
	Name      string `yaml:"name" need:"yes"`
	Parent    bool   `yaml:"parent"`
	Resources struct {
		Guaranteed map[string]string `yaml:"guaranteed" is:"amount"`
		Max        map[string]string `yaml:"max" is:"amount"`
	} `yaml:"resources"`
	Properties map[string]string `yaml:"properties"`
	Queues     []yunikornQueue   `yaml:"queues"`
	SubmitACL  string            `yaml:"submitacl"`
	AdminACL   string            `yaml:"adminacl"`

	_ struct{} `also:"maxapplications limits childtemplate"`
}

var queueName = regexp.MustCompile(`^[\w:#/@-]+$`)

func (im *importer) readYuniKorn() (*file.Policy, []batchQueue) {
	var c yunikornConfig
	configs := im.dump.Batch("queues.yaml")
	if len(configs) == 0 && im.scheduler == "yunikorn" {
		im.noteDefaultsOf("YuniKorn", yunikornDefaults+" and "+yunikornOverrides)
		return &file.Policy{Name: im.scheduler, Params: map[string]string{"style": im.takeGangStyle()}}, nil
	}
	if len(configs) == 0 || !im.decode(configs[0], &c) {
		return nil, nil
	}
	i := max(0, slices.IndexFunc(c.Partitions,
		func(p yunikornPartition) bool { return p.Name == "default" }))
	p, d := &c.Partitions[i], yunikorn.Declaration()
	if len(c.Partitions) > 1 {
		im.notModelled("YuniKorn's partitions other than %s", p.Name)
	}
	im.yunikornLimits = readQueueLimits(configs[0], i)
	var weights []string
	for _, name := range sorted(p.NodeSort.Weights) {
		if r, ok := im.batchResource(name); ok {
			weights = append(weights, fmt.Sprintf("%s=%v", clauses.ResourceKeys[r], p.NodeSort.Weights[name]))
		} else {
			im.notModelled("scoring nodes by %s", name)
		}
	}
	params := map[string]string{"nodeSort": p.NodeSort.Type, "weights": strings.Join(weights, " ")}
	if err := d.Check("weights", params["weights"]); err != nil && weights != nil {
		im.report(configs[0].Fail(kube.At("partitions", i, "nodesortpolicy", "resourceweights"), "%v",
			errors.Unwrap(err)))
	}
	if on := p.Preemption.Enabled; on != nil && !*on {
		params["preemption"] = "off"
	}
	t, prefix := yunikornTree{im: im, origin: configs[0]}, "root."
	if len(p.Queues) == 1 && strings.EqualFold(p.Queues[0].Name, "root") {
		prefix = ""
	}
	t.add(p.Queues, kube.At("partitions", i), prefix, quota.Limit{}, false)
	t.addNamespaces(readPlacementRules(configs[0], i))
	params["style"] = im.takeGangStyle()
	params["queues"] = clauses.Format(t.specs...)
	return &file.Policy{Name: d.Name, Params: params}, t.leaves
}

// takeGangStyle returns the style none if no job has task groups, and otherwise "". The style then replaces the label
// of each job, so that it holds for another log too, and so that advice can change it.
func (im *importer) takeGangStyle() string {
	if len(im.Jobs) == 0 || slices.ContainsFunc(im.Jobs, hasTaskGroups) {
		return ""
	}
	for i := range im.Jobs {
		j := &im.Jobs[i]
		j.Labels = withoutPlaceholders(j.Labels)
		for k := range j.PodSets {
			if j.PodSets[k].Terms != nil {
				terms := *j.PodSets[k].Terms
				terms.Labels = withoutPlaceholders(terms.Labels)
				j.PodSets[k].Terms = podsets.OrNil(terms)
			}
		}
	}
	return "none"
}

// withoutPlaceholders returns nil if no label is left, because a trace cannot hold an empty map.
func withoutPlaceholders(labels map[string]string) map[string]string {
	delete(labels, podsets.PlaceholdersLabel)
	if len(labels) == 0 {
		return nil
	}
	return labels
}

func hasTaskGroups(j workloads.Job) bool {
	for i := range j.PodSets {
		if j.Pods() > 1 && podsets.Label(&j, i, podsets.PlaceholdersLabel) != "0" {
			return true
		}
	}
	return false
}

// yunikornTree collects the queues of a partition.
type yunikornTree struct {
	im     *importer
	origin *kube.Object
	specs  []*clauses.Clause
	leaves []batchQueue
}

// add reads siblings. above is the lowest GPU max of their ancestors, and public says that one
// of these admits all users.
func (t *yunikornTree) add(queues []yunikornQueue, parent kube.Path, prefix string, above quota.Limit, public bool) {
	seen := map[string]bool{}
	for i, q := range queues {
		at, c := parent.To("queues", i), &clauses.Clause{Name: prefix + strings.ToLower(q.Name)}
		if !queueName.MatchString(q.Name) || seen[c.Name] {
			t.im.report(t.origin.Fail(at.To("name"),
				"%q: expected a name of letters, digits, - and _ that no sibling has", q.Name))
			continue
		}
		if seen[c.Name] = true; c.Name == "root" && len(q.Resources.Guaranteed)+len(q.Resources.Max) > 0 {
			t.im.report(t.origin.Fail(at.To("resources"),
				"root always has the whole cluster: remove its resources"))
		}
		t.setProperties(c, q.Properties)
		guaranteed, most := t.limits(c.Name, "guarantee", q.Resources.Guaranteed), t.limits(c.Name, "max", q.Resources.Max)
		open := public || q.SubmitACL == "*" || q.AdminACL == "*"
		if !open && strings.TrimSpace(q.SubmitACL) != "" {
			t.im.notModelled("YuniKorn's access lists: every job may use its queue")
		}
		c.SetLimits("guaranteed", guaranteed)
		c.SetLimits("max", most)
		limit := most[topology.GPU]
		if !limit.Set || above.Set && above.N < limit.N {
			limit = above
		}
		if t.specs = append(t.specs, c); len(q.Queues) > 0 || c.Name == "root" {
			t.add(q.Queues, at, c.Name+".", limit, open)
			continue
		}
		if q.Parent {
			t.im.notModelled("the dynamic children of %s: it is one queue", c.Name)
		}
		t.leaves = append(t.leaves, batchQueue{t.origin, strings.TrimPrefix(c.Name, "root."), 1,
			guaranteed[topology.GPU], limit})
	}
}

// limits converts a queue's max or guarantee. YuniKorn ignores one without any amount above 0.
func (t *yunikornTree) limits(queue, kind string, amounts map[string]string) clauses.Limits {
	positive := false
	for _, amount := range amounts {
		milli, _ := kube.Quantity(topology.CPU, amount)
		positive = positive || milli > 0 || units(amount) > 0
	}
	if len(amounts) > 0 && !positive {
		t.im.assume("the %s of %s has no effect in YuniKorn, as it has no amount above 0", kind, queue)
		return clauses.Limits{}
	}
	limits := t.im.batchLimits(amounts)
	onlyZeros := limits != clauses.Limits{} && !slices.ContainsFunc(limits[:], func(l quota.Limit) bool { return l.N > 0 })
	if onlyZeros { // its positive amounts are not modelled, so a limit that never binds keeps it in effect
		limits[topology.Pods] = quota.Max(math.MaxInt32)
	}
	return limits
}

func (t *yunikornTree) setProperties(c *clauses.Clause, properties map[string]string) {
	for _, key := range sorted(properties) {
		value := strings.ToLower(properties[key])
		isDefault := key == "application.sort.priority" && value == "enabled"
		if !isDefault && !setIfModelled(yunikorn.Declaration(), "queues", c, key, value) {
			t.im.notModelled("the queue property %s: %s", key, text.WithoutURLs(value))
		}
	}
}
