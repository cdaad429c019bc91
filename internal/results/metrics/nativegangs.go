package metrics

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
)

// NativeGangsChange is the change that gives every job Kubernetes' own gang policy.
const NativeGangsChange = "native-gangs"

// NativeGangs is what Kubernetes' own gang scheduling gives a site that runs kube-scheduler alone, whether or not that is recommended.
type NativeGangs struct {
	Changes []string `json:"changes"` // NativeGangsChange, the recommended changes that need no Kueue, and packing if it pays
	Delays  Delays   `json:"delays"`
	// IsServed says that a dump shows the API to be on for the kinds of the site's jobs. Only then are native gangs recommended.
	IsServed bool `json:"api_is_on"`
	// IsAlpha says that the site's release is Kubernetes 1.37, in which the feature gate that lets a Job ask for a gang is in alpha.
	IsAlpha bool `json:"is_alpha,omitempty"`
	// WithKueue has the delays of the best setup with Kueue, if native gangs are recommended in its place. Otherwise it is nil.
	WithKueue *Delays `json:"with_kueue,omitempty"`
	// KindsWithoutPodGroups has the kinds of jobs that keep IsServed false, although batch Jobs can ask for a gang.
	KindsWithoutPodGroups []string `json:"kinds_without_pod_groups,omitempty"`
	// ShortLastWaves has the IDs of some jobs that must not get the gang policy, because their last pods would never start.
	ShortLastWaves []string `json:"jobs_with_short_last_wave,omitempty"`
	// FewerVictims is nil unless this setup is not the recommended one, and preempts needlessly under Kubernetes 1.37.
	FewerVictims *FewerVictims `json:"under_kubernetes_1_38,omitempty"`
}

// Stage returns alpha or beta.
func (n *NativeGangs) Stage() string {
	if n.IsAlpha {
		return "alpha"
	}
	return "beta"
}

// OnKindsWithoutPodGroups is a sentence on NativeGangs.KindsWithoutPodGroups.
func OnKindsWithoutPodGroups(kinds []string) string {
	return fmt.Sprintf("Your jobs of the %s %s have no PodGroups, so the dump does not show that they can become native gangs.",
		text.Plural(len(kinds), "kind", "kinds"), text.List(kinds))
}

// OnShortLastWaves is a sentence on NativeGangs.ShortLastWaves.
func OnShortLastWaves(ids []string) string {
	return fmt.Sprintf("Do not give the gang policy to Jobs like %s: their completions are no multiple of their parallelism, so they would never end.",
		text.List(ids[:min(len(ids), 3)]))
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
