package size

import (
	"fmt"
	"slices"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/format/tableprint"
	"github.com/gangplan/gangplan/internal/results/answer"
	"github.com/gangplan/gangplan/internal/scenario/file"
	"github.com/gangplan/gangplan/internal/study"
)

// File is the name of the answer in the folder of `size --out`.
const File = "size.json"

// Read reads an answer in the format json.
func Read(path string) (*Answer, error) {
	a := &Answer{question: &Question{}}
	isWhole, err := study.ReadAnswer(path, a)
	if err != nil {
		return nil, err
	}
	incomplete := func(f PolicyResult) bool {
		return f.Headline < 1 || f.Headline > len(f.Sentences) || len(f.Curve) == 0 ||
			slices.ContainsFunc(f.Curve, func(p Point) bool { return len(p.Seeds) == 0 })
	}
	if !isWhole || a.Opening == nil || len(a.Policies) == 0 || len(a.Seeds) == 0 || len(a.Targets) == 0 || slices.ContainsFunc(a.Policies, incomplete) {
		return nil, study.NoAnswerOf("size", path)
	}
	a.question.Targets, err = ParseTargets(a.Targets)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}

	var stored struct {
		Result answer.Result `json:"answer"`
	}
	if _, err := study.ReadAnswer(path, &stored); err != nil {
		return nil, err
	}
	a.restore(stored.Result)
	return a, nil
}

// restore gives the opening of a stored purchase its ruling and its rows, for the figures and the steps of a review.
func (a *Answer) restore(r answer.Result) {
	f := &a.Policies[0]
	isOfOwnNodes := f.Today != nil && f.Mix == nil && f.Offers == nil // the rows have no other hardware
	if len(a.Policies) > 1 || !isOfOwnNodes {
		return
	}
	r.Rows = slices.DeleteFunc(r.Rows, func(row answer.Row) bool { return row.By != "" }) // the opening has the schedule
	for i := range r.Rows {
		row := &r.Rows[i]
		row.Name = text.Count(row.Nodes, "node")
		raisesQuotas := row.Advised && r.Ruling.Kind == answer.MakeChanges
		row.IsBase = row.Nodes == f.Today.Nodes && !raisesQuotas
	}
	a.Opening.Ruling, a.Opening.Figures = r.Ruling, r.Rows
}

// markTodayIfKept corrects the brief of a stored answer that keeps today's nodes, and marks a smaller size as the recommended one.
func markTodayIfKept(b *answer.Brief) {
	advised := answer.AdvisedRow(b.Rows, b.Ruling)
	if b.Ruling.Kind != answer.Keep || b.Ruling.Nodes == nil || advised == nil || advised.Nodes == *b.Ruling.Nodes || len(b.Rows) != len(b.Table.Rows) {
		return
	}
	b.Rows, b.Table = slices.Clone(b.Rows), b.Table.WithoutAdvice()
	for i, row := range b.Rows {
		b.Rows[i].Advised = row.Nodes == *b.Ruling.Nodes
		b.Table.Rows[i].Advised = b.Rows[i].Advised
	}
}

// Currency is that of the prices of a purchase, or "".
func (a *Answer) Currency() string { return file.Or(a.Policies[0].Purchase, Purchase{}).Currency }

// Save writes the answer into a folder, with the command that gave it.
func (a *Answer) Save(dir, command string) error {
	stored := *a
	stored.Command = command
	data, err := tableprint.JSON(&stored)
	if err != nil {
		return err
	}
	return staging.WriteFiles(dir, []staging.File{{Name: File, Data: data}})
}

// MarshalJSON adds the key answer.
func (a *Answer) MarshalJSON() ([]byte, error) {
	type evidence Answer
	return (&answer.Answer{Brief: a.brief(), Findings: a.Findings}).JSON((*evidence)(a))
}

// TargetMetrics returns the metric of each target, once.
func (a *Answer) TargetMetrics() []string { return a.question.targetMetrics() }
