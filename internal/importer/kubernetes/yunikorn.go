package kubernetes

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/clauses"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/policies/yunikorn"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/traces/kube"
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

	_ struct{} `also:"maxapplications limits childtemplate" quiet:"adminacl submitacl"`
}

var queueName = regexp.MustCompile(`^[\w:#/@-]+$`)

func (im *importer) readYuniKorn() (*scenario.Policy, []batchQueue) {
	var c yunikornConfig
	configs := im.dump.Batch("queues.yaml")
	if len(configs) == 0 || !im.decodeBatch(configs[0], &c) {
		return nil, nil
	}
	i := max(0, slices.IndexFunc(c.Partitions,
		func(p yunikornPartition) bool { return p.Name == "default" }))
	p, d := &c.Partitions[i], yunikorn.Declaration()
	if len(c.Partitions) > 1 {
		im.notModelled("YuniKorn's partitions other than %s", p.Name)
	}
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
	t.add(p.Queues, kube.At("partitions", i), prefix, quota.Limit{})
	params["queues"] = clauses.Format(t.specs...)
	return &scenario.Policy{Name: d.Name, Params: params}, t.leaves
}

// yunikornTree collects the queues of a partition.
type yunikornTree struct {
	im     *importer
	origin *kube.Object
	specs  []*clauses.Clause
	leaves []batchQueue
}

// add reads siblings. above is the lowest GPU max of their ancestors.
func (t *yunikornTree) add(queues []yunikornQueue, parent kube.Path, prefix string, above quota.Limit) {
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
		guaranteed, most := t.im.batchLimits(q.Resources.Guaranteed), t.im.batchLimits(q.Resources.Max)
		c.SetLimits("guaranteed", guaranteed)
		c.SetLimits("max", most)
		limit := most[topology.GPU]
		if !limit.Set || above.Set && above.N < limit.N {
			limit = above
		}
		if t.specs = append(t.specs, c); len(q.Queues) > 0 || c.Name == "root" {
			t.add(q.Queues, at, c.Name+".", limit)
			continue
		}
		if q.Parent {
			t.im.notModelled("the dynamic children of %s: it is one queue", c.Name)
		}
		t.leaves = append(t.leaves, batchQueue{t.origin, strings.TrimPrefix(c.Name, "root."), 1,
			guaranteed[topology.GPU], limit})
	}
}

func (t *yunikornTree) setProperties(c *clauses.Clause, properties map[string]string) {
	for _, key := range sorted(properties) {
		value := strings.ToLower(properties[key])
		isDefault := key == "application.sort.priority" && value == "enabled"
		if !isDefault && !setIfModelled(yunikorn.Declaration(), "queues", c, key, value) {
			t.im.notModelled("the queue property %s: %s", key, value)
		}
	}
}
