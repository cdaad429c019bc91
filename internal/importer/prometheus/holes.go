package prometheus

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/model/coverage"
)

const (
	// shortGaps is the time without samples, in seconds, that is no hole yet. A restart of the server takes minutes.
	shortGaps = 15 * 60
	// usualShareNeverRan is the part of the jobs that may never start in any cluster, as for a mistyped image.
	usualShareNeverRan = 0.05
)

const nameAsGPU = "if one of these is a whole GPU, name it with --gpu-resource"

// findHoles records what the log is known to lack.
func (b *builder) findHoles(h *history) {
	lacks := func(kind coverage.Kind, share float64, format string, args ...any) {
		b.log.Holes = append(b.log.Holes, coverage.Hole{Lacks: kind.ForShare(share), Detail: fmt.Sprintf(format, args...)})
	}
	sampled := span{h.sampling.spans[0].from, h.sampling.spans[len(h.sampling.spans)-1].to}

	if length, share := lengthOf(h.partial, b.period); length > 0 {
		lacks(coverage.Period, share, "jobs in %s from %s on, for which the server's replies were partial: fetch the log again",
			tableprint.Duration(length), utc(h.partial[0].from))
	}
	// Measurement keeps to the time between the first job and the last, so only the gaps in between matter.
	gaps := h.sampling.gaps(sampled)
	if length, share := lengthOf(gaps, sampled); length > shortGaps {
		lacks(coverage.Period, share, "the jobs of %s without samples, first from %s: fetch a period without gaps",
			tableprint.Duration(length), utc(gaps[0].from))
	}
	if resources, pods := h.leftOut(); pods > 0 {
		// Most are parts of a GPU, so they weigh less than the pods in the log.
		const partsOfGPU = 4
		kind := coverage.Jobs
		if kind.ForShare(float64(pods)/float64(pods+b.pods)) == coverage.Load { // if they are renamed whole GPUs
			kind = coverage.Uncounted
		}
		lacks(kind, float64(pods)/float64(pods+partsOfGPU*b.pods), "the pods that request %s: %s", resources, nameAsGPU)
	}
	if n := len(b.neverRan) + len(b.neverAdmitted(h)); float64(n) > usualShareNeverRan*float64(len(b.log.Jobs)) {
		lacks(coverage.Jobs, 0, "%s that never ran and so gave no duration", text.Count(n, "job"))
	}
	if sets := h.likelyJobSets(); sets != nil {
		lacks(coverage.Objects, 0, "the owners of Jobs, so each JobSet or TrainJob is split into its Jobs, as perhaps %s: "+
			"keep the series kube_job_owner, or export the pods' label jobset.sigs.k8s.io/jobset-name", text.Few(sets, 3))
	}
	if len(b.clusters) > 1 {
		clusters := slices.Sorted(maps.Keys(b.clusters))
		lacks(coverage.Objects, 0, "the cluster of each job, since the log mixes the clusters %s: choose one with --filter",
			text.Few(clusters, 5))
	}
}

// lengthOf returns the seconds that some spans take of a period, and their share of it.
func lengthOf(spans []span, period span) (length, share float64) {
	for _, s := range spans {
		length += s.within(period)
	}
	return length, length / max(1, period.to-period.from)
}

// leftOut counts the pods whose accelerators have no known size, and lists their number by resource.
func (h *history) leftOut() (resources string, pods int) {
	counts := map[string]int{}
	for _, p := range h.pods {
		if h.gpus.milliGPUs(p.requests) > 0 || p.isPlaceholder() {
			continue
		}
		pods++
		named := map[string]bool{"cpu": true, "memory": true}
		for _, r := range p.requests {
			if !named[r.resource] {
				named[r.resource] = true
				counts[r.resource]++
			}
		}
	}
	var list []string
	for _, resource := range slices.Sorted(maps.Keys(counts)) {
		list = append(list, fmt.Sprintf("%s (%s)", resource, text.Count(counts[resource], "pod")))
	}
	return text.Few(list, 8), pods
}

// childOfJobSet matches the name of a JobSet's Job, which is JOBSET-REPLICATEDJOB-INDEX.
var childOfJobSet = regexp.MustCompile(`^(.+)-[^-]+-\d{1,4}$`)

// likelyJobSets returns the names that several Jobs with pods of about the same age have in common, if no
// series tells the owners of Jobs. A script may have made such Jobs too, so they are not joined.
func (h *history) likelyJobSets() (names []string) {
	if h.hasJobOwners {
		return nil
	}
	const together = 300 // seconds
	bySet := map[objectKey][]*pod{}
	for _, p := range h.pods {
		m := childOfJobSet.FindStringSubmatch(p.ownerName)
		if m != nil && p.ownerKind == "Job" && p.jobSet == "" && p.group == "" {
			set := objectKey{p.cluster, p.namespace, m[1]}
			bySet[set] = append(bySet[set], p)
		}
	}
	born := func(p *pod) instant { return earliest(p.created, p.firstSeen) }
	for set, pods := range bySet {
		slices.SortFunc(pods, func(a, b *pod) int {
			return cmp.Or(cmp.Compare(born(a), born(b)), cmp.Compare(a.ownerName, b.ownerName))
		})
		for i := 1; i < len(pods); i++ {
			if pods[i].ownerName != pods[i-1].ownerName && born(pods[i])-born(pods[i-1]) <= together {
				names = append(names, set.namespace+"/"+set.name)
				break
			}
		}
	}
	slices.Sort(names)
	return names
}
