package fabric

import (
	"fmt"
	"math"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Order is how the ranks of a gang are numbered, which is the order of its rings.
type Order uint8

const (
	// ByPod numbers ranks in pod order, regardless of placement.
	ByPod Order = iota
	// ByTopology numbers ranks by placement, so that a ring leaves each domain once.
	ByTopology
	// Random is the expectation over all orders.
	Random
	numOrders
)

// Orders holds the names, indexed by Order.
var Orders = []string{"pods", "topology", "random"}

// Latency holds constants fitted to size sweeps. A small message takes A0 + S/B0, and a large one
// A1 plus the bandwidth term.
type Latency struct {
	A0 float64 // microseconds
	B0 float64 // GB/s
	A1 float64 // microseconds
}

// Profile describes a platform's fabric. All bandwidths are one-directional.
type Profile struct {
	Name      string
	Source    string // where the figures come from
	Estimates string // figures that are estimated rather than measured

	DomainGPUs  int     // GPUs per NVLink domain; a cluster's nodes override it
	DomainHosts int     // hosts of an NVLink domain; 0 is 1
	DomainBusBW float64 // GB/s per GPU: measured bus bandwidth inside a domain (with NVLS where it has it)
	RingBusBW   float64 // DomainBusBW without NVLS; 0 if the platform has no NVLS

	NICs          int     // backend NICs per host
	NICGBps       float64 // GB/s of one NIC, nominal
	NetEfficiency float64 // share of the nominal NIC bandwidth that large messages reach, in (0, 1]

	// Flows is the number of flows from a host to the next of its ring, if switches hash each flow onto one link of an uplink (ECMP).
	// It is 0 if routes are adaptive. Results store a checksum of the profile's JSON, which therefore omits a 0.
	Flows int `json:",omitzero"`

	Intra, Inter Latency // within one domain; over several
	// HopMicros is added per step between domains: 2(m-1) steps of a ring, 2 ceil(log2 m)
	// of a tree. It is for fabrics whose latency grows visibly with m; the shipped A1
	// figures contain it at the size they were measured.
	HopMicros float64
	// A collective over several NVLink domains of many hosts reaches the share SpanEfficiency of
	// DomainBusBW, and each step from rank to rank takes SpanMicros. An efficiency of 0 disables both.
	// An all-reduce over two domains was measured to keep the whole bandwidth, so it pays only for the steps.
	SpanEfficiency, SpanMicros float64

	Algorithm Algorithm
	Order     Order
	// Mesh means point-to-point links instead of a switch, so a subset of GPUs has less bandwidth.
	Mesh bool

	// Tiers are the default levels above the host, lowest first.
	Tiers [MaxTiers]Tier
}

// MaxTiers is the number of tiers in a profile.
const MaxTiers = 2

// Tier is a level of switches: hosts per domain and uplink oversubscription. Zero is unspecified.
type Tier struct {
	Hosts            int
	Oversubscription float64
}

// HostGPUs is how many GPUs a host of the platform has.
func (p *Profile) HostGPUs() int { return p.DomainGPUs / max(1, p.DomainHosts) }

// WithoutNVLS returns the profile with NVLink SHARP disabled.
func (p Profile) WithoutNVLS() Profile {
	if p.RingBusBW > 0 {
		p.DomainBusBW = p.RingBusBW
	}
	return p
}

// Lookup returns the shipped profile of a name.
func Lookup(name string) (Profile, bool) {
	for _, p := range profiles {
		if p.Name == name {
			return p, true
		}
	}
	return Profile{}, false
}

// Names lists the shipped profiles.
func Names() []string {
	return lists.Map(profiles, func(p Profile) string { return p.Name })
}

// Validate returns an error for the first value out of range.
func (p *Profile) Validate() error {
	positive := []struct {
		name  string
		value float64
	}{
		{"domain bus bandwidth", p.DomainBusBW},
		{"NICs", float64(p.NICs)},
		{"NIC bandwidth", p.NICGBps},
		{"net efficiency", p.NetEfficiency},
		{"intra b0", p.Intra.B0},
		{"inter b0", p.Inter.B0},
	}
	for _, f := range positive {
		if !(f.value > 0) || math.IsInf(f.value, 1) {
			return fmt.Errorf("fabric profile %q: %s: expected a number above 0, got %v", p.Name, f.name, f.value)
		}
	}
	latencies := []float64{p.Intra.A0, p.Intra.A1, p.Inter.A0, p.Inter.A1, p.HopMicros, p.SpanMicros}
	for _, a := range latencies {
		if !(a >= 0) || math.IsInf(a, 1) {
			return fmt.Errorf("fabric profile %q: a latency of %v microseconds", p.Name, a)
		}
	}
	if p.NetEfficiency > 1 {
		return fmt.Errorf("fabric profile %q: net efficiency: expected at most 1, got %v", p.Name, p.NetEfficiency)
	}
	if p.Flows < 0 {
		return fmt.Errorf("fabric profile %q: flows: expected a number of at least 0, got %d", p.Name, p.Flows)
	}
	if p.Order >= numOrders {
		return fmt.Errorf("fabric profile %q: unknown rank order %d", p.Name, p.Order)
	}
	if p.Algorithm >= numAlgorithms {
		return fmt.Errorf("fabric profile %q: unknown algorithm %d", p.Name, p.Algorithm)
	}
	return nil
}
