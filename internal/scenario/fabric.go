package scenario

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/clusters"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology/fabric"
)

// network is a compiled fabric. Its zero value stands for free communication.
type network struct {
	fabric  *fabric.Fabric
	sharing sim.Sharing
	uplinks map[string]file.Uplink // the levels that the scenario names, with their defaults
}

func resolveFabric(given *file.Fabric, cluster *clusters.Cluster, r *stage.Report) network {
	if given == nil {
		return network{}
	}
	profile, ok := resolveProfile(given, r)
	if !ok {
		return network{}
	}
	uplinks, ok := resolveUplinks(given, &profile, cluster, r)
	if !ok {
		return network{}
	}
	compiled, err := fabric.New(profile, cluster.WithFullUplinks(), fabricLevels(uplinks))
	if err != nil {
		r.Fail(decode.At("fabric"), "%v", err)
		return network{}
	}
	sharing := stage.Enum(r, decode.At("fabric", "contention"), given.Contention,
		[]string{"fluid", "flow", "none"}, sim.Fluid, sim.Flow, sim.NoSharing)
	if profile.Order == fabric.Random && sharing == sim.Flow {
		r.Fail(decode.At("fabric", "rankOrder"), "random is an expectation and has no flows: expected pods or topology beside contention: flow")
	}
	if profile.Flows > 0 && sharing == sim.Flow {
		r.Fail(decode.At("fabric", "contention"), "flow cannot simulate hashed routes, and this fabric has %d hashed flows: "+
			"expected contention: fluid, or flows: 0 for adaptive routes", profile.Flows)
	}
	if hosts := profile.DomainHosts; hosts > 1 && !compiled.Joined() {
		remedy := "give each node its nvlinkDomain"
		if cluster.IsSynthetic {
			remedy = "set cluster.synthetic.nvlinkHosts"
		}
		r.Assumptions.Add(notice.Warning("no-nvlink-domains",
			"fabric %s has NVLink domains of %d hosts, and no node names one: each host is one domain", profile.Name, hosts).
			WithRemedy("; ", "%s", remedy))
	}
	estimates := openEstimates(&profile, given)
	if estimates != nil {
		r.Assume("fabric-estimates", "fabric %s: estimates, not measured: %s", profile.Name, strings.Join(estimates, ", "))
	}
	return network{compiled, sharing, uplinks}
}

// openEstimates returns the estimates of a profile that the scenario has not replaced, as a calibration does.
func openEstimates(p *fabric.Profile, given *file.Fabric) []string {
	hasIntra, hasInter := given.Intra != nil, given.Inter != nil
	hasBus := hasIntra && given.DomainBusGBps > 0 // a calibration without a run on one host repeats the profile's bandwidth
	isReplaced := map[string]bool{
		"net efficiency":                   given.Efficiency > 0,
		"flows":                            given.Flows != nil,
		"bus bandwidth":                    hasBus,
		"bus bandwidth without NVLS":       hasBus,
		"intra latency":                    hasIntra,
		"latency between hosts":            hasInter,
		"intra and latency between hosts":  hasIntra && hasInter,
		"small-message latencies":          hasIntra && hasInter,
		"all latencies":                    hasIntra && hasInter,
		"all but the bandwidth of the NIC": hasBus && hasInter && given.Efficiency > 0 && given.Levels != nil,
	}
	return lists.Filter(strings.Split(p.Estimates, ", "), func(estimate string) bool { return estimate != "" && !isReplaced[estimate] })
}

// resolveProfile returns the built-in profile with the scenario's overrides.
func resolveProfile(f *file.Fabric, r *stage.Report) (fabric.Profile, bool) {
	before := r.Errors.Len()

	p, ok := fabric.Lookup(f.Profile)
	switch {
	case f.Profile == file.CustomProfile:
		p = fabric.Profile{Name: file.CustomProfile, NetEfficiency: 1}
		p.Intra.B0, p.Inter.B0 = disabledSmallMessageGBps, disabledSmallMessageGBps
		for _, needed := range []struct {
			field string
			value float64
		}{{"domainBusGBps", f.DomainBusGBps}, {"nics", float64(f.NICs)}, {"nicGBps", f.NICGBps}} {
			if needed.value == 0 {
				r.Fail(decode.At("fabric", needed.field), "missing: a custom profile needs it")
			}
		}
	case !ok && namesEthernet(f.Profile):
		r.Fail(decode.At("fabric", "profile"), "unknown profile %s: for 400G Ethernet with H100 or H200 GPUs, give h100-roce. "+
			"For other GPUs, give their profile with fabric.flows=16; gangplan fabric profiles lists them", decode.Quote(f.Profile))
		return p, false
	case !ok:
		names := append(fabric.Names(), file.CustomProfile)
		r.Fail(decode.At("fabric", "profile"), "unknown profile %s: expected one of %s",
			decode.Quote(f.Profile), text.ListAndHint(f.Profile, names))
		return p, false
	}
	if !stage.Enum(r, decode.At("fabric", "nvls"), f.NVLS, []string{"on", "off"}, true, false) {
		p = p.WithoutNVLS()
	}
	p.Mesh = stage.Enum(r, decode.At("fabric", "domainLinks"), f.DomainLinks, []string{"switch", "mesh"}, false, true)
	p.Order = stage.Enum(r, decode.At("fabric", "rankOrder"), f.RankOrder, fabric.Orders, fabric.ByPod, fabric.ByTopology, fabric.Random)
	overrideProfile(&p, f, r)
	doubtNICSpeed(f.NICGBps, r)
	return p, r.Errors.Len() == before
}

