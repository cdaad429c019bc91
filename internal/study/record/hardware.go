package record

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// A site with several GPU models mostly gives each a partition, named like the model. The jobs of a full one wait as if at a quota,
// but they cannot borrow the GPUs of another.

// modelInName finds a GPU model in a name such as a100-short or gpuA100x4.
var modelInName = regexp.MustCompile(`(?i)(?:^|[^a-z]|gpu)(gh200|gb[23]00|[abhpv]100|[bh]200|b300|[ah]800|a[56]000|l40s?|mi\d{3}|rtx\d{4}|a[134]0|h20|k80|p40|[lt]4)(?:\D|$)`)

// modelOf returns "" unless the name of a queue has one.
func modelOf(queue string) string {
	if match := modelInName.FindStringSubmatch(queue); match != nil {
		return strings.ToLower(match[1])
	}
	return ""
}

// OwnNodesOf returns the nodes of each GPU model, as in a100=12,h100=4, for a log on like nodes whose queues are named for
// several models. It is "" unless their peaks fit the cluster side by side, and cause a quarter of the waiting.
func OwnNodesOf(s *scenario.Scenario) string {
	g, queues := queuesOf(s)
	models := lists.Distinct(slices.DeleteFunc(lists.Map(queues, modelOf), func(model string) bool { return model == "" }))
	shape := s.Parsed().Cluster.Synthetic
	if len(models) < 2 || shape == nil || shape.GPUs == 0 || shape.GPUModel != "" {
		return ""
	}
	a := Audit(s)
	if a == nil || a.Waiting.Limits < 0.25 {
		return ""
	}

	// 1. Each model has the nodes that its peak takes.
	evidence := evidenceBy(func(j *workloads.Job) string { return modelOf(g.of(j)) }, s, workloads.MaxTime)
	perNode := int64(shape.GPUs) * topology.Milli
	nodes, spare := map[string]int64{}, int64(s.Nodes())
	for _, model := range models {
		peak := max(1, evidence[model].peak())
		nodes[model] = (peak + perNode - 1) / perNode
		spare -= nodes[model]
	}

	// 2. The other nodes must be those of a model whose jobs hardly waited, and so never needed all of them.
	waited := map[string]float64{}
	var all float64
	for i := range s.Config.NumJobs() {
		if job := s.Config.Job(i); job.RecordedWait != 0 {
			waited[modelOf(g.of(&job))] += float64(job.RecordedQueueWait())
			all += float64(job.RecordedQueueWait())
		}
	}
	quietest := slices.MinFunc(models, func(a, b string) int { return cmp.Compare(waited[a], waited[b]) })
	if spare < 0 || spare > 0 && 10*waited[quietest] > all {
		return ""
	}
	nodes[quietest] += spare

	pair := func(model string) string { return fmt.Sprintf("%s=%d", model, nodes[model]) }
	return strings.Join(lists.Map(slices.Sorted(maps.Keys(nodes)), pair), ",")
}

// StateOwnNodes gives the nodes of an evaluator's cluster the models of OwnNodesOf, rack by rack, and keeps the jobs of each queue on
// those of its name. It fails if the nodes are not those of that cluster.
func StateOwnNodes(e *study.Evaluator, given string) error {
	s, _, err := AsLogged(e)
	if err != nil {
		return err
	}
	var models []string // of each node
	for pair := range strings.SplitSeq(given, ",") {
		model, number, _ := strings.Cut(pair, "=")
		count, _ := strconv.Atoi(number)
		models = append(models, slices.Repeat([]string{model}, min(max(0, count), s.Nodes()))...)
	}
	shape := e.Base.Cluster.Synthetic
	if shape == nil || len(models) != s.Nodes() {
		return fmt.Errorf("the log suggests the nodes %s, and this cluster has %d: expected as many in a shape such as 32x8", given, s.Nodes())
	}

	var nodes []file.Node
	for i, n := range s.Config.Cluster.Nodes {
		parents := n.Path[:len(s.Config.Cluster.Levels)-1]
		if i == 0 || models[i] != models[i-1] || !slices.Equal(parents, nodes[len(nodes)-1].Path) {
			name := fmt.Sprintf("%s-%d", models[i], len(nodes))
			nodes = append(nodes, file.Node{Name: name, GPUs: shape.GPUs, GPUModel: models[i], CPU: shape.CPU, Memory: shape.Memory, Path: parents})
		}
		nodes[len(nodes)-1].Count++
	}

	g, queues := queuesOf(s)
	rules := slices.Clone(e.Base.Workload.Rules)
	for _, queue := range queues {
		if model := modelOf(queue); model != "" {
			rules = append(rules, file.Rule{When: g.selector(queue), Set: file.JobChanges{GPUModels: []string{model}}, Generated: true})
		}
	}
	divided, err := With(e.Base, "cluster", file.Block(file.Cluster{Levels: s.Config.Cluster.Levels, Nodes: nodes}), "workload.rules", file.Block(rules))
	e.Base = cmp.Or(divided, e.Base)
	return err
}

// QuotasBeside returns the value of --quotas for a cluster with the nodes of StateOwnNodes. Those explain the peaks, so it is none
// unless a given quota is below the GPUs of its queue's model.
func QuotasBeside(e *study.Evaluator, given string) string {
	gpus := map[string]float64{}
	for _, n := range e.Base.Cluster.Nodes {
		gpus[n.GPUModel] += float64(n.Count * n.GPUs)
	}
	isLimit := func(q Quota) bool { return modelOf(q.Name) == "" || q.GPUs < gpus[modelOf(q.Name)] }

	quotas, notAList := parseQuotas(given)
	if given == "" || notAList == nil && !slices.ContainsFunc(quotas, isLimit) {
		return "none"
	}
	return given
}
