package traces

import (
	"strings"
	"testing"
)

func TestAColumnOfNodeHoursIsNoMisspeltField(t *testing.T) {
	for title, want := range map[string]bool{"node_hour": false, "NodeHours": false, "priorty": true} {
		trace, err := Read(strings.NewReader("submit_seconds,duration_seconds,gpus,"+title+"\n0,60,8,1\n"), "log.csv", "", Options{})
		if err != nil {
			t.Fatal(err)
		}
		unused := trace.warnings.Only("unused-columns")
		if len(unused) != 1 || strings.Contains(unused[0].Text, "(") != want {
			t.Errorf("%s: warnings = %q, want one with a hint = %v", title, trace.Warnings, want)
		}
	}
}
