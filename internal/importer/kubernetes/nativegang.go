package kubernetes

import (
	"slices"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// readNativeGangs makes native-gang today's policy if kube-scheduler alone has the jobs, and each of several pods is one of its
// own gangs. In any other site, the jobs that are gangs say so by their labels. perPod has the parameters of kube-scheduler.
func (im *importer) readNativeGangs(perPod map[string]string) {
	im.file.Seen.PodGroups = im.dump.GroupAPIRelease != ""
	if im.nativeGangs == "" || im.bindsPodByPod || len(im.file.LocalQueues) > 0 {
		return
	}
	params := lists.Merged(perPod, map[string]string{"kubernetes": max(perPod["kubernetes"], im.nativeGangs)})
	im.file.Policies = slices.Insert(im.file.Policies, 0, file.Policy{Name: "native-gang", Params: params})
}
