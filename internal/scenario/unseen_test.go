package scenario

import (
	"fmt"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestHeadlineSaysWhereAnAutoscalerSeesNoPods(t *testing.T) {
	for _, c := range []struct {
		policy       string
		atomic, want bool
	}{
		{"volcano", true, true},
		{"{name: volcano, actions: allocate}", false, false},
		{"{name: volcano, pods: at-once}", false, false},
		{"gang-topology", false, true},
		{"gang-topology", true, false},
		{"gang", false, false},
	} {
		f, err := file.Parse("test", fmt.Appendf(nil, "apiVersion: gangplan/v1\nkind: Scenario\ncluster: {nodes: []}\npolicies: [%s]\n"+
			"rented: [{name: c, max: 2, gpus: 8, nodeHour: 1, atomic: %t}]\nworkload: {jobs: [{id: a, gpus: 16, duration: 1h}]}", c.policy, c.atomic))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, "")
		if err != nil {
			t.Fatal(err)
		}
		if got := s.NotesOn(s.Policies[0]).Where(notice.Note.InHeadline).Has("no-pods-to-scale"); got != c.want {
			t.Errorf("%s, atomic %t: got %t", c.policy, c.atomic, got)
		}
	}
}

func TestNotesOnAPoolFollowThePolicyAndTheQuotas(t *testing.T) {
	for quotas, want := range map[string]bool{"fixed": false, "proportional": true} {
		f, err := file.Parse("test", fmt.Appendf(nil, `{apiVersion: gangplan/v1, kind: Scenario, scale: {quotas: %s},
  cluster: {synthetic: {hosts: 2, gpus: 8}}, queues: [{name: a, quota: {gpu: 8}}],
  rented: [{name: c, max: 2, gpus: 8, nodeHour: 1}], workload: {jobs: [{id: a, gpus: 8, duration: 1h}]}}`, quotas))
		if err != nil {
			t.Fatal(err)
		}
		s, err := Resolve(f, "")
		if err != nil {
			t.Fatal(err)
		}
		if err := s.Select([]string{"gang"}); err != nil {
			t.Fatal(err)
		}
		if s.Warnings.Has(noPodsToScale) || s.QuotasCountPools() != want {
			t.Errorf("%s quotas: %q", quotas, s.Warnings.Strings())
		}
	}
}
