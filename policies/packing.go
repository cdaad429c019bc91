package policies

import "maps"

// Packed returns the parameters with which the policy packs pods onto few nodes. They equal the
// given ones if it packs already. ok is false if the policy does not declare how to pack.
func (d *Declaration) Packed(given map[string]string) (params map[string]string, ok bool) {
	if d.Pack == nil {
		return given, false
	}
	changes := d.Pack(Settings{d, given})
	if len(changes) == 0 {
		return given, true
	}
	params = map[string]string{}
	maps.Copy(params, given)
	maps.Copy(params, changes)
	for name, _ := d.Ignored(params); name != ""; name, _ = d.Ignored(params) {
		delete(params, name)
	}
	return params, true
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
