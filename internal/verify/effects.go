package verify

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/gangplan/gangplan/internal/model/training"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/sim"
	"github.com/gangplan/gangplan/testdata"
)

var effects = Suite{
	Name: "effects",
	Doc:  "published effects of placement and network on training; step times or their ratios, within a stated range",
	Run:  runEffects,
}

// effect is a published ratio between the times of two jobs, which may be in different scenarios.
// Without Over it is the time of one job in seconds.
type effect struct {
	ID        string  `json:"id"`
	What      string  `json:"what"`
	Measure   string  `json:"measure"` // step, or exchange: without the computation
	Job       jobRef  `json:"job"`
	Over      jobRef  `json:"over"`
	Published float64 `json:"published"`
	Low       float64 `json:"low"`
	High      float64 `json:"high"`
	Claim     string  `json:"claim"`
	Fitted    bool    `json:"fitted"`   // a figure of the scenario was chosen to give the effect
	Reported  bool    `json:"reported"` // the error is shown, and nothing is claimed
	Source    string  `json:"source"`

	model float64 // the simulated ratio
}

type jobRef struct {
	Scenario   string `json:"scenario"`
	ID         string `json:"id"`
	Contention string `json:"contention"`
}

// runEffects simulates every effect. Scenario paths are relative to the case file.
func runEffects(o Options) ([]Outcome, error) {
	shipped, err := testdata.Effects.ReadFile("effects/effects.jsonl")
	if err != nil {
		return nil, err
	}
	return recordedSuite(shipped, newRunCache(o.Cases).check)(o)
}

func (p *runCache) check(e *effect) (Outcome, error) {
	if e.ID == "" || e.Measure != "step" && e.Measure != "exchange" || !(e.Low <= e.High) {
		return Outcome{}, fmt.Errorf("expected an id, the measure step or exchange, and low up to high")
	}
	a, err := p.nanos(e.Job, e.Measure)
	b := 1e9
	if err == nil && e.Over != (jobRef{}) {
		b, err = p.nanos(e.Over, e.Measure)
	}
	if err != nil {
		return Outcome{}, fmt.Errorf("%s: %w", e.ID, err)
	}
	e.model = a / b
	return e.outcome(), nil
}

// runCache runs each scenario once.
type runCache struct {
	files  fs.FS
	folder string
	runs   map[jobRef]*sim.Result // by scenario and contention
}

func newRunCache(cases string) *runCache {
	p := &runCache{files: testdata.Effects, folder: "effects", runs: map[jobRef]*sim.Result{}}
	if cases != "" {
		p.files, p.folder = os.DirFS(filepath.Dir(cases)), "."
	}
	return p
}

func (p *runCache) run(ref jobRef) (*sim.Result, error) {
	ref.ID = ""
	if r := p.runs[ref]; r != nil {
		return r, nil
	}
	text, err := fs.ReadFile(p.files, filepath.ToSlash(filepath.Join(p.folder, ref.Scenario)))
	if err != nil {
		return nil, err
	}
	f, err := file.Parse(ref.Scenario, text)
	if err != nil {
		return nil, err
	}
	if ref.Contention != "" && f.Fabric != nil {
		f.Fabric.Contention = ref.Contention
	}
	s, err := scenario.ResolveFS(f, p.files, p.folder)
	if err != nil {
		return nil, err
	}
	p.runs[ref], err = runToEnd(s.Config, newPolicy(s.Policies[0].Name, s.Policies[0].Params), nil)
	return p.runs[ref], err
}

// nanos returns a job's mean step time or mean communication time.
func (p *runCache) nanos(ref jobRef, measure string) (float64, error) {
	r, err := p.run(ref)
	if err != nil {
		return 0, err
	}
	for j := range r.NumJobs() {
		spec, row := r.Config.Job(j), r.Row(j)
		if spec.ID != ref.ID {
			continue
		}
		if row.Finish < 0 || spec.Model == nil || r.Config.Fabric == nil {
			return 0, fmt.Errorf("%s: job %s does not finish, or trains no model", ref.Scenario, ref.ID)
		}
		plan := training.NewPlanner(r.Config.Fabric, r.Config.Reference).Plan(spec.Model, spec.GPUsByPod())
		ideal := plan.Times(plan.Ideal)
		if measure == "exchange" {
			return float64(ideal.Exchange) * float64(row.AllReduce) / 1e6, nil
		}
		return float64(ideal.Step) * float64(row.Finish-row.FirstStart) / float64(row.Work), nil
	}
	return 0, fmt.Errorf("%s: no job %s", ref.Scenario, ref.ID)
}

func (s *effect) outcome() Outcome {
	o := Outcome{ID: s.ID, Verdict: Within, Basis: basisOf(s.Fitted), Error: s.model/s.Published - 1,
		Reason: fmt.Sprintf("%.2f, published %.2f, claimed %s", s.model, s.Published, s.Claim)}
	if s.Reported {
		o.Verdict = Skipped
	} else if !(s.model >= s.Low && s.model <= s.High) {
		o.Verdict, o.Want, o.Got = Outside, s.Published, s.model
	}
	return o
}
