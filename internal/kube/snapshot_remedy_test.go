package kube

import (
	"strings"
	"testing"
)

func TestRemedyKnowsFinishedJobsAndPriorities(t *testing.T) {
	job := func(replicas string) string {
		return servedObject("kubeflow.org/v1", "PyTorchJob", "pytorchReplicaSpecs: {Worker: {replicas: "+replicas+", "+wholeNodePod+"}}")
	}
	const owned = "ownerReferences: [{kind: PyTorchJob, name: j}]"
	const succeeded = "status: {completionTime: '2026-03-02T08:30:00Z', " +
		"conditions: [{type: Succeeded, status: 'True', lastTransitionTime: '2026-03-02T08:30:00Z'}]}, metadata:"
	asOther := strings.NewReplacer("name: j", "name: other", "uid: ", "uid: other", "name: p", "name: q", "nodeName: n0", "nodeName: n2")
	for name, c := range map[string]struct{ job, pods, spec, want string }{
		"working":         {job("1"), "R", "", ""},
		"finished":        {strings.Replace(job("1"), "metadata:", succeeded, 1), "R", "", "default/other"},
		"stuck":           {job("2"), "RW", "", "default/other"},
		"higher priority": {job("2"), "RW", "priority: 1", ""},
	} {
		other := asOther.Replace(c.job + podsInStates(c.pods, owned, c.spec))
		demand, _ := demandOfText(t, job("3")+podsInStates("RRW", owned, "")+other)
		got := strings.Join(demand.Present.Gangs[0].EndJobs, " ")
		if got != c.want {
			t.Errorf("%s: the remedy ends %q, want %q", name, got, c.want)
		}
	}
}
