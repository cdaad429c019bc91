package kubernetes

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// Volcano's vGPU lets pods share a GPU by memory and cores. The import turns the devices that a node
// registers into GPUs, and a request into the fraction of one that it occupies. vgpuNumber stays an
// extended resource, which keeps such pods on these nodes and limits how many share them.
const (
	vgpuNumber        = "volcano.sh/vgpu-number"
	vgpuMemory        = "volcano.sh/vgpu-memory"
	vgpuMemoryPercent = "volcano.sh/vgpu-memory-percentage"
	vgpuCores         = "volcano.sh/vgpu-cores" // percent of one GPU
	vgpuRegister      = "volcano.sh/node-vgpu-register"
)

// registeredMemory returns the memory of each healthy device of a node, in the unit of requests. The
// annotation has ID,COUNT,MEMORY,TYPE,HEALTHY,MODE for each, separated by colons.
func registeredMemory(n *kube.Node) (memory []int64) {
	for device := range strings.SplitSeq(n.Metadata.Annotations[vgpuRegister], ":") {
		fields := strings.Split(device, ",")
		if len(fields) < 5 || fields[4] != "true" {
			continue
		}
		if amount, err := strconv.ParseInt(fields[2], 10, 32); err == nil && amount > 0 {
			memory = append(memory, amount)
		}
	}
	return memory
}

// readVGPUs adds the vGPU devices to the supply. It leaves them extended resources unless every node
// that offers vGPUs says what its devices are, and offers no other GPUs.
func (im *importer) readVGPUs() {
	devices := map[string]int64{} // by node
	var sizes []int64
	for i := range im.dump.Nodes {
		n := &im.dump.Nodes[i]
		s := im.supply[n.Name]
		if s.named[vgpuNumber] == 0 {
			continue
		}
		memory := registeredMemory(&n.T)
		if len(memory) == 0 || len(memory) > topology.MaxGPUsPerHost || len(s.slices) > 0 || im.gpu != nvidiaGPU {
			return
		}
		devices[n.Name], sizes = int64(len(memory)), append(sizes, memory...)
	}
	if len(sizes) == 0 {
		return
	}
	im.vgpuMemory = slices.Min(sizes)
	if slices.Max(sizes) > im.vgpuMemory {
		im.notModelled("vGPU devices of several sizes: each counts as the smallest")
	}
	for name, count := range devices {
		s := im.supply[name]
		maps.DeleteFunc(s.named, isVGPUAmount)
		s.base[topology.GPU] = count * topology.Milli
		s.named[nvidiaGPU], s.slices[nvidiaGPU] = count, slice{1, 1, 1}
	}
}

func isVGPUAmount(name string, _ int64) bool {
	return name == vgpuMemory || name == vgpuMemoryPercent || name == vgpuCores
}

// convertVGPURequests gives each pod that requests vGPUs its share of the GPUs.
func (im *importer) convertVGPURequests(jobs []workloads.Job, foreign []workloads.PodSet) {
	var anyVGPUs, anyWholeGPUs bool
	for i := range jobs {
		for k := range jobs[i].PodSets {
			set := &jobs[i].PodSets[k]
			anyWholeGPUs = anyWholeGPUs || set.Request[topology.GPU] > 0
			if set.Extended[vgpuNumber] > 0 {
				anyVGPUs = true
				im.convertVGPURequest(set)
			}
		}
	}
	if im.vgpuMemory == 0 {
		return
	}
	if anyVGPUs {
		im.assume("a vGPU occupies the larger of its shares of a GPU's memory and cores")
	}
	if anyWholeGPUs {
		im.notModelled("that nodes with vGPUs take no pods with whole GPUs")
	}
	if slices.ContainsFunc(foreign, func(s workloads.PodSet) bool { return s.Extended[vgpuNumber] > 0 }) {
		im.notModelled("the vGPU memory and cores of pods that are no jobs: they count as free")
	}
}

func (im *importer) convertVGPURequest(set *workloads.PodSet) {
	amounts := set.Extended
	if im.vgpuMemory == 0 {
		if amounts[vgpuMemory]+amounts[vgpuMemoryPercent]+amounts[vgpuCores] > 0 {
			im.notModelled("how vGPUs share single GPUs: their memory and cores need only fit a node")
		}
		return
	}
	const percent = topology.Milli / 100
	var milli int64 = topology.Milli // without an amount of memory, a vGPU gets all of it
	if n := amounts[vgpuMemoryPercent]; n > 0 {
		milli = min(n, 100) * percent
	} else if n := amounts[vgpuMemory]; n > im.vgpuMemory {
		im.notModelled("vGPUs with more memory than the smallest device: each takes one GPU")
	} else if n > 0 {
		milli = max(1, n*topology.Milli/im.vgpuMemory) // rounded down, so that exact thirds fit
	}
	milli = max(milli, min(amounts[vgpuCores], 100)*percent)
	if count := min(amounts[vgpuNumber], workloads.MaxGPUs); count > 1 {
		if milli < topology.Milli {
			im.notModelled("parts of several GPUs in one pod: each of its vGPUs takes a whole GPU")
		}
		milli = count * topology.Milli
	}
	set.Request[topology.GPU] += milli
	set.Extended = maps.Clone(amounts) // replicas share the map
	maps.DeleteFunc(set.Extended, isVGPUAmount)
}
