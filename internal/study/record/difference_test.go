package record

import (
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

func TestWhichDifferencesRuleOutWhichUseOfARecord(t *testing.T) {
	uses := []Difference{ForBacktest, forMismatch, ForToday, ForSimulation}
	recorded := &Record{Nodes: 4, Policy: "gang"}
	varied := file.Workload{Logged: &file.Logged{Fields: map[string]file.Excerpt{"cluster": "{}"}}}
	for name, c := range map[string]struct {
		file    file.File
		nodes   int
		policy  string
		allowed []bool
	}{
		"as recorded":    {file.File{}, 4, "gang", []bool{true, true, true, true}},
		"another policy": {file.File{}, 4, "per-pod", []bool{true, true, true, false}},
		"other nodes":    {file.File{}, 5, "gang", []bool{true, true, false, false}},
		"scaled":         {file.File{Scale: file.Scale{Cluster: 2}}, 4, "gang", []bool{true, false, true, true}},
		"varied cluster": {file.File{Workload: varied}, 4, "gang", []bool{true, false, true, true}},
		"more demand":    {file.File{Scale: file.Scale{Demand: 2}}, 4, "gang", make([]bool, 4)},
		"shorter jobs":   {file.File{Workload: file.Workload{Rules: []file.Rule{{Set: file.JobChanges{DurationFactor: 0.8}}}}}, 4, "gang", make([]bool, 4)},
		"advised":        {file.File{Record: &file.Record{Changes: []string{"packing"}}}, 4, "gang", make([]bool, 4)},
	} {
		d := DifferenceOf(&c.file).With(recorded, c.nodes, c.policy)
		if got := lists.Map(uses, d.Allows); !slices.Equal(got, c.allowed) {
			t.Errorf("%s: %v, want %v", name, got, c.allowed)
		}
	}
}
