package metrics

import (
	"slices"
	"strings"
	"testing"
)

func TestEveryMetricHasItsOwnTitle(t *testing.T) {
	named := map[string]string{}
	for _, m := range slices.Concat(All(), shareMetrics, quotaMetrics, waitingMetrics()) {
		title := Title(m.Name)
		if title == "" || strings.ContainsAny(title, "._") || named[title] != "" {
			t.Errorf("%s has the title %q, which is a key or also that of %q", m.Name, title, named[title])
		}
		named[title] = m.Name
	}
}

func TestTitles(t *testing.T) {
	for name, want := range map[string]string{
		"wait.gpus_2_8.p95_seconds":   "p95 wait of jobs of 2 to 8 GPUs",
		"window.gpu_hours.lost":       "GPU-hours of discarded progress",
		"gpu_hours.blocked_quota":     "free GPU-hours blocked by quota over the whole run",
		"tenant.a.b.wait.p95_seconds": "p95 wait of jobs of team a.b",
	} {
		if got := Title(name); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	if got := InWords("cluster.nodes meets wait.max_seconds<=1m."); got != "cluster.nodes meets maximum wait<=1m." {
		t.Errorf("got %q", got)
	}
}
