package quotas

import (
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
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

// resolveLocalQueues takes the names of the ClusterQueues.
func resolveLocalQueues(given []file.LocalQueue, names []string, r *stage.Report) (locals []quota.LocalQueue) {
	for i := range given {
		l, p := &given[i], decode.At("localQueues", i)
		if !slices.Contains(names, l.ClusterQueue) {
			r.Fail(p.To("clusterQueue"), "%s: there is no such queue%s", decode.Quote(l.ClusterQueue), text.Hint(l.ClusterQueue, names))
		}
		if slices.Contains(names, l.Name) || slices.ContainsFunc(given[:i], func(o file.LocalQueue) bool { return o.Name == l.Name }) {
			r.Fail(p.To("name"), "%s is the name of another queue too", decode.Quote(l.Name))
		}
		locals = append(locals, quota.LocalQueue{Name: l.Name, ClusterQueue: l.ClusterQueue, Weight: WeightOf(l.FairWeight),
			Stopped: isStopped(p, l.StopPolicy, r)})
	}
	return locals
}

func resolveAdmissionFairSharing(f *file.AdmissionFairSharing, imported bool, r *stage.Report) (u sim.AdmissionFairSharing, extendedWeights map[string]float64) {
	if f == nil {
		return u, nil
	}
	u = sim.AdmissionFairSharing{HalfLife: int64(file.Or(f.UsageHalfLifeTime, defaultHalfLife)), Interval: defaultSampling, Weights: [quota.Resources]float64{1, 1, 1, 1}}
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
		case looksExtended(name, imported):
			extendedWeights = f.ResourceWeights
		default:
			r.Fail(decode.At("admissionFairSharing", "resourceWeights", name), "expected one of %s%s", strings.Join(short[:quota.Resources], ", "), text.Hint(name, short))
		}
	}
	return u, extendedWeights
}
