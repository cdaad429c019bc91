package verify

import (
	"fmt"

	"github.com/gangplan/gangplan/testdata"
)

var kueueTASSequences = Suite{
	Name: "kueue-tas-sequences",
	Doc:  "the same, workload after workload on one cluster, with releases in between",
	Run:  recordedSuite(testdata.KueueTASSequences, (*tasSequence).check, testdata.Kueue021TASSequences),
}

// tasSequence is one line of the table. Every place step is a case of its own.
type tasSequence struct {
	tasCluster
	Steps []tasStep `json:"steps"`
}

type tasStep struct {
	Op       string       `json:"op"`
	Job      string       `json:"job"`
	Requests []tasRequest `json:"requests"`
	Expected tasAnswer    `json:"expected"`
}

// check compares every step and reports the first difference.
func (c *tasSequence) check() (Outcome, error) {
	w, err := newTASWorld(&c.tasCluster)
	if err != nil {
		return Outcome{}, err
	}
	result := Outcome{ID: c.ID, Verdict: Equal}
	held := map[string][]*tasAnswer{}
	requests := map[string][]tasRequest{}
	for i := range c.Steps {
		step := &c.Steps[i]
		switch step.Op {
		case "release":
			for _, a := range held[step.Job] {
				w.charge(a, requests[step.Job], -1)
			}
			delete(held, step.Job)
		case "place":
			got, o, err := w.checkPlacement(&c.tasCluster, step.Requests, &step.Expected)
			if err != nil {
				return result, err
			}
			if o.Verdict == Outside {
				result.Verdict, result.Want, result.Got = Outside, o.Want, o.Got
				result.Reason = fmt.Sprintf("step %d (%s): %s", i, step.Job, o.Reason)
				return result, nil
			}
			requests[step.Job] = step.Requests
			held[step.Job] = append(held[step.Job], got)
			w.charge(got, step.Requests, 1)
		default:
			return result, fmt.Errorf("step %d: op %q is not known", i, step.Op)
		}
	}
	return result, nil
}

// charge adds a workload's requests and pod slots to its leaves, or removes them if by is -1.
func (w *tasWorld) charge(a *tasAnswer, requests []tasRequest, by int64) {
	for i, p := range a.PodSets {
		pod := podOf(&requests[i])
		for _, d := range p.Domains {
			w.take(w.leafOf(d.Values), pod.Times(by*int64(d.Count)))
		}
	}
}
