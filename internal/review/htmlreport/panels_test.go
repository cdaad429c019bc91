package htmlreport

import (
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func namesOf(t *timeline) []string {
	return lists.Map(t.panels, func(own *panel) string { return own.name })
}

func TestOnlyAComparisonSaysWhatToLookForInItsTimeline(t *testing.T) {
	p := pageOf(t, must(scenario.Load("testdata/eighth.yaml")))
	if p.Timeline.Headline == "" {
		t.Error("the timeline of a comparison has no headline")
	}
	if most := p.timeline.mostHeld(); most == nil || most.run.Policy != "per-pod" {
		t.Errorf("the most held GPUs are in the panel %+v, want that of per-pod", most)
	}

	p = pageOf(t, synthetic("5", "gang"))
	if got := p.Timeline.Headline; got != "" {
		t.Errorf("the timeline of one run has the headline %q, want none", got)
	}
	if p.timeline.mostHeld() != nil {
		t.Error("the seconds between two bindings count as visibly held GPUs")
	}
}

func TestPanelsFollowTheRowsOfTheTable(t *testing.T) {
	drawn := &timeline{}
	for _, run := range []metrics.Run{{Policy: "absent", Digest: "0"}, {Policy: "a", Digest: "1"}, {Policy: "b", Digest: "1"}, {Policy: "c", Digest: "2"}} {
		drawn.panels = append(drawn.panels, &panel{name: run.Policy, run: &run})
	}
	row := func(name, policy, digest string) *ranking.Candidate {
		return &ranking.Candidate{Name: name, Runs: []*metrics.Run{{Policy: policy, Digest: digest}}}
	}

	drawn.follow([]*ranking.Candidate{row("B", "b", "1"), row("B packed", "b", "3"), row("as c", "a", "2"), row("A", "a", "1")})
	if got, want := namesOf(drawn), []string{"B", "as c", "A", "absent"}; !slices.Equal(got, want) {
		t.Errorf("panels = %q, want %q", got, want)
	}
}

func TestThePanelOfAStepHasTheNameOfItsRow(t *testing.T) {
	run := &metrics.Run{Policy: "gang-topology", Digest: "1", Setup: &metrics.Setup{Step: &metrics.Step{Name: "topology"}}}
	own := &panel{name: "Kueue with topology", run: run}
	drawn := &timeline{panels: []*panel{own}}

	drawn.follow([]*ranking.Candidate{{Name: "packing and topology", Runs: []*metrics.Run{run}}})
	if own.name != "packing and topology" {
		t.Errorf("name = %q, want the name of the row", own.name)
	}
}

func TestTheSavedPictureHasTheGuessesBehindItsHeadline(t *testing.T) {
	p := pageOf(t, synthetic("5", "gang"))
	p.Answer().Brief.Assumed = answer.Plain("7:1 uplinks")
	if err := p.Write(io.Discard); err != nil {
		t.Fatal(err)
	}
	if got := p.timeline.qualifications; !strings.Contains(got, "7:1 uplinks") {
		t.Errorf("qualifications = %q, want the uplinks", got)
	}
}

// One job began eight days before the period of the log.
func TestTheTimelineBeginsWithThePeriodOfALog(t *testing.T) {
	dir := t.TempDir()
	log := "submit_hours,duration_hours,gpus\n0,240,8\n192,5,8\n216,5,8\n"
	if err := os.WriteFile(filepath.Join(dir, "log.csv"), []byte(log), 0o600); err != nil {
		t.Fatal(err)
	}
	f := must(file.Parse("s.yaml", []byte(`{apiVersion: gangplan/v1, kind: Scenario, policies: [gang],
cluster: {synthetic: {hosts: 2, gpus: 8}}, workload: {trace: log.csv}, window: {from: 8d}}`)))

	drawn := pageOf(t, must(scenario.Resolve(f, dir))).timeline
	if got := seconds(drawn.from); got != 8*86400 {
		t.Errorf("the axis begins at %v s, want 8d", got)
	}
	isOldJob := func(host []segment) bool { return host[0].job == 0 && host[0].from == 0 }
	if !slices.ContainsFunc(drawn.panels[0].byHost.rows, isOldJob) {
		t.Error("the job that was running is missing at the start")
	}
}
