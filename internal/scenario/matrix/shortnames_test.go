package matrix

import (
	"fmt"
	"slices"
	"testing"
)

func TestShortLabels(t *testing.T) {
	const early, late = "[{at: 7d, do: maintenance, domain: rack-0}]", "[{at: 14d, do: maintenance, domain: rack-0}]"
	queues := func(field string, llm, vision int) string {
		return fmt.Sprintf("[{name: llm, %[1]s: {gpu: %d}}, {%[1]s: {gpu: %[3]d}, name: vision}]", field, llm, vision)
	}
	for _, c := range []struct{ labels, want []string }{
		{[]string{queues("quota", 176, 48), queues("quota", 48, 176)}, []string{"llm=176, vision=48", "llm=48, vision=176"}},
		{[]string{queues("borrowingLimit", 8, 0), queues("borrowingLimit", 16, 0)}, []string{"llm borrowingLimit=8", "llm borrowingLimit=16"}},
		{[]string{"none", early}, []string{"none", "maintenance"}},
		{[]string{"none", early, late}, []string{"none", "at 7d", "at 14d"}},
		{[]string{"[]", early}, []string{"none", "maintenance"}},
		{[]string{"{}", "{timeout: 5m}"}, []string{"defaults", "timeout 5m"}},
		{[]string{"none", "{timeout: 5m, blockAdmission: true}"}, []string{"none", "value 2"}},
	} {
		if got := ShortLabels(c.labels); !slices.Equal(got, c.want) {
			t.Errorf("ShortLabels(%q) = %q, want %q", c.labels, got, c.want)
		}
	}
}

func TestAStudyTakesShortNamesUnlessItHasItsOwnAxis(t *testing.T) {
	s, err := ParseStudy("study.yaml", []byte(`apiVersion: gangplan/v1
kind: Study
scenario: {cluster: {synthetic: {hosts: 1, gpus: 8}}, workload: {jobs: [{id: a, gpus: 1, duration: 1}]}}
matrix:
  scheduler: [kueue, volcano]
  demand: {low: {load: 1}, high: {load: 2}}
  uplinks: [1:1, 4:1]
exclude: [{scheduler: volcano, uplinks: 4:1, demand: high}]
`), "", nil)
	if err != nil {
		t.Fatal(err)
	}

	for i, want := range []struct{ name, path string }{{"policy", "policy"}, {"demand", "scale.load"}, {"uplinks", "uplinks"}} {
		if got := s.Axes[i]; got.Name != want.name || !slices.Equal(got.Paths, []string{want.path}) {
			t.Errorf("axis %d is %s on %q, want %+v", i, got.Name, got.Paths, want)
		}
	}
	if got := len(s.Cells()); got != 7 {
		t.Errorf("cells = %d, want 7", got)
	}
}

func TestOnlyAFieldThatIsOffWithoutAValueIsLabelledNone(t *testing.T) {
	s, err := ParseStudy("study.yaml", []byte(`apiVersion: gangplan/v1
kind: Study
scenario: {cluster: {synthetic: {hosts: 1, gpus: 8}}, workload: {jobs: [{id: a, gpus: 1, duration: 1}]}}
matrix:
  timeout: [none, 5m]
  waitForPodsReady.requeuingStrategy.backoffBaseSeconds: [null, 10]
  notice: [null, {after: 1h}]
`), "", nil)
	if err != nil {
		t.Fatal(err)
	}

	var labels []string
	for _, axis := range s.Axes[1:] { // the policies come first
		labels = append(labels, axis.Points[0].Label)
	}
	if want := []string{"none", "default", "none"}; !slices.Equal(labels, want) {
		t.Errorf("labels = %q, want %q", labels, want)
	}
}
