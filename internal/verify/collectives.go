package verify

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/topology/fabric"
)

var collectives = Suite{
	Name: "collectives",
	Doc:  "the all-reduce cost of simulations on one-dimensional fabrics, against ASTRA-sim; 1 ns and 1 byte a message",
	Run:  recordedSuite(testdata.Astra, (*astraCase).check),
}

// astraGB converts the recordings' GiB/s to bytes per nanosecond.
const astraGB = 1.073741824

// infiniteMemory is the memory bandwidth, in GB/s, with which recordings disable memory cost.
const infiniteMemory = 1e9

type astraCase struct {
	Case       string    `json:"case"`
	Backend    string    `json:"backend"`
	Collective string    `json:"collective"`
	Topologies []string  `json:"topology_per_dim"`
	Ranks      []int64   `json:"npus_per_dim"`
	Bandwidth  []float64 `json:"bandwidth_GiBps_per_dim"`
	Latency    []float64 `json:"link_latency_ns_per_dim"`
	Algorithms []string  `json:"algorithm_per_dim"`
	Bytes      int64     `json:"size_bytes"`
	Endpoint   int64     `json:"endpoint_delay_ns"`
	Chunks     int64     `json:"preferred_dataset_splits"`
	Memory     float64   `json:"local_mem_bw_GBps"`
	Nanos      int64     `json:"time_ns"`
	Caveat     string    `json:"caveat"`
	OracleOK   bool      `json:"oracle_ok"`
}

func (c *astraCase) check() (Outcome, error) {
	n := len(c.Ranks)
	if n == 0 || len(c.Topologies) != n || len(c.Bandwidth) != n || len(c.Latency) != n || len(c.Algorithms) != n {
		return Outcome{}, errors.New("expected lists of one length, one entry per dimension")
	}

	o := Outcome{ID: c.Case, Verdict: Equal}
	if err := c.modelled(); err != nil {
		return o.unanswered(err), nil
	}
	profile, messages, err := c.profile()
	if err != nil {
		return o.unanswered(err), nil
	}
	f, pods, err := fabric.Alone(profile, int(c.Ranks[0]), 1)
	if err != nil {
		return o.unanswered(err), nil
	}
	op := fabric.Collective(slices.Index(fabric.Collectives, c.Collective))
	got := idleCost(f, pods, fabric.Traffic{Collective: op, Bytes: c.Bytes}).Nanos
	if got == c.Nanos {
		return o, nil
	}
	o.Verdict, o.Reason = Within, fmt.Sprintf("%d ns instead of %d", got, c.Nanos)
	o.Error = float64(got)/float64(max(1, c.Nanos)) - 1
	// ASTRA-sim rounds every message down to whole bytes and nanoseconds; the model rounds up once.
	rounding := 1 + float64(float64(messages)*(1+1/(c.Bandwidth[0]*astraGB)))
	if got < c.Nanos || float64(got-c.Nanos) > rounding {
		o.Verdict, o.Want, o.Got = Outside, c.Nanos, got
	}
	return o, nil
}

// idleCost is the cost without other traffic, by the call that the engine makes when a job starts.
func idleCost(f *fabric.Fabric, pods []fabric.Pod, t fabric.Traffic) fabric.Cost {
	var load fabric.Load
	f.Load(fabric.NewScratch(f), pods, t, &load)
	return load.Idle
}

// modelled says why a case is not something that simulations compute, or returns nil.
func (c *astraCase) modelled() error {
	switch {
	case !c.OracleOK:
		return cannot("the recording is marked as unreliable: %s", cmp.Or(c.Caveat, "no reason given"))
	case !slices.Contains(fabric.Collectives, c.Collective):
		return cannot("not modelled: the collective %s", c.Collective)
	case c.Memory > 0 && c.Memory < infiniteMemory:
		return cannot("not modelled: memory of %v GB/s is part of the time", c.Memory)
	case len(c.Ranks) > 1:
		return cannot("not modelled: %d dimensions in sequence; simulations overlap them", len(c.Ranks))
	case c.Chunks > 1:
		return cannot("not modelled: %d chunks", c.Chunks)
	case c.Topologies[0] == "Switch" && c.Backend == "congestion_aware":
		return cannot("not modelled: a store-and-forward switch")
	case c.Ranks[0] < 1 || c.Ranks[0] > topology.MaxNodes:
		return fmt.Errorf("expected 1 to %d ranks", topology.MaxNodes)
	}
	return nil
}

// profile describes the recorded network, and returns how many messages a rank sends in
// sequence during an all-reduce.
func (c *astraCase) profile() (p fabric.Profile, messages int64, err error) {
	ranks, latency := c.Ranks[0], c.Latency[0]
	if c.Topologies[0] == "Switch" {
		latency += latency // up and down
	}
	p = linkProfile(c.Bandwidth[0] * astraGB)
	p.HopMicros, p.Inter.A1 = (latency+float64(c.Endpoint))/1000, float64(c.Endpoint)/1000
	switch name := c.Algorithms[0]; {
	case name == "ring":
		return p, 2 * (ranks - 1), nil
	case name == "halvingDoubling" && ranks&(ranks-1) == 0:
		p.Algorithm = fabric.HalvingDoubling
		return p, 2 * int64(math.Ilogb(float64(ranks))), nil
	case name == "direct":
		p.Algorithm = fabric.Direct
		p.NICGBps *= float64(max(1, ranks-1)) // a link to every other rank
		return p, 2, nil
	}
	return p, 0, cannot("not modelled: %s among %d ranks", c.Algorithms[0], ranks)
}

// linkProfile describes hosts with one GPU and one ideal NIC of rate GB/s, as network simulators
// do: no latency and no faster protocol for small messages.
func linkProfile(rate float64) fabric.Profile {
	const unbounded = 1e12
	line := fabric.Latency{A0: unbounded, B0: rate}
	return fabric.Profile{Name: "recorded", DomainGPUs: 1, DomainBusBW: unbounded,
		NICs: 1, NICGBps: rate, NetEfficiency: 1, Intra: line, Inter: line}
}
