package manifests

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
)

// dependentGates lists feature gates by the gate that they need. Kueue's manager exits if one is on without it.
// Each table has what a release adds to the earlier ones.
type dependentGates []struct {
	needed                    string
	onByDefault, offByDefault []string
}

var dependentGatesOf017 = dependentGates{
	{needed: "TopologyAwareScheduling",
		onByDefault: []string{"TASProfileMixed", "TASFailedNodeReplacement", "TASFailedNodeReplacementFailFast",
			"TASReplaceNodeOnPodTermination", "TASReplaceNodeOnNodeTaints"},
		offByDefault: []string{"TASBalancedPlacement", "ElasticJobsViaWorkloadSlicesWithTAS"}},
	{needed: "TASFailedNodeReplacement",
		onByDefault: []string{"TASFailedNodeReplacementFailFast", "TASReplaceNodeOnPodTermination"}},
}

var dependentGatesOf019 = dependentGates{
	{needed: "TopologyAwareScheduling",
		onByDefault:  []string{"TASRecomputeAssignmentWithinSchedulingCycle", "TASHandleOverlappingFlavors", "TASMultiLayerTopology"},
		offByDefault: []string{"TASRespectNodeAffinityPreferred", "TASReplaceNodeDueToNotReadyOverFixedTime"}},
	{needed: "TASFailedNodeReplacement",
		offByDefault: []string{"TASReplaceNodeDueToNotReadyOverFixedTime"}},
	{needed: "KueueDRAIntegration",
		onByDefault:  []string{"KueueDRAIntegrationExtendedResource", "KueueDRAIntegrationPartitionableDevices"},
		offByDefault: []string{"KueueDRAIntegrationConsumableCapacity"}},
	{needed: "ElasticJobsViaWorkloadSlices",
		offByDefault: []string{"ElasticJobsViaWorkloadSlicesWithTAS"}},
	{needed: "UnadmittedWorkloadsObservability",
		offByDefault: []string{"UnadmittedWorkloadsExplicitStatus"}},
}

var dependentGatesOf020 = dependentGates{
	{needed: "AdmissionFairSharing",
		onByDefault: []string{"AdmissionFairSharingAnchorAtQuotaReservation"}},
	{needed: "TopologyAwareScheduling",
		onByDefault: []string{"TASGroupedPodSetSlicing", "TASNodeFeasibilityForAllLevels", "TASLeaderPodSetFeasibility",
			"TASPartialSlices"},
		offByDefault: []string{"TASReplaceMultipleFailedNodes", "TASRejectFalseUnconstrainedTopology", "TASTopologySpreading",
			"KueueDRADeviceFeasibility", "SchedulerLibraryIntegration"}},
	{needed: "TASFailedNodeReplacement",
		offByDefault: []string{"TASReplaceMultipleFailedNodes"}},
	{needed: "TASNodeFeasibilityForAllLevels",
		offByDefault: []string{"KueueDRADeviceFeasibility"}},
	{needed: "FlavorFungibility",
		onByDefault: []string{"FlavorFungibilityPreserveScanProgress"}},
	{needed: "SchedulingEquivalenceHashing",
		onByDefault: []string{"SchedulingEquivalenceHashingIgnorePodSetName"}},
	{needed: "MultiKueue",
		onByDefault:  []string{"MultiKueueReuseClientConnectionConfigForWorkers"},
		offByDefault: []string{"MultiKueueRayInTreeAutoscaling"}},
	{needed: "ElasticJobsViaWorkloadSlices",
		offByDefault: []string{"ElasticJobsViaWorkloadSlicesFlavorChangeFromZero", "ElasticJobsViaWorkloadSlicesForProvisioningRequests", "MultiKueueRayInTreeAutoscaling"}},
	{needed: "KueueDRAIntegration",
		offByDefault: []string{"KueueDRAIntegrationPrioritizedList", "KueueDRADeviceFeasibility"}},
	{needed: "KueueDRADeviceFeasibility",
		offByDefault: []string{"KueueDRAIntegrationDeviceTaints"}},
}

// unmet is the rule of a table. It judges each object alone, since Kueue takes its gates from the flag or from the
// Configuration, and never from both.
func (table dependentGates) unmet(s *Set) (all []outage) {
	for _, key := range s.keys() {
		stated := kueueGatesIn(s.objects[key].body)
		isOn := func(gate string) bool {
			on, isStated := stated[gate]
			return on || !isStated && !table.isOffByDefault(gate)
		}

		for _, row := range table {
			if len(stated) == 0 || isOn(row.needed) {
				continue
			}
			if left := lists.Filter(slices.Concat(row.onByDefault, row.offByDefault), isOn); len(left) > 0 {
				reason := fmt.Sprintf("keeps Kueue from starting, because with the feature gate %s off, %s must be off too", row.needed, text.List(left))
				all = append(all, outage{key: key, reason: reason})
			}
		}
	}
	return all
}

func (table dependentGates) isOffByDefault(gate string) bool {
	for _, row := range table {
		if slices.Contains(row.offByDefault, gate) {
			return true
		}
	}
	return false
}

// kueueGatesIn returns the gates that an object states as Kueue's Configuration, as its ConfigMap or as its manager.
func kueueGatesIn(body fields) map[string]bool {
	gates := map[string]bool{}
	addConfiguration := func(v any) {
		if !strings.HasPrefix(textAt(v, "apiVersion"), kueueConfigGroup+"/") {
			return
		}
		for gate, value := range mappingOf(valueAt(v, "featureGates")) {
			gates[gate] = value == true
		}
	}
	addConfiguration(body)
	for _, entry := range mappingOf(body["data"]) {
		addConfiguration(entry)
	}

	if schedulerIn(body) != "kueue" {
		return gates
	}
	for _, list := range flagValues(body, "--feature-gates") {
		for pair := range strings.SplitSeq(list, ",") {
			gate, value, _ := strings.Cut(pair, "=")
			gates[strings.TrimSpace(gate)], _ = strconv.ParseBool(strings.TrimSpace(value))
		}
	}
	return gates
}
