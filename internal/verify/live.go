package verify

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/importer/kubernetes"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

var liveSuite = Suite{
	Name: "live",
	Doc:  "whole runs of real schedulers with their controllers, imported from the cluster's dump: first starts",
	Run:  recordedSuite(testdata.Live, (*liveCase).check),
}

var kueueLiveSuite = Suite{
	Name: "kueue-live",
	Doc:  "whole runs of a real Kueue, imported from the cluster's dump with its latencies: first starts",
	Run:  recordedSuite(testdata.KueueRuns, (*liveCase).check),
}

// liveCase is a run on a real control plane. Times are seconds from the first submission.
type liveCase struct {
	ID            string                     `json:"id"`
	Policy        string                     `json:"policy"`
	Fitted        bool                       `json:"fitted"`   // the model was corrected until this run agreed
	MayMiss       float64                    `json:"may_miss"` // the share of the stable jobs, in a run in which a near tie changes later starts
	RecordedUntil float64                    `json:"recorded_until"`
	Jobs          []liveJob                  `json:"jobs"`
	Dump          map[string]json.RawMessage `json:"dump"` // by file name, taken after the run
}

type liveJob struct {
	ID        string   `json:"id"`
	Submit    float64  `json:"submit"`
	Start     *float64 `json:"start"`     // nil if it never started
	Tolerance float64  `json:"tolerance"` // the lag that the control plane had accumulated, plus 2 s
	Stable    bool     `json:"stable"`    // all repetitions agree on its start; others are not compared

	// A job with an end must also finish then, after that many preemptions.
	End       *float64 `json:"end"`
	Evictions int32    `json:"evictions"`
}

func (c *liveCase) check() (Outcome, error) { return c.checkEdited(func(map[string]string) {}) }

// checkEdited lets a test change the parameters of the imported policy.
func (c *liveCase) checkEdited(edit func(params map[string]string)) (Outcome, error) {
	if c.stableJobs() == 0 {
		return Outcome{}, errors.New(`"jobs" has no stable job`)
	}
	dir, err := os.MkdirTemp("", "gangplan-live")
	if err != nil {
		return Outcome{}, err
	}
	defer os.RemoveAll(dir)
	imported, err := c.importInto(dir)
	if err != nil {
		return Outcome{}, err
	}
	choice := imported.Policies[0]
	params := choice.Declaration.Complete(choice.Params)
	edit(params)
	result, err := runToEnd(imported.Config, choice.Declaration.New(params), nil)
	if err != nil {
		return Outcome{}, err
	}
	misses := c.misses(result)
	outcome := outcomeOfMisses(c.ID, basisOf(c.Fitted), c.Jobs, misses)
	outcome.Error = float64(len(misses)) / float64(c.stableJobs())
	if outcome.Error <= c.MayMiss {
		outcome.Verdict = Within
	}
	return outcome, nil
}

func (c *liveCase) stableJobs() int {
	return len(lists.Filter(c.Jobs, func(j liveJob) bool { return j.Stable }))
}

// importInto does what `cluster import` does, and loads the scenario that it writes.
func (c *liveCase) importInto(dir string) (*scenario.Scenario, error) {
	if err := writeDump(dir, c.Dump); err != nil {
		return nil, err
	}
	dump, err := kubernetes.Read(dir)
	if err != nil {
		return nil, err
	}
	imported, err := kubernetes.New(dump, "live")
	if err != nil {
		return nil, err
	}
	out := filepath.Join(dir, "imported")
	if _, err := imported.Save(out); err != nil {
		return nil, err
	}
	s, err := scenario.Load(filepath.Join(out, kubernetes.ScenarioFile))
	if err != nil {
		return nil, err
	}
	return s, s.Select([]string{c.Policy})
}

// misses describes the stable jobs that do not start as recorded. One that never started is right
// if the import leaves it out, or if it does not start before the recording ends.
func (c *liveCase) misses(r *sim.Result) (misses []string) {
	rows := map[string]*sim.JobRow{}
	for j, row := range r.Rows() {
		rows[r.Config.Job(j).ID] = new(*row)
	}
	origin := math.Inf(1) // of the simulation: the submission of the first imported job
	for _, j := range c.Jobs {
		if rows[j.ID] != nil {
			origin = min(origin, j.Submit)
		}
	}
	for _, j := range c.Jobs {
		row, start := rows[j.ID], math.Inf(1)
		if row != nil && row.FirstStart >= 0 {
			start = origin + sec(row.FirstStart)
		}
		switch {
		case !j.Stable:
		case j.Start == nil:
			if start <= c.RecordedUntil {
				misses = append(misses, fmt.Sprintf("%s starts at %.0f s, recorded never", j.ID, start))
			}
		case math.IsInf(start, 1):
			misses = append(misses, fmt.Sprintf("%s never starts, recorded %.0f s", j.ID, *j.Start))
		case math.Abs(start-*j.Start) > j.Tolerance:
			misses = append(misses, fmt.Sprintf("%s starts at %.0f s, recorded %.0f s", j.ID, start, *j.Start))
		case j.End != nil:
			misses = append(misses, j.missesOfEnd(row, origin)...)
		}
	}
	return misses
}

// missesOfEnd compares the finish and the preemptions of a job.
func (j *liveJob) missesOfEnd(row *sim.JobRow, origin float64) (misses []string) {
	end := origin + float64(row.Finish)/1e9
	if row.State != sim.Finished {
		misses = append(misses, fmt.Sprintf("%s does not finish, recorded %.0f s", j.ID, *j.End))
	} else if math.Abs(end-*j.End) > j.Tolerance {
		misses = append(misses, fmt.Sprintf("%s finishes at %.0f s, recorded %.0f s", j.ID, end, *j.End))
	}
	if n := row.Evictions[sim.CausePreempted]; n != j.Evictions {
		misses = append(misses, fmt.Sprintf("%s has %d preemptions, recorded %d", j.ID, n, j.Evictions))
	}
	return misses
}
