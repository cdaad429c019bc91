package traces

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/topology"
)

// tableOfSizes has a job for each row of sizes. Semicolons separate its cells, so that a cell can hold a list.
func tableOfSizes(titles string, rows ...string) string {
	table := "job_id;submit_seconds;duration_seconds;" + titles + "\n"
	for i, row := range rows {
		table += fmt.Sprintf("j%d;%[1]d;3600;%s\n", i, row)
	}
	return table
}

func readSizes(table string, o Options) (*Trace, error) {
	return Read(strings.NewReader(table), "jobs.csv", "", o)
}

func gpusFrom(title string) Options { return Options{Columns: map[string]string{"gpus": title}} }

func TestAGPUCellMayBeInASchedulersWords(t *testing.T) {
	const list = "gres/gpu=2;1" // a table of mostly such cells goes to the reader of sacct
	for _, c := range []struct {
		name, titles string
		rows         []string
		options      Options
		want         []int64
	}{
		{"each notation", "gpus", []string{"gpu:2", "gpu:a100:2", "gres/gpu=2", "undefined", "N/A", "4"}, Options{}, []int64{2, 2, 2, 0, 0, 4}},
		{"only jobs with GPUs", "gpus", []string{"N/A", "gpu:2", "undefined", "4"}, Options{GPUJobsOnly: true}, []int64{2, 4}},
		{"a GRES is per node", "gpus;nodes", []string{"gpu:2;3", "gres/gpu:a100:4;2", "gpu:a100;2", "gpu:2;"}, Options{}, []int64{6, 8, 2, 2}},
		{"the others are totals", "gpus;nodes", []string{"gpu:2;2", "gres/gpu=2;2", "2;2"}, Options{}, []int64{4, 2, 2}},
		{"among lists", "gpus;nodes", []string{list, list, list, "gpu:a100:2;2", "4;2"}, Options{}, []int64{2, 2, 2, 4, 4}},
		{"a blank among lists", "gpus;nodes", []string{list, list, "undefined;1", "N/A;1", ";1"}, Options{}, []int64{2, 2}},
		{"a column per node", "gpus_per_node;nodes", []string{"gpu:2;3", "2;3", "gres/gpu=2;3", "N/A;1"}, Options{}, []int64{6, 6, 6, 0}},
		{"the same, mapped", "tres;nodes", []string{"gpu:2;3", "gpu:4;1"}, Options{Columns: map[string]string{"gpus_per_node": "tres"}}, []int64{6, 4}},
		{"beside that column", "gpus;gpus_per_node;nodes", []string{"gpu:2;2;3", "6;2;3"}, Options{}, []int64{6, 6}},
		{"the title gres", "gres", []string{"", "gpu:2,scratch:10", "(null)", "gpu:a100:1(IDX:0),gpu:h100:2(IDX:1-2)"}, Options{}, []int64{0, 2, 0, 3}},
		{"an allocation is a total", "AllocGRES;nodes", []string{"gpu:4;4", "gpu:8;2"}, gpusFrom("AllocGRES"), []int64{4, 8}},
		{"so is a request per job", "TresPerJob;nodes", []string{"gres/gpu:16;2"}, gpusFrom("TresPerJob"), []int64{16}},
		{"and a total", "total_gpus;nodes", []string{"gpu:16;2"}, Options{}, []int64{16}},
		{"a request is per node", "ReqGRES;nodes", []string{"gpu:4;2"}, gpusFrom("ReqGRES"), []int64{8}},
		{"so is an allocation per node", "alloc_per_node;nodes", []string{"gpu:4;2"}, gpusFrom("alloc_per_node"), []int64{8}},
		{"Slurm's other forms", "gres", []string{"gpu", "gres/gpu", "gpu:2080ti", "gpu:2,nvme", "gpu:1,gpumem:20g"}, Options{}, []int64{1, 1, 1, 2, 1}},
		{"a blank beside a total", "gres;tres_per_job;nodes", []string{"N/A;gres/gpu:16;2", "gpu:4;N/A;2", "N/A;N/A;1"}, Options{}, []int64{16, 8, 0}},
		{"the reverse", "tres_per_node;tres_per_job;nodes", []string{"N/A;gpu:16;2", "gpu:4;N/A;2"}, gpusFrom("tres_per_job"), []int64{16, 8}},
		{"a blank per node", "gpus_per_node;tres_per_job;nodes", []string{"N/A;gpu:16;2", "gpu:4;N/A;2"}, Options{}, []int64{16, 8}},
		{"a blank beside a name", "gres;pool", []string{"N/A;gpu", "gpu:4;gpu"}, Options{}, []int64{0, 4}},
		{"beside names of hosts", "gpus;nodes", []string{"gpu:2;n1", "gpu:4;n2"}, Options{}, []int64{2, 4}},
		{"numbers go first", "gpus;num_gpus;gres", []string{"gpu:2;4;gpu:2", "gpu:8;16;gpu:8"}, Options{}, []int64{4, 16}},
		{"so do those per node", "gres;gpus_per_node;nodes", []string{"gpu:1;4;2", "gpu:1;8;1"}, Options{}, []int64{8, 8}},
	} {
		trace, err := readSizes(tableOfSizes(c.titles, c.rows...), c.options)
		if err != nil {
			t.Errorf("%s: %v", c.name, err)
			continue
		}
		got := lists.Map(trace.Jobs, func(j job) int64 { return milliGPUs(&j) / topology.Milli })
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: GPUs = %v, want %v", c.name, got, c.want)
		}
	}
}

