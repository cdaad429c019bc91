package kubernetes

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

var nvidiaGPU = topology.GPU.String()

// supply is what a node offers to the simulated jobs.
type supply struct {
	base   topology.Resources // its GPUs are physical
	named  map[string]int64   // GPUs and other extended resources, in whole units
	slices map[string]slice   // of the named resources that are GPUs
	model  string             // from DRA or the name of a resource, until readModels has weighed the labels
	held   int64              // the milli-GPUs of pods that belong to no job, which base lacks
}

// slice is one unit of a GPU resource: parts of a GPU's whole, shared by some replicas.
type slice struct{ parts, whole, replicas int64 }

func (s slice) milli() int64 { return max(1, topology.Milli*s.parts/s.whole/s.replicas) }

// units parses a quantity of an extended resource.
func units(text string) int64 {
	n, _ := kube.Quantity(kube.NoUnit, text)
	return n
}

func isNamed(resource string) bool {
	return resource != "cpu" && resource != "memory" && resource != "pods"
}

// readSupply reads every node's resources, and chooses the one that the scenario calls gpu.
func (im *importer) readSupply() {
	im.supply = make(map[string]*supply, len(im.dump.Nodes))
	offered := map[string]int64{}
	for i := range im.dump.Nodes {
		s := im.supplyOf(&im.dump.Nodes[i])
		im.supply[im.dump.Nodes[i].Name] = s
		for name, unit := range s.slices {
			if name == nvidiaGPU || unit.milli() == topology.Milli {
				offered[name] += s.named[name]
			}
		}
	}
	im.readModels()

	isOfModel := func(resource string) bool { return labels.ModelInResource(resource) != "" }
	im.mixesGPUResources = len(offered) > 1 && slices.ContainsFunc(sorted(offered), isOfModel)

	im.gpu = nvidiaGPU
	for _, name := range sorted(offered) {
		if offered[nvidiaGPU] == 0 && offered[name] > offered[im.gpu] {
			im.gpu = name
		}
	}
}

func (im *importer) supplyOf(n *kube.Item[kube.Node]) *supply {
	s := &supply{base: im.dump.Allocatable(n), named: map[string]int64{}, slices: map[string]slice{}}
	for name, text := range n.T.Status.Allocatable {
		if !isNamed(name) || units(text) == 0 {
			continue
		}
		s.named[name] = units(text)
		if unit, ok := sliceOf(name, n.T.Metadata.Labels); ok {
			s.slices[name] = unit
		}
	}
	counts := map[slice]int64{}
	for name, unit := range s.slices {
		s.model = max(s.model, labels.ModelInResource(name))
		counts[unit] += min(s.named[name], workloads.MaxGPUs)
	}
	for _, d := range im.dump.Devices()[n.Name] {
		if units(n.T.Status.Allocatable[d.Resource]) > 0 {
			continue // a device plugin advertises the same devices
		}
		if s.named[d.Resource]++; !d.GPU && kube.ResourceOf(d.Resource) != topology.GPU {
			continue
		}
		unit := migSlice(d.Profile, d.Product)
		counts[unit]++
		if other, ok := s.slices[d.Resource]; ok && other != unit {
			im.notModelled("devices of several sizes in %s: each counts as the smallest of its node", d.Resource)
			if other.milli() < unit.milli() {
				unit = other
			}
		}
		s.slices[d.Resource], s.model = unit, d.Product
	}
	s.base[topology.GPU] = physicalGPUs(counts) * topology.Milli
	return s
}

// sliceOf tells from its name and the labels of NVIDIA's and GKE's plugins whether a resource is a
// GPU, and how much of one.
func sliceOf(resource string, labels map[string]string) (unit slice, isGPU bool) {
	name, renamed := strings.CutSuffix(resource, ".shared")
	product := labels["nvidia.com/gpu.product"]
	switch {
	case strings.HasPrefix(name, "nvidia.com/mig-"):
		unit = migSlice(name, product)
	case name == nvidiaGPU:
		unit = migSlice(product+" "+labels["cloud.google.com/gke-gpu-partition-size"], product)
	default:
		return slice{1, 1, 1}, isWholeGPU(name)
	}
	replicas := cmp.Or(labels["cloud.google.com/gke-max-shared-clients-per-gpu"], labels[name+".replicas"])
	if n, err := strconv.ParseInt(replicas, 10, 32); err == nil && n > 1 && (renamed || labels[name+".sharing-strategy"] != "none") {
		unit.replicas = n
	}
	return unit, true
}

func isWholeGPU(resource string) bool {
	return labels.IsGPU(resource) || resource == "gpu.intel.com/i915" || resource == "gpu.intel.com/xe"
}

