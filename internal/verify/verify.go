// Package verify compares gangplan with recorded answers: of the real schedulers, of
// independent tools, of model-derived scenarios. Each suite is one file that turns cases
// into outcomes; this file counts and renders them.
package verify

import (
	"cmp"
)

// Verdict says how an answer compares with the recorded one.
type Verdict string

// Equal is the same to the last digit. Within is inside the stated tolerance, for what is
// not exact by nature. Skipped is not compared, for the reason given.
const (
	Equal   Verdict = "equal"
	Within  Verdict = "within"
	Outside Verdict = "outside"
	Skipped Verdict = "skipped"
)

// Basis says whether agreement with a case is evidence that the model predicts.
type Basis string

// A case is Fitted if a constant of the model or of its scenario was chosen from its recorded
// answer, and Independent otherwise.
const (
	Fitted      Basis = "fitted"
	Independent Basis = "independent"
)

func basisOf(fitted bool) Basis {
	if fitted {
		return Fitted
	}
	return Independent
}

// Seeds counts the runs of a case with random draws, and those that agree with the recording.
type Seeds struct {
	Tried int     `json:"tried"`
	Fit   int     `json:"fit"`
	Share float64 `json:"share"` // Fit / Tried
}

// Outcome is one case compared.
type Outcome struct {
	ID      string  `json:"id"`
	Verdict Verdict `json:"verdict"`
	Error   float64 `json:"error,omitempty"`  // relative error, where one is defined
	Reason  string  `json:"reason,omitempty"` // why skipped, or the first difference
	Basis   Basis   `json:"basis"`
	Seeds   Seeds   `json:"seeds,omitzero"`
	Want    any     `json:"-"`
	Got     any     `json:"-"`
}

// Mismatch is a case outside, with what was wanted and what came.
type Mismatch struct {
	ID   string `json:"id"`
	Want any    `json:"want"`
	Got  any    `json:"got"`
}

// Report is a whole suite compared. Cases = Exact + Within + Outside + Skipped.
type Report struct {
	Suite       string     `json:"suite"`
	Cases       int        `json:"cases"`
	Exact       int        `json:"exact"`
	Within      int        `json:"within"`
	Outside     int        `json:"outside"`
	Skipped     int        `json:"skipped"`
	Fitted      int        `json:"fitted"`      // of the cases that are not skipped
	Independent int        `json:"independent"` // likewise
	Mismatches  []Mismatch `json:"mismatches"`
	Results     []Outcome  `json:"results"`
}

// Options are the inputs of a suite: Cases is a file of cases, empty for those the
// project ships; Data is a folder of data the project does not ship.
type Options struct {
	Cases string
	Data  string
}

// Suite is one kind of recorded answer.
type Suite struct {
	Name string
	Doc  string
	Run  func(Options) ([]Outcome, error)

	// Write writes every case as a scenario into a folder, where cases are scenarios of their
	// own; nil else.
	Write func(o Options, dir string) error
}

// suites in the order they are shown. A new suite is one file and one line here.
var suites = []Suite{scenarios, kubeScore, fgd, kueueQuota, kueueCycle, kueueTAS, kueueTASSequences, timelines,
	maxMin, ringJobs, fluid, collectives, nccl, effects}

// Suites returns every suite.
func Suites() []Suite { return suites }

// Lookup returns the suite of a name.
func Lookup(name string) (Suite, bool) {
	for _, s := range suites {
		if s.Name == name {
			return s, true
		}
	}
	return Suite{}, false
}

// Check runs a suite and counts.
func (s Suite) Check(o Options) (*Report, error) {
	outcomes, err := s.Run(o)
	if err != nil {
		return nil, err
	}
	r := &Report{Suite: s.Name, Cases: len(outcomes), Mismatches: []Mismatch{}, Results: outcomes}
	for i := range outcomes {
		c := &outcomes[i]
		c.Basis = cmp.Or(c.Basis, Independent)
		if c.Verdict != Skipped && c.Basis == Fitted {
			r.Fitted++
		} else if c.Verdict != Skipped {
			r.Independent++
		}
		switch c.Verdict {
		case Equal:
			r.Exact++
		case Within:
			r.Within++
		case Skipped:
			r.Skipped++
		default:
			r.Outside++
			r.Mismatches = append(r.Mismatches, Mismatch{c.ID, c.Want, c.Got})
		}
	}
	return r, nil
}
