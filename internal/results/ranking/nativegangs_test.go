package ranking

import (
	"testing"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

func TestTheSentencesOnNativeGangsThatAreNotRecommended(t *testing.T) {
	waits := metrics.Delays{WorkSeconds: 3600, JobSeconds: 3600}
	for name, c := range map[string]struct {
		today     metrics.Delays
		native    metrics.NativeGangs
		sentences int
	}{
		"nobody waits":       {},
		"jobs wait":          {today: waits, sentences: 1},
		"work is undone":     {today: metrics.Delays{UndoneGPUHours: 8}, sentences: 1},
		"other kinds":        {waits, metrics.NativeGangs{KindsWithoutPodGroups: []string{"PyTorchJob"}}, 2},
		"needless evictions": {waits, metrics.NativeGangs{FewerVictims: &metrics.FewerVictims{Preemptions: 9, PreemptionsAfter: 3}}, 2},
	} {
		got := 0
		for _, s := range OnNativeGangs(&metrics.Recommendation{Before: c.today, After: c.today, NativeGangs: &c.native}) {
			got += len(s.Sentences)
		}
		if got != c.sentences {
			t.Errorf("%s: %d sentences, want %d", name, got, c.sentences)
		}
	}
}
