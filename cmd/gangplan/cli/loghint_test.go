package cli

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// hintOf runs a command that must fail, and returns its errors and the command that they propose.
func hintOf(t *testing.T, line string) (errs, hint string) {
	t.Helper()
	var out strings.Builder
	if code := execute(t.Context(), words(line), strings.NewReader(""), &out, &out); code != 2 {
		t.Fatalf("%s: exit code %d: %s", line, code, &out)
	}
	errs, hint, _ = strings.Cut(out.String(), "try: gangplan ")
	return errs, strings.TrimSpace(hint)
}

func TestTheHintReadsTheLog(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	t.Chdir(t.TempDir())
	for _, c := range []struct{ name, log, jobs, gpuHours string }{
		{"host names and blanks", "JobID,SubmitTime,StartTime,EndTime,Nodes,GPUs\n" +
			"1,2026-03-02 08:00,2026-03-02 08:00,2026-03-02 09:00,cpu01,\n" +
			"2,2026-03-02 08:10,2026-03-02 08:15,2026-03-02 10:15,gpu03,2\n" +
			"3,2026-03-02 08:20,2026-03-02 09:00,2026-03-02 10:00,gpu[01-02],8\n", "2", "12.0"},
		{"a price", "job,timestamp,gpu_count,latency_s,price_per_hour\na,2026-03-02 08:00,8,900,2.5\nb,2026-03-02 09:00,4,7200,2.5\n", "2", "10.0"},
		{"whole nodes", "job_id,submit,duration_seconds,nodes_used\n1,2026-03-01 00:00,7200,2\n", "1", "16.0"},
		{"blanks in names", "Queued On,Launched,Stopped,GPU Hours,Cards Used\n2026-03-01 00:00,2026-03-01 01:00,2026-03-01 04:00,12,4\n", "1", "12.0"},
		{"GPUs that count nodes", "gpu_num,node_num,submit_time,run_time\n2.0,2.0,1672529197,7200\n1.0,1.0,1672529199,3600\n", "2", "20.0"},
		{"a missing column and unit", "arrived,runtime,cards\n0,36000,2\n", "1", "20.0"},
	} {
		write(t, "log.csv", c.log)
		_, hint := hintOf(t, "run log.csv --nodes 2x4")
		hint = strings.ReplaceAll(hint, "UNIT", "seconds")
		either(t, words(hint)...)
		out := strings.Join(strings.Fields(either(t, words(strings.Replace(hint, "run", "trace inspect", 1))...)), " ")
		if !strings.Contains(out, " jobs "+c.jobs+" ") || !strings.Contains(out, " GPU-hours "+c.gpuHours+" ") {
			t.Errorf("%s: %s gives %s", c.name, hint, out)
		}
	}
}

func TestTheHintLeavesOpenWhatTheLogDoesNotShow(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct{ log, flags, says, hint string }{
		{"u_id,gpu_num,gap,run_seconds\n0,8,0,600\n1,4,3600,7200\n", "--nodes 2x8", "--arrivals", "--columns duration=run_seconds,submit=COLUMN"},
		{"submit_s,run_time,wait_time,time_limit,gpus\n0,3000,5,3600,8\n", "--nodes 2x8", "replace UNIT", "duration_UNIT=run_time,recorded_wait_UNIT=wait_time"},
		{"submit_s,run_time,time_limit,gpus\n0,3000,60,8\n", "--nodes 2x8", "words in capitals", "--columns duration_UNIT=run_time"},
		{"submit_s,duration_s,size\n0,5,2\n", "--nodes 2x8", "Candidates for gpus: size", "--columns gpus=COLUMN"},
		{"submit_s,start_s,end_s,gpus\n0,0,9,16\n0,5,20,4\n0,9,20,8\n", "", "recorded peak is 20 GPUs", "--nodes 3x8"},
		{"id,state,submit_s,start_s,end_s,gpus\n1,Preempted,0,0,100,16\n2,Completed,100,100,200,16\n1,Completed,0,200,900,16\n", "", "recorded peak is 16 GPUs", "--nodes 2x8"},
		{"submit_s,duration_s,cards\n0,9,16\n", "", "if no job waited, its peak is 16 GPUs", "--columns gpus=cards --nodes NODESxGPUS"},
	} {
		write(t, "log.csv", c.log)
		if errs, hint := hintOf(t, "plan log.csv "+c.flags); !strings.Contains(errs, c.says) || !strings.HasSuffix(hint, c.hint) {
			t.Errorf("%q: got %s%s, want %s and %s", c.log, errs, hint, c.says, c.hint)
		}
	}
}

