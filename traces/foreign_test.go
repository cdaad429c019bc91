package traces

import (
	"fmt"
	"strings"
	"testing"
)

func TestWhatIsSaidOfFilesThatAreNoJobLogs(t *testing.T) {
	for log, want := range map[string]string{
		`{"timestamp": 1, "pbs_version": "2022.1", "Jobs": {"1.a": {}}}`:  "server_priv/accounting",
		"7|COMPLETED|2026-03-02T00:06:30|60|billing=8,cpu=4,gres/gpu=1\n": "sacct without its header",
		`{"fields": ["a", "b"], "data": [[1]]}`:                           "a list of 2 values",
		`"JOB_FINISH" "10.1" 1772442000 7 1000 33554450 8 "a" ""` + "\n":  "LSF's lsb.acct",
		"ConsumedEnergyRaw,NCPUS,submit\n3600,8,2026-03-02\n":             "duration=COLUMN,gpus=COLUMN",
	} {
		if _, err := Read(strings.NewReader(log), "log", "", Options{}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s gives %v, want %q", log, err, want)
		}
	}
}

func TestAForeignColumnIsPassedOver(t *testing.T) {
	for column, cell := range map[string]string{
		"group": "bio", "node": "n7", "resources": `"[{""hostname"": ""n0""}]"`, "restarts": "1", "labels": `"trial, new"`, "nodes": "[0]",
		"finished": "true", "wait": "no", "topology": "2x2", "gpu": "A100", "pods": "web-0", "time_limit": "short",
	} {
		log := fmt.Sprintf("submit_s,duration_s,num_nodes,gpus_per_node,%s\n0,5,2,4,%s\n0,5,1,8,%[2]s\n", column, cell)
		tr, err := Read(strings.NewReader(log), "log", "", Options{})
		if err != nil {
			t.Errorf("%s: %v", column, err)
		} else if describe(tr.Jobs) != "job-1 0+5 2x4\njob-2 0+5 1x8" || !strings.Contains(fmt.Sprint(tr.Warnings), column) {
			t.Errorf("%s: %s, %q", column, describe(tr.Jobs), tr.Warnings)
		}
	}
}

func TestADamagedCellStaysAnError(t *testing.T) {
	const header = "submit_s,duration_s,gpus,nodes\n"
	for name, c := range map[string]struct {
		log     string
		columns map[string]string
	}{
		"before a real value": {header + "0,5,8,x\n0,5,8,y\n0,5,8,1\n", nil},
		"the only value":      {header + "0,5,8,x\n0,5,8,\n", nil},
		"in a mapped column":  {header + "0,5,8,x\n0,5,8,y\n", map[string]string{"nodes": "nodes"}},
		"in a needed column":  {header + "0,5,x,1\n0,5,y,1\n", nil},
		"in mapped memory":    {header + "0,5,8,1\n", map[string]string{"memory": "nodes"}},
	} {
		_, err := Read(strings.NewReader(c.log), "log", "", Options{Columns: c.columns})
		if !strings.HasPrefix(fmt.Sprint(err), "log:2:") {
			t.Errorf("%s: %v", name, err)
		}
	}
}
