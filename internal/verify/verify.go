package verify

import "cmp"

// Verdict says how an answer compares with the recorded one.
type Verdict string

// Equal is an exact match, Within is inside the suite's tolerance, and Skipped is not compared.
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

// Outcome is the result of one case.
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

// Mismatch holds the expected and actual values of a case that is Outside.
type Mismatch struct {
	ID   string `json:"id"`
	Want any    `json:"want"`
	Got  any    `json:"got"`
}

// Report is the result of a suite. Cases = Exact + Within + Outside + Skipped.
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

	// Write exports every case as a scenario file. It is nil for suites that cannot.
	Write func(o Options, dir string) error
}

// suites in the order they are shown. A new suite is one file and one line here.
var suites = []Suite{scenarios, kubeScore, fgd, kueueQuota, kueueCycle, kueueTAS, kueueTASSequences, timelines,
	maxMin, ringJobs, fluid, collectives, nccl, effects, volcanoSuite, yunikornSuite, liveSuite, kueueLiveSuite, slurmSuite, slurmSitesSuite,
	kubeSchedulerSuite, resourceQuotaSuite, nativeGangSuite}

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

// Check runs a suite and counts the verdicts.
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
