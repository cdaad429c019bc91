package volcano

import (
	"cmp"
	"fmt"
	"regexp"

	"github.com/gangplan/gangplan/policies"
	"github.com/gangplan/gangplan/topology"
)

// binpackPlugin matches that plugin and its arguments in the parameter tiers.
var binpackPlugin = regexp.MustCompile(`(^|[,;])\s*binpack\s*(\([^)]*\))?\s*([,;]|$)`)

// pack is policies.Declaration.Pack. Volcano adds up the scores of its plugins, so it packs only if
// binpack and mostrequested together outweigh leastrequested.
func pack(s policies.Settings) map[string]string {
	c := newConfig(s)
	if c.binpack.scale/100+float64(c.mostWeight) > float64(c.leastWeight) {
		return nil
	}
	plugin := fmt.Sprintf("binpack(binpack.weight=%d binpack.resources=%[2]s binpack.resources.%[2]s=5)",
		10*max(1, c.leastWeight), topology.GPU)
	tiers := cmp.Or(s.Get("tiers"), defaultTiers)
	if binpackPlugin.MatchString(tiers) {
		return map[string]string{"tiers": binpackPlugin.ReplaceAllString(tiers, "${1} "+plugin+"${3}")}
	}
	return map[string]string{"tiers": tiers + ", " + plugin}
}
