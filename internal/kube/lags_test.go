package kube

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestRunningWorkloadsShowHowLongPodsTakeToAppear(t *testing.T) {
	var objects []string
	for i := range fewestLags {
		name := fmt.Sprint("j", i)
		running := strings.Replace(workloadOf(name, 0, 0, 0), conditionAt("Finished", "True", 0), "", 1)
		pod := strings.Replace(podOf("Job/"+name, name+"-0", 0, 1, none), "00:00:00Z", "00:00:02Z", 1)
		objects = append(objects, running, pod)
	}
	demand, err := mustMerge(t, dumpAt(10, objects...)).Demand(nil)
	if err != nil {
		t.Fatal(err)
	}
	lags := demand.Lags
	if lags.Create == nil || *lags.Create != 2*time.Second || lags.Release != nil {
		t.Errorf("got %+v, want a creation after 2s and no release", lags)
	}
}
