package scenario

import (
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestNotesHaveCodesAndWeights(t *testing.T) {
	for _, c := range []struct {
		text   string
		code   notice.Code
		kind   notice.Kind
		weight notice.Weight
	}{
		{"", notice.WholeClusterQuota, "", notice.Background},
		{"spares: 1", "unused-spares", "", notice.Background},
		{"failures: {meanUptime: 30d, meanRepair: 1h}", "independent-failures", "", notice.MayChange},
		{"scale: {demand: 3}", "demand-more-than-doubled", "", notice.MayChange},
		{"notModelled: [a gate]", notice.Stated, notice.KindNotModelled, notice.MayChange},
		{"workload: {jobs: [{id: a, duration: 1h, gpusPerPod: 0, resources: {google.com/tpu: 4}}]}", "uncounted-accelerator", "", notice.StopsAnswer},
		{"cluster: {imported: true, synthetic: {hosts: 2, gpus: 8}}\nworkload: {synthetic: {mix: llm, jobs: 9, load: 0.9}}",
			"synthetic-workload", notice.KindGuessed, notice.StopsAnswer},
	} {
		s := mustResolve(t, c.text)
		notes := notice.Join(s.Assumptions, s.Warnings)
		found := notes.Where(func(n notice.Note) bool { return n.Code == c.code })
		if len(found) != 1 || found[0].Kind != c.kind || found[0].Weight != c.weight {
			t.Errorf("%q: the notes with the code %s are %#v", c.text, c.code, found)
		}
		if notes.Has("") {
			t.Errorf("%q: a note has no code: %#v", c.text, notes)
		}
	}
}
