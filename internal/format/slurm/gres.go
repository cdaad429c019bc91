package slurm

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// Slices is the MIG slices of one profile on a node.
type Slices struct {
	Count int64
	Milli int64 // thousandths of a GPU that one is
}

var gpuGres = regexp.MustCompile(`^(?:gres[/:])?(gpu|shard)(?::([^:(]+))?:(\d{1,4})(?:\(.*)?$`)

// setGres reads the GPUs, MIG slices and shards of a node. GPUs counts physical ones, as it does for
// a node of Kubernetes: the fewest that the slices can be cut from.
func (n *Node) setGres(r *record) *decode.Error {
	if _, stated := r.fields["gres"]; stated || r.get("nodename") != "" {
		n.GPUs = 0
	}
	var slicedModel string
	var slicedMilli, slicedGPUs int64
	for _, item := range splitOutside(r.get("gres"), '(', ')') {
		m := gpuGres.FindStringSubmatch(item)
		if m == nil && (item == "gpu" || strings.HasPrefix(item, "gpu:")) {
			return r.errorf("gres", "%s: expected gpu:COUNT or gpu:TYPE:COUNT, as from %s", decode.Quote(item), SinfoCommand)
		}
		if m == nil {
			continue
		}
		count, _ := strconv.ParseInt(m[3], 10, 64)
		switch mig, isSlice := ParseMIG(m[2]); {
		case m[1] == "shard":
			n.Shards += count
		case isSlice:
			if n.Slices == nil {
				n.Slices = map[string]Slices{}
			}
			n.Slices[mig.Profile] = Slices{n.Slices[mig.Profile].Count + count, mig.Milli()}
			slicedMilli += count * mig.Milli()
			slicedGPUs = max(slicedGPUs, divideUp(count, mig.whole/mig.parts))
			slicedModel = cmp.Or(slicedModel, mig.Model)
		default:
			if m[2] != "" && !slices.Contains(n.types, m[2]) {
				n.types = append(n.types, m[2])
			}
			n.GPUs, n.GPUModel = n.GPUs+int(count), cmp.Or(n.GPUModel, m[2])
		}
	}
	if n.Slices != nil {
		n.SlicedGPUs = int(max(slicedGPUs, divideUp(slicedMilli, 1000)))
		n.GPUs, n.GPUModel = n.GPUs+n.SlicedGPUs, cmp.Or(n.GPUModel, slicedModel)
	}
	return nil
}

func divideUp(a, b int64) int64 { return (a + b - 1) / b }

// MIG is a type of GPU that is a slice of a card.
type MIG struct {
	Model   string // such as nvidia_a100; "" if the type names only the profile
	Profile string // such as 1g.10gb

	parts, whole int64 // compute slices
}

var migType = regexp.MustCompile(`^(?:(.*?)[^a-z0-9])?(([1-7])g\.(\d+)gb)`)

// ParseMIG reads a type such as nvidia_a100_1g.10gb, and returns false for a whole GPU.
func ParseMIG(gpuType string) (MIG, bool) {
	m := migType.FindStringSubmatch(strings.ToLower(gpuType))
	if m == nil {
		return MIG{}, false
	}
	mig := MIG{Model: m[1], Profile: m[2], parts: int64(m[3][0] - '0'), whole: 7}
	onlyOfA30 := mig.Profile == "1g.6gb" || mig.Profile == "2g.12gb" || mig.Profile == "4g.24gb"
	if onlyOfA30 || strings.Contains(mig.Model, "a30") || strings.Contains(mig.Model, "rtx") {
		mig.whole = max(4, mig.parts)
	}
	return mig, true
}

// Milli returns the thousandths of a GPU that the slice is, rounded down.
func (m MIG) Milli() int64 { return 1000 * m.parts / m.whole }
