package tier

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/workloads"
)

func TestOf(t *testing.T) {
	var scores []*workloads.Job
	for priority := range int32(maxUnnamed + 1) {
		scores = append(scores, &workloads.Job{Priority: 4000 + priority, Partition: "gpu"})
	}

	for _, c := range []struct {
		name string
		jobs []*workloads.Job
		want []string
	}{
		{"one priority", []*workloads.Job{{Partition: "a"}, {Partition: "b"}}, nil},
		{"scores", scores, nil},
		{"numbers", []*workloads.Job{{Priority: 1}, {Priority: 100}}, []string{"urgent", "priority 1"}},
		{"partitions", []*workloads.Job{{Partition: "low", QOS: "normal", Priority: -1}, {Partition: "b", QOS: "normal"}, {Partition: "a", QOS: "long"}}, []string{"a+b", "low"}},
		{"classes", []*workloads.Job{{PriorityClass: "low", Partition: "a"}, {PriorityClass: "high", Partition: "b", Priority: 1}}, []string{"high", "low"}},
	} {
		got := lists.Map(Of(slices.Values(c.jobs), map[int32][]string{100: {"urgent"}}), Tier.String)
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: tiers = %q, want %q", c.name, got, c.want)
		}
	}
}

func TestANumberKeepsItsMeaningBesideNames(t *testing.T) {
	tiers := List{{2, []string{"1", "gpu"}}, {1, []string{"low"}}}
	for word, want := range map[string]string{"gpu": "2", "low": "1", "1": "1", "other": "other"} {
		if got := tiers.NumberOf(word); got != want {
			t.Errorf("NumberOf(%q) = %q, want %q", word, got, want)
		}
	}
}
