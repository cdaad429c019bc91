package traces

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/tableread"
)

// slurmValue is a value of sacct --json as text. Newer versions wrap a number in an object that
// says whether it is set, and put the state into a list.
type slurmValue string

func (v *slurmValue) UnmarshalJSON(b []byte) (err error) {
	switch b[0] {
	case '{':
		var n struct {
			Set, Infinite bool
			Number        slurmValue
		}
		if err = json.Unmarshal(b, &n); n.Set && !n.Infinite {
			*v = n.Number
		}
	case '[':
		var list []slurmValue
		if err = json.Unmarshal(b, &list); slices.Contains(list, "REQUEUED") {
			*v = "REQUEUED" // a flag on another state
		} else if len(list) > 0 {
			*v = list[0]
		}
	case '"', 'n':
		err = json.Unmarshal(b, (*string)(v))
	default:
		if s := slurmValue(b); s != "4294967294" && s != "4294967295" { // NO_VAL and INFINITE
			*v = s
		}
	}
	return err
}

// slurmLimit is the slurmValue of a time limit, where infinite is a value of its own.
type slurmLimit slurmValue

func (l *slurmLimit) UnmarshalJSON(b []byte) error {
	var n struct{ Infinite bool }
	isInfinite := string(b) == "4294967295" || b[0] == '{' && json.Unmarshal(b, &n) == nil && n.Infinite
	if isInfinite {
		*l = "UNLIMITED"
		return nil
	}
	return (*slurmValue)(l).UnmarshalJSON(b)
}

// slurmRecord is the nested members of a job of sacct --json.
type slurmRecord struct {
	array, het struct {
		Job    slurmValue `json:"job_id"`
		Task   slurmValue `json:"task_id"`
		Offset slurmValue `json:"job_offset"`
	}
	reservation struct{ Name slurmValue }
	state       struct{ Current, Reason slurmValue }
	time        struct {
		Submission, Eligible, Start, End, Elapsed slurmValue
		Limit                                     slurmLimit
	}
	tres struct {
		Allocated, Requested []slurmTRES
	}
}

type slurmTRES struct{ Type, Name, Count slurmValue }

// readSacctJSON puts the columns of sacct -P in front of each object's own.
func readSacctJSON(r *reading) error {
	own := slices.Clone(r.table.Header)
	header := append(strings.Fields("JobID State Submit Eligible Start End ElapsedRaw TimelimitRaw Reason Reservation "+
		"AllocTRES ReqTRES"), own...)
	for key, column := range map[string]string{"state": "", "reservation": "", "name": "JobName", "nodes": "NodeList"} {
		if i := slices.Index(header, key); i >= 0 {
			header[i] = column
		}
	}
	id := tableread.Column(own, "job_id")
	return readRecords(r, header, func() error {
		var v slurmRecord
		members := map[string]any{"array": &v.array, "het": &v.het, "state": &v.state, "time": &v.time, "tres": &v.tres,
			"reservation": &v.reservation}
		for i, key := range own {
			if to := members[key]; to != nil && r.cells[i] != "" && json.Unmarshal([]byte(r.cells[i]), to) != nil {
				return &fieldError{key, "expected an object as sacct --json prints it"}
			}
		}
		r.cells = append(v.cells(slurmValue(r.cells[id])), r.cells...)
		return nil
	})
}

func (v *slurmRecord) cells(id slurmValue) (cells []string) {
	if v.array.Job != "0" && v.array.Task != "" {
		id = v.array.Job + "_" + v.array.Task
	} else if v.het.Job != "0" && v.het.Offset != "" {
		id = v.het.Job + "+" + v.het.Offset
	}
	t := &v.time
	for _, value := range []slurmValue{id, v.state.Current, t.Submission, t.Eligible, t.Start, t.End, t.Elapsed, slurmValue(t.Limit)} {
		cells = append(cells, string(value))
	}
	cells = append(cells, string(v.state.Reason), string(v.reservation.Name))
	return append(cells, tresText(v.tres.Allocated), tresText(v.tres.Requested))
}

func tresText(list []slurmTRES) string {
	var tres []string
	for _, a := range list {
		if a.Count != "" {
			tres = append(tres, strings.TrimSuffix(string(a.Type+"/"+a.Name), "/")+"="+string(a.Count))
		}
	}
	return strings.Join(tres, ",")
}
