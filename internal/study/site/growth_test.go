package site

import (
	"cmp"
	"testing"

	"github.com/gangplan/gangplan/internal/importer/quickstart"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func TestTheQuotasOfALogGrowWithItsNodes(t *testing.T) {

	for name, c := range map[string]struct {
		purpose Purpose
		sets    []string
		want    bool
	}{
		"a choice":         {Purpose{}, nil, true},
		"init":             {Purpose{Use: ForInit}, nil, true},
		"several axes":     {Purpose{Use: ForSize, FixesQuotas: true}, nil, false},
		"stated as fixed":  {Purpose{}, []string{"scale.quotas=fixed"}, false},
		"a scaled cluster": {Purpose{Use: ForBacktest}, []string{"scale.cluster=2"}, false},
	} {
		s := settle(t.Context(), t, limitedLog, Options{Quotas: "a=8,b=32", Purpose: c.purpose}, c.sets...)
		if got := s.Base.Scale.GrowsQuotas(); got != c.want {
			t.Errorf("%s: quotas grow = %v, want %v", name, got, c.want)
		}
	}
}

// The outage would supply the waiting that only the quota explains.
func TestInitInfersTheSiteWithoutItsWhatIfs(t *testing.T) {
	for _, whatIf := range []string{"outage=3@0h+900h", "borrowing=true", "queues[a].quota.gpu=16"} {
		s := settle(t.Context(), t, limitedLog, Options{Purpose: Purpose{Use: ForInit}}, whatIf)
		if want := "a=8,b=32"; s.Shown.Quotas != want {
			t.Errorf("%s: quotas = %+v, want %+v", whatIf, s.Shown.Quotas, want)
		}
	}
}

func TestAnEventOnAQuotaFollowsTheQueues(t *testing.T) {
	const event = "events=[{at: 1d, do: setQuota, queue: a, quota: {gpu: 16}}]"
	for use, isToday := range map[Use]bool{ForChoice: false, ForBacktest: true} {
		s := settle(t.Context(), t, limitedLog, Options{Quotas: "a=8,b=32", Purpose: Purpose{Use: use}}, event)
		if len(s.Base.Events) != 1 || (s.Today().Events != nil) != isToday {
			t.Errorf("use %d: events = %v, and today's = %v, want them today: %v", use, s.Base.Events, s.Today().Events, isToday)
		}
	}
}

func TestTheQuotasGrowWithAPurchase(t *testing.T) {
	const written = "cluster: {synthetic: {hosts: 2, gpus: 8}}, queues: [{name: a, quota: {gpu: 16}}]"
	const imported = "cluster: {imported: true, synthetic: {hosts: 2, gpus: 8}}, queues: [{name: a, quota: {gpu: 16}}]"
	const writtenSlurm = "cluster: {synthetic: {hosts: 2, gpus: 8}}, slurm: {accounts: [{name: a}]}"
	const importedSlurm = "cluster: {synthetic: {hosts: 2, gpus: 8}}, slurm: {accounts: [{name: a}], seen: {clusterName: c}}"
	const importedVolcano = imported + ", policies: [{name: volcano, queues: [{name: a, capability: {gpu: 16}}]}, gang]"
	grows := func(*study.Evaluator) bool { return true }
	shrinks := func(*study.Evaluator) bool { return false }

	for name, c := range map[string]struct {
		site    string
		purpose Purpose
		isFixed bool // by --set
		want    bool
	}{
		"a size":                 {imported, Purpose{Use: ForSize}, false, true},
		"a size under Slurm":     {importedSlurm, Purpose{Use: ForSize}, false, true},
		"a size under Volcano":   {importedVolcano, Purpose{Use: ForSize}, false, true},
		"larger sizes":           {imported, Purpose{AddsGPUs: grows}, false, true},
		"only smaller sizes":     {imported, Purpose{AddsGPUs: shrinks}, false, false},
		"a choice":               {imported, Purpose{}, false, false},
		"stated as fixed":        {imported, Purpose{Use: ForSize}, true, false},
		"several axes of size":   {imported, Purpose{Use: ForSize, FixesQuotas: true}, false, false},
		"a written scenario":     {written, Purpose{Use: ForSize}, false, true},
		"written rules of Slurm": {writtenSlurm, Purpose{Use: ForSize}, false, true},
	} {
		given, err := file.Parse(name, []byte("{apiVersion: gangplan/v1, kind: Scenario, workload: {jobs: [{id: j, tenant: a, gpus: 8, duration: 1h}]}, "+c.site+"}"))
		if err != nil {
			t.Fatal(err)
		}
		changes := &quickstart.Changes{}
		if c.isFixed {
			changes.Set("--set", "scale.quotas", "fixed")
		}
		settled, err := Settle(t.Context(), Options{Scenario: given, Changes: changes, Purpose: c.purpose})
		if err != nil {
			t.Fatal(err)
		}

		if got := cmp.Or(settled.Purchase, settled.Evaluator).Base.Scale.GrowsQuotas(); got != c.want {
			t.Errorf("%s: quotas grow = %v, want %v", name, got, c.want)
		}
	}
}
