package traces

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// The tables of Alibaba's cluster-trace-gpu-v2020 have no header. Only that of tasks has requests.
const paiTaskHeader = "job_name task_name inst_num status start_time end_time plan_cpu plan_mem plan_gpu gpu_type"

const paiInstanceHeader = "job_name task_name inst_name worker_name inst_id status start_time end_time machine"

const paiStatus = `(Terminated|Failed|Running|Waiting|Interrupted)`

var (
	paiTaskRow     = regexp.MustCompile(`^\w+,\w+,[\d.]*,` + paiStatus + `(,[\d.]*){5},\w*\r?(\n|$)`)
	paiInstanceRow = regexp.MustCompile(`^[0-9a-f]{24}(,\w*){4},` + paiStatus + `,`)
	paiJobRow      = regexp.MustCompile(`^[0-9a-f]{24}(,\w*){2},` + paiStatus + `,`)
)

// paiHeaderOf returns the header that identifies a table by its first row, or nil.
func paiHeaderOf(head []byte) []string {
	switch {
	case paiTaskRow.Match(head):
		return strings.Fields(paiTaskHeader)
	case paiInstanceRow.Match(head):
		return strings.Fields(paiInstanceHeader)
	case paiJobRow.Match(head):
		return strings.Fields("job_name inst_id status start_time end_time")
	}
	return nil
}

func refusePAITable(r *reading) error {
	return r.table.HeaderError(-1, "", "PAI's job table has no run times or GPU requests: use pai_task_table.csv")
}

// readPAIInstances reads the run time of each attempt of each pod.
func readPAIInstances(r *reading) error {
	r.trace.warnings.Add(notice.KindGuessed.Note("no-gpu-requests", "no job has a GPU, since PAI's instance table has no requests: "+
		"simulate pai_task_table.csv instead").Weighing(notice.StopsAnswer))
	width := len(r.table.Header)
	addGPUs := func() error {
		r.cells = append(r.cells[:width:width], "0")
		return nil
	}
	err := r.mapRewritten(append(r.table.Header[:width:width], "gpus"), addGPUs, func(e *entry) error {
		if strings.Trim(r.cell(roleSubmit), "0.") == "" {
			return skip("no recorded start")
		}
		return r.readJob(e)
	})
	r.trace.Origin, r.cpuJobs = r.earliest, 0
	return err
}

var (
	percent   = unit{"percent", 10, "a thousandth", workloads.MaxGPUs}
	gibibytes = unit{"GiB", 1 << 30, "a byte", 1 << 50}
)

// readPAITasks makes one gang of the tasks of a job, from the first launch to the last end.
func readPAITasks(r *reading) error {
	cpu, memory := tableread.Column(r.table.Header, "plan_cpu"), tableread.Column(r.table.Header, "plan_mem")
	jobs := map[string]*entry{}
	err := r.mapRows(func(e *entry) error {
		if strings.Trim(r.cell(roleSubmit), "0.") == "" {
			return neverStarted
		}
		r.readTimes(e)
		r.readFields(e)
		p := r.sharingPods(max(1, r.amount("nodes", r.cell(roleNodes), pods)),
			r.amount("gpus", r.cell(roleGPUs), percent), r.amount("plan_cpu", r.cells[cpu], percent))
		p.Request[topology.Memory] = r.amount("plan_mem", r.cells[memory], gibibytes)
		e.sets = []podSet{p}
		if err := r.validate(e); err != nil {
			return err
		}
		e.end = max(e.end, e.job.Submit)
		first := jobs[e.job.ID]
		if first == nil {
			jobs[e.job.ID] = new(*e)
			return nil
		}
		j := &first.job
		j.Submit, first.end = min(j.Submit, e.job.Submit), max(first.end, e.end)
		j.Duration = first.end - j.Submit
		first.openRun = openRun{first.isOpen || e.isOpen, first.end}
		return cmp.Or[error](addParts(j, e.sets), furtherPart)
	})
	for _, e := range byRow(jobs) {
		r.emit(&e.job, e.openRun)
	}
	r.trace.Origin = r.earliest // the times are shifted by an undisclosed amount
	return err
}
