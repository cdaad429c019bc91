package policies

import (
	"cmp"
	"maps"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scheduler/plugins"
)

// Packed returns the parameters with which the policy packs pods onto few nodes. They equal the
// given ones if it packs already. ok is false if the policy neither declares nor inherits how to pack.
func (d *Declaration) Packed(given map[string]string) (params map[string]string, ok bool) {
	pack := d.Pack
	if d.inheritsPack {
		pack = d.inheritedPack(given)
	}
	if pack == nil {
		return given, false
	}
	changes := pack(Settings{d, given})
	if len(changes) == 0 {
		return given, true
	}
	params = lists.Merged(given, changes)
	for name, _ := d.Ignored(params); name != ""; name, _ = d.Ignored(params) {
		delete(params, name)
	}
	return params, true
}

// inheritedPack returns the Pack of the base, or nil if the policy scores nodes in a way that no profile changes.
func (d *Declaration) inheritedPack(given map[string]string) func(Settings) map[string]string {
	with := func(profile string) (parts, bool) {
		params := d.Complete(given)
		params["profile"] = profile
		return d.parts(params)
	}
	spread, isKnown := with("spread")
	packed, alsoKnown := with("pack")

	switch {
	case !isKnown || !alsoKnown:
		return d.Pack
	case packed.scheduler == nil || spread.scheduler == nil || packed.scheduler.Score != nil:
		return nil
	case packed.scheduler.DeviceScorer != "" || spread.fitStrategy() == packed.fitStrategy():
		return nil
	case packed.kueue == nil || packed.kueue.Topology == nil: // whatever the base does, kube-scheduler chooses the nodes
		return packByProfile
	}
	return d.Pack
}

func (p parts) fitStrategy() plugins.Strategy {
	return cmp.Or(p.scheduler.Profile, plugins.SpreadProfile()).Fit.Strategy
}

// packByProfile is Declaration.Pack for kube-scheduler's scoring.
func packByProfile(s Settings) map[string]string {
	profile := s.Get("profile")
	leastAllocated := profile == "custom" && s.Get("fit") == "LeastAllocated"
	if profile == "spread" || profile == "random" || leastAllocated {
		return map[string]string{"profile": "pack"}
	}
	return nil
}

// packByTopology is Declaration.Pack for topology-aware scheduling, which chooses the nodes itself
// unless its leaf is above the host.
func packByTopology(s Settings) map[string]string {
	changes := map[string]string{}
	if leaf := s.Get("leaf"); leaf != "" && leaf != "host" {
		maps.Copy(changes, packByProfile(s))
	}
	if s.Get("placement") == "spread" {
		changes["placement"] = "kueue"
	}
	return changes
}
