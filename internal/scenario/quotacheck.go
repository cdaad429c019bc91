package scenario

import (
	"strings"

	"github.com/gangplan/gangplan/internal/decode"
	"github.com/gangplan/gangplan/internal/suggest"
	"github.com/gangplan/gangplan/topology"
)

// Resources selects which requests need quota, as in Kueue's Configuration.
type Resources struct {
	// both work with every version. Kueue and imported clusters block by default; one of
	// IgnoreUndeclared, BlockUndeclared
	QuotaCheckStrategy string `yaml:"quotaCheckStrategy"`
	// `gpu`, or prefixes of `nvidia.com/gpu`, `cpu`, `memory`
	ExcludeResourcePrefixes []string `yaml:"excludeResourcePrefixes"`
}

// The values of resources.quotaCheckStrategy.
const (
	IgnoreUndeclared = "IgnoreUndeclared"
	BlockUndeclared  = "BlockUndeclared"
)

// resolveQuotaCheck reads resources. Scenarios usually list only the quota of interest, so Kueue's
// default, BlockUndeclared, is opt-in.
func (r *resolver) resolveQuotaCheck() {
	given := r.Resources
	if given == nil {
		return
	}
	check := &r.out.Config.Check
	check.BlockUndeclared = enum(r, at("resources", "quotaCheckStrategy"), given.QuotaCheckStrategy, []string{IgnoreUndeclared, BlockUndeclared}, false, true)
	if given.QuotaCheckStrategy == IgnoreUndeclared && len(given.ExcludeResourcePrefixes) > 0 {
		r.fail(at("resources", "excludeResourcePrefixes"), "expected none beside quotaCheckStrategy %s, as in Kueue", IgnoreUndeclared)
	}
	for i, prefix := range given.ExcludeResourcePrefixes {
		if !r.exclude(prefix) {
			r.fail(at("resources", "excludeResourcePrefixes", i), "%s: expected the start of the name of a resource, %s%s", decode.Quote(prefix),
				strings.Join(quotaNames, ", "), suggest.Hint(prefix, quotaNames))
		}
	}
}

// quotaNames are the resources that always need quota. Pods count only if a queue lists them.
var quotaNames = []string{topology.GPU.String(), topology.CPU.String(), topology.Memory.String()}

// exclude exempts the resources that match a prefix, or "gpu", and reports whether any did.
func (r *resolver) exclude(prefix string) (matched bool) {
	for k, name := range quotaNames {
		if prefix != "" && (strings.HasPrefix(name, prefix) || prefix == "gpu" && topology.Resource(k) == topology.GPU) {
			r.out.Config.Check.Excluded[k], matched = true, true
		}
	}
	return matched
}
