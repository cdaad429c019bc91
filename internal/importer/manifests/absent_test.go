package manifests

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/results/gate"
)

func TestEmptyZeroAndAbsent(t *testing.T) {
	const (
		labels    = "gpu: a100"
		container = "containers: ["
		settings  = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: yunikorn-configs}, data: {a: b}}"
	)
	v1beta1 := edited(kueue, "v1beta2", "v1beta1", "cohortName: all", "admissionChecksStrategy: {admissionChecks: [{name: c}]}\n  #")
	for _, c := range []struct {
		before, old, now string
		differs          bool
	}{
		{kueue, labels, labels + ", role: ''", true},
		{kueue, labels, labels + ", role: null", false}, // the API server prunes it
		{kueue, "Selector: {}", "Selector: {matchLabels: {access: ''}}", true},
		{kueue, "Selector: {}", "Selector: {matchLabels: {}}", false},
		{kueue, "chart: one", "chart: one, team: ''", true},
		{kueue, "labels: {chart: one}", "labels: {chart: one}, annotations: {paused: ''}", true},
		{kueue, container, "nodeSelector: {role: ''}\n      " + container, true},
		{edited(kueue, container, "topologySpreadConstraints: [{maxSkew: 1}]\n      "+container), "maxSkew: 1", "maxSkew: 1, labelSelector: {}", true},
		{edited(kueue, labels, "max-time: 1h"), "1h", "60m", true},
		{edited(kueue, labels, "example.com/resources: 1k"), "1k", "'1000'", true},
		{edited(kueue, "labels: {chart: one}", "annotations: {actions: 'a,b'}"), "a,b", "a b", true},
		{edited(kueue, "name: A, value: hidden", "name: weight, value: 1k"), "1k", "'1000'", true},
		{edited(kueue, labels, "present: 'true'"), "'true'", "true", true},
		{edited(kueue, labels, "present: true"), "true", "'true'", false},
		{kueue, "nominalQuota: 16", "nominalQuota: 16, borrowingLimit: ''", true},
		{edited(volcano, "drf", "binpack, arguments: {a: b}"), "a: b", "a: b, binpack.resources: ''", false},
		{kueue, "key: t,", "key: t, value: '',", false},
		{edited(kueue, "cohortName: all", "#"), "  #", "  cohortName: ''", false},
		{v1beta1, "  #", "  admissionChecks: []", false},
		{kueue, "nominalQuota: 16", "nominalQuota: 16, borrowingLimit: 0", true},
		{volcano, "weight: 2", "weight: 2, parent: ''", false},
		{volcano, "weight: 2", "weight: 2, capability: {nvidia.com/gpu: 0}", true},
		{volcano, "weight: 2", "weight: 2, capability: {}", false},
		{yunikorn, "team", "team, properties: {preemption.policy: ''}", true},
		{edited(yunikorn, "team", "team, properties: {preemption.delay: 1m}"), "1m", "60s", false},
		{yunikorn + settings, "a: b", "a: b, admissionController.filtering.bypassNamespaces: ''", true},
		{yunikorn + settings, "a: b", "a: b, admissionController.filtering.processNamespaces: ''", false},
	} {
		after := edited(c.before, c.old, c.now)
		if after == c.before {
			t.Fatalf("the manifests lack %q", c.old)
		}
		if got := updateOf(t, c.before, after).differences; (got != nil) != c.differs {
			t.Errorf("%q to %q: got %v", c.old, c.now, got)
		}
	}
}

func TestALabelThatLosesItsQuotesFails(t *testing.T) {
	changes := changeOf(t, edited(kueue, "a100", "'100'"), edited(kueue, "a100", "100")).Review.Changes
	if len(changes) != 1 || changes[0].Effect != gate.NotModelled || !strings.Contains(changes[0].Reason, "quotes") {
		t.Errorf("got %+v", changes)
	}
}

func TestNoGeneratedNodeHasANewEmptyLabel(t *testing.T) {
	review := changeOf(t, kueue, edited(kueue, "gpu: a100", "gpu: a100, role: ''")).Review
	if !notice.List(review.Findings).Has(gate.UnknownNodeLabels) {
		t.Errorf("got %+v", review)
	}
}

func resourceQuota(name, namespace, spec string) string {
	return "\n---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: " + name + ", namespace: " + namespace + "}, spec: {" + spec + "}}\n"
}

