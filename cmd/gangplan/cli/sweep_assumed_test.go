package cli

import (
	"fmt"
	"os"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// The dump configures Volcano, but none of its pods shows that it runs. Its capability makes jobs wait that started at once.
func TestASweepAndAPlanDoubtAConfiguredSchedulerAlike(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	const node = `{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "n%d"}, "status": {"conditions": [{"type": "Ready", "status": "True"}],
  "allocatable": {"cpu": "96", "memory": "900Gi", "pods": "110", "nvidia.com/gpu": "8"}}}`
	const queue = `{"apiVersion": "scheduling.volcano.sh/v1beta1", "kind": "Queue", "metadata": {"name": "a"},
  "spec": {"weight": 1, "capability": {"nvidia.com/gpu": "8"}}}`
	if err := os.Mkdir("dump", 0o700); err != nil {
		t.Fatal(err)
	}
	write(t, "dump/objects.json", fmt.Sprintf(`{"apiVersion": "v1", "kind": "List", "items": [`+node+", "+node+", "+queue+"]}", 0, 1))

	log := "submit_hours,duration_hours,gpus,queue,recorded_wait_seconds\n"
	for hour := 0; hour < 10*24; hour += 12 {
		log += fmt.Sprintf("%d,4,8,a,60\n%[1]d,4,8,a,60\n", hour)
	}
	write(t, "log.csv", log)

	for i, c := range []struct {
		flags   string
		refuses bool
	}{{"", true}, {" --set today=volcano", false}} {
		question := "dump --trace log.csv --target p95<=10s" + c.flags
		planned := answerOf[plan.Plan](t, "plan "+question)
		swept := answerOf[sweep.Sweep](t, fmt.Sprintf("sweep %s --vary nodes=2,4 --plots=false --out s%d", question, i))

		if (planned.Kind == answer.CannotTell) != c.refuses || (swept.Refusal != nil) != c.refuses {
			t.Errorf("with %q: the plan is %s, and the sweep's refusal %+v; want refusals = %v", c.flags, planned.Kind, swept.Refusal, c.refuses)
		}
	}
}
