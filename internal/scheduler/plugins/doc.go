// Package plugins mirrors kube-scheduler's filter, score and preemption plugins, and the
// GPU-sharing scorers of Weng et al. (see [Fragments]). The plugins are pure functions of pods and
// nodes. [Fleet] applies them once per equivalence class of nodes.
package plugins
