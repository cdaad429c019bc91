package verify

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/scheduler/plugins"
	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology"
)

var kubeScore = Suite{
	Name: "kube-score",
	Doc:  "one pod on a few nodes: filters, score plugins and best nodes of kube-scheduler 1.34",
	Run:  recordedSuite(testdata.KubeScore, (*kubeCase).check),
}

// kubeCase is a recorded scheduling attempt for one pod.
type kubeCase struct {
	ID       string     `json:"id"`
	Kube     string     `json:"kube"`
	Profile  string     `json:"profile"`
	Nodes    []kubeNode `json:"nodes"`
	Pod      kubePod    `json:"pod"`
	Expected kubeAnswer `json:"expected"`

	unknownField error // it could matter, so the case is skipped
}

type kubeNode struct {
	Name          string    `json:"name"`
	Alloc         kubePod   `json:"alloc"`
	PodsCap       int64     `json:"pods_cap"`
	Existing      []kubePod `json:"existing"`
	Taint         string    `json:"taint"`
	Unschedulable bool      `json:"unschedulable"`
}

// kubePod is a request or a node's allocatable resources.
type kubePod struct {
	CPU    int64 `json:"cpu_m"`
	Memory int64 `json:"mem_mi"`
	GPU    int64 `json:"gpu"`
}

// kubeAnswer is the result of an attempt. Err is set only if no node is feasible.
type kubeAnswer struct {
	Feasible   []string                 `json:"feasible"`
	Infeasible map[string][]string      `json:"infeasible,omitempty"`
	Scores     map[string]kubeNodeScore `json:"scores,omitempty"`
	Best       []string                 `json:"best,omitempty"`
	Err        string                   `json:"err,omitempty"`
}

type kubeNodeScore struct {
	Total   int64            `json:"total"`
	Plugins map[string]int64 `json:"plugins"`
}

var kubeProfiles = map[string]func() *plugins.Profile{
	"default":            plugins.SpreadProfile,
	"most-allocated-gpu": plugins.PackProfile,
}

func (c *kubeCase) UnmarshalJSON(line []byte) error {
	type plain kubeCase
	c.unknownField = decodeStrictly(line, new(plain))
	return json.Unmarshal(line, (*plain)(c))
}

func (c *kubeCase) check() (Outcome, error) {
	if c.unknownField != nil {
		return Outcome{ID: c.ID, Verdict: Skipped, Reason: c.unknownField.Error()}, nil
	}
	profile, ok := kubeProfiles[c.Profile]
	if !ok {
		return Outcome{ID: c.ID, Verdict: Skipped, Reason: fmt.Sprintf("profile %q is not known", c.Profile)}, nil
	}
	if o := compareFields(c.ID, fieldsOf(c.Expected), fieldsOf(scheduleKube(c, profile()))); o.Verdict == Outside {
		return o, nil
	}
	return c.checkBinder()
}

// scheduleKube calls each plugin directly, as the Binder keeps no reasons or scores per plugin.
func scheduleKube(c *kubeCase, p *plugins.Profile) kubeAnswer {
	answer := kubeAnswer{Feasible: []string{}}
	demand := plugins.NewDemand(c.Pod.resources(1))
	var feasible []*kubeNode
	var loads []plugins.Load
	var refusals []plugins.FilterStatus
	for i := range c.Nodes {
		n := &c.Nodes[i]
		load := n.load()
		if r := n.filter(&demand, &load); r != 0 {
			refusals = append(refusals, r)
			if answer.Infeasible == nil {
				answer.Infeasible = map[string][]string{}
			}
			answer.Infeasible[n.Name] = r.Texts()
			continue
		}
		feasible, loads = append(feasible, n), append(loads, load)
		answer.Feasible = append(answer.Feasible, n.Name)
	}
	slices.Sort(answer.Feasible)
	if len(feasible) == 0 {
		answer.Err = plugins.Explain(len(c.Nodes), refusals)
		return answer
	}
	answer.score(p, &demand, feasible, loads)
	return answer
}

// score sets the scores of the feasible nodes and lists the best.
func (a *kubeAnswer) score(p *plugins.Profile, d *plugins.Demand, nodes []*kubeNode, loads []plugins.Load) {
	a.Scores = map[string]kubeNodeScore{}
	taints := make([]int64, len(nodes))
	for i, n := range nodes {
		taints[i] = plugins.SoftTaints(n.taints(), nil)
	}
	plugins.NormalizeTaints(taints)
	var highest int64
	for i, n := range nodes {
		byPlugin := map[string]int64{
			plugins.TaintToleration.String():  p.Weights[plugins.TaintToleration] * taints[i],
			plugins.NodeResourcesFit.String(): p.Weights[plugins.NodeResourcesFit] * p.Fit.Score(d, &loads[i]),
			plugins.ImageLocality.String():    0,
		}
		if !p.Balanced.Skips(d) {
			byPlugin[plugins.BalancedAllocation.String()] = p.Weights[plugins.BalancedAllocation] * p.Balanced.Score(d, &loads[i])
		}
		var total int64
		for _, s := range byPlugin {
			total += s
		}
		a.Scores[n.Name] = kubeNodeScore{total, byPlugin}
		if total > highest || a.Best == nil {
			highest, a.Best = total, nil
		}
		if total == highest {
			a.Best = append(a.Best, n.Name)
		}
	}
	slices.Sort(a.Best)
}

func (r kubePod) resources(pods int64) topology.Resources {
	return topology.Resources{topology.GPU: r.GPU * topology.Milli, topology.CPU: r.CPU, topology.Memory: r.Memory << 20, topology.Pods: pods}
}

func (n *kubeNode) load() plugins.Load {
	l := plugins.Load{Offers: n.Alloc.resources(n.PodsCap)}
	for _, e := range n.Existing {
		d := plugins.NewDemand(e.resources(1))
		l.Add(&d)
	}
	return l
}

func (n *kubeNode) taints() []topology.Taint {
	if n.Taint == "" {
		return nil
	}
	return []topology.Taint{{Key: "key", Effect: n.Taint}}
}

// filter runs the filter plugins in order, until one refuses.
func (n *kubeNode) filter(d *plugins.Demand, l *plugins.Load) plugins.FilterStatus {
	if n.Unschedulable {
		return plugins.NodeUnschedulable
	}
	if topology.Untolerated(n.taints(), nil) != nil {
		return plugins.NodeTaint
	}
	return plugins.FilterResources(d, l)
}
