package traces

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableread"
)

// The Standard Workload Format has comments, then 18 numbers a job, of which -1 is unknown.
const (
	swfHeader = "job submit wait run_time processors cpu_time used_memory requested_processors " +
		"requested_time requested_memory status user group executable queue partition preceding_job think_time"
	swfColumns = "id=job submit_s=submit recorded_wait_s=wait duration_s=run_time gpus=processors " +
		"requested_time_s=requested_time tenant=user user=user recorded_queue=queue partition=partition"

	swfWait, swfRunTime, swfProcessors, swfRequested, swfStatus = 2, 3, 4, 7, 10
)

var (
	swfStart    = regexp.MustCompile(`^(?:\s*;.*\n)*\s*((?:-?[\d.]+[ \t]+){17}-?\d[^;\n]*)|^\s*; *(?:Version|Computer):`)
	swfMaxProcs = regexp.MustCompile(`(?m)^; *MaxProcs: *(\d{1,9})\b`)
)

func openSWF(r *reading, src *tableread.Source) *tableread.Reader {
	header := strings.Fields(swfHeader)
	if m := swfStart.FindSubmatch(src.Head()); m != nil {
		for n := len(bytes.Fields(m[1])); len(header) < n; {
			header = append(header, "field_"+strconv.Itoa(len(header)+1))
		}
	}
	if m := swfMaxProcs.FindSubmatch(src.Head()); m != nil {
		r.trace.ClusterGPUs, _ = strconv.ParseInt(string(m[1]), 10, 64)
	}
	return src.Words(header)
}

func readSWF(r *reading) error {
	if standard := strings.Fields(swfHeader); !slices.Equal(r.table.Header[:len(standard)], standard) {
		return r.table.HeaderError(-1, "", "expected the fields of SWF in their standard order")
	}
	blankUnknown := func() error {
		for i, s := range r.cells {
			if strings.HasPrefix(s, "-1") && (len(s) == 2 || strings.TrimRight(s, "0") == "-1.") {
				r.cells[i] = ""
			}
		}
		return nil
	}
	return r.mapRewritten(nil, blankUnknown, func(e *entry) error {
		c := r.cells
		allocated := c[swfProcessors] != "" && c[swfProcessors] != "0"
		if !allocated {
			c[swfProcessors] = c[swfRequested]
		}
		isRunning := allocated && c[swfWait] != "" && c[swfRunTime] == "" && c[swfStatus] == ""
		switch status := c[swfStatus]; {
		case status == "2", status == "3", status == "4":
			return skip("partial execution") // another row sums them up
		case isRunning:
		case c[swfRunTime] == "", c[swfRunTime] == "0" && !allocated && (status == "0" || status == "5"):
			r.advanceToSubmission()
			return neverStarted
		case status == "5" && c[swfRunTime] == "0" && c[swfWait] == "":
			r.advanceToSubmission()
			return neverStarted
		case strings.HasPrefix(c[swfRunTime], "-"):
			return endsTooEarly
		case c[swfProcessors] == "":
			return skip("unknown size")
		}
		return r.readJob(e)
	})
}
