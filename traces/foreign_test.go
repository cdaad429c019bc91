package traces

import (
	"fmt"
	"strings"
	"testing"
)

func TestWhatIsSaidOfFilesThatAreNoJobLogs(t *testing.T) {
	for log, want := range map[string]string{
		`03/02/2026 09:00:00;E;1.pbs;user=a account="x y" start=1 end=2` + "\n": "as PBS and Torque log them",
		`"JOB_FINISH" "10.1" 1772442000 7 1000 33554450 8 "a" ""` + "\n":        "LSF's lsb.acct",
		"ConsumedEnergyRaw,NCPUS,submit\n3600,8,2026-03-02\n":                   "duration=COLUMN,gpus=COLUMN",
	} {
		if _, err := Read(strings.NewReader(log), "log", "", Options{}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s gives %v, want %q", log, err, want)
		}
	}
}
