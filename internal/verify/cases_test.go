package verify

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/testdata"
)

var shippedCases = map[string][]byte{"kube-score": testdata.KubeScore, "fgd": testdata.FGD,
	"kueue-quota": testdata.KueueQuota, "kueue-cycle": testdata.KueueCycle, "kueue-tas": testdata.KueueTAS,
	"kueue-tas-sequences": testdata.KueueTASSequences, "timelines": testdata.Timelines, "maxmin": testdata.SimGrid,
	"fluid": testdata.SimGridJobs, "volcano": testdata.Volcano, "yunikorn": testdata.YuniKorn, "live": testdata.Live,
	"slurm": testdata.Slurm, "slurm-sites": testdata.SlurmSites, "kueue-live": testdata.KueueRuns, "kube-scheduler": testdata.KubeScheduler,
	"ring-jobs": testdata.SimGridJobs, "collectives": testdata.Astra, "nccl": testdata.NCCL, "effects": shippedEffects,
	"resource-quota": testdata.ResourceQuota, "native-gang": testdata.NativeGang}

var shippedEffects, _ = testdata.Effects.ReadFile("effects/effects.jsonl")

// suitesOfLines returns the suites that read JSON Lines.
func suitesOfLines() []Suite {
	return lists.Filter(Suites(), func(s Suite) bool { return s.Name != scenarios.Name })
}

func TestUnreadableCaseFailsAlone(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, testdata.Effects); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "effects", "cases.jsonl")
	for _, s := range suitesOfLines() {
		lines := "{cut off\n" + string(firstLine(t, shippedCases[s.Name])) + "\n[1]\n{}\n"
		if err := os.WriteFile(path, []byte(lines), 0o600); err != nil {
			t.Fatal(err)
		}
		r, err := s.Check(Options{Cases: path})
		if err != nil {
			t.Fatalf("%s: %v", s.Name, err)
		}
		if r.Cases != 4 || r.Outside != 3 || r.Mismatches[0].ID != path+":1" {
			t.Errorf("%s: want lines 1, 3 and 4 outside, got %+v", s.Name, r.Results)
		}
	}
}

func TestFittedCasesAreCounted(t *testing.T) {
	for suite, want := range map[string][2]int{"nccl": {11, 3}, "effects": {13, 19}, "collectives": {0, 199}} {
		if r := checkShipped(t, suite, 1); [2]int{r.Fitted, r.Independent} != want {
			t.Errorf("%s: %d fitted, %d independent, want %v", suite, r.Fitted, r.Independent, want)
		}
	}
}