// namesEthernet reports whether the name of an unknown profile, such as RoCEv2 or 400g-ethernet, asks for that kind of network.
func namesEthernet(profile string) bool {
	name := strings.ToLower(profile)
	return strings.Contains(name, "ethernet") || strings.Contains(name, "roce")
}

const nicInGigabits notice.Code = "nic-in-gigabits"

// doubtNICSpeed warns of a NIC that is faster than those of all profiles, since its number is probably in gigabits.
func doubtNICSpeed(gigabytes float64, r *stage.Report) {
	const bitsPerByte = 8
	fastest := 0.0
	for _, name := range fabric.Names() {
		profile, _ := fabric.Lookup(name)
		fastest = max(fastest, profile.NICGBps)
	}
	if gigabytes <= fastest {
		return
	}

	n := notice.Doubt(nicInGigabits, "nicGBps is in gigabytes a second, and %g exceeds the %g of the fastest profile", gigabytes, fastest)
	r.Warnings.Add(n.WithRemedy("; ", "%g Gb/s is nicGBps: %g", gigabytes, gigabytes/bitsPerByte))
}

// disabledSmallMessageGBps is a bandwidth so low that the small-message cost model is never chosen.
const disabledSmallMessageGBps = 1e-9

func overrideProfile(p *fabric.Profile, f *file.Fabric, r *stage.Report) {

	if f.Efficiency > 1 {
		r.Fail(decode.At("fabric", "netEfficiency"), "%v: expected a number of at most 1", f.Efficiency)
	}
	p.DomainBusBW = cmp.Or(f.DomainBusGBps, p.DomainBusBW)
	p.NICs = cmp.Or(f.NICs, p.NICs)
	p.NICGBps = cmp.Or(f.NICGBps, p.NICGBps)
	p.NetEfficiency = cmp.Or(f.Efficiency, p.NetEfficiency)
	p.Flows = file.Or(f.Flows, p.Flows)
	p.HopMicros = cmp.Or(micros(f.Hop), p.HopMicros)
	if f.Algorithm != "" {
		known := make([]fabric.Algorithm, len(fabric.Algorithms))
		for i := range known {
			known[i] = fabric.Algorithm(i)
		}
		p.Algorithm = stage.Enum(r, decode.At("fabric", "algorithm"), f.Algorithm, fabric.Algorithms, known...)
	}
	for _, l := range []struct {
		given *file.Latency
		line  *fabric.Latency
	}{{f.Intra, &p.Intra}, {f.Inter, &p.Inter}} {
		if l.given != nil {
			*l.line = fabric.Latency{A0: micros(l.given.A0), B0: l.given.B0, A1: micros(l.given.A1)}
		}
	}
}

func micros(d file.Duration) float64 { return float64(d) / 1000 }

// resolveUplinks completes the levels that a scenario names with the profile's values, and reports whether they are valid.
func resolveUplinks(given *file.Fabric, profile *fabric.Profile, cluster *clusters.Cluster, r *stage.Report) (map[string]file.Uplink, bool) {
	before := r.Errors.Len()
	uplinks := map[string]file.Uplink{}
	for _, name := range slices.Sorted(maps.Keys(given.Levels)) {
		p, up := decode.At("fabric", "levels", name), given.Levels[name]
		cluster.CheckLevel(p, name, r)

		defaults := profile.DefaultLevel(cluster.Cluster, cluster.Level(name))
		up.Oversubscription = cmp.Or(up.Oversubscription, defaults.Oversubscription)
		up.Efficiency = cmp.Or(up.Efficiency, defaults.Efficiency)
		if up.Oversubscription < 1 {
			r.Fail(p.To("oversubscription"), "%v: expected a number of at least 1", up.Oversubscription)
		}
		if up.Efficiency > 1 {
			r.Fail(p.To("efficiency"), "%v: expected a number of at most 1", up.Efficiency)
		}
		uplinks[name] = up
	}
	return uplinks, r.Errors.Len() == before
}

func fabricLevels(uplinks map[string]file.Uplink) map[string]fabric.Level {
	levels := map[string]fabric.Level{}
	for name, up := range uplinks {
		levels[name] = fabric.Level{Oversubscription: up.Oversubscription, Efficiency: up.Efficiency, HostGBps: up.HostGBps,
			LatencyMicros: micros(up.Latency)}
	}
	return levels
}
