package advise

import (
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestATierOnIdleGPUsHasNoLimitToRemove(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 2, gpus: 8}}
policies: [slurm]
queues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 8}}, {name: low, unlimited: true, cohort: idle GPUs}]
workload: {jobs: [{id: j, queue: a, gpus: 8, duration: 1h}]}`
	queues := new(edit).liftQuotaLimits(siteOf(parse(t, site), "").today)
	if want := []string{"a", "b"}; !slices.Equal(queues, want) {
		t.Errorf("queues = %v, want %v", queues, want)
	}
}

// With a topology, the same quotas are no surplus. The note must not try to tell the two setups apart, which have no names.
func TestTheSurplusOfTodaysQuotasIsNamedBesideItsCure(t *testing.T) {
	const site = `cluster: {synthetic: {hosts: 2, gpus: 8}}
replays: 1
waitForPodsReady: {}
flavors: [{name: f}]
queues:
  - {name: a, resourceGroups: [{flavors: [{name: f, quota: {gpu: 12}}]}]}
  - {name: b, resourceGroups: [{flavors: [{name: f, quota: {gpu: 12}}]}]}
workload: {jobs: [{id: a, queue: a, pods: 3, gpusPerPod: 4, duration: 9h}, {id: b, queue: b, submit: 1m, pods: 3, gpusPerPod: 4, duration: 1h}]}`
	q := ask(parse(t, site), "", "gang")
	a := must(find(t, q).With(t.Context(), q, "topology"))
	notes := a.excessQuotaNotes()
	if !notes.Has(notice.ExcessQuotas) || !strings.HasPrefix(notes[0].Text, "The quotas add up to 24 GPUs") {
		t.Errorf("notes = %v, want one on today's 24 GPUs of quota", notes)
	}
}
