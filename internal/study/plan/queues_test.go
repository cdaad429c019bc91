package plan

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/dev/fulltest"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
	"github.com/gangplan/gangplan/internal/study/record"
	"github.com/gangplan/gangplan/internal/study/size"
)

// queuedSite writes the log of a week in which two or three queues share siteNodes, each with its own load. At every
// other site one job exceeds the quota of its queue. It returns the folder, the queues' names and their YAML.
func queuedSite(t *testing.T, seed uint64) (dir string, names []string, yaml string) {
	const period, meanRun = 7 * 24 * 3600, 4 * 3600
	random := rand.New(rand.NewPCG(seed, 1))
	nodes := [][]int{{1, 5}, {2, 4}, {3, 3}, {1, 1, 4}, {1, 2, 3}, {2, 2, 2}}[random.IntN(6)]

	log, yaml := "submit_seconds,duration_seconds,gpus,queue\n", "scale: {quotas: proportional}\nqueues:\n"
	for i, own := range nodes {
		names = append(names, fmt.Sprint("q", i))
		yaml += fmt.Sprintf("- {name: %s, quota: {gpu: %d}}\n", names[i], 8*own)
		load := 0.2 + random.Float64()
		for submit := 0; submit < period; submit += int(random.ExpFloat64() * meanRun * 0.75 / float64(own) / load) {
			log += fmt.Sprintf("%d,%d,%d,%s\n", submit, 1+random.IntN(2*meanRun), 4<<random.IntN(2), names[i])
		}
	}
	if seed%2 == 0 {
		i := random.IntN(len(nodes))
		log += fmt.Sprintf("%d,3600,%d,%s\n", random.IntN(period), 8*(nodes[i]+1+random.IntN(3)), names[i])
	}

	dir = t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
		t.Fatal(err)
	}
	return dir, names, yaml
}

// divisions returns all ways to give some nodes to some queues.
func divisions(nodes int, queues []string) (all []map[string]int) {
	if nodes == 0 {
		return []map[string]int{{}}
	}
	for i, queue := range queues {
		for _, rest := range divisions(nodes-1, queues[i:]) {
			rest[queue]++
			all = append(all, rest)
		}
	}
	return all
}

// sizeOf answers as the command size does.
func sizeOf(t *testing.T, e *study.Evaluator, target string, vary ...string) *size.PolicyResult {
	t.Helper()
	targets, err := size.ParseTargets([]string{target})
	if err != nil {
		t.Fatal(err)
	}
	q, err := size.Ask(vary, e, targets)
	if err != nil {
		t.Fatal(err)
	}
	q.OwnRange = vary == nil
	a, err := size.Find(t.Context(), q)
	if err != nil {
		t.Fatal(err)
	}
	return &a.Policies[0]
}

func TestAPurchaseForQueuesIsWithinOneNodeOfTheBestDivision(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	sites := uint64(24)
	if !fulltest.IsOn() {
		sites = 1
	}
	for seed := range sites {
		dir, queues, yaml := queuedSite(t, seed)
		target := []string{"p95<=30m", "p95<=3h", "mean<=20m"}[seed%3]
		e := &study.Evaluator{Base: siteFile(t, yaml), Dir: dir}

		p, sized := planSite(t, dir, yaml, 0, target), sizeOf(t, e, target)
		if p.After == nil || p.Choice.Point().Undone.NeverFits.Jobs > 0 {
			t.Errorf("seed %d: %s %q", seed, p.Decision, p.Reasons)
			continue
		}
		agrees := sized.Choice.Point().Nodes() == p.After.Nodes && slices.Equal(sized.Choice.Quotas, p.Choice.Quotas)
		if !agrees || *p.Nodes.ToBuy > 0 && sized.Answer[0] != fmt.Sprint(p.After.Nodes) {
			t.Errorf("seed %d: %s But size says: %q", seed, p.Decision, sized.Sentences)
		}

		fewer := *p.Nodes.ToBuy - 2
		if fewer <= 0 {
			continue
		}
		for _, shares := range divisions(fewer, queues) {
			divided, err := record.With(e.Base, "scale.quotaShares", file.Block(shares))
			if err != nil {
				t.Fatal(err)
			}
			point := sizeOf(t, e.On(divided), target, only(siteNodes+fewer)).Curve[0]
			if point.Met && point.Undone.NeverFits.Jobs == 0 {
				t.Errorf("seed %d, %s: %s But %v would do.", seed, target, p.Decision, shares)
			}
		}
	}
}

// The queue a has one node. Its job of three has a recorded start in one log, and none in the other.
func TestNoNodeIsBoughtForAJobThatReallyRan(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	const queues = "scale: {quotas: proportional}\nqueues: [{name: a, quota: {gpu: 8}}, {name: b, quota: {gpu: 40}}]"
	for wait, toBuy := range map[string]int{"0": 0, "": 2} {
		dir, log := t.TempDir(), "submit_hours,duration_hours,gpus,queue,recorded_wait_hours\n100.5,1,24,a,"+wait+"\n"
		for hour := range 200 {
			log += fmt.Sprintf("%d,0.4,8,a,0\n%[1]d,2,8,b,0\n", hour)
		}
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
			t.Fatal(err)
		}
		p := planSite(t, dir, queues, 0, "p95<=30m")
		notes := notice.List(p.Findings)
		if file.Or(p.Nodes.ToBuy, -1) != toBuy || notes.Has(size.RanInLog) != (toBuy == 0) || notes.Has(size.OversizedJobs) != (toBuy > 0) {
			t.Errorf("a recorded wait of %q: %s %q", wait, p.Decision, p.Hazards)
		}
	}
}

// The log has 3,200 GPU-hours, and a job for eight of the six nodes.
func TestNoNodeIsBoughtForAnOutlier(t *testing.T) {
	for hours, toBuy := range map[string]int{"0.1": 0, "1": 2} {
		dir, log := t.TempDir(), "submit_hours,duration_hours,gpus\n100.5,"+hours+",64\n"
		for hour := range 200 {
			log += fmt.Sprintf("%d,2,8\n", hour)
		}
		if err := os.WriteFile(filepath.Join(dir, "jobs.csv"), []byte(log), 0o644); err != nil {
			t.Fatal(err)
		}
		p := planSite(t, dir, "", 0, "p95<=30m")
		notes := notice.List(p.Findings)
		if file.Or(p.Nodes.ToBuy, -1) != toBuy || notes.Has(size.OutlierJobs) != (toBuy == 0) || notes.Has(size.OversizedJobs) != (toBuy > 0) {
			t.Errorf("a job of %s hours: %s %q", hours, p.Decision, p.Hazards)
		}
	}
}
