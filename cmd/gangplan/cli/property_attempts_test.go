package cli

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/plan"
)

// The victims of drawAttempts have these words in place of a GPU model.
const firstModel, laterModel = "FIRST", "LATER"

// drawAttempts returns the rows of some days on two nodes of A100s and two of H100s. Each day, two jobs that need the A100s
// preempt two victims, which run again on the H100s. A third job then waits for the A100s.
func drawAttempts(r *rand.Rand, days int) (rows []string) {
	add := func(name string, priority, submit, start, end int, state, model string) {
		rows = append(rows, fmt.Sprintf("%s,%d,%d,%d,%d,8,%s,%s", name, priority, submit, start, end, state, model))
	}

	for day := range days {
		morning := 24*60*day + r.IntN(60)
		preemption := morning + 30 + r.IntN(60)
		freed := preemption + 240 + r.IntN(120)
		for node := range 2 {
			victim := fmt.Sprintf("victim-%d-%d", day, node)
			add(victim, 1, morning, morning, preemption, "Preempted", firstModel)
			add(victim, 1, morning, preemption, preemption+120+r.IntN(240), "Succeeded", laterModel)
			add(fmt.Sprintf("train-%d-%d", day, node), 9, preemption, preemption, freed+30*node, "Succeeded", "a100")
		}
		add(fmt.Sprintf("late-%d", day), 9, preemption+1+r.IntN(60), freed, freed+60+r.IntN(120), "Succeeded", "a100")
	}
	return rows
}

// Neither the title of the names, nor the order of the rows, nor the models on which the victims ran change an answer.
func TestEveryFormOfAttemptsHasTheSamePurchase(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const days = 14
	type facts struct {
		jobs, toBuy int
		preemptions float64
	}
	want := facts{jobs: 5 * days, toBuy: 1, preemptions: 2 * days}

	t.Chdir(t.TempDir())
	write(t, "nodes.csv", "name,gpus,gpuModel\na[1-2],8,a100\nh[1-2],8,h100\n")
	line := "plan log.csv --nodes nodes.csv --policy slurm --quotas none --target p95<=1h --forbid " + strings.Join(levers.Names(), ",")

	r := rand.New(rand.NewPCG(1, 0))
	rows := drawAttempts(r, days)
	reorderings := []func(){
		func() {},
		func() { slices.Reverse(rows) },
		func() { r.Shuffle(len(rows), func(a, b int) { rows[a], rows[b] = rows[b], rows[a] }) },
	}
	models := []*strings.Replacer{strings.NewReplacer(firstModel, "", laterModel, ""), strings.NewReplacer(firstModel, "a100", laterModel, "h100")}

	for i, title := range []string{"job_id", "name", "job_name", "workload", "uid", "run_id"} {
		reorderings[i%len(reorderings)]()
		log := title + ",priority,submit_minutes,start_minutes,end_minutes,gpus,state,gpu_model\n" + strings.Join(rows, "\n") + "\n"
		write(t, "log.csv", models[i%len(models)].Replace(log))

		p := answerOf[plan.Plan](t, line)
		if p.Kind != answer.Buy || p.Check.Tiers == nil {
			t.Fatalf("%s: %s", title, p.Decision)
		}
		if got := (facts{p.Input.Jobs, *p.Nodes.ToBuy, p.Check.Tiers.Preemptions}); got != want {
			t.Errorf("%s: got %+v, want %+v", title, got, want)
		}
	}
}
