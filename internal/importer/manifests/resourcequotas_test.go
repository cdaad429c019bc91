package manifests

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
)

func hardLimit(namespace, hard string) string {
	return "\n---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, namespace: " + namespace + "}, spec: {hard: {" + hard + "}}}"
}

const service = "{apiVersion: v1, kind: Service, metadata: {name: s}}"

func TestResourceQuotasAreSimulated(t *testing.T) {
	ofTeam, ofWeb := hardLimit("team", "requests.nvidia.com/gpu: 16"), hardLimit("web", "requests.nvidia.com/gpu: 4")
	ofAMD := edited(ofTeam, "nvidia", "amd")
	for name, c := range map[string]struct{ before, after, queue string }{
		"a cut":           {ofTeam, edited(ofTeam, "16", "8"), "team"},
		"another vendor":  {ofAMD, edited(ofAMD, "16", "8"), "team"},
		"the first one":   {service, service + ofTeam, "team"},
		"a further one":   {ofWeb, ofWeb + ofTeam, "team"},
		"one is removed":  {ofWeb + ofTeam, ofWeb, "others"},
		"all are removed": {service + ofTeam, service, "default"},
	} {
		change := changeOf(t, c.before, c.after)
		if got := change.Review.Changes[0]; got.Effect != gate.Simulated || change.Before.Hash() == change.After.Hash() {
			t.Errorf("%s: change = %+v, want one that alters the scenario", name, got)
		}
		if got := change.After.Config.Job(0).Queue; got != c.queue {
			t.Errorf("%s: queue = %q, want %q", name, got, c.queue)
		}
		if obeys := change.After.Parsed().ResourceQuotas != nil; obeys != (c.queue != "default") {
			t.Errorf("%s: the scenario has resourceQuotas: %v", name, obeys)
		}
	}
}

func TestALimitOnANamespaceWithoutJobsIsUntested(t *testing.T) {
	ofTeam, ofWeb := hardLimit("team", "requests.nvidia.com/gpu: 16"), hardLimit("web", "requests.nvidia.com/gpu: 4")
	for name, c := range map[string]struct {
		before, after string
		isUnused      bool
	}{
		"a cut":               {ofTeam + ofWeb, ofTeam + edited(ofWeb, ": 4", ": 0"), true},
		"a new one":           {ofTeam, ofTeam + ofWeb, true},
		"a new one with jobs": {ofWeb, ofWeb + ofTeam, false},
		"a cut with jobs":     {ofTeam + ofWeb, edited(ofTeam, "16", "8") + ofWeb, false},
	} {
		findings := notice.List(changeOf(t, c.before, c.after).Review.Findings)
		if findings.Has(gate.UnusedQueue) != c.isUnused {
			t.Errorf("%s: findings = %v, want one on an unused queue: %v", name, findings, c.isUnused)
		}
	}
}

func TestOtherResourceQuotasAreNotModelled(t *testing.T) {
	quota := hardLimit("team", "requests.nvidia.com/gpu: 77")
	scoped := edited(quota, "name: q", "name: scoped", "spec: {", "spec: {scopes: [NotTerminating], ")
	for _, before := range []string{kueue + quota, volcano + quota, yunikorn + quota, scoped, scoped + quota} {
		if change := changeOf(t, before, edited(before, "77", "8")); !hasUnmodelled(change) {
			t.Errorf("changes = %+v, want one that is not modelled in\n%s", change.Review.Changes, before)
		}
	}
}

func TestManifestsThatLimitNoJobAreRefused(t *testing.T) {
	for _, text := range []string{service, hardLimit("team", "cpu: 8"), hardLimit("web", "requests.nvidia.com/gpu: 4")} {
		if _, err := compareTexts(t, siteWith(t, oneJob), text, text); err == nil {
			t.Errorf("no error for %s", text)
		}
	}
}
