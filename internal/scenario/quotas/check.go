package quotas

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/scenario/stage"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/topology"
)

// looksExtended tells the name of an extended resource, or its prefix, from a mistyped built-in one.
func looksExtended(name string, imported bool) bool {
	return imported || strings.ContainsAny(name, "./-_")
}

// ResolveCheck reads resources. Scenarios usually list only the quota of interest, so Kueue's
// default, BlockUndeclared, is opt-in.
func ResolveCheck(given *file.Resources, imported bool, r *stage.Report) (check sim.QuotaCheck) {
	if given == nil {
		return check
	}
	check.BlockUndeclared = stage.Enum(r, decode.At("resources", "quotaCheckStrategy"), given.QuotaCheckStrategy, []string{file.IgnoreUndeclared, file.BlockUndeclared}, false, true)
	if given.QuotaCheckStrategy == file.IgnoreUndeclared && len(given.ExcludeResourcePrefixes) > 0 {
		r.Fail(decode.At("resources", "excludeResourcePrefixes"), "expected none beside quotaCheckStrategy %s, as in Kueue", file.IgnoreUndeclared)
	}
	for i, t := range given.Transformations {
		stage.Enum(r, decode.At("resources", "transformations", i, "strategy"), t.Strategy, []string{"Retain", "Replace"}, false, true)
		if slices.ContainsFunc(given.Transformations[:i], func(o file.Transformation) bool { return o.Input == t.Input }) {
			r.Fail(decode.At("resources", "transformations", i, "input"), "%s is the input of another transformation too", decode.Quote(t.Input))
		}
	}
	for i, prefix := range given.ExcludeResourcePrefixes {
		if !exclude(&check, prefix, given.GPUResource()) && !looksExtended(prefix, imported) {
			r.Fail(decode.At("resources", "excludeResourcePrefixes", i), "%s: expected the start of the name of a resource, %s", decode.Quote(prefix),
				text.ListAndHint(prefix, quotaNames))
		}
	}
	return check
}

// quotaNames are the resources that always need quota. Pods count only if a queue lists them.
var quotaNames = []string{topology.GPU.String(), topology.CPU.String(), topology.Memory.String()}

// exclude exempts the resources that match a prefix, or "gpu", and reports whether any did.
func exclude(check *sim.QuotaCheck, prefix, gpuResource string) (matched bool) {
	for k, name := range []string{gpuResource, "cpu", "memory"} {
		if prefix != "" && (strings.HasPrefix(name, prefix) || prefix == "gpu" && topology.Resource(k) == topology.GPU) {
			check.Excluded[k], matched = true, true
		}
	}
	return matched
}
