package htmlreport

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/size"
)

// Size makes the page of a sizing result.
func Size(a *size.Answer) (*Page, error) {
	p := &Page{Title: cmp.Or(a.Scenario, "Sizing"), About: "sizing by " + a.Field + " · gangplan " + a.Version}
	if err := p.addAnswer(a.Answer(answer.Page)); err != nil {
		return nil, err
	}
	switch {
	case len(a.Seeds) == 1:
		p.section(answer.Finding).say(ranking.OneSeed)
	case !a.SeedsDiffer():
		p.section(answer.Finding).say(ranking.OneObservation(text.Count(len(a.Seeds), "seed")))
	}
	s := p.section(reproduction)
	if s.Command = a.Command; s.Command == "" {
		s.say("Only size --out records the whole command: fill in SCENARIO, and any step or further flag.")
		args := []string{"size", "-f", "SCENARIO", "--vary", a.Field + "=" + a.From + ".." + a.To,
			"--seeds", strings.ReplaceAll(strings.Trim(fmt.Sprint(a.Seeds), "[]"), " ", ",")}
		for _, t := range a.Targets {
			args = append(args, "--target", t)
		}
		s.Command = shell(args...)
	}
	return p, nil
}
