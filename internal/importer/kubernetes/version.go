package kubernetes

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
)

// The gates that the import applies itself.
const (
	quotaCheckGate   = "QuotaCheckStrategy"
	noPodsReadyGate  = "DisableWaitForPodsReady"
	defaultClassGate = "WorkloadPriorityClassDefaulting"
	topologyGate     = "TopologyAwareScheduling"
)

// readVersion chooses the Kueue whose defaults apply, and reads its feature gates.
func (im *importer) readVersion() {
	d := im.dump
	v, exact, known := kueueversion.Nearest(d.KueueVersion)
	switch {
	case known && !exact:
		im.assume("Kueue %s is simulated as %s", d.KueueVersion, v.Minor)
	case known:
	case len(d.Queues) == 0:
		v = kueueversion.Default()
	default:
		v = kueueversion.Default()
		if slices.Contains(d.NotModelled(), "Configuration.waitForPodsReady.unscheduledTimeout") {
			v, _ = kueueversion.Lookup("0.20")
		}
		lacked := "do not show its version (--kueue)"
		if d.Configuration == nil {
			lacked = "show neither its version (--kueue) nor its Configuration"
		}
		im.assume("Kueue is taken to be %s: the files %s", v.Minor, lacked)
	}
	im.version = v
	if known || len(d.Queues) > 0 {
		im.file.Kueue = v.Minor
	}
	im.featureGates = gatesOf(d)
	d.DefaultsPriorityClass = im.enabled(defaultClassGate, v.Has(kueueversion.DefaultPriorityClass))
}

func gatesOf(d *kube.Dump) map[string]bool {
	gates := map[string]bool{}
	if d.Configuration != nil {
		maps.Copy(gates, d.Configuration.T.FeatureGates)
	}
	for pair := range strings.SplitSeq(d.KueueGates, ",") {
		if name, value, ok := strings.Cut(strings.TrimSpace(pair), "="); ok {
			gates[name], _ = strconv.ParseBool(value)
		}
	}
	return gates
}

func (im *importer) enabled(gate string, byDefault bool) bool {
	on, set := im.featureGates[gate]
	return on || !set && byDefault
}
