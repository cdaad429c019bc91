package traces

import (
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/notice"
)

func TestDoubtfulTablesGetAHeavyNote(t *testing.T) {
	const (
		twoOf    = "submit_s,duration_s,gpus,NAME\n0,5,1,a\n9,5,1,b\n"
		tiresias = "job_id,num_gpu,submit_time,model_name,duration,interval\n1,8,0,m,5,0\n"
	)
	with := func(column string) string { return strings.Replace(twoOf, "NAME", column, 1) }
	for _, c := range []struct {
		log     string
		columns map[string]string
		want    notice.Code
	}{
		{with("Cluster"), nil, "several-clusters"},
		{with("Cluster"), map[string]string{"cluster": "none"}, ""},
		{with("instance_type"), nil, "decisive-column"},
		{with("instance_type"), map[string]string{"gpu_type": "instance_type"}, ""},
		{with("comment"), nil, ""},
		{header + "a,0,5,1\na,0,5,1\n", nil, "repeated-records"},
		{"submit_s,start_s,end_s,duration_s,gpus\n0,0,3600,60,1\n", nil, "conflicting-durations"},
		{"submit_s,start_s,end_s,duration,gpus\n0,0,36000,600,1\n", nil, ""},
		{"submit_s,start_s,end_s,duration,gpus\n0,0,36000,77,1\n", nil, "conflicting-durations"},
		{"submit_s,duration_s,nodes_used\n0,5,2\n", map[string]string{"gpus": "nodes_used"}, "nodes-as-gpus"},
		{"submit_s,duration_s,gpus,nodes\n0,5,2,2\n", nil, "nodes-as-gpus"},
		{"submit_s,duration_s,gpus,nodes\n0,5,2,2\n0,5,8,1\n", nil, ""},
		{tiresias, nil, "assumed-unit"},
		{tiresias, map[string]string{"submit_minutes": "submit_time", "duration_minutes": "duration"}, ""},
	} {
		tr, err := readFiles(Options{Columns: c.columns}, c.log)
		if err != nil {
			t.Fatal(err)
		}
		var got notice.Code
		for _, n := range tr.warnings.Where(notice.Note.InHeadline) {
			got += n.Code
		}
		if got != c.want {
			t.Errorf("%q with %v: got %q, want %q", c.log, c.columns, got, c.want)
		}
	}
}

func TestAGuessedUnitStopsTheAnswerUntilTheFormatIsNamed(t *testing.T) {
	const header = "job_id,num_gpu,submit_time,model_name,duration,interval\n"
	for _, rows := range []string{"1,1,0,m,5,0\n2,1,9000000,m,5,0\n", "1,1,1700000000,m,5,0\n"} {
		for format, want := range map[string]bool{"": true, "tiresias": false} {
			if tr := mustRead(t, header+rows, format); tr.warnings.OfWeight(notice.StopsAnswer).Has("assumed-unit") != want {
				t.Errorf("%q as %q: warnings %q", rows, format, tr.Warnings)
			}
		}
	}
}

func TestAFieldMayBeAConstant(t *testing.T) {
	const log = "submit_s,n,GPU Model\n0,3,H100\n"
	columns := map[string]string{"pods": "n", "gpus_per_pod": "4", "duration_hours": "2", "tenant": "=lab"}
	tr, err := readFiles(Options{Columns: columns}, log)
	if err != nil {
		t.Fatal(err)
	}
	if j := tr.Jobs[0]; j.Pods() != 3 || milliGPUs(&j) != 12_000 || j.Duration != 2*hour || j.Tenant != "lab" || j.Slurm.GPUType != "H100" {
		t.Errorf("got %+v", j)
	}
	for field, want := range map[string]string{"duration": "5 has no unit", "submit": "expected a column"} {
		if _, err := readFiles(Options{Columns: map[string]string{field: "5"}}, log); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("a constant %s: got %v, want %s", field, err, want)
		}
	}
}

func TestADecisiveColumnOfAnEarlierFileIsNoticed(t *testing.T) {
	tr := mustReadFiles(t, "id,submit_s,duration_s,gpus,instance_type\na,0,5,1,p4\nb,1,5,1,p5\n", header+"c,2,5,1\n")
	if !tr.warnings.Has("decisive-column") {
		t.Errorf("warnings %q", tr.Warnings)
	}
}
