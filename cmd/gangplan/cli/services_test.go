package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/gangplan/gangplan/internal/results/metrics"
)

// writeBusySite writes a dump of four nodes with some further objects, and ten days of a log. Every six hours, five jobs of
// three hours arrive, and the nodes run four at once.
func writeBusySite(t *testing.T, objects string) {
	t.Helper()
	t.Chdir(t.TempDir())
	for n := range 4 {
		objects += fmt.Sprintf("--- {apiVersion: v1, kind: Node, metadata: {name: n%d}, status: {allocatable: {nvidia.com/gpu: 8}}}\n", n)
	}
	log := "submit,start,duration_seconds,gpus\n"
	for i := range 200 {
		submit := time.Date(2026, 2, 1, i/5*6, 0, 0, 0, time.UTC)
		start := submit.Add(time.Duration(i%5/4) * 3 * time.Hour)
		log += fmt.Sprintf("%s,%s,10800,8\n", submit.Format(time.RFC3339), start.Format(time.RFC3339))
	}
	if err := os.Mkdir("dump", 0o700); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string]string{"dump/objects.yaml": objects, "log.csv": log} {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// kueueWith returns one queue in the cohort all. Both have a quota of GPUs.
func kueueWith(ofQueue, ofCohort int) string {
	const api = "--- {apiVersion: kueue.x-k8s.io/v1beta2, "
	const groups = "resourceGroups: [{coveredResources: [nvidia.com/gpu], flavors: [{name: f, resources: [{name: nvidia.com/gpu, nominalQuota: %d}]}]}]}}\n"
	return api + "kind: ResourceFlavor, metadata: {name: f}}\n" +
		api + "kind: LocalQueue, metadata: {name: team, namespace: lab}, spec: {clusterQueue: team}}\n" +
		fmt.Sprintf(api+"kind: ClusterQueue, metadata: {name: team}, spec: {cohortName: all, namespaceSelector: {}, "+groups, ofQueue) +
		fmt.Sprintf(api+"kind: Cohort, metadata: {name: all}, spec: {"+groups, ofCohort) +
		"--- {apiVersion: config.kueue.x-k8s.io/v1beta2, kind: Configuration, resources: {excludeResourcePrefixes: [cpu, memory]}}\n"
}

func TestANewServiceIsAWhatIfOfEveryLaterCommand(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	writeBusySite(t, kueueWith(32, 0)+`--- {apiVersion: v1, kind: Pod, metadata: {name: model, namespace: lab, creationTimestamp: '2026-03-01T00:00:00Z',
  labels: {kueue.x-k8s.io/queue-name: team}}, spec: {nodeName: n0, containers: [{name: c, resources: {limits: {nvidia.com/gpu: 8}}}]}, status: {phase: Running}}
`)
	gangplan(t, exitOK, "backtest", "dump", "--trace", "log.csv", "--policy", "kueue", "--out", "today")

	var plan struct {
		Match string
		Nodes struct {
			ToBuy int `json:"to_buy"`
		}
	}
	text, _ := gangplan(t, exitOK, "plan", "today", "--target", "p95<=10m", "-o", "json")
	if err := json.Unmarshal([]byte(text), &plan); err != nil || plan.Match != "good" || plan.Nodes.ToBuy != 2 {
		t.Errorf("plan = %+v with the error %v, want a good match, one node for the fifth job and one for the service", plan, err)
	}

	var advice struct {
		MoreNodes *metrics.MoreNodes `json:"more_nodes"`
	}
	text, _ = gangplan(t, exitOK, "advise", "today", "-o", "json")
	if err := json.Unmarshal([]byte(text), &advice); err != nil || advice.MoreNodes == nil || advice.MoreNodes.RealP95 != nil || advice.MoreNodes.P95WaitSeconds == nil {
		t.Errorf("more nodes = %+v with the error %v, want some with a p95 wait that the log does not correct", advice.MoreNodes, err)
	}
}

func TestNoNewDumpIsAskedForIfACohortHasTheQuota(t *testing.T) {
	writeBusySite(t, kueueWith(0, 24))
	gangplan(t, exitOK, "advise", "dump", "--trace", "log.csv", "--policy", "kueue", "--infer=false", "--out", "advice")
	script, err := os.ReadFile("advice/kueue-patches.sh")
	if err != nil || !strings.Contains(string(script), "cannot change the quota of a Cohort") {
		t.Errorf("the script does not give its reason (error %v):\n%s", err, script)
	}
}

func TestTheResultsStayOutOfTheDump(t *testing.T) {
	writeBusySite(t, "")
	gangplan(t, 2, strings.Fields("advise dump --trace log.csv --policy gang --out dump")...)
	if files, err := os.ReadDir("dump"); err != nil || len(files) != 1 {
		t.Errorf("the dump has the files %v with the error %v, want only its own", files, err)
	}
}
