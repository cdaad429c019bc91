package scenario

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

func excludes(c *file.Resources, name string) bool {
	return slices.ContainsFunc(c.ExcludeResourcePrefixes, func(prefix string) bool {
		return prefix != "gpu" && strings.HasPrefix(name, prefix)
	})
}

// extendedPrefixes returns the excluded prefixes, or nil if no job has an extended resource.
func (r *resolver) extendedPrefixes() []string {
	for i := range r.out.Config.NumJobs() {
		if r.Resources != nil && slices.ContainsFunc(r.out.Config.Template(i).PodSets, func(s workloads.PodSet) bool {
			return s.Extended != nil || s.Charge != nil
		}) {
			return r.Resources.ExcludeResourcePrefixes
		}
	}
	return nil
}

// looksExtended tells the name of an extended resource, or its prefix, from a mistyped built-in one.
func (r *resolver) looksExtended(name string) bool {
	return r.File.Cluster.Imported || strings.ContainsAny(name, "./-_")
}

// resolveQuotaCheck reads resources. Scenarios usually list only the quota of interest, so Kueue's
// default, BlockUndeclared, is opt-in.
func (r *resolver) resolveQuotaCheck() {
	r.out.GPUResource = r.gpuResource()
	given := r.Resources
	if given == nil {
		return
	}
	check := &r.out.Config.Check
	check.BlockUndeclared = enum(r, decode.At("resources", "quotaCheckStrategy"), given.QuotaCheckStrategy, []string{file.IgnoreUndeclared, file.BlockUndeclared}, false, true)
	if given.QuotaCheckStrategy == file.IgnoreUndeclared && len(given.ExcludeResourcePrefixes) > 0 {
		r.fail(decode.At("resources", "excludeResourcePrefixes"), "expected none beside quotaCheckStrategy %s, as in Kueue", file.IgnoreUndeclared)
	}
	for i, t := range given.Transformations {
		enum(r, decode.At("resources", "transformations", i, "strategy"), t.Strategy, []string{"Retain", "Replace"}, false, true)
		if slices.ContainsFunc(given.Transformations[:i], func(o file.Transformation) bool { return o.Input == t.Input }) {
			r.fail(decode.At("resources", "transformations", i, "input"), "%s is the input of another transformation too", decode.Quote(t.Input))
		}
	}
	for i, prefix := range given.ExcludeResourcePrefixes {
		if !r.exclude(prefix) && !r.looksExtended(prefix) {
			r.fail(decode.At("resources", "excludeResourcePrefixes", i), "%s: expected the start of the name of a resource, %s%s", decode.Quote(prefix),
				strings.Join(quotaNames, ", "), text.Hint(prefix, quotaNames))
		}
	}
}

// quotaNames are the resources that always need quota. Pods count only if a queue lists them.
var quotaNames = []string{topology.GPU.String(), topology.CPU.String(), topology.Memory.String()}

// exclude exempts the resources that match a prefix, or "gpu", and reports whether any did.
func (r *resolver) exclude(prefix string) (matched bool) {
	for k, name := range []string{r.gpuResource(), "cpu", "memory"} {
		if prefix != "" && (strings.HasPrefix(name, prefix) || prefix == "gpu" && topology.Resource(k) == topology.GPU) {
			r.out.Config.Check.Excluded[k], matched = true, true
		}
	}
	return matched
}
