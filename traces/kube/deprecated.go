package kube

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
)

// Count formats n with the singular or the plural noun.
//
// Deprecated: this is a formatting helper unrelated to Kubernetes; use fmt.
func Count(n int, one, many string) string { return fmt.Sprint(n, " ", text.Plural(n, one, many)) }

// Few lists the first three names and counts the rest.
//
// Deprecated: this is a formatting helper unrelated to Kubernetes; use strings.Join.
func Few(names []string) string {
	if len(names) <= maxListed {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", Few(names[:maxListed]), len(names)-maxListed)
}

// Sighting is the former name of WatchEvent.
//
// Deprecated: use [WatchEvent].
type Sighting = WatchEvent

// SeenPod is the former name of PodState.
//
// Deprecated: use [PodState].
type SeenPod = PodState

// SeenJob is the former name of JobState.
//
// Deprecated: use [JobState].
type SeenJob = JobState

// SeenWorkload is the former name of WorkloadState.
//
// Deprecated: use [WorkloadState].
type SeenWorkload = WorkloadState

// SeenNode is the former name of NodeState.
//
// Deprecated: use [NodeState].
type SeenNode = NodeState

// SeenCondition is the former name of ConditionState.
//
// Deprecated: use [ConditionState].
type SeenCondition = ConditionState
