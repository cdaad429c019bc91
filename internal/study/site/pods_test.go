package site

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario/file"
)

const nodesOfTwoSizes = "name,gpus,gpuModel\nh[1-2],8,h100\na[1-4],4,a100\n"

// dailyTotals returns a log in which some jobs of 8 GPUs start together each day. It has one further column.
func dailyTotals(atOnce int, column, cell string) string {
	log := "submit_hours,recorded_wait_hours,duration_hours,gpus," + column + "\n"
	for day := range 10 {
		log += strings.Repeat(fmt.Sprintf("%d,0,20,8,%s\n", 24*day, cell), atOnce)
	}
	return log
}

func TestRecordedStartsShowSmallerPods(t *testing.T) {
	onAllNodes := dailyTotals(4, "team", "x")

	for _, c := range []struct {
		name, log string
		want      int64
	}{
		{"all nodes were busy", onAllNodes, 4},
		{"the large nodes sufficed", dailyTotals(2, "team", "x"), 0},
		{"the log states its pods", dailyTotals(4, "nodes", "1"), 0},
		{"the reader has made the pods", dailyTotals(4, "gpu_models", "a100|h100"), 0},
	} {
		s := settleLog(t, c.log, nodesOfTwoSizes, Options{})
		if got := int64(file.Or(s.Base.Workload.Gang, file.Gang{}).GPUsPerPod); got != c.want {
			t.Errorf("%s: gpusPerPod = %d, want %d", c.name, got, c.want)
		}
	}
}

func TestFlavorsFollowThePodsOfTheReplay(t *testing.T) {
	// Two jobs at once keep pods of 8, which fit one model. Four get pods of 4, which fit both.
	for atOnce, want := range map[int]bool{2: true, 4: false} {
		s := settleLog(t, dailyTotals(atOnce, "team", "x"), nodesOfTwoSizes, Options{})
		if got := file.Or(s.Base.ModelFlavors, false); got != want {
			t.Errorf("%d jobs at once: modelFlavors = %t, want %t", atOnce, got, want)
		}
	}
}
