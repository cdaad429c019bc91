package kubernetes

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/policies"
)

func (im *importer) readConfiguration() {
	c := im.dump.Configuration
	im.readPodsReady(c)
	if c == nil {
		return
	}
	if a := c.T.AdmissionFairSharing; a != nil {
		out := file.AdmissionFairSharing{UsageSamplingInterval: duration(a.UsageSamplingInterval)}
		out.UsageHalfLifeTime = new(duration(a.UsageHalfLifeTime)) // Kueue's default of 0 keeps no history
		for _, name := range sorted(a.ResourceWeights) {
			if name == im.gpu {
				put(&out.ResourceWeights, nvidiaGPU, a.ResourceWeights[name]) // an alias of gpu
			} else if name != nvidiaGPU {
				put(&out.ResourceWeights, name, a.ResourceWeights[name])
			}
		}
		im.file.AdmissionFairSharing = &out
	}
}

func (im *importer) hasAdmissionFairSharing() bool {
	return im.dump.Configuration != nil && im.dump.Configuration.T.AdmissionFairSharing != nil
}

// isV1beta1 reports whether a configuration is v1beta1, where features need `enable: true`.
func isV1beta1(c *kube.Item[kube.Configuration]) bool {
	return strings.HasSuffix(c.APIVersion, "/v1beta1")
}

// readPodsReady reads waitForPodsReady, with the defaults of its version.
func (im *importer) readPodsReady(c *kube.Item[kube.Configuration]) {
	if im.enabled(noPodsReadyGate, false) {
		return
	}
	if !StatesPodsReady(im.dump) {
		runsKueue := c != nil || im.file.Kueue != ""
		if runsKueue && im.version.Has(kueueversion.PodsReadyByDefault) {
			im.note("waitForPodsReady is on, as by default in Kueue %s", im.version.Minor)
			im.file.WaitForPodsReady = &file.WaitForPodsReady{}
		}
		return
	}
	if w := c.T.WaitForPodsReady; w != nil && (w.Enable || !isV1beta1(c)) {
		im.file.WaitForPodsReady = podsReadyOf(c)
	}
}

// StatesPodsReady reports whether a dump has a Configuration that decides on waitForPodsReady, so that no default of Kueue's
// version applies. One of v1beta1 turns it off by omitting it.
func StatesPodsReady(d *kube.Dump) bool {
	c := d.Configuration
	return c != nil && (c.T.WaitForPodsReady != nil || isV1beta1(c))
}

// podsReadyOf converts the waitForPodsReady that a configuration has, whether it is enabled or not.
func podsReadyOf(c *kube.Item[kube.Configuration]) *file.WaitForPodsReady {
	w := c.T.WaitForPodsReady
	out := file.WaitForPodsReady{Timeout: duration(w.Timeout), BlockAdmission: w.BlockAdmission}
	if isV1beta1(c) {
		const defaultTimeout = file.Duration(5 * time.Minute)
		if w.Timeout == "" {
			out.Timeout = defaultTimeout
		}
		if w.BlockAdmission == nil {
			out.BlockAdmission = new(true)
		}
	}
	if w.RecoveryTimeout != "" {
		out.RecoveryTimeout = new(duration(w.RecoveryTimeout))
	}
	if s := w.RequeuingStrategy; s != nil {
		out.RequeuingStrategy = file.RequeuingStrategy{Timestamp: s.Timestamp, BackoffBaseSeconds: wide(s.BackoffBaseSeconds),
			BackoffMaxSeconds: wide(s.BackoffMaxSeconds), BackoffLimitCount: s.BackoffLimitCount}
	}
	return &out
}

func wide(n *int32) *int64 {
	if n == nil {
		return nil
	}
	return new(int64(*n))
}

// duration parses an already validated Go duration.
func duration(text string) file.Duration {
	d, _ := time.ParseDuration(text)
	return file.Duration(d)
}

func (im *importer) fairSharing(c *kube.Item[kube.Configuration], params map[string]string) {
	f := c.T.FairSharing
	if f == nil || isV1beta1(c) && !f.Enable {
		return
	}
	params["fairSharing"] = "on"
	if len(f.PreemptionStrategies) == 1 {
		params["fairStrategies"] = f.PreemptionStrategies[0]
	}
}

// alwaysOn are the gates that the simulation behaves as if they were on.
var alwaysOn = strings.Fields(`AdmissionFairSharing ConfigurableResourceTransformations DynamicResourceAllocation
	FlavorFungibility HierarchicalCohorts KueueDRAIntegration KueueDRAIntegrationExtendedResource LendingLimit
	LocalQueueDefaulting MultiplePreemptions ReclaimablePods`)

// reportingGates change only what Kueue shows.
var reportingGates = []string{"LocalQueueMetrics", "VisibilityOnDemand"}

// gates keeps the feature gates that gangplan knows.
func (im *importer) gates(params map[string]string) {
	var known []string
	d, _ := policies.Lookup("gang")
	for _, name := range sorted(im.featureGates) {
		if slices.Contains([]string{quotaCheckGate, noPodsReadyGate, defaultClassGate, topologyGate}, name) ||
			slices.Contains(reportingGates, name) || im.featureGates[name] && slices.Contains(alwaysOn, name) {
			continue
		}
		text := name + "=" + strconv.FormatBool(im.featureGates[name])
		if d.Check("gates", text) != nil {
			im.notModelled("feature gate %s", text)
			continue
		}
		known = append(known, text)
	}
	if len(known) > 0 {
		params["gates"] = strings.Join(known, ",")
	}
}