func TestAGPUCellGivesItsTypeUnlessAColumnDoes(t *testing.T) {
	for _, title := range []string{"gpus", "gpus_per_node"} {
		trace, err := readSizes(tableOfSizes(title+";nodes;gpu_type", "gpu:a100:2;1;", "gpu:a100:2;1;h100", "gpu:2;1;", "gpu:a:1,gpu:b:1;1;"), Options{})
		if err != nil {
			t.Fatal(err)
		}
		got := lists.Map(trace.Jobs, func(j job) string { return j.Slurm.GPUType })
		if want := []string{"a100", "h100", "", ""}; !slices.Equal(got, want) {
			t.Errorf("%s: types = %q, want %q", title, got, want)
		}
	}
}

func TestOtherTextIsNoCountOfGPUs(t *testing.T) {
	for _, cell := range []string{"", "H100:8", "gpumem:20g", "gpu:", "gpu:-2", "gpu:1.5", "gpu:a100:two", "shard:2", "gres/shard=2,cpu=1", "two", "a=2"} {
		if _, err := readSizes(tableOfSizes("gpus", "4", cell), Options{}); err == nil {
			t.Errorf("%q is read among plain numbers, want an error", cell)
		}
	}
}

func TestABlankBesideGPUsPerTaskIsRefused(t *testing.T) {
	if _, err := readSizes(tableOfSizes("gres;tres_per_task", "gpu:4;N/A", "N/A;gres/gpu:1"), Options{}); err == nil {
		t.Error("the job is read as one without GPUs, want an error")
	}
}

func TestUndefinedIsABlankOnlyInAGPUCell(t *testing.T) {
	if _, err := readSizes(tableOfSizes("gpus;nodes", "4;1", "4;undefined"), Options{}); err == nil {
		t.Error("undefined is read as a number of nodes, want an error")
	}

	trace, err := readSizes(tableOfSizes("gpus;priority_class", "4;undefined"), Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got := trace.Jobs[0].PriorityClass; got != "undefined" {
		t.Errorf("class = %q, want undefined", got)
	}
}

func TestAGRESIsDoubtedOnlyWithoutItsNodes(t *testing.T) {
	const list = "gres/gpu=2"
	for _, c := range []struct {
		name, table string
		want        []notice.Code
	}{
		{"with nodes", tableOfSizes("gpus;nodes", "gpu:8;1", "gpu:2;2", "gpu:1;4"), nil},
		{"the same totals as numbers", tableOfSizes("gpus;nodes", "8;1", "4;2", "4;4"), []notice.Code{notice.AssumedUnit}},
		{"without nodes", tableOfSizes("gpus", "gpu:8", "gpu:2"), []notice.Code{gpusAsGRES}},
		{"the same among lists", tableOfSizes("gpus", list, list, "gpu:2"), []notice.Code{gpusAsGRES}},
	} {
		trace, err := readSizes(c.table, Options{})
		if err != nil {
			t.Fatal(err)
		}
		got := lists.Map(trace.warnings.Only(gpusAsGRES, notice.AssumedUnit), func(n notice.Note) notice.Code { return n.Code })
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: warnings = %q, want %q", c.name, got, c.want)
		}
	}
}

func TestABadRowIsWeighedByItsGRES(t *testing.T) {
	warningsOf := func(cell string) []string {
		table := tableOfSizes("gpus;nodes;priority", "4;1;0", "4;1;0", "4;1;0", cell+";4;high")
		trace, err := readSizes(table, Options{SkipBadRows: true})
		if err != nil {
			t.Fatal(err)
		}
		return trace.Warnings
	}

	// The cells are equally wide, since a warning has the position of the bad one.
	if got, want := warningsOf("gpu:8"), warningsOf("00032"); !slices.Equal(got, want) || slices.Equal(got, warningsOf("00008")) {
		t.Errorf("warnings = %q, want those of 32 GPUs: %q", got, want)
	}
}

func TestAListWithoutGPUsIsNotProposed(t *testing.T) {
	var o Options
	var proposal tableread.Proposal
	*tableread.ProposalOf(&o.proposalOptions) = &proposal
	_, err := readSizes(tableOfSizes("ReqGRES", "cpu=8", "undefined"), o)
	if err == nil || proposal.Columns["gpus"] != someColumn {
		t.Errorf("proposal = %+v with the error %v, want a placeholder for the GPUs", proposal, err)
	}
}

func TestAColumnInASchedulersWordsIsProposed(t *testing.T) {
	for title, cells := range map[string][]string{"RequestGPUs": {"2", "undefined", "undefined", "1"}, "ReqGRES": {"gpu:2", "", "gpu:a100:1"},
		"TresPerJob": {"gres/gpu:2", "gres/gpu:16"}} {
		var o Options
		var proposal tableread.Proposal
		*tableread.ProposalOf(&o.proposalOptions) = &proposal
		rows := lists.Map(cells, func(cell string) string { return "4;" + cell })
		_, err := readSizes(tableOfSizes("JobStatus;"+title, rows...), o)
		if err == nil || proposal.Columns["gpus"] != title || proposal.GPUJobsOnly {
			t.Errorf("proposal = %+v with the error %v, want gpus=%s alone", proposal, err, title)
		}
	}
}
