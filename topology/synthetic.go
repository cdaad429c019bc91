package topology

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/limits"
)

// Default allocatable resources per GPU. A node without GPUs gets them once.
const (
	DefaultCPUPerGPU    = 16 * Milli
	DefaultMemoryPerGPU = 128 * GiB
)

// MaxGPUsPerHost bounds Synthetic.GPUs. The largest single host on the market has 16.
const MaxGPUsPerHost = 1024

// NVLinkDomainLabel is the node label that names the NVLink domain a host belongs to,
// where the domain is larger than the host.
const NVLinkDomainLabel = "nvlink-domain"

// cliqueLabel is the equivalent label set by NVIDIA's DRA driver.
const cliqueLabel = "nvidia.com/gpu.clique"

// NVLinkDomain returns the name of a node's multi-host NVLink domain, or "".
func NVLinkDomain(n *Node) string { return cmp.Or(n.Labels[NVLinkDomainLabel], n.Labels[cliqueLabel]) }

// Synthetic describes a regular cluster by counts: every domain of a level has the same
// number of children, and every host is the same.
type Synthetic struct {
	Levels   []string // from the highest to the host
	Counts   []int    // children per domain: Counts[0] is the number of highest domains, the last one hosts per lowest domain
	GPUs     int      // whole GPUs per host; 0 is a cluster without GPUs
	GPUModel string   // empty is UnnamedModel
	CPU      int64    // milli-cores per host; 0 is the default for the number of GPUs
	Memory   int64    // bytes per host; 0 is the default for the number of GPUs

	NVLinkHosts int // consecutive hosts that share an NVLink domain; 0 is 1
}

// Nodes lists the hosts in tree order. Domains are numbered across the cluster and zero-padded, so
// names sort like indices: zone-0, rack-07, host-0113. Sizes are checked before allocating. The
// error is a *FieldError.
func (s Synthetic) Nodes() ([]Node, error) {
	totals, err := s.totals()
	if err != nil {
		return nil, err
	}
	res, err := s.allocatable()
	if err != nil {
		return nil, err
	}
	host := len(totals) - 1
	nodes := make([]Node, totals[host])
	var path []string // shared by the hosts of a lowest domain
	var labels map[string]string
	for i := range nodes {
		if i%s.Counts[host] == 0 {
			path = s.path(i, totals)
		}
		if k := s.NVLinkHosts; k > 1 && i%k == 0 {
			labels = map[string]string{NVLinkDomainLabel: numbered("nvlink", i/k, len(nodes)/k)}
		}
		nodes[i] = Node{
			Name:        numbered(s.Levels[host], i, len(nodes)),
			Path:        path,
			GPUModel:    s.GPUModel,
			Model:       -1,
			Allocatable: res,
			Labels:      labels,
		}
	}
	return nodes, nil
}

// totals returns the number of domains at each level of the whole cluster.
func (s Synthetic) totals() ([]int, error) {
	if err := checkLevels(s.Levels); err != nil {
		return nil, err
	}
	if len(s.Counts) != len(s.Levels) {
		return nil, &FieldError{"counts", fmt.Sprintf("expected one for each of the %d levels, got %d", len(s.Levels), len(s.Counts))}
	}
	totals := make([]int, len(s.Counts))
	total := 1
	for l, n := range s.Counts {
		if n < 1 {
			return nil, &FieldError{s.Levels[l], fmt.Sprintf("expected at least 1, got %d", n)}
		}
		if n > limits.Nodes.Int()/total {
			return nil, &FieldError{s.Levels[l], "the cluster would have " + limits.Nodes.Exceeded().Error()}
		}
		total *= n
		totals[l] = total
	}
	if k, hosts := s.NVLinkHosts, s.Counts[len(s.Counts)-1]; k < 0 || k > 1 && hosts%k != 0 {
		return nil, &FieldError{"nvlinkHosts", fmt.Sprintf("%d: expected a number that divides the %d hosts of each domain above", k, hosts)}
	}
	return totals, nil
}

// path names the domains above host i.
func (s Synthetic) path(i int, totals []int) []string {
	host := len(totals) - 1
	path := make([]string, host)
	for l := range path {
		hosts := totals[host] / totals[l]
		path[l] = numbered(s.Levels[l], i/hosts, totals[l])
	}
	return path
}

func numbered(level string, i, total int) string {
	width := len(strconv.Itoa(total - 1))
	return fmt.Sprintf("%s-%0*d", level, width, i)
}

func (s Synthetic) allocatable() (Resources, error) {
	if s.GPUs < 0 || s.GPUs > MaxGPUsPerHost {
		return Resources{}, &FieldError{"gpus", fmt.Sprintf("expected 0 to %d per host, got %d", MaxGPUsPerHost, s.GPUs)}
	}
	if s.CPU < 0 {
		return Resources{}, &FieldError{"cpu", fmt.Sprintf("expected at least 0, got %d", s.CPU)}
	}
	if s.Memory < 0 {
		return Resources{}, &FieldError{"memory", fmt.Sprintf("expected at least 0, got %d", s.Memory)}
	}
	r := DefaultAllocatable(int64(s.GPUs))
	if s.CPU > 0 {
		r[CPU] = s.CPU
	}
	if s.Memory > 0 {
		r[Memory] = s.Memory
	}
	return r, nil
}

// DefaultAllocatable returns the default resources of a node with the given whole GPUs.
func DefaultAllocatable(gpus int64) Resources {
	units := max(1, gpus)
	return Resources{
		GPU:    gpus * Milli,
		CPU:    units * DefaultCPUPerGPU,
		Memory: units * DefaultMemoryPerGPU,
		Pods:   DefaultPodLimit,
	}
}

// Multiply returns floor(y * len(nodes)) nodes by repeating the list: 0.5 keeps the first half, and
// 2.5 gives two copies and the first half of a third.
//
// In copy k > 1 the names of nodes, domains and NVLink domains end in "-xk", so a copied rack is a
// separate rack. The error is a *FieldError if y is not positive or the result is empty or too
// large.
func Multiply(nodes []Node, y float64) ([]Node, error) {
	if !(y > 0) || math.IsInf(y, 1) {
		return nil, &FieldError{"scale", fmt.Sprintf("expected a number above 0, got %v", y)}
	}
	// The epsilon keeps 0.29 * 100 from rounding down to 28.
	total := math.Floor(float64(y*float64(len(nodes))) + 1e-9)
	if total < 1 {
		return nil, &FieldError{"scale", fmt.Sprintf("%v of %d nodes is none", y, len(nodes))}
	}
	if total > float64(limits.Nodes.Int()) {
		return nil, &FieldError{"scale", "the cluster would have " + limits.Nodes.Exceeded().Error()}
	}
	out := make([]Node, int(total))
	for i := range out {
		out[i] = copyOf(&nodes[i%len(nodes)], i/len(nodes)+1)
	}
	return out, nil
}

// copyOf returns the node's k-th copy; the first is the node itself.
func copyOf(n *Node, k int) Node {
	out := *n
	if k == 1 {
		return out
	}
	suffix := "-x" + strconv.Itoa(k)
	out.Name += suffix
	out.Path = make([]string, len(n.Path))
	for l, name := range n.Path {
		out.Path[l] = name + suffix
	}
	if domain := NVLinkDomain(n); domain != "" {
		out.Labels = maps.Clone(n.Labels)
		out.Labels[NVLinkDomainLabel] = domain + suffix
	}
	return out
}
