package htmlreport

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/rundir"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func pageOf(t *testing.T, s *scenario.Scenario) *Page {
	dir := t.TempDir()
	must(study.Save(dir, *study.Manifest("v1", s), must(study.Run(t.Context(), s.Config, study.Choices(s), study.Options{}))))
	var runs []*rundir.Run
	stored := must(rundir.OpenAll(dir))
	for _, c := range s.Policies {
		runs = append(runs, stored[slices.IndexFunc(stored, func(r *rundir.Run) bool { return r.Manifest.Label == c.Label })])
	}
	return must(Runs(t.Context(), [][]*rundir.Run{runs}, Options{Scenario: s}))
}

func TestSevenHeldGPUs(t *testing.T) {
	const minute = 60_000
	p := pageOf(t, must(scenario.Load("testdata/eighth.yaml")))
	want := []segment{{use{0, 0, 1000}, 0, 60 * minute}, {use{1, 1, 7000}, 10 * minute, 60 * minute}, {use{0, 1, 8000}, 60 * minute, 90 * minute}}
	if got := p.timeline.panels[0].byHost.rows[0]; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	var b strings.Builder
	if err := p.Write(&b); err != nil || strings.Contains(b.String(), "<b>") || strings.Contains(b.String(), "http:") {
		t.Errorf("the page has markup from a name, or an address: %v", err)
	}
}

func synthetic(jobs, policies string) *scenario.Scenario {
	return must(scenario.Resolve(must(file.Parse("s.yaml", []byte(`{apiVersion: gangplan/v1, kind: Scenario, timing: {preset: kubernetes},
cluster: {synthetic: {racks: 8, hosts: 16, gpus: 8}}, policies: [`+policies+`],
workload: {synthetic: {mix: llm, load: 0.7, jobs: `+jobs+`}}}`))), ""))
}

func TestTimelineShrinksToFit(t *testing.T) {
	const room = 4000
	p := pageOf(t, synthetic("500", "gang-topology"))
	err := p.timeline.embed(p.Timeline, smallPage-room)
	if err != nil || len(p.Timeline.Timeline) > room || !strings.Contains(p.Timeline.Sentences[0], "aggregated") {
		t.Errorf("%d bytes, %q, %v", len(p.Timeline.Timeline), p.Timeline.Sentences, err)
	}
}

func TestTenThousandJobs(t *testing.T) {
	if testing.Short() {
		t.Skip("takes several seconds")
	}
	var b bytes.Buffer
	err := pageOf(t, synthetic("10000", "gang-topology, backfill, native-gang")).Write(&b)
	if err != nil || b.Len() >= 3_000_000 || !strings.Contains(b.String(), "Each row is a host") {
		t.Errorf("%d bytes, or aggregated: %v", b.Len(), err)
	}
}
