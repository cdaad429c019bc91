package kubernetes

import (
	"maps"
	"path"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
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
		if path.Base(d.Queues[0].APIVersion) == "v1beta1" { // which Kueue 0.20 has removed
			v, _ = kueueversion.Lookup("0.19")
		}
		lacked := "do not show its version (--kueue)"
		if d.Configuration == nil {
			lacked = "show neither its version (--kueue) nor its Configuration"
		}
		im.assume("Kueue is taken to be %s: the files %s", v.Name, lacked)
	}
	im.version = v
	if known || len(d.Queues) > 0 {
		im.file.Kueue = v.Name
	}
	im.featureGates = gatesOf(d)
	d.DefaultsPriorityClass = im.enabled(defaultClassGate, v.Has(kueueversion.DefaultPriorityClass))
}

// modelledVolcano is the minor release whose rules the policy volcano has.
const modelledVolcano = "1.15"

// VolcanoReleaseFacts names a minor release of Volcano, unless it is "" or the modelled one.
func VolcanoReleaseFacts(minor string) notice.Facts {
	if minor == "" || minor == modelledVolcano {
		return nil
	}
	return notice.Facts{{Code: notice.FactOtherRelease, Value: "Volcano " + minor + " is simulated as " + modelledVolcano}}
}

// noteVolcanoRelease names the release if Volcano is the cluster's scheduler.
func (im *importer) noteVolcanoRelease() {
	if im.file.Policies[0].Name == "volcano" {
		im.file.Facts = im.file.Facts.With(VolcanoReleaseFacts(im.dump.VolcanoRelease)...)
	}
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
