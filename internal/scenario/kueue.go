package scenario

import (
	"cmp"
	"maps"
	"slices"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/model/kueueversion"
	"github.com/gangplan/gangplan/policies"
)

// kueueVersion returns the scenario's Kueue version, or the default after an error.
func (r *resolver) kueueVersion() kueueversion.Version {
	var names []string
	var versions []kueueversion.Version
	for _, v := range slices.Backward(kueueversion.All) {
		names, versions = append(names, v.Release, v.Minor), append(versions, v, v)
	}
	return enum(r, decode.At("kueue"), cmp.Or(r.Kueue, kueueversion.Default().Minor), names, versions...)
}

// withVersion defaults the version parameter of a policy that has one, unless version is empty.
func withVersion(version string, d *policies.Declaration, given map[string]string) map[string]string {
	if _, ok := given["version"]; ok || version == "" || !slices.ContainsFunc(d.Params, func(p policies.Param) bool { return p.Name == "version" }) {
		return given
	}
	out := map[string]string{"version": version}
	maps.Copy(out, given)
	return out
}