func TestAGuessedUnitIsAskedFor(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "log.csv", "job_id,num_gpu,submit_time,model_name,duration,interval\n1,8,0,m,30000,0\n2,8,43200,m,600,0\n")
	const columns = "--columns duration_UNIT=duration,submit_UNIT=submit_time"
	for _, command := range []string{"run", "plan", "advise", "size --target p95<=1h"} {
		line := command + " log.csv --nodes 2x8 -o brief "
		out := strings.Join(strings.Fields(strings.ReplaceAll(either(t, words(line)...), "\n>", " ")), " ")
		showsBoth := strings.Count(out, "12h in seconds, as assumed here, or 30d in minutes") == 1
		if !showsBoth || !strings.Contains(out, columns) || strings.Contains(out, "--accept-load") {
			t.Errorf("%s: %s", command, out)
		}
		if errs, _ := hintOf(t, line+columns); !strings.Contains(errs, "replace UNIT") {
			t.Errorf("%s with the placeholder: %s", command, errs)
		}
		if out := either(t, words(line+strings.ReplaceAll(columns, "UNIT", "minutes"))...); strings.Contains(out, "tiresias") {
			t.Errorf("%s in minutes: %s", command, out)
		}
	}
}

func TestConvertKeepsTheRowsOfAnUnsortedLog(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "log.csv", "submit_s,duration_s,gpus\n9,5,1\n0,5,1\n")
	if out := either(t, words("trace convert log.csv")...); !strings.Contains(out, "job-2,2,0,5,1\njob-1,1,9,5,1\n") {
		t.Error(out)
	}
}

func TestEveryCommandTakesSeveralFiles(t *testing.T) {
	if testing.Short() {
		t.Skip("takes some seconds")
	}
	manifests, err := os.ReadFile("../../../docs/examples/gang.yaml")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	if err := os.Mkdir("logs", 0o700); err != nil {
		t.Fatal(err)
	}
	for name, from := range map[string]int{"logs/b.csv": 0, "logs/a.csv": 30} {
		rows := "id,submit_s,duration_s,gpus,wait_s\n"
		for i := from; i < from+47; i++ {
			rows += fmt.Sprintf("%d,%d,3000,8,0\n", i, 2000*i)
		}
		write(t, name, rows)
	}
	write(t, "logs/README.md", "Two exports.")
	for _, log := range []string{"logs", "logs/a.csv logs/b.csv", "--trace logs/b.csv --trace logs/a.csv"} {
		for _, command := range []string{"run", "plan", "backtest", "advise", "size --target p95<=1h", "sweep --vary nodes=2,3"} {
			line := fmt.Sprintf("%s %s --nodes 2x8 --policy kueue --out %s", command, log, t.TempDir())
			if out := either(t, words(line)...); !strings.Contains(out, "17 of 94 rows were left out") {
				t.Errorf("%s:\n%s", line, out)
			}
		}
	}
	write(t, "old.yaml", string(manifests))
	for line, want := range map[string]string{
		"trace convert logs --out all.csv": "77 of 77 jobs",
		"trace inspect logs":               "b.csv",
		"check --before old.yaml --after old.yaml --nodes 2x8 -o json --trace logs/a.csv logs/b.csv": `"jobs": 77`,
	} {
		if out := either(t, words(line)...); !strings.Contains(out, want) {
			t.Errorf("%s:\n%s", line, out)
		}
	}
}

func TestJobsOfATableKeepToTheirGPUModel(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "nodes.csv", "name,count,gpus,gpuModel\nnew,1,8,h100\nold,4,8,v100\n")
	write(t, "log.csv", "submit_s,duration_s,gpus,GPU Model\n0,36000,8,NVIDIA H100 80GB\n0,36000,8,H100\n")
	if out := either(t, words("run log.csv --nodes nodes.csv --policy gang -o brief")...); !strings.Contains(out, "from 5.0h") {
		t.Errorf("the second job does not wait 10h:\n%s", out)
	}
}
