package kubernetes

import (
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/kube"
)

func installedText(t *testing.T, text string, logPeriod kube.LogPeriod) *Import {
	t.Helper()
	read := func() (*kube.Dump, error) {
		d := &kube.Dump{}
		return d, d.Add("dump.yaml", strings.NewReader(text))
	}
	im, err := NewInstalled(read, "live", logPeriod)
	check(t, err)
	return im
}

func withFirstNodeCordoned(nodes string) string {
	return strings.Replace(nodes, "status:", "spec: {unschedulable: true}, status:", 1)
}

func TestAnImportHasTheHardwareOnWhichItsLogRan(t *testing.T) {
	nodes := racksOf(1, 2)
	unreadySince := func(at string) string {
		return strings.Replace(nodes, "status: 'True',", "status: Unknown, lastTransitionTime: '"+at+"',", 1)
	}
	job := nativeGang("train", "", "n1") // created on the morning of 2 March
	february := func() kube.Period { return kube.Period{Start: time.Date(2026, time.February, 1, 0, 0, 0, 0, time.UTC)} }

	for name, c := range map[string]struct {
		dump       string
		logPeriod  kube.LogPeriod
		wantNodes  int
		isRestored bool
	}{
		"all in service":            {nodes + job, nil, 2, false},
		"cordoned":                  {withFirstNodeCordoned(nodes) + job, nil, 2, true},
		"lost during the history":   {unreadySince("2026-03-02T11:00:00Z") + job, nil, 2, true},
		"lost before the history":   {unreadySince("2026-02-20T00:00:00Z") + job, nil, 1, false},
		"lost during a longer log":  {unreadySince("2026-02-20T00:00:00Z") + job, february, 2, true},
		"lost before that log, too": {unreadySince("2026-01-20T00:00:00Z") + job, february, 1, false},
	} {
		im := installedText(t, c.dump, c.logPeriod)
		got, isNamed := len(im.File.Cluster.Nodes), im.File.Facts.Has(notice.FactRestoredHardware)
		if got != c.wantNodes || isNamed != c.isRestored {
			t.Errorf("%s: nodes = %d, named as restored = %v; want %d and %v", name, got, isNamed, c.wantNodes, c.isRestored)
		}
	}
}

func TestAWaitIsExplainedOnTheNodesInService(t *testing.T) {
	dump := withFirstNodeCordoned(racksOf(1, 2)) + notebook("n1") + lonePod("train", "", "", "")
	im := installedText(t, dump, nil)
	im.ExplainWaits()
	if got, want := im.Present.Waits[0], firstWait(t, dump); got.String() != want.String() {
		t.Errorf("wait = %s, want %s", &got, &want)
	}
}
