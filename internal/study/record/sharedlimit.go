package record

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/audit"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// This file offers and states one limit on all jobs. A log cannot tell such a limit from a smaller cluster, so gangplan never infers it.

// AllJobs is the name by which --quotas states that limit.
const AllJobs = "all"

// asOneGroup puts every job into the group AllJobs.
var asOneGroup = grouping{kind: "log", of: func(*workloads.Job) string { return AllJobs },
	selector: func(string) file.JobSelector { return file.JobSelector{} }}

// limitsAllJobs reports whether some quotas are only one for AllJobs. A group of the log that has this name wins.
func limitsAllJobs(quotas []Quota, s *scenario.Scenario) bool {
	return len(quotas) == 1 && quotas[0].Name == AllJobs && s.TraceFormat != "" && !hasGroupNamedAll(s)
}

func hasGroupNamedAll(s *scenario.Scenario) bool {
	hasName := func(g grouping) bool { return slices.Contains(g.namesIn(s), AllJobs) }
	return slices.ContainsFunc(groupings, hasName) || hasName(byAccount) || hasName(byNamespace)
}

// sharedLimitOf returns the value of --quotas that limits all jobs to the most GPUs that they ever used. It is "" unless they waited
// at that level, which is below the cluster, and the site has stated no limits. The audit may be nil.
func sharedLimitOf(s *scenario.Scenario, a *audit.Audit) string {
	if a == nil || HasRealLimits(s) {
		return ""
	}
	if cause := a.Recorded().Leading(); !isLastingCeiling(cause) && !suggestsSmallerCluster(s, a) {
		return ""
	}

	// The user knows the limit of a log's only queue by that queue's name.
	name := AllJobs
	_, several := groupsOf(s)
	if g, only, err := onlyGroupOf(s, nil); several == nil && err == nil && !g.leavesSome(s) {
		name = only[0]
	} else if hasGroupNamedAll(s) {
		return ""
	}
	return fmt.Sprintf("%s=%d", name, peakGPUs(a))
}

func isLastingCeiling(c *metrics.Cause) bool {
	return c.Is(metrics.CauseFewerNodes) && !c.Evidence.Held.Ceiling.IsTemporary
}

func peakGPUs(a *audit.Audit) int64 { return (a.Peak + topology.Milli - 1) / topology.Milli }
