package manifests

import (
	"fmt"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/gate"
)

func TestALogThatNamesANamespaceQueueStopsTheAnswer(t *testing.T) {
	for queue, want := range map[string]bool{"namespace/training": true, "training": false} {
		site := siteWith(t, "submit_minutes,duration_minutes,gpus,queue\n0,60,8,"+queue+"\n")
		change, err := compareTexts(t, site, volcano, volcano)
		if err != nil {
			t.Fatal(err)
		}
		if stops := change.Before.Parsed().Facts.Has(notice.FactNamespaceQueues); stops != want {
			t.Errorf("%s: stops = %v, want %v", queue, stops, want)
		}
	}
}

func TestNoObjectHidesTheChangeOfAnother(t *testing.T) {
	object := func(kindAndVersion, spec string) func(namespace string, gpus int) string {
		return func(namespace string, gpus int) string {
			return fmt.Sprintf("\n---\n{%s, metadata: {name: training, namespace: %q}, spec: {%s: {nvidia.com/gpu: %d}}}\n", kindAndVersion, namespace, spec, gpus)
		}
	}
	namespaced := object("apiVersion: scheduling.volcano.sh/v1beta1, kind: NamespaceQueue", "capability")
	queue := object("apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue", "capability")
	ofLaterRelease := object("apiVersion: kueue.x-k8s.io/v1beta2, kind: TeamQueue", "limits")
	quota := object("apiVersion: v1, kind: ResourceQuota", "hard")
	service := object("apiVersion: v1, kind: Service", "selector")
	fails := []gate.Effect{gate.NotModelled}
	for name, c := range map[string]struct {
		before, after string
		want          []gate.Effect
	}{
		"a cut beside another team's queue": {namespaced("llm", 24) + namespaced("vision", 24), namespaced("llm", 4) + namespaced("vision", 24), fails},
		"its removal":                       {namespaced("llm", 24) + namespaced("vision", 24), namespaced("vision", 24), fails},
		"a kind of a later release":         {ofLaterRelease("llm", 24) + ofLaterRelease("vision", 24), ofLaterRelease("llm", 4) + ofLaterRelease("vision", 24), fails},
		"a cut without namespaces":          {namespaced("", 24) + namespaced("", 24), namespaced("", 4) + namespaced("", 24), fails},
		"a quota without namespaces":        {quota("", 24) + quota("", 16), quota("", 4) + quota("", 16), fails},
		"a hidden Service":                  {service("", 1) + service("", 2), service("", 3) + service("", 2), []gate.Effect{gate.Unrelated}},
		"a chart adds a namespace":          {queue("", 24), queue("volcano-system", 24), nil},
		"a copy is removed":                 {quota("", 24) + quota("", 24), quota("", 24), nil},
		"the same two on both sides":        {quota("", 24) + quota("", 16), quota("", 24) + quota("", 16), nil},
	} {
		changes := changeOf(t, volcano+c.before, volcano+c.after).Review.Changes
		if got := lists.Map(changes, func(c gate.FieldChange) gate.Effect { return c.Effect }); !slices.Equal(got, c.want) {
			t.Errorf("%s: changes = %+v, want the effects %v", name, changes, c.want)
		}
	}
}
