package htmlreport

import (
	"cmp"

	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/review/plots"
)

// A Step is the stored answer of backtest, advise or size.
type Step struct {
	Title   string // tells it from the other steps
	Command string
	Log     *metrics.Log // may be nil
	Answer  *answer.Answer
	Charts  []*plots.Chart
}

// Steps makes one page of some steps, each in a section of its own. It draws no conclusion across them,
// because their folders need not come from one scenario.
func Steps(steps []Step) (*Page, error) {
	p := &Page{Title: "Steps of a plan", About: "Each section is the answer of one command."}
	for _, step := range steps {
		s := p.section(answer.Topic(step.Title))
		s.Command = step.Command
		if step.Log != nil {
			s.Facts = new(newTable("", 2))
			s.Facts.Rows = [][]string{{"Log", step.Log.String()}}
		}
		var err error
		s.Opening, err = openingOf(step.Answer, step.Charts...)
		if err != nil {
			return nil, err
		}
		for _, part := range step.Answer.Parts {
			for _, t := range part.Tables[:min(1, len(part.Tables))] {
				t.Words = cmp.Or(t.Words, 2)
				s.Tables = append(s.Tables, t)
			}
		}
	}
	for _, step := range steps {
		p.assume(step.Answer.Notes())
	}
	return p, nil
}
