package cli

import (
	"io"
	"os"
	"strings"
	"testing"
)

func TestOneErrorNamesTheQueuesThatADumpLacks(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("dump", 0o777); err != nil {
		t.Fatal(err)
	}
	write(t, "dump/objects.yaml", `--- {apiVersion: v1, kind: Node, metadata: {name: n}, status: {allocatable: {cpu: 96, memory: 900Gi, nvidia.com/gpu: 8}}}
--- {apiVersion: scheduling.volcano.sh/v1beta1, kind: Queue, metadata: {name: research}}
`)
	write(t, "log.csv", "gpus,submit_seconds,duration_seconds,queue\n8,0,60,llm\n8,10,60,llm\n8,20,60,vision\n8,30,60,research\n")
	for flags, wantCode := range map[string]int{"": exitUsage, "--set workload.queues.llm=research --set workload.queues.vision=research": exitOK} {
		var errs strings.Builder
		code := execute(t.Context(), strings.Fields("run dump --trace log.csv --policy volcano "+flags), strings.NewReader(""), io.Discard, &errs)
		namesBoth := strings.Count(errs.String(), "\n") == 1 && strings.Contains(errs.String(), "llm, vision")
		if code != wantCode || code == exitUsage && !namesBoth {
			t.Errorf("%q: exit code = %d, want %d: %s", flags, code, wantCode, &errs)
		}
	}
}
