package kubernetes

import (
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// Each archive has a dump or a scenario, and perhaps a jobs.yaml that replaces the imported trace.
// Its comment lists the expected results, which are model-derived:
//
//	POLICY METRIC VALUE   * is every policy
//	says TEXT             in the import's files or notes, the inspection, or the run's notes or verdicts
//	strict                everything is modelled
func TestDumpsRunAsTheirClusters(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	paths, _ := filepath.Glob("testdata/dumps/*.txtar")
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			archive, err := txtar.ParseFile(path)
			check(t, err)
			s, said := loadArchive(t, archive)
			outcomes, err := study.Run(t.Context(), s.Config, study.Choices(s), study.Options{})
			check(t, err)
			runs := study.Compare(&scenario.Scenario{}, outcomes).Runs
			for _, r := range runs {
				said += fmt.Sprintln(r.Verdicts)
			}
			said += fmt.Sprintln(s.Assumptions.Strings(), s.Warnings.Strings(), Inspect(s).Problems)
			for line := range strings.SplitSeq(strings.TrimSpace(string(archive.Comment)), "\n") {
				if text, ok := strings.CutPrefix(line, "says "); ok && !strings.Contains(said, text) ||
					line == "strict" && slices.ContainsFunc(notice.Join(s.Assumptions, s.Warnings), notice.Note.FailsStrict) {
					t.Errorf("want %q, got\n%s", line, said)
				} else if !ok && line != "strict" {
					checkMetric(t, runs, line)
				}
			}
		})
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// makeExact removes the defaults of a log, so that results can be worked out by hand. Measured latencies stay.
func makeExact(f *file.File) {
	f.Ties, f.Notice = "", nil
	if f.Timing.Preset == file.LoggedTiming {
		f.Timing = file.Timing{}
	}
}

func loadArchive(t *testing.T, archive *txtar.Archive) (s *scenario.Scenario, said string) {
	files := map[string]string{}
	for _, f := range archive.Files {
		files[f.Name] = string(f.Data)
	}
	dir := folder(t, files)
	if files[ScenarioFile] == "" {
		im, err := importFolder(filepath.Join(dir, "dump"))
		check(t, err)
		makeExact(im.File)
		if files["jobs.yaml"] != "" {
			im.File.Workload = file.Workload{Trace: &file.Trace{File: "jobs.yaml"}}
		}
		_, err = im.Save(dir)
		check(t, err)
		said = show(t, "scenario", im) + string(im.trace) + fmt.Sprintln(im.Summary())
	}
	s, err := scenario.Load(filepath.Join(dir, ScenarioFile))
	check(t, err)
	return s, said
}

func checkMetric(t *testing.T, runs []metrics.Run, line string) {
	var policy, metric string
	var want float64
	_, err := fmt.Sscan(line, &policy, &metric, &want)
	check(t, err)
	runs = slices.DeleteFunc(slices.Clone(runs), func(r metrics.Run) bool { return policy != "*" && policy != r.Policy })
	if len(runs) == 0 {
		t.Errorf("no run of %s", policy)
	}
	for _, r := range runs {
		if got, ok := r.Metrics.Get(metric); !ok || math.Abs(got-want) > 0.0005 {
			t.Errorf("%s: %s is %v, want %v", r.Policy, metric, got, want)
		}
	}
}

func TestSyntheticLoadFollowsQuota(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/dumps/mix-by-quota.txtar")
	check(t, err)
	s, _ := loadArchive(t, archive)
	var first, all float64
	for _, j := range s.Config.Expanded().Jobs {
		if j.Carried {
			continue
		}
		work := float64(j.TotalGPUs()) * float64(j.Duration)
		if all += work; j.Queue == s.Config.Queues[0].Name {
			first += work
		}
	}
	if math.Abs(first/all-2.0/64) > 0.003 {
		t.Errorf("the queue with 2 of 64 GPUs has %.3f of the work", first/all)
	}
}
