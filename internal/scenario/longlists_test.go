package scenario

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/workloads"
)

// A list of jobs that is long enough to be packed behaves like a short one.
func TestALongListOfJobs(t *testing.T) {
	const jobs = 300
	var list strings.Builder
	for i := range jobs {
		fmt.Fprintf(&list, "\n    - {id: j%d, gpus: 1, duration: 1h} # %s", i, strings.Repeat("x", 1000))
	}
	text := withHeader("workload:\n  jobs:" + list.String())
	f, err := file.Parse("s.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if items := decode.Items(decode.Child(f.Node(nil), "workload", "jobs")); len(items) != jobs || !decode.IsPacked(items[7]) {
		t.Fatalf("%d items, which are not packed", len(items))
	}
	if other := overridden(t, f, "seed", "2"); &other.Workload.Jobs[0] != &f.Workload.Jobs[0] {
		t.Error("an override of the seed decodes the jobs again")
	}
	changed := overridden(t, f, "workload.jobs[j7].gpus", "2")
	if again := overridden(t, f, "workload.jobs[8].gpus", "2"); *changed.Workload.Jobs[7].GPUs != 2 || *again.Workload.Jobs[7].GPUs != 1 {
		t.Error("an override of a job must change its own file, and no other")
	}
	source, err := changed.Source()
	if err != nil || !strings.Contains(string(source), "- {id: j9, gpus: 1, duration: 1h} # xx") {
		t.Errorf("the source lacks a job or its comment: %v", err)
	}
	fields := map[string]string{}
	f.EachField(func(path, value string) { fields[path] = value })
	if got := fields["workload.jobs[9].id"]; got != "j9" {
		t.Errorf("the tenth job is %q", got)
	}

	wrong, err := file.Parse("s.yaml", []byte(strings.Replace(text, "id: j7,", "id: j6,", 1)))
	if err != nil {
		t.Fatal(err)
	}
	line := strings.Count(text[:strings.Index(text, "id: j7,")], "\n") + 1
	want := fmt.Sprintf("s.yaml:%d:12: workload.jobs[7].id", line)
	if _, err := Resolve(wrong, ""); err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

// An error in a long list that a study sets names the study, not the scenario.
func TestALongListInAnOverride(t *testing.T) {
	text := "jobs:\n" + strings.Repeat("- {id: same, gpus: 1, duration: 1h} # "+strings.Repeat("x", 1000)+"\n", 300)
	workload, err := rootOf(text)
	if err != nil {
		t.Fatal(err)
	}
	f, err := file.Parse("s.yaml", []byte(withHeader("workload: {trace: jobs.csv}")))
	if err != nil {
		t.Fatal(err)
	}
	override, err := file.Set("study.yaml", "workload", "{}")
	if err != nil {
		t.Fatal(err)
	}
	override.Value = file.Value{Origin: "study.yaml", Node: workload}
	if f, err = f.With(override); err != nil {
		t.Fatal(err)
	}
	const want = "study.yaml:3:8: workload.jobs[1].id"
	if _, err := Resolve(f, ""); err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

// Jobs are written and hashed one by one, with the result that the whole list would give.
func TestJobsAreEncodedAsAWholeList(t *testing.T) {
	sumOf := func(data []byte) string { return hex.EncodeToString(new(sha256.Sum256(data))[:]) }
	for _, workload := range []string{
		"{trace: jobs.csv}",
		"{jobs: [{id: a, gpus: 1, duration: 1h, labels: {b: 'c: d'}}, {id: '1', gpus: 2, duration: 1h}]}",
	} {
		f, err := file.Parse("s.yaml", []byte(withHeader("workload: "+workload)))
		if err != nil {
			t.Fatal(err)
		}
		whole, err := json.Marshal(f)
		if err != nil {
			t.Fatal(err)
		}
		if got, want := f.Fingerprint(), sumOf(whole); got != want {
			t.Errorf("%s: the fingerprint is %s, want %s", workload, got, want)
		}
	}
	jobs := slices.Repeat([]workloads.Job{{ID: "a", PodSets: []workloads.PodSet{{Count: 2}}}}, 5000)
	if got, want := canonicalHash(slices.Values(jobs)), sumOf(canonical(jobs)); got != want {
		t.Errorf("the hash is %s, want %s", got, want)
	}
}