var migProfile = regexp.MustCompile(`\b([1-7])g\.\d+gb`)

// migSlice returns the compute slices of the MIG profile in a text, or a whole GPU without one.
func migSlice(text, product string) slice {
	m := migProfile.FindStringSubmatch(text)
	if m == nil {
		return slice{1, 1, 1}
	}
	parts, whole := int64(m[1][0]-'0'), int64(7)
	if strings.Contains(product, "A30") || strings.Contains(product, "RTX") {
		whole = max(4, parts)
	}
	return slice{parts, whole, 1}
}

// physicalGPUs returns the fewest GPUs that can be divided into the slices.
func physicalGPUs(counts map[slice]int64) int64 {
	up := func(a, b int64) int64 { return (a + b - 1) / b }
	var whole, milli, partitioned int64
	for s, n := range counts {
		if n = up(n, s.replicas); s.parts == s.whole {
			whole += n
			continue
		}
		milli += n * topology.Milli * s.parts / s.whole
		partitioned = max(partitioned, up(n, s.whole/s.parts))
	}
	return whole + max(partitioned, up(milli, topology.Milli))
}

// foreignPods begins the assumption about the pods by which the nodes are smaller.
const foreignPods = "pods that belong to no job"

// subtractForeign takes the requests of pods outside Kueue from their nodes for the whole run.
func (im *importer) subtractForeign(pods []workloads.PodSet) {
	workload.NameNVIDIA(pods)
	im.subtracted = map[string]file.ServicePod{}
	var count int
	var gpus int64
	for i := range pods {
		s := im.supply[pods[i].Node]
		if s == nil {
			continue
		}
		count++
		s.base[topology.Pods] = cmp.Or(s.base[topology.Pods], topology.DefaultPodLimit)
		for r := topology.CPU; r < topology.NumResources; r++ {
			if s.base[r] != 0 { // 0 is unknown, so -1 stands for used up
				s.base[r] = cmp.Or(s.base[r]-pods[i].Request[r], -1)
			}
		}
		pod := file.ServicePod{Job: pods[i].Name, Node: pods[i].Node, NoJob: true}
		pod.CPU, pod.Memory = file.Milli(pods[i].Request[topology.CPU]), file.Bytes(pods[i].Request[topology.Memory])
		heldBefore := s.held
		for name, n := range pods[i].Extended {
			if n = min(n, s.named[name]); n > 0 {
				s.named[name] -= n
				put(&pod.Resources, name, file.Amount(n))
			}
			if unit, ok := s.slices[name]; ok {
				s.base[topology.GPU] -= n * unit.milli()
				s.held += n * unit.milli()
				gpus += n * unit.milli()
			}
		}
		if s.held > heldBefore {
			im.subtracted[pod.Job] = pod
		}
	}
	if count > 0 {
		unit := "GPUs"
		if gpus == topology.Milli {
			unit = "GPU"
		}
		im.assume(foreignPods+" (%d, with %s %s) keep their share of the nodes throughout: it is not part of the capacity",
			count, Amount(topology.GPU, gpus), unit)
	}
}

// fill writes the supply to a node of the scenario.
func (s *supply) fill(n *file.Node, gpu string) {
	left := func(r topology.Resource, least int64) int64 {
		if s.base[r] == 0 {
			return 0
		}
		return max(least, s.base[r])
	}
	n.GPUs = int((s.base[topology.GPU] + topology.Milli - 1) / topology.Milli)
	n.HasServices = s.held >= topology.Milli
	n.CPU, n.Memory, n.Pods = file.Milli(left(topology.CPU, 1)), file.Bytes(left(topology.Memory, 1<<20)), left(topology.Pods, 1)
	if s.base[topology.Pods] < 0 {
		n.Taints = append(n.Taints, file.Taint{Key: "gangplan.io/too-many-pods", Effect: "NoSchedule"})
	}
	plain := maps.Equal(s.slices, map[string]slice{gpu: {1, 1, 1}})
	for name, amount := range s.named {
		if plain && name == gpu {
			continue
		}
		put(&n.Resources, name, file.Amount(amount))
		if unit, ok := s.slices[name]; ok && (unit.milli() < topology.Milli || kube.ResourceOf(name) != topology.GPU) {
			put(&n.GPUShares, name, file.Milli(unit.milli()))
		}
	}
}

func put[V any](m *map[string]V, key string, value V) {
	if *m == nil {
		*m = map[string]V{}
	}
	(*m)[key] = value
}

func (im *importer) offered(resource string) bool {
	for _, s := range im.supply {
		if _, ok := s.named[resource]; ok {
			return true
		}
	}
	return false
}
