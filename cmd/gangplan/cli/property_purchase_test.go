package cli

import (
	"cmp"
	"encoding/json"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study/advise/levers"
	"github.com/gangplan/gangplan/internal/study/plan"
	"github.com/gangplan/gangplan/internal/study/size"
	"github.com/gangplan/gangplan/internal/study/sweep"
)

// A purchaseVerdict is what a command says of a target under one scheduler.
type purchaseVerdict struct {
	obstacle size.Obstacle
	meets    map[int]bool // by the nodes
}

// With the same scheduler, target and replays, all commands refuse the same logs, and accept the same sizes.
func TestEveryWayToAskHasTheSameVerdictOnASize(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	questions := map[string]string{
		"sweep": "--vary nodes=8,9,10,12",
		"size":  "--vary nodes=8,9,10,12 --all",
		"plan":  "--forbid " + strings.Join(levers.Names(), ","),
	}

	checkDrawnLogs(t, 5, 24, func(t *testing.T, r *rand.Rand, log drawnLog) {
		log.today = cmp.Or(log.today, "backfill")
		terms := " --target " + oneOf(r, "p95<=1h", "p95<=150m", "mean<=10m", "delay.work_seconds<=45m")
		terms += oneOf(r, "", "", " --set replays=1", " --set replays=2")
		if !log.HasWaits && !log.HasQuotas {
			terms += " --quotas none"
		}

		var verdicts []way[purchaseVerdict]
		for _, a := range log.drawAskings(t, r, "sweep", "size", "plan") {
			if a.out == "" { // only the JSON then has the typed answer
				a.format = "json"
			}
			line := a.line(log, questions[a.command]+terms)
			verdicts = append(verdicts, way[purchaseVerdict]{line, observePurchase(t, a, log, line)})
		}

		a, b := verdicts[0].answer, verdicts[1].answer
		if lacksLimits := !log.HasWaits && log.HasQuotas; a.obstacle != b.obstacle || lacksLimits != (a.obstacle == size.UnknownLimits) {
			t.Errorf("want one refusal, for unknown limits: %t\n%+v\n%+v", lacksLimits, verdicts[0], verdicts[1])
		}
		compared := 0
		for nodes, meets := range a.meets {
			other, isJudged := b.meets[nodes]
			if isJudged && meets != other {
				t.Errorf("the verdicts on %d nodes differ:\n%+v\n%+v", nodes, verdicts[0], verdicts[1])
			}
			if isJudged {
				compared++
			}
		}
		if compared == 0 {
			t.Errorf("no size has both verdicts:\n%+v\n%+v", verdicts[0], verdicts[1])
		}
	})
}

func observePurchase(t *testing.T, a asking, log drawnLog, line string) purchaseVerdict {
	t.Helper()
	var out strings.Builder
	if code := execute(t.Context(), strings.Fields(line), strings.NewReader(""), &out, io.Discard); code > exitFailed {
		t.Fatalf("gangplan %s: exit code %d", line, code)
	}
	decode := func(name string, answer any) {
		data, err := []byte(out.String()), error(nil)
		if a.out != "" {
			data, err = os.ReadFile(filepath.Join(a.out, name))
		}
		if err := cmp.Or(err, json.Unmarshal(data, answer)); err != nil {
			t.Fatalf("gangplan %s: %v", line, err)
		}
	}

	switch a.command {
	case "size":
		var found size.Answer
		decode(size.File, &found)
		return purchaseOfSize(&found, log)
	case "plan":
		var p plan.Plan
		decode(plan.File, &p)
		return purchaseOfPlan(&p, log)
	}
	s, err := sweep.Read(a.out)
	if err != nil {
		t.Fatal(err)
	}
	return purchaseOfSweep(s, log)
}

func purchaseOfSize(found *size.Answer, log drawnLog) purchaseVerdict {
	f := lists.Find(found.Policies, func(f *size.PolicyResult) bool { return f.Policy == log.today })
	v := purchaseVerdict{f.Obstacle, map[int]bool{}}
	for _, p := range f.Curve {
		if f.Corrected == nil {
			v.meets[p.Nodes()] = p.Met
			continue
		}

		// A corrected answer tells only which size is the first.
		isAnswer := slices.Equal(p.Values, f.Corrected.Answer)
		v.meets[p.Nodes()] = isAnswer
		if isAnswer {
			break
		}
	}
	return v
}

func purchaseOfPlan(p *plan.Plan, log drawnLog) purchaseVerdict {
	v := purchaseVerdict{p.Obstacle, map[int]bool{drawnNodes: *p.Today.Met}}
	if choosesQueuesOrKinds := log.HasQuotas || log.HasTwoKinds; choosesQueuesOrKinds || p.Kind != answer.Buy {
		return v // its larger sizes would be other clusters
	}
	for _, point := range p.AsIs.Curve {
		if point.Nodes <= p.After.Nodes {
			v.meets[point.Nodes] = point.Nodes == p.After.Nodes
		}
	}
	return v
}

func purchaseOfSweep(s *sweep.Sweep, log drawnLog) purchaseVerdict {
	v := purchaseVerdict{file.Or(s.Refusal, size.Refusal{}).Obstacle, map[int]bool{}}
	sizes := []int{8, 9, 10, 12}
	for _, e := range s.Estimates {
		if e.Policy == log.today {
			v.meets[sizes[e.At[s.Axis("nodes")]]] = e.Meets
		}
	}
	return v
}
