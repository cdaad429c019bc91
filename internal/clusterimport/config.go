package clusterimport

import (
	"strconv"
	"strings"
	"time"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/traces/kube"
)

func (im *importer) readConfiguration() {
	c := im.dump.Configuration
	if c == nil {
		return
	}
	im.readPodsReady(c)
	if a := c.T.AdmissionFairSharing; a != nil {
		out := scenario.AdmissionFairSharing{UsageSamplingInterval: duration(a.UsageSamplingInterval)}
		out.UsageHalfLifeTime = new(duration(a.UsageHalfLifeTime)) // Kueue's default of 0 keeps no history
		for _, name := range sorted(a.ResourceWeights) {
			if kube.ResourceOf(name) == kube.NoUnit {
				im.noteNameOnce("resource weight is not modelled: %s", "resource weights are not modelled: %s", name)
				continue
			}
			if out.ResourceWeights == nil {
				out.ResourceWeights = map[string]float64{}
			}
			out.ResourceWeights[kube.ResourceOf(name).String()] = a.ResourceWeights[name]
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
	w := c.T.WaitForPodsReady
	if w == nil || isV1beta1(c) && !w.Enable {
		return
	}
	out := scenario.WaitForPodsReady{Timeout: duration(w.Timeout), BlockAdmission: w.BlockAdmission}
	if isV1beta1(c) {
		const defaultTimeout = scenario.Duration(5 * time.Minute)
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
		out.RequeuingStrategy = scenario.RequeuingStrategy{Timestamp: s.Timestamp, BackoffBaseSeconds: wide(s.BackoffBaseSeconds),
			BackoffMaxSeconds: wide(s.BackoffMaxSeconds), BackoffLimitCount: s.BackoffLimitCount}
	}
	im.file.WaitForPodsReady = &out
}

func wide(n *int32) *int64 {
	if n == nil {
		return nil
	}
	return new(int64(*n))
}

// duration parses an already validated Go duration.
func duration(text string) scenario.Duration {
	d, _ := time.ParseDuration(text)
	return scenario.Duration(d)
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

// gates keeps the feature gates that gangplan knows.
func (im *importer) gates(c *kube.Configuration, params map[string]string) {
	var known []string
	d, _ := policies.Lookup("gang")
	for _, name := range sorted(c.FeatureGates) {
		if name == quotaCheckGate {
			continue
		}
		text := name + "=" + strconv.FormatBool(c.FeatureGates[name])
		if d.Check("gates", text) != nil {
			im.noteNameOnce("feature gate is not modelled: %s", "feature gates are not modelled: %s", name)
			continue
		}
		known = append(known, text)
	}
	if len(known) > 0 {
		params["gates"] = strings.Join(known, ",")
	}
}
