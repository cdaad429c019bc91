package metrics

import "slices"

// NativeGangsChange is the change that gives every job Kubernetes' own gang policy.
const NativeGangsChange = "native-gangs"

// NativeGangs is what Kubernetes' own gang scheduling gives a site that runs kube-scheduler alone, whether or not that is recommended.
type NativeGangs struct {
	Changes []string `json:"changes"` // NativeGangsChange, and the recommended changes that need no Kueue
	Delays  Delays   `json:"delays"`
	// IsServed says that a dump shows the API to be on. Only then are native gangs recommended.
	IsServed bool `json:"api_is_on"`
	// WithKueue has the delays of the best setup with Kueue, if native gangs are recommended in its place. Otherwise it is nil.
	WithKueue *Delays `json:"with_kueue,omitempty"`
}

// FewerVictims is what Kubernetes 1.38 saves a site whose gangs preempt under 1.37.
type FewerVictims struct {
	Preemptions      float64 `json:"preemptions"` // under 1.37
	PreemptionsAfter float64 `json:"preemptions_after"`
	After            Delays  `json:"after"`
}

// UsesNativeGangs reports whether the changes have native gangs. It is false for nil.
func (r *Recommendation) UsesNativeGangs() bool {
	return r != nil && slices.Contains(r.Changes, NativeGangsChange)
}
