package scenario

import (
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/sim/quota"
	"github.com/gangplan/gangplan/topology"
)

const usageBased = "UsageBasedAdmissionFairSharing"

// Kueue's sampling interval, and the half-life that its documentation uses.
const (
	defaultSampling = 300e9
	defaultHalfLife = 168 * 3600e9
)

func (r *resolver) resolveLocalQueues() {
	var names []string
	for i := range r.out.Config.Queues {
		names = append(names, r.out.Config.Queues[i].Name)
	}
	for i := range r.LocalQueues {
		l, p := &r.LocalQueues[i], decode.At("localQueues", i)
		if !slices.Contains(names, l.ClusterQueue) {
			r.fail(p.To("clusterQueue"), "%s: there is no such queue%s", decode.Quote(l.ClusterQueue), text.Hint(l.ClusterQueue, names))
		}
		if slices.Contains(names, l.Name) || slices.ContainsFunc(r.LocalQueues[:i], func(o file.LocalQueue) bool { return o.Name == l.Name }) {
			r.fail(p.To("name"), "%s is the name of another queue too", decode.Quote(l.Name))
		}
		r.out.Config.Locals = append(r.out.Config.Locals, quota.LocalQueue{Name: l.Name, ClusterQueue: l.ClusterQueue, Weight: weightOf(l.FairWeight),
			Stopped: r.stopped(p, l.StopPolicy)})
	}
	r.resolveAdmissionFairSharing()
}

func (r *resolver) resolveAdmissionFairSharing() {
	f := r.AdmissionFairSharing
	if f == nil {
		return
	}
	u := sim.AdmissionFairSharing{HalfLife: int64(file.Or(f.UsageHalfLifeTime, defaultHalfLife)), Interval: defaultSampling, Weights: [quota.Resources]float64{1, 1, 1, 1}}
	if f.UsageSamplingInterval > 0 {
		u.Interval = int64(f.UsageSamplingInterval)
	}
	short := []string{"gpu", "cpu", "memory", "pods"}
	for k := range u.Weights {
		long := topology.Resource(k).String()
		if w, ok := f.ResourceWeights[short[k]]; ok {
			u.Weights[k] = w
		}
		if w, ok := f.ResourceWeights[long]; ok {
			u.Weights[k] = w
		}
		short = append(short, long)
	}
	for _, name := range slices.Sorted(maps.Keys(f.ResourceWeights)) {
		switch {
		case slices.Contains(short, name):
		case r.looksExtended(name):
			r.out.Config.ExtendedWeights = f.ResourceWeights
		default:
			r.fail(decode.At("admissionFairSharing", "resourceWeights", name), "expected one of %s%s", strings.Join(short[:quota.Resources], ", "), text.Hint(name, short))
		}
	}
	r.out.Config.Usage = u
}
