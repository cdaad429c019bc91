package workload

import (
	"cmp"
	"maps"
	"slices"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/model/hardware"
	"github.com/gangplan/gangplan/internal/model/joblist"
	"github.com/gangplan/gangplan/internal/model/needs"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

type allocator struct {
	cluster      *clusters.Cluster
	report       *stage.Report
	isSacct      bool // it spells each type in one way
	kinds        []nodeKind
	shardsPerGPU int64 // on most nodes that have shards; 0 if none has

	logged []string // the log's types of whole GPUs

	types             map[string][]string // the models of each type that a job needs
	unknownTypes      map[string]bool
	shardJobs, uneven int
}

// nodeKind is the nodes that are alike to a job that is not in a flavor or partition.
type nodeKind struct {
	allocatable topology.Resources
	model       string
	count       int32
}

// nodeKinds returns the kinds of nodes, the largest first.
func nodeKinds(c *topology.Cluster) (kinds []nodeKind) {
	counts := map[nodeKind]int32{}
	for i := range c.Nodes {
		counts[nodeKind{allocatable: c.Nodes[i].Allocatable, model: c.Nodes[i].GPUModel}]++
	}
	for kind, n := range counts {
		kind.count = n
		kinds = append(kinds, kind)
	}
	slices.SortFunc(kinds, func(a, b nodeKind) int {
		return cmp.Or(slices.Compare(b.allocatable[:], a.allocatable[:]), cmp.Compare(a.model, b.model))
	})
	return kinds
}

func (k *nodeKind) suits(s *workloads.PodSet) bool {
	return needs.AcceptsModel(s, k.model)
}

func someTemplate(jobs *joblist.List, has func(*workloads.Job) bool) bool {
	for _, template := range jobs.DistinctTemplates() {
		if has(template) {
			return true
		}
	}
	return false
}

// resolveAllocations gives the jobs of a trace their GPU types, slices, shards and uneven pods.
func resolveAllocations(jobs *joblist.List, format string, cluster *clusters.Cluster, r *stage.Report) {
	needed := func(j *workloads.Job) bool { return j.OnePodPerNode || j.Slurm.GPUType != "" || j.Slurm.Shards > 0 }
	a := &allocator{cluster: cluster, report: r, isSacct: format == "sacct", types: map[string][]string{}, unknownTypes: map[string]bool{}}
	if someTemplate(jobs, needed) {
		a.kinds = nodeKinds(cluster.Declared)
		a.logged = loggedTypes(jobs)
		a.findShards(jobs)
		for _, j := range jobs.Edit() {
			if needed(j) {
				a.resolve(j)
			}
		}
	}
	a.note()
}

func (a *allocator) resolve(j *workloads.Job) {
	j.PodSets = slices.Clone(j.PodSets) // jobs share them
	mig, isSlice := slurm.ParseMIG(j.Slurm.GPUType)
	for i := range j.PodSets {
		switch s := &j.PodSets[i]; {
		case s.Request[topology.GPU] == 0:
		case isSlice:
			a.takeSlices(s, mig)
		case j.Slurm.GPUType != "" && s.Models == nil:
			s.Models = a.modelsOf(j.Slurm.GPUType)
		}
	}
	if j.Slurm.Shards > 0 && j.TotalGPUs() == 0 {
		a.takeShards(j)
	}
	if j.OnePodPerNode && !isSlice {
		a.splitUnevenly(j)
	}
}

func loggedTypes(jobs *joblist.List) (types []string) {
	for _, j := range jobs.DistinctTemplates() {
		gpuType := clusters.WholeGPUType(j)
		if gpuType != "" {
			types = lists.AppendNew(types, gpuType)
		}
	}
	return types
}

// modelsOf returns the cluster's models for a type of GPU, or nil, which accepts all.
func (a *allocator) modelsOf(gpuType string) []string {
	models := a.cluster.Declared.Models
	suitable, isKnown := a.types[gpuType]
	if !isKnown {
		suitable = hardware.SameModelsAmong(gpuType, a.logged, models)
		if suitable == nil && !a.isSacct { // a table may spell one model in several ways
			suitable = hardware.SameModels(gpuType, models)
		}
		a.types[gpuType] = suitable
	}

	if suitable == nil {
		a.unknownTypes[decode.Printable(gpuType)] = true
	}
	if len(a.cluster.Models) == 1 && len(models) == 1 {
		return nil
	}
	return slices.Clip(suitable)
}

// takeSlices makes the GPUs of a pod MIG slices. On a cluster without such slices they are parts of GPUs.
func (a *allocator) takeSlices(s *workloads.PodSet, mig slurm.MIG) {
	name, count := clusters.MigPrefix+mig.Profile, s.Request[topology.GPU]/topology.Milli
	if slices.ContainsFunc(a.cluster.Declared.Nodes, func(n topology.Node) bool { return n.Extended[name] > 0 }) {
		s.Request[topology.GPU], s.Extended = 0, map[string]int64{name: count}
		return
	}
	a.report.Assumptions.Add(notice.KindGuessed.Note("mig-as-share", "no node has MIG slices of %s, so their jobs take that part of any GPU", mig.Profile))
	s.Request[topology.GPU] = partOfGPUs(count * mig.Milli())
}

// partOfGPUs rounds a request above one GPU up to whole ones, because a pod can share only one.
func partOfGPUs(milli int64) int64 {
	if milli <= topology.Milli {
		return max(1, milli)
	}
	return (milli + topology.Milli - 1) / topology.Milli * topology.Milli
}

// commonShards returns into how many shards most of the nodes that have any divide a GPU, or 0. sizes counts the different numbers.
func commonShards(c *topology.Cluster) (perGPU int64, sizes int) {
	nodes := map[int64]int{}
	for i := range c.Nodes {
		if n, _ := strconv.ParseInt(c.Nodes[i].Labels[clusters.ShardsLabel], 10, 32); n > 0 {
			nodes[n]++
		}
	}
	for _, n := range slices.Sorted(maps.Keys(nodes)) {
		if nodes[n] > nodes[perGPU] {
			perGPU = n
		}
	}
	return perGPU, len(nodes)
}

func (a *allocator) findShards(jobs *joblist.List) {
	var sizes int
	a.shardsPerGPU, sizes = commonShards(a.cluster.Declared)
	if sizes > 1 && someTemplate(jobs, func(j *workloads.Job) bool { return j.Slurm.Shards > 0 }) {
		a.report.Assumptions.Add(notice.KindNotModelled.Note("shard-sizes", "gres/shard of several sizes: jobs with shards run only on the nodes with %d for each GPU", a.shardsPerGPU))
	}
}

// takeShards gives each pod the part of a GPU that its shards are. The engine then keeps that GPU from
// jobs that need it whole, as Slurm does.
func (a *allocator) takeShards(j *workloads.Job) {
	a.shardJobs++
	if a.shardsPerGPU == 0 {
		return
	}
	pods := int64(max(1, j.Pods()))
	each := (int64(j.Slurm.Shards) + pods - 1) / pods
	onShards := topology.Requirement{Key: clusters.ShardsLabel, Operator: topology.In, Values: []string{strconv.FormatInt(a.shardsPerGPU, 10)}}
	for i := range j.PodSets {
		s := &j.PodSets[i]
		s.Request[topology.GPU] = partOfGPUs(each * topology.Milli / a.shardsPerGPU)
		s.NodeSelector = append(slices.Clip(s.NodeSelector), onShards)
	}
	j.GPUs = 0
}

// splitUnevenly divides a job among the largest nodes if too few nodes hold an even share. The log has
// only its totals, and Slurm fills nodes of different sizes differently.
func (a *allocator) splitUnevenly(j *workloads.Job) {
	if !isEvenSplit(j) || a.fitsAsItIs(j) {
		return
	}
	var total, room topology.Resources
	for i := range j.PodSets {
		total = total.Plus(j.PodSets[i].Request.Times(int64(j.PodSets[i].Count)))
	}
	var used []nodeKind
	missing := j.Pods()
	for _, kind := range a.kinds {
		if kind.suits(&j.PodSets[0]) && missing > 0 {
			kind.count = min(kind.count, missing)
			used, missing = append(used, kind), missing-kind.count
			room = room.Plus(kind.allocatable.Times(int64(kind.count)))
		}
	}
	if missing > 0 || !total.FitsIn(&room) {
		return // it never fits, and its verdict shows the even pods
	}
	j.PodSets = proportionalSets(j.PodSets[0], used, total, room)
	a.uneven++
}

// isEvenSplit reports whether a job has the PodSets into which the reader of sacct divides totals.
func isEvenSplit(j *workloads.Job) bool {
	for i, s := range j.PodSets {
		if i > 1 || s.Name != [...]string{workloads.WorkersPodSet, workloads.RestPodSet}[i] || s.Request[topology.GPU]%topology.Milli != 0 {
			return false
		}
	}
	return j.Pods() > 1 && !j.HasRoles() && j.Completions == 0
}

// fitsAsItIs reports whether every pod finds a node of its own. The PodSets come in descending size.
func (a *allocator) fitsAsItIs(j *workloads.Job) bool {
	var pods int32
	for i := range j.PodSets {
		s := &j.PodSets[i]
		var nodes int32
		for k := range a.kinds {
			if kind := &a.kinds[k]; kind.suits(s) && s.Request.FitsIn(&kind.allocatable) {
				nodes += kind.count
			}
		}
		if pods += s.Count; nodes < pods {
			return false
		}
	}
	return true
}

// proportionalSets gives each node the share of a total that it has of the room. GPUs are whole: those
// that rounding leaves over go to the first nodes, one each.
func proportionalSets(like workloads.PodSet, nodes []nodeKind, total, room topology.Resources) (sets []workloads.PodSet) {
	shareOf := func(kind *nodeKind, r topology.Resource) int64 {
		return min(kind.allocatable[r], int64(float64(total[r])/float64(max(1, room[r]))*float64(kind.allocatable[r])))
	}
	wholeGPUs := func(kind *nodeKind) int64 {
		return total[topology.GPU] / topology.Milli * kind.allocatable[topology.GPU] / max(1, room[topology.GPU])
	}
	spare := total[topology.GPU] / topology.Milli
	for i := range nodes {
		spare -= wholeGPUs(&nodes[i]) * int64(nodes[i].count)
	}
	for i := range nodes {
		kind, s := &nodes[i], like
		add := func(count, gpus int64) {
			if count > 0 {
				s.Name, s.Count, s.Request[topology.GPU] = "part-"+strconv.Itoa(len(sets)), int32(count), gpus*topology.Milli
				sets = append(sets, s)
			}
		}
		s.Request[topology.CPU], s.Request[topology.Memory] = shareOf(kind, topology.CPU), shareOf(kind, topology.Memory)
		gpus, larger := wholeGPUs(kind), int64(0)
		if gpus*topology.Milli < kind.allocatable[topology.GPU] {
			larger = min(spare, int64(kind.count))
		}
		spare -= larger
		add(larger, gpus+1)
		add(int64(kind.count)-larger, gpus)
	}
	return sets
}

func (a *allocator) note() {
	unknown, several := text.Few(slices.Sorted(maps.Keys(a.unknownTypes)), stage.MaxListed), len(a.cluster.Declared.Models) > 1
	switch {
	case len(a.unknownTypes) > 0 && !a.isSacct && (several || len(a.types) > 1):
		a.report.Warnings.Add(notice.Doubt("unknown-gpu-types", "no node has the log's GPU types (%s), so their jobs run on any GPU", unknown).
			WithRemedy(": ", "give each node its gpuModel in a file for --nodes, or accept that with --columns gpu_type=none"))
	case len(a.unknownTypes) > 0 && several:
		a.report.Assumptions.Add(notice.KindNotModelled.Note("unknown-gpu-types", "GPU types that no node has as its gpuModel (%s): their jobs run on any GPU", unknown))
	case len(a.unknownTypes) > 0 && len(a.types) > 1:
		a.report.Warn("several-gpu-types", "jobs ran on several GPU types (%s), but may run on any in the simulation", text.Few(slices.Sorted(maps.Keys(a.types)), stage.MaxListed))
	case len(a.types) == 0 && several && a.isSacct && !a.report.Warnings.Has("several-gpu-types"): // that names the types
		a.report.Warn("no-gpu-types", "the log names no GPU types, so its jobs may run on any of %s: Slurm records a type only if AccountingStorageTRES lists it",
			text.Few(a.cluster.Declared.Models, stage.MaxListed))
	}
	if a.shardJobs > 0 && a.shardsPerGPU == 0 {
		a.report.Assumptions.Add(notice.KindNotModelled.Note("shards-without-nodes", "gres/shard of %s, which take no GPU: no node has the label %s", text.Count(a.shardJobs, "job"), clusters.ShardsLabel))
	}
	if a.uneven > 0 {
		a.report.Assume("uneven-pods", "%s with uneven pods, in proportion to the largest nodes, since too few nodes hold an even share", text.Count(a.uneven, "job"))
	}
}

// separatePods keeps pods with OnePodPerNode apart under the schedulers that bind one pod at a time, and
// gives an exclusive job whole nodes. Pods that are too large to share a node need no term, which would
// cost time.
func separatePods(jobs *joblist.List, cluster *clusters.Cluster) {
	needed := func(j *workloads.Job) bool { return j.OnePodPerNode || j.Slurm.Exclusive }
	if !someTemplate(jobs, needed) {
		return
	}
	kinds := nodeKinds(cluster.Cluster)
	apart := &workloads.Terms{AntiAffinity: []workloads.PodTerm{{Level: cluster.Levels[cluster.HostLevel()]}}}
	for _, j := range jobs.Edit() {
		if !needed(j) {
			continue
		}
		j.PodSets = slices.Clone(j.PodSets)
		for i := range j.PodSets {
			s := &j.PodSets[i]
			if j.Slurm.Exclusive && (j.OnePodPerNode || j.Pods() == 1) {
				takeWholeNode(s, kinds)
			}
			mayShare := slices.ContainsFunc(kinds, func(k nodeKind) bool { return k.suits(s) && s.Request.CountIn(&k.allocatable) > 1 })
			if j.OnePodPerNode && s.Count > 1 && mayShare && s.Terms == nil {
				s.Terms = apart
			}
		}
	}
}

// takeWholeNode gives a pod all CPUs and GPUs of the smallest node that holds it, as --exclusive does. A
// recorded allocation has them already.
func takeWholeNode(s *workloads.PodSet, kinds []nodeKind) {
	for _, kind := range slices.Backward(kinds) {
		if !kind.suits(s) || !s.Request.FitsIn(&kind.allocatable) {
			continue
		}
		s.Request[topology.CPU] = kind.allocatable[topology.CPU]
		if s.Extended == nil {
			s.Request[topology.GPU] = kind.allocatable[topology.GPU]
		}
		return
	}
}
