package advise

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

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
