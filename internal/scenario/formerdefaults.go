package scenario

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/workload"
	"github.com/gangplan/gangplan/sim"
)

const formerDefaults notice.Code = "former-defaults"

// noteOnFormerDefaults says what an upgraded scenario would get as gangplan/v1, if that could change its results.
func (s *Scenario) noteOnFormerDefaults() notice.List {
	var gains []string
	for _, fact := range s.file.Facts.Only(notice.FactFormerDefault) {
		if gain := s.gainWithout(fact); gain != "" {
			gains = append(gains, gain)
		}
	}
	if gains == nil {
		return nil
	}
	note := notice.Warning(formerDefaults, "the scenario keeps the defaults of its older format; with apiVersion %s, %s", file.APIVersion, text.List(gains))
	return notice.List{note}
}

// gainWithout words today's default of a field. It returns "" if the field has since been changed, or does not matter here.
func (s *Scenario) gainWithout(former notice.Fact) string {
	f, c := s.file, s.Config
	switch former.Field {
	case "infer":
		isComplete := file.Or(f.Workload.Logged, file.Logged{}).PolicyFromFlag || f.Cluster.Imported
		if f.Workload.Trace != nil && !f.IsOpen() && (!isComplete || c.HasRecordedWaits()) {
			return "the log completes the fields that are left out"
		}
		if f.Workload.IsMixAlone() && !isComplete && !f.States("timing") {
			return "a mix gets the control plane of Kubernetes"
		}
	case "workload.start":
		if f.Workload.IsMixAlone() && !c.Warm {
			return "a mix starts warm, without which its waits are too short"
		}
	case "workload.fitRequests":
		if s.Warnings.Has(workload.NodesBelowRequests) {
			return "pods ask for no more CPU and memory than their nodes have"
		}
	case "window":
		if f.Window.Rule == former.Value && suitsArrivals(f, c) && c.WindowRule() == sim.WindowOwn {
			return "a mix is measured over its arrivals"
		}
	case "topologyMode":
		if f.TopologyMode == former.Value && s.takesTopologyMode() && s.hasLonePod() {
			return "a job of one pod prefers no rack"
		}
	}
	return ""
}

// takesTopologyMode reports whether some chosen policy has the scenario's mode, and none of its own.
func (s *Scenario) takesTopologyMode() bool {
	for _, c := range s.Policies {
		entry := lists.Find(s.file.Policies, func(p *file.Policy) bool { return cmp.Or(p.As, p.Name) == c.Label })
		if c.HasTopology() && file.Or(entry, file.Policy{}).Params["mode"] == "" {
			return true
		}
	}
	return false
}
