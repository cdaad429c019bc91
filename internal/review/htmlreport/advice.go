package htmlreport

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/study/advise"
)

// Advice makes the page of an advice.
func Advice(a *advise.Answer) (*Page, error) {
	p := &Page{Title: cmp.Or(a.Scenario, "Advice"), About: "starting from " + a.Policy + " · gangplan " + a.Version}
	if err := p.addAnswer(a.Answer(answer.Page)); err != nil {
		return nil, err
	}
	s := p.section(reproduction)
	s.Command = a.Command
	if s.Command == "" {
		s.say("Only advise --out and --report record the whole command: fill in SCENARIO, and any further flag.")
		s.Command = shell("advise", "-f", "SCENARIO", "--policy", a.Policy)
	}
	return p, nil
}
