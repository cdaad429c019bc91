package site

import (
	"context"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/importer/manifests"
)

// withNamedManifests adds what the log shows under the manifests that a scenario names. The what-ifs must reach the nodes and the
// jobs before those are expanded, so the facts come from an expanded copy. The command reports any invalid input.
func (r *reading) withNamedManifests(ctx context.Context, stated Facts) (Facts, error) {
	if r.Scenario == nil || r.given.Manifests == "" || !r.given.IsOpen() {
		return stated, nil
	}
	named, invalid := manifests.Named(r.given, r.Dir)
	if invalid != nil {
		return stated, nil
	}
	expanded := *r
	expanded.placesPods = named.PlacesPods("")
	expanded.given, invalid = r.input.Today(r.given)
	if invalid == nil {
		expanded.log, invalid = r.root.ResolveAsIs(expanded.given)
	}
	if invalid != nil {
		return stated, nil
	}

	facts := statedFacts(r.Options, expanded.log)
	facts.StatedQuotas, facts.StatedUserLimits = stated.StatedQuotas, stated.StatedUserLimits
	today, err := expanded.settle(ctx, facts)
	if err != nil {
		return stated, err
	}
	shown := today.facts.Shown
	stated.Shown = notice.Inferred{PodGPUs: shown.PodGPUs, Packing: shown.Packing, MayPack: shown.MayPack}
	stated.Start = today.facts.Start
	return stated, nil
}
