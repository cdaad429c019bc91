package ranking

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/sim/ledger"
)

const badputMetric = "window.badput_gpu_hours"

// blockedCause stands for all accounts of free GPUs that waiting jobs could not use.
const blockedCause = "free GPUs that waiting jobs could not use"

var badputCauses = map[ledger.Account]string{
	ledger.StallLocality:   "stalls from placement",
	ledger.StallContention: "stalls from contention",
	ledger.Lost:            "discarded progress",
	ledger.Checkpoint:      "checkpoints",
	ledger.Held:            "GPUs held by incomplete gangs",
	ledger.Starting:        "starting pods",
	ledger.Reserved:        "idle GPUs of reserved nodes",
	ledger.Terminating:     "terminating pods",
}

// mainCause returns the largest part of the candidate's badput, and its GPU-hours.
func (c *Candidate) mainCause() (cause string, amount float64) {
	sums := map[string]float64{}
	for _, a := range ledger.Accounts() {
		if !metrics.IsBadput(a) {
			continue
		}
		name := cmp.Or(badputCauses[a], blockedCause)
		sums[name] += c.amount("window.gpu_hours." + a.String())
		if sums[name] > sums[cause] {
			cause = name
		}
	}
	return cause, sums[cause]
}

// stopsEarly reports whether a window ends with a run that leaves work undone, so that it omits
// most of what that costs.
func (c *Candidate) stopsEarly() bool {
	return c.Runs[0].Window == "own" && c.verdict(deadlock) != nil
}

// badput explains the losses of the best candidate and of the one with most badput.
func (f *Finding) badput() string {
	ordered := slices.DeleteFunc(slices.Concat(f.best, f.beaten), (*Candidate).stopsEarly)
	if len(ordered) == 0 {
		return ""
	}
	most := slices.MaxFunc(ordered, byAmount(badputMetric))
	if most.amount(badputMetric) == 0 {
		return ""
	}
	shown := []*Candidate{ordered[0], most}
	if most == ordered[0] {
		shown = ordered[:min(2, len(ordered))]
	}
	s := "Badput in the window is " + text.List(lists.Map(shown, (*Candidate).describeBadput)) + "."
	if cause, _ := most.mainCause(); cause == blockedCause {
		return s + " Free GPUs count in full however little work waits for them, so badput is not a saving."
	}
	if len(f.all) > 1 {
		s += " It explains losses, and does not rank."
	}
	return s
}

func (c *Candidate) describeBadput() string {
	var details []string
	if cost, ok := c.mean("cost.badput"); ok && cost > 0 {
		details = append(details, money(c, cost))
	}
	if cause, _ := c.mainCause(); cause != "" {
		details = append(details, "above all "+cause)
	}
	s := fmt.Sprintf("%s GPU-hours under %s", hours(c.amount(badputMetric)), c.Name)
	if details != nil {
		s += " (" + strings.Join(details, ", ") + ")"
	}
	return s
}
