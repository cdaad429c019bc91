package traces

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestUsualColumnsOfRequests(t *testing.T) {
	for _, c := range []struct {
		titles, cells string
		columns       map[string]string
		milliCPU, mib int64
		warning       string
	}{
		{"cpus,memory", "32,64GiB", nil, 32_000, 65_536, ""},
		{"Cores,RAM (GB)", "4.0,1.5", nil, 4000, 1536, ""},
		{"cpu_milli,memory_mib", "500,100", nil, 500, 100, ""},
		{"NCPUS,ReqMem", "250m,2G", nil, 250, 2048, ""},
		{"num_cores_req,num_cores_alloc", "1,2", nil, 2000, 0, "not used: num_cores_req"},
		{"Kerne,mem", "2,100", map[string]string{"cpus": "Kerne", "memory_mb": "mem"}, 2000, 100, ""},
		{"cpus,mem", "2,1G", map[string]string{"cpus": "none", "memory": "none"}, 0, 0, "not used"},
		{"procs,host_mem_gb", "2,1", map[string]string{"cpus": "procs", "memory": "host_mem_gb"}, 2000, 1024, ""},
		{"pod_cpu_milli,Speicher (MiB)", "500,7", map[string]string{"cpus": "pod_cpu_milli", "memory": "Speicher (MiB)"}, 500, 7, ""},
		{"mem,mem_gb", "4096,4", nil, 0, 4096, "not used: mem"},
		{"cpus,mem", "2,100", nil, 2000, 0, "memory_mb=mem"},
		{"cpu,memory", "Xeon 8480,-5G", nil, 0, 0, "holds no amount"},
		{"CPU %,mem_mb", `97,"64,000"`, nil, 0, 0, "--decimal"},
	} {
		log := "submit_s,duration_s,gpus," + c.titles + "\n0,5,8," + c.cells
		tr, err := Read(strings.NewReader(log), "log", "", Options{Columns: c.columns})
		if err != nil {
			t.Fatal(err)
		}
		j := tr.Jobs[0]
		warnings := strings.Join(tr.Warnings, "\n")
		if j.CPU != c.milliCPU || j.Memory != c.mib<<20 || !strings.Contains(warnings, c.warning) || c.warning == "" && warnings != "" {
			t.Errorf("%s: %d milli-cores, %d bytes, %q", log, j.CPU, j.Memory, warnings)
		}
	}
}

func TestGPUsThatNeverGrowStopTheAnswer(t *testing.T) {
	for _, c := range []struct {
		sizes string // nodes,gpus
		field string // to which the user maps the column
		stops bool
	}{
		{"1,1 1,8 2,8", "", true},
		{"1,2 2,8 4,8", "", true},
		{"1,16 2,16", "", true},
		{"1,8 2,8", "gpus", false},
		{"1,8 2,8", "gpus_per_node", false},
		{"1,4 2,8", "", false},
		{"1,8 2,16 4,8", "", false},
		{"1,8 4,0", "", false},
	} {
		log := "submit_s,duration_s,nodes,gpus\n0,5," + strings.ReplaceAll(c.sizes, " ", "\n0,5,")
		o := Options{}
		if c.field != "" {
			o.Columns = map[string]string{c.field: "gpus"}
		}
		tr, err := Read(strings.NewReader(log), "log", "", o)
		if err != nil {
			t.Fatal(err)
		}
		if stops := tr.warnings.OfWeight(notice.StopsAnswer) != nil; stops != c.stops {
			t.Errorf("%+v: %q", c, tr.Warnings)
		}
	}
}

func TestHintsSuitTheRows(t *testing.T) {
	shortJobs := strings.Repeat("\n0,600,1,1440", 30)
	for log, want := range map[string]string{
		"gpus,time_limit\n0,86400,1,1440" + shortJobs:      "requested_time_UNIT=time_limit",
		"gpus,time_limit\n0,6000,1,21600\n0,20000,1,21600": "requested_time_seconds=time_limit",
		"gpus,time_limit\n0,6000,1,360\n0,20000,1,360":     "requested_time_minutes=time_limit",
		"gpus,time_limit\n0,60,1,525600":                   "requested_time_UNIT=time_limit",
		"gpus,walltime\n0,6000,1,6\n0,20000,1,6":           "requested_time_hours=walltime",
		"gpus,walltime\n0,6000,1,6000":                     "not used: walltime]",
		"num_nodes,num_acc\n0,5,1,1":                       "--columns gpus=num_acc",
		"num_nodes,Karten\n0,5,1,1\n0,5,2,16":              "Candidates for gpus: Karten",
		"NODES_USED,NODES_REQUESTED\n0,5,1.0,1.0":          "--columns gpus_per_pod=8,pods=NODES_USED",
	} {
		tr, err := Read(strings.NewReader("submit_s,duration_s,"+log), "log", "", Options{NodeGPUs: 8})
		got := fmt.Sprint(err)
		if err == nil {
			got = fmt.Sprint(tr.Warnings)
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s\n got %s\nwant %s", log, got, want)
		}
	}
}