func TestWhichQuotasCutANamespace(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const eight, scope = "hard: {requests.nvidia.com/gpu: 8}", ", scopes: [Terminating]"
	ofTeam := func(spec string) string { return resourceQuota("q", "team", spec) }
	elastic := func(spec string) string {
		return edited(ofTeam(spec), "v1, kind: ResourceQuota", "scheduling.x-k8s.io/v1alpha1, kind: ElasticQuota")
	}
	limitRange := func(limits string) string {
		return edited(ofTeam("limits: [{type: Container, "+limits+"}]"), "ResourceQuota", "LimitRange")
	}
	annotated := func(quota string) string {
		return "\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: team, annotations: {yunikorn.apache.org/namespace.quota: '{" + quota + "}'}}}"
	}
	const newNamespace = "\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: org}}"
	for name, c := range map[string]struct {
		base, before, after string
		fails               bool
	}{
		"a first key of zero":             {kueue, ofTeam("hard: {pods: 5}"), ofTeam("hard: {pods: 5, requests.nvidia.com/gpu: 0}"), true},
		"a first key":                     {kueue, ofTeam(""), ofTeam(eight), true},
		"a first object":                  {kueue, "", ofTeam(eight), true},
		"a first object without jobs":     {kueue + team("idle", 1), "", resourceQuota("q", "idle", eight), true},
		"a first object without GPUs":     {kueue, "", ofTeam("hard: {pods: 5}"), false},
		"a new team":                      {kueue, "", team("new", 1) + resourceQuota("q", "new", eight), false},
		"a namespace without a queue":     {kueue, "", resourceQuota("q", "shared", eight), false},
		"a namespace with logged jobs":    {edited(volcano, "team", "all"), "", resourceQuota("q", "team", eight), true},
		"a namespace with a queue's name": {volcano + volcanoParent(""), "", resourceQuota("q", "org", eight), true},
		"a new namespace of that name":    {volcano + volcanoParent(""), "", newNamespace + resourceQuota("q", "org", eight), false},
		"a renamed object":                {kueue, ofTeam(eight), resourceQuota("r", "team", eight), false},
		"a renamed and lowered object":    {kueue, ofTeam(eight), resourceQuota("r", "team", edited(eight, "8", "7")), true},
		"a removed limit":                 {kueue, ofTeam(eight), ofTeam("hard: {}"), false},
		"a removed scope":                 {kueue, ofTeam(eight + scope), ofTeam(eight), true},
		"a new scope":                     {kueue, ofTeam(eight), ofTeam(eight + scope), false},
		"no pods":                         {kueue, ofTeam("hard: {pods: 5}"), ofTeam("hard: {pods: 0}"), true},
		"no CPUs":                         {kueue, "", ofTeam("hard: {requests.cpu: 0}"), true},
		"no pods of one scope":            {kueue, "", ofTeam("hard: {pods: 0}" + scope), false},
		"no load balancers":               {kueue, "", ofTeam("hard: {services.loadbalancers: 0}"), false},
		"a first LimitRange":              {kueue, "", limitRange("max: {nvidia.com/gpu: 1}"), true},
		"a higher LimitRange":             {kueue, limitRange("max: {nvidia.com/gpu: 1}"), limitRange("max: {nvidia.com/gpu: 2}"), false},
		"a LimitRange without GPUs":       {kueue, "", limitRange("max: {cpu: 64}"), false},
		"a first annotation":              {yunikorn, annotated(""), annotated(`"nvidia.com/gpu": "0"`), true},
		"a higher annotation":             {yunikorn, annotated(`"nvidia.com/gpu": "4"`), annotated(`"nvidia.com/gpu": "8"`), false},
		"a null max":                      {kueue, elastic(""), elastic("max: {cpu: 1, nvidia.com/gpu: null}"), false},
		"a first max":                     {kueue, elastic(""), elastic("max: {nvidia.com/gpu: 8}"), true},
		"a first min":                     {kueue, elastic(""), elastic("min: {nvidia.com/gpu: 8}"), false},
		"a removed min":                   {kueue, elastic("min: {nvidia.com/gpu: 8}"), elastic(""), true},
	} {
		changes := changeOf(t, c.base+c.before, c.base+c.after).Review.Changes
		fails := slices.ContainsFunc(changes, func(c gate.FieldChange) bool { return c.Effect == gate.NotModelled })
		if fails != c.fails || changes == nil {
			t.Errorf("%s: got %+v", name, changes)
		}
	}
}

func TestCutsThatARepairCannotHide(t *testing.T) {
	const gpus = ", {name: nvidia.com/gpu, nominalQuota: 16}"
	for _, c := range []struct {
		before, after string
		isCut         bool
	}{
		{kueue, edited(kueue, "16", "16, borrowingLimit: 0"), true},
		{edited(kueue, "16", "16, borrowingLimit: 0"), kueue, false},
		{kueue, edited(kueue, gpus, "", ", nvidia.com/gpu]", "]"), true},
		{edited(kueue, gpus, "", ", nvidia.com/gpu]", "]"), kueue, false},
		{kueue, kueue + resourceQuota("q", "team", "hard: {requests.nvidia.com/gpu: 8}"), true},
		{volcano, edited(volcano, "2", "2, capability: {nvidia.com/gpu: 8}"), true},
		{volcano, edited(volcano, "2", "2, deserved: {nvidia.com/gpu: 8}"), false},
		{yunikorn, edited(yunikorn, "team", "team, resources: {max: {nvidia.com/gpu: 8}}"), true},
	} {
		if got := updateOf(t, c.before, c.after).cuts(&decode.Error{}); (got != nil) != c.isCut {
			t.Errorf("got %+v for\n%s", got, c.after)
		}
	}
}

func TestAFirstCeilingMovesNoQuota(t *testing.T) {
	before := edited(volcano, "weight: 2", "capability: {nvidia.com/gpu: 16}") + volcanoParent("#\n")
	after := edited(before, "16", "8", "#", "capability: {nvidia.com/gpu: 8}")
	if got := changeOf(t, before, after).Review.UnusedRecipients; got != nil {
		t.Errorf("%s had no limit, and is said to receive quota", strings.Join(got, ", "))
	}
}
