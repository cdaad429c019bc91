package htmlreport

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/study/advise"
	"github.com/gangplan/gangplan/internal/study/size"
)

// addAnswer is the writer of an answer for a page.
func (p *Page) addAnswer(a *answer.Answer) error {
	for _, part := range a.Parts {
		if len(a.Parts) == 1 { // it needs no name, and gets a paragraph for each sentence
			part.Name = ""
		}
		s := p.addPart(withoutFlags(part))
		for _, c := range part.Figures {
			if err := s.draw(chartOf(c)); err != nil {
				return err
			}
		}
	}
	p.assume(a.Notes())
	return nil
}

// withoutFlags returns a part whose sentences propose no flags.
func withoutFlags(part answer.Part) answer.Part {
	each := func(paragraphs []string) (kept []string) {
		for _, paragraph := range paragraphs {
			if rest := notice.CutRemedies(paragraph); rest != "" {
				kept = append(kept, rest)
			}
		}
		return kept
	}
	if headline := each(part.Headline); headline != nil {
		part.Headline = headline
	}
	part.Details, part.Remarks = each(part.Details), each(part.Remarks)
	return part
}

// addPart adds the sentences and tables, and returns the section of the details.
func (p *Page) addPart(part answer.Part) *section {
	top := p.section(answer.Finding)
	if part.Name == "" {
		top.Headline = part.Headline[0]
		top.say(part.Headline[1:]...)
	} else {
		top.say(part.Name + ": " + strings.Join(part.Headline, " "))
	}
	p.addTables(part.Tables)
	s := p.section(cmp.Or(part.Topic, answer.Finding))
	s.say(part.Details...)
	s.say(part.Remarks...)
	return s
}

func (p *Page) addFinding(f *ranking.Finding, style ranking.Style) {
	p.covers = ranking.Covers(f)
	style.Medium = answer.Page
	part := answer.Part{Tables: ranking.Tables(f, style)}
	part.Conclude(ranking.WithoutFlags(f).Sentences, 1)
	p.addPart(part)
}

// shownVerdicts bounds a table that grows with the input.
const shownVerdicts = 100

func (p *Page) addTables(tables []answer.Table) {
	for _, t := range tables {
		t.Words = cmp.Or(t.Words, 2)
		if t.Topic == answer.Ranking {
			p.section(answer.Finding).Ranking = &t
			continue
		}
		if t.Topic == answer.Verdicts && len(t.Rows) > shownVerdicts {
			t.Title = fmt.Sprintf("the first %d of %d; summary.json has all", shownVerdicts, len(t.Rows))
			t.Rows = t.Rows[:shownVerdicts]
		}
		s := p.section(t.Topic)
		s.Tables = append(s.Tables, t)
	}
}

// Advice makes the page of an advice.
func Advice(a *advise.Answer) (*Page, error) {
	p := &Page{Title: cmp.Or(a.Scenario, "Advice"), About: "starting from " + a.Policy + " · gangplan " + a.Version, covers: a.Covers}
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

// Size makes the page of a sizing result.
func Size(a *size.Answer) (*Page, error) {
	p := &Page{Title: cmp.Or(a.Scenario, "Sizing"), About: "sizing by " + a.Field + " · gangplan " + a.Version, covers: a.Covers}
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
	s.Command = a.Command
	if s.Command == "" {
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
