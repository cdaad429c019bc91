package kubernetes

import (
	"slices"

	"github.com/gangplan/gangplan/internal/model/upstream"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// readNativeGangs makes native-gang today's policy if some object asks kube-scheduler itself for a gang.
func (im *importer) readNativeGangs(preempts, customScores bool) {
	if im.nativeGangs == "" {
		return
	}
	if len(im.file.LocalQueues) > 0 {
		im.notModelled("kube-scheduler's own gangs under Kueue: the pods of an admitted job are bound one by one")
		return
	}
	params := map[string]string{"kubernetes": min(im.nativeGangs, upstream.Kubernetes)}
	if !preempts {
		params["preemption"] = "off"
	}
	if customScores {
		im.notModelled("the scheduler's scores and sampling under native-gang: the defaults apply, or set its profile to pack")
	}
	im.assume("native-gang schedules a job that names no pod group as a gang too")
	im.file.Policies = slices.Insert(im.file.Policies, 0, file.Policy{Name: "native-gang", Params: params})
}
